/** A `cachePut` follows a database write, so a full server must neither fail it nor keep the old row. */
import type { Cache } from '@mtaio/core'
import { cachePut, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { interceptSends } from '#kit/simulated/sends.js'

function findIn(cache: Cache, load: () => unknown, options: object = {}) {
  return memoize(cache, async (_id: unknown) => load(), { namespace: 'find', ttl: 60, keyThis: null, ...options })
}

function saveIn(cache: Cache) {
  return cachePut(cache, { namespace: 'find', key: (id: unknown) => id })(async (_id: unknown) => 'new')
}

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('on $name without free memory', (deployment) => {
  it.each([
    ['fresh', 0],
    ['stale', 70_000],
  ])('a cachePut removes a %s result, resolves, and emits the error', (_, age) =>
    inScenario(deployment, async ({ testbed, cache, other, events }) => {
      const find = findIn(cache, () => 'old', { staleIfError: 600 })
      await find('7')
      await testbed.sleep(age + 100)
      for (const node of testbed.nodes) node.refusal = 'OOM'
      expect(await saveIn(cache)('7')).toBe('new')
      expect(events.codes).toContain('OOM')
      const failing = findIn(other, () => Promise.reject(new Error('no database')), { staleIfError: 600 })
      await expect(failing('7')).rejects.toThrow('no database')
    }),
  )
})

it("a cachePut of an uncached key rejects on full replicas, which can't stop other clients' loads", () =>
  inScenario(TWO_REPLICAS, async ({ testbed, cache }) => {
    findIn(cache, () => 'old')
    for (const node of testbed.nodes) node.refusal = 'OOM'
    await expect(saveIn(cache)('7')).rejects.toMatchObject({ code: 'OOM' })
    expect(testbed.nodes.flatMap((node) => node.addedTombstones)).toEqual([])
  }))

it('a cachePut rejects if a full server fails before the old result is removed', () =>
  inScenario(ONE_SERVER, async ({ node, cache, other, disconnect, recover }) => {
    await findIn(cache, () => 'old')('7')
    node.refusal = 'OOM'
    node.intercept = (command, execute) => {
      if (command.some((part) => String(part).includes('prefix'))) disconnect()
      return execute(command)
    }
    await expect(saveIn(cache)('7')).rejects.toThrow()
    expect(await other.get('find:7')).toBe('old')
    node.intercept = undefined
    await recover()
    expect(await other.get('find:7')).toBeUndefined()
  }))

describe.each([ONE_SERVER, TWO_REPLICAS, REDIS_CLUSTER])('on $name, after a rejected cachePut', (deployment) => {
  // `find(7)` holds the plain key, so `find('7')` gets a second one.
  it('the next one still removes a result under a second key', () =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      let row = 'old'
      const find = findIn(other, () => row)
      for (const id of [7, '7', 8, '8']) await find(id)
      expect(await Array.fromAsync(other.keys({ prefix: 'find:' }))).toHaveLength(4)
      row = 'new'
      findIn(cache, () => row)
      for (const node of testbed.nodes) node.refusal = 'OOM'
      for (const id of [1, 7]) await Promise.allSettled([saveIn(cache)(id)])
      expect([await find('7'), await find('8')]).toEqual(['new', 'old'])
    }))

  it.each(['cache', 'other'] as const)('the next one still stops a load of a second key by `%s`', (loader) =>
    inScenario(deployment, async (scenario) => {
      const { testbed, cache } = scenario
      let row: unknown = 'old'
      const find = findIn(scenario[loader], () => row)
      await find(7)
      const query = Promise.withResolvers<string>()
      row = query.promise
      const loading = find('7')
      await testbed.sleep(100)
      row = 'new'
      findIn(cache, () => row)
      for (const node of testbed.nodes) node.refusal = 'OOM'
      for (const id of [1, 7]) await Promise.allSettled([saveIn(cache)(id)])
      for (const node of testbed.nodes) node.refusal = undefined
      const later = find('7')
      await testbed.sleep(100)
      query.resolve('old')
      await loading
      expect([await later, await find('7')]).toEqual(['new', 'new'])
    }),
  )

  it("the next one still keeps another client's load of a second key from being stored", () =>
    inScenario(deployment, async ({ testbed, cache, other }) => {
      let row: unknown = 'old'
      const find = findIn(other, () => row)
      await find(7)
      const query = Promise.withResolvers<string>()
      row = query.promise
      const loading = find('7')
      await testbed.sleep(100)
      for (const node of testbed.nodes) node.refusal = 'OOM'
      for (const id of [1, 7]) await Promise.allSettled([saveIn(cache)(id)])
      for (const node of testbed.nodes) node.refusal = undefined
      query.resolve('old')
      await loading
      expect(await Array.fromAsync(other.keys({ prefix: 'find:' }))).toEqual([])
    }))
})

it('only the first of many rejected cachePut calls adds keys to a full server', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache }) => {
    const [find, save] = [findIn(cache, () => 'old'), saveIn(cache)]
    const ids = Array.from({ length: 40 }, (_, i) => 100 + i)
    await Promise.all(ids.slice(0, 20).map((id) => find(id)))
    node.refusal = 'OOM'
    await save(1)
    const size = node.engine.execute(['DBSIZE'])
    for (const id of ids) {
      await save(id)
      await testbed.sleep(1000)
    }
    await Promise.all(ids.map((id) => save(id + 100)))
    expect(node.engine.execute(['DBSIZE'])).toBe(size)
  }))

it('a cachePut is back to two round trips once the server has had room for ten seconds', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, client, cache }) => {
    findIn(cache, () => 'old')
    node.refusal = 'OOM'
    await saveIn(cache)(1)
    node.refusal = undefined
    const latency = 50
    interceptSends(client, ({ send }) => void testbed.time.schedule(send, latency))
    const tripsOfPut = async (id: number): Promise<number> => {
      const start = testbed.time.now
      await saveIn(cache)(id)
      return Math.floor((testbed.time.now - start) / latency)
    }
    expect(await tripsOfPut(2)).toBe(3)
    await testbed.sleep(10_000)
    expect(await tripsOfPut(3)).toBe(2)
  }))
