/** Once a writer has resolved, no visitor may have rebuilt a list that it names from the old row. */
import { setImmediate } from 'node:timers/promises'
import { aroundTransaction, type Cache, TTLCache } from '@mtaio/core'
import { cacheEvict, cachePut, entriesTagged, entryOf, memoize } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { deepRepeats } from '#kit/deep-repeats.js'
import { openGatedCache, randomBelow, turnsOfTheLoop } from '#kit/faults/gated-store.js'
import { cases, drawnCases } from '#kit/random-cases.js'
import { type Deployment, inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { openShop, outermostOf, STACKS, STACKS_FOR_ANY_CACHES, staleAfter, writerOf } from './built-lists.js'

const SHARDS: Deployment = { name: 'three standalone shards', servers: 3, settings: { replicationFactor: 1 } }
const NEAR: Deployment = { ...REDIS_CLUSTER, name: 'a Redis Cluster with near caches', settings: { nearCache: true } }

const DEPLOYMENTS = [ONE_SERVER, REDIS_CLUSTER, ...deepRepeats(TWO_REPLICAS, SHARDS, NEAR)]

describe.each(DEPLOYMENTS)('on $name, with slow messages', (deployment) => {
  it.each([
    { where: 'one namespace', lists: 'rows', stacks: STACKS },
    { where: 'two namespaces', lists: 'lists', stacks: STACKS_FOR_ANY_CACHES },
  ])('no writer leaves a stale list or page in $where', ({ lists, stacks }) => {
    const writes = drawnCases(21)
    return inScenario({ ...deployment, seed: writes[0] + 1 }, async ({ cache, other, newClient, testbed }) => {
      const db = { revision: 0 }
      const shopOf = (client: Cache) => openShop(db, client.namespace('rows'), client.namespace(lists))
      testbed.network.conditions = { loss: 0, repetition: 0, tail: 0.15, longest: 80 }
      const judge = shopOf(newClient({ nearCache: false }))
      const race = { writer: shopOf(cache), visitor: shopOf(other), judge, pause: () => testbed.sleep(3) }
      expect(await staleAfter(stacks, writes.length, race)).toEqual({})
    })
  })
})

describe.each([
  { name: 'memory', open: () => new TTLCache() },
  { name: 'memory with inheritTags', open: () => new TTLCache({ inheritTags: true }) },
  { name: 'SQLite', open: () => openFile(tempPath()) },
])('in $name', ({ open }) => {
  const db = { revision: 0 }

  it('no writer leaves a stale list or page', async () => {
    const shop = openShop(db, open())
    expect(await staleAfter(STACKS, 1, { writer: shop, visitor: shop, pause: setImmediate })).toEqual({})
  })

  it('an upper decorator removes the list that a visitor has rebuilt since the lower one removed it', async () => {
    const shop = openShop(db, open())
    const [lowerDone, visited] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const lower = writerOf(shop, ['listTag'])
    const write = cacheEvict((_self, id: number) => entryOf(shop.row, id))(async (id: number) => {
      const revision = await lower(id)
      lowerDone.resolve()
      return visited.promise.then(() => revision)
    })
    const before = await shop.list(1)
    const writing = write(1)
    await lowerDone.promise
    expect(await shop.list(1)).toBe(before)
    visited.resolve()
    expect([await writing, await shop.list(1)]).toEqual([before + 1, before + 1])
  })
})

it.each([['listAndRow'] as const, ['row', 'listTag'] as const, ['listTag', 'row'] as const])(
  "a commit also removes a list in a cache that its transaction doesn't cover (%#)",
  async (...stack) => {
    const shop = openShop({ revision: 0 }, new TTLCache(), openFile(tempPath()))
    await shop.list(1)
    const [written, visited] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const committing = aroundTransaction(shop.rows, async () => {
      await writerOf(shop, stack)(1)
      written.resolve()
      await visited.promise
    })
    await written.promise
    expect(await shop.list(1)).toBe(0)
    visited.resolve()
    await committing
    expect(await shop.list(1)).toBe(1)
  },
)

describe('on a custom store that applies removals in any order, with a visitor after each', () => {
  it.each(['one cache', 'two caches'])('no writer leaves a stale list or page in %s', async (where) => {
    const db = { revision: 0 }
    const below = randomBelow(1)
    const held: (() => Promise<unknown>)[] = []
    const deliver = (method: string, send: () => Promise<unknown>) =>
      method === 'remove' || method === 'invalidate'
        ? new Promise((resolve) => held.push(() => send().then((result) => visit().then(() => resolve(result)))))
        : send()
    const paths = where === 'one cache' ? [tempPath()] : [tempPath(), tempPath()]
    const [rows, lists] = paths.map((path) => openGatedCache(undefined, { path, deliver }).cache)
    const [seenRows, seenLists] = paths.map((path) => openFile(path))
    const [writer, visitor] = [openShop(db, rows!, lists), openShop(db, seenRows!, seenLists)]
    let visit: () => Promise<number>
    let id = 0
    const stale = new Set<string>()
    for (const stack of lists ? STACKS_FOR_ANY_CACHES : STACKS) {
      const write = writerOf(writer, stack)
      visit = () => outermostOf(visitor, stack)(id)
      for (let count = 0; count < cases(60); count++) {
        id++
        await visit()
        let isWriting = true
        const writing = write(id).finally(() => {
          isWriting = false
        })
        while (isWriting) await (held.length > 0 ? held.splice(below(held.length), 1)[0]!() : turnsOfTheLoop(2))
        if ((await writing) !== (await visit())) stale.add(stack.join(' over '))
      }
    }
    expect([...stale]).toEqual([])
  })
})

it('a load that read the old row between two rounds of removals is not stored', async () => {
  const db = { revision: 0 }
  const path = tempPath()
  const visitor = openFile(path)
  const { row } = openShop(db, visitor)
  const [hasRead, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const slowList = async () => {
    const revision = await row(1)
    hasRead.resolve()
    return mayEnd.promise.then(() => revision)
  }
  const list = () => visitor.getOrSet('list', slowList, { tags: ['lists:1'] })
  const { cache } = openGatedCache(({ method }) => method === 'remove' && hasRead.promise, { path })
  await row(1)
  const writing = writerOf(openShop(db, cache), ['keyAndTags'])(1)
  await turnsOfTheLoop(10)
  const loading = list()
  await writing
  mayEnd.resolve()
  expect([await loading, await list()]).toEqual([0, 1])
})

describe('on one server', () => {
  it.each([
    { what: "the writer's own write of the row is in flight", start: (cache: Cache) => cache.set('row:1', 0) },
    { what: "a 'delete' listener makes it read the row", start: (cache: Cache) => cache.on('delete', () => undefined) },
  ])('a writer repeats its removals if $what', ({ start }) =>
    inScenario(ONE_SERVER, async ({ cache }) => {
      const shop = openShop({ revision: 0 }, cache.namespace('rows'))
      const write = writerOf(shop, ['keyAndTags'])
      const deleteByTag = vi.spyOn(shop.rows, 'deleteByTag')
      await write(1)
      expect(deleteByTag).toHaveBeenCalledTimes(1)
      await Promise.all([start(shop.rows), write(1)])
      expect(deleteByTag).toHaveBeenCalledTimes(3)
    }),
  )
})

describe('a repeated removal', () => {
  it.each([1, 2, 3, 500])('takes at most three rounds for %i results', async (count) => {
    const { cache, calls } = openGatedCache()
    const { row, update } = openShop({ revision: 0 }, cache)
    await cacheEvict(() => Array.from({ length: count }, (_, id) => entryOf(row, id)))(update)(0)
    expect(calls.filter(({ method }) => method === 'remove')).toHaveLength(count * Math.min(count, 3))
  })

  it('spares the result that a cachePut has stored, above or below', async () => {
    const shop = openShop({ revision: 0 }, openFile(tempPath()))
    for (const stack of [['putRow', 'listTag'] as const, ['listTag', 'putRow'] as const]) {
      expect(await writerOf(shop, stack)(1)).toBe(await shop.row(1))
    }
    expect(shop.row.getStats().loads).toBe(0)
  })

  it.each([() => new TTLCache(), () => openFile(tempPath())])('spares a new token in originals (%#)', async (open) => {
    const tokens = (open() as Cache).namespace('tokens', { originals: true })
    const tokenOf = memoize(tokens, async (_user: string) => 'lost', { namespace: 'token', tags: ['tokens'] })
    await tokens.set('old token', 1, { tags: ['tokens'] })
    const revoke = cacheEvict(tokens, { tags: ['tokens'] })(async (_user: string) => 'new')
    await cachePut((_self, user: string) => entryOf(tokenOf, user))(revoke)('ada')
    expect([await tokenOf('ada'), await tokens.has('old token')]).toEqual(['new', false])
  })

  it("spares a login in originals during the writer's later rounds, and at a commit", async () => {
    let onRemoved = (): unknown => undefined
    const { cache } = openGatedCache(undefined, {
      deliver: (method, send, subject) =>
        send().finally(() => method === 'remove' && subject === 'row:1' && onRemoved()),
    })
    const sessions = cache.namespace('sessions', { originals: true })
    const { row, update } = openShop({ revision: 0 }, cache)
    const write = cacheEvict(() => [entryOf(row, 1), entriesTagged(sessions, 'ada'), entriesTagged(cache, 'lists')])(
      update,
    )
    for (const run of [() => write(1), () => aroundTransaction(cache, () => write(1))]) {
      await sessions.set('old', 1, { tags: ['ada'] })
      onRemoved = () => {
        onRemoved = () => undefined
        return sessions.set('new', 1, { tags: ['ada'] })
      }
      await run()
      expect(await Array.fromAsync(sessions.keys())).toEqual(['new'])
    }
  })

  it('spares what a writer stores after calling another writer', async () => {
    const cache = new TTLCache()
    const reset = cacheEvict(cache, { tags: ['drafts'] })(async () => undefined)
    await cacheEvict(cache, { tags: ['lists'] })(async (id: number) => {
      await reset()
      await cache.set('draft', id, { tags: ['drafts'] })
    })(1)
    expect(await cache.get('draft')).toBe(1)
  })

  it.each([
    { stack: ['chain'] as const, tagCalls: 1 },
    // The writer's call is deferred, and the commit sends the hidden tags separately.
    { stack: ['transaction', 'chain'] as const, tagCalls: 3 },
  ])("doesn't prolong an outage for $stack", ({ stack, tagCalls }) =>
    inScenario(REDIS_CLUSTER, async ({ newClient, node, testbed, recover }) => {
      const cache = newClient({ resolveQueuedInvalidations: true })
      cache.on('error', () => undefined)
      const shop = openShop({ revision: 0 }, cache.namespace('rows'))
      await shop.page(1)
      using deleteByTag = vi.spyOn(Object.getPrototypeOf(shop.rows), 'deleteByTag')
      node.goDown()
      await writerOf(shop, stack)(1)
      expect(deleteByTag).toHaveBeenCalledTimes(tagCalls)
      testbed.endFailures()
      await recover()
      expect(await shop.page(1)).toBe(1)
    }),
  )

  it("doesn't fail a writer whose cache closes during its first round", async () => {
    const { cache } = openGatedCache(({ method }) => void (method === 'invalidate' && cache.close()))
    expect(await writerOf(openShop({ revision: 0 }, cache), ['chain'])(1)).toBe(1)
  })
})
