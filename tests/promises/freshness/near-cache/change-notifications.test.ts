/** How changes reach a near cache: through client tracking or, if the server rejects that, through pub/sub. */

import { type Cache, withLock } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { delayCommands, loseReplies, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { recordEvents } from '#kit/simulated/events.js'
import { PubSubServer } from '#kit/simulated/pub-sub.js'
import { inScenario, ONE_SERVER, type Scenario, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'
import { repair } from '../../../../packages/distributed/src/redis/replication/repair/repair.js'

const NEAR = { nearCache: { ttl: '1h' } }
const LISTENERS = 'mtaio#//listeners'

type NearCache = Scenario['cache']

/** Whether the next read of the key is served from memory. */
async function isInMemory(cache: NearCache, key: string): Promise<boolean> {
  const before = cache.getStats().near!.hits
  await cache.get(key)
  return cache.getStats().near!.hits > before
}

/** Starts a client whose near cache holds `key` and `unrelated`. */
async function warmNearCache({ other, newClient }: Scenario): Promise<NearCache> {
  await other.set('key', 'stale', { tags: ['tag'] })
  await other.set('unrelated', 'kept')
  const near = newClient(NEAR)
  await near.start()
  await near.getMany(['key', 'unrelated'])
  expect(await isInMemory(near, 'key')).toBe(true)
  return near
}

function withoutTracking(test: (scenario: Scenario & { server: PubSubServer; near: NearCache }) => Promise<void>) {
  return inScenario(ONE_SERVER, async (scenario) => {
    const server = new PubSubServer(scenario.node)
    await test({ ...scenario, server, near: await warmNearCache(scenario) })
  })
}

describe('without tracking, a writer', () => {
  it.each<[string, (cache: Cache) => Promise<unknown>, unknown]>([
    ['set', (cache) => cache.set('key', 'new'), 'new'],
    ['deleteByTag', (cache) => cache.deleteByTag('tag'), undefined],
    ['deleteByPrefix', (cache) => cache.deleteByPrefix('k'), undefined],
  ])('publishes its first %s before the call returns, and near caches drop only that entry', (_, change, value) =>
    withoutTracking(async ({ testbed, node, server, near, cache }) => {
      delayCommands(node, /^GET .*listeners/, 20)
      await change(cache)
      expect(server.published).toHaveLength(1)
      await testbed.sleep(5)
      expect([await near.get('key'), await isInMemory(near, 'unrelated')]).toEqual([value, true])
    }),
  )

  it('publishes from inside its script once it knows of a listener, and omits tag markers', () =>
    withoutTracking(async ({ node, server, cache }) => {
      await cache.set('first', 1)
      const separate = recordCommands(node, /^PUBLISH/)
      await cache.set('second', 2, { tags: ['tag'] })

      expect(server.published).toEqual(['mtaio:first', 'mtaio:second'])
      expect(separate).toEqual([])
    }))

  it("switches to separate PUBLISH commands if scripts can't publish", () =>
    withoutTracking(async ({ node, server, cache }) => {
      server.allowsPublishInScripts = false
      await cache.set('first', 1)
      await cache.set('second', 2)
      const commands = recordCommands(node, /third/)
      await cache.set('third', 3)
      expect(commands.map((line) => line.split(' ')[0])).toEqual(['EVALSHA', 'PUBLISH'])
      expect(server.published).toHaveLength(3)
    }))

  it('publishes a write whose reply was lost, but not one that was rejected', () =>
    withoutTracking(async ({ testbed, node, server, cache }) => {
      loseReplies(node, /^EVALSHA .*lost/)
      await expect(cache.increment('lost')).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' })
      server.allowsPublishInScripts = false
      await cache.set('stored', 1)
      rejectCommands(node, /^EVALSHA .*rejected/, 'NOPERM no permission')
      await expect(cache.increment('rejected')).rejects.toThrow()
      await testbed.sleep(10)
      expect(server.published).toEqual(['mtaio:lost', 'mtaio:stored'])
    }))

  it.each([
    ['2s', 150],
    ['50ms', 20],
  ])(
    'with a timeout of %s returns within %i ms and still publishes if its check for listeners hangs',
    (timeout, limit) =>
      withoutTracking(async ({ testbed, node, server, cache }) => {
        delayCommands(node, /^(GET .*listeners|PUBLISH)/, 300)
        expect(await testbed.durationOf(cache.with({ timeout }).set('key', 'new'))).toBeLessThan(limit)
        await testbed.sleep(500)
        expect(server.published).toEqual(['mtaio:key'])
      }),
  )

  it.each([0, 1])("that can't publish empties the near caches, even after %i failures to do so", (times) =>
    withoutTracking(async ({ testbed, node, near, cache }) => {
      rejectCommands(node, /^PUBLISH/, 'NOPERM no permission')
      const deletions = recordCommands(node, /^DEL .*listeners/)
      rejectCommands(node, /^DEL .*listeners/, 'ERR try later', { times })
      await cache.set('key', 'new')
      await testbed.sleep(2000)
      expect(await near.get('key')).toBe('new')
      expect(deletions).toHaveLength(1)
      await testbed.sleep(1500)
      await near.get('key')
      expect(await isInMemory(near, 'key')).toBe(true)
    }),
  )

  it('stops publishing after the last near cache closes, and checks for listeners twice a second', () =>
    withoutTracking(async ({ testbed, node, server, near, cache }) => {
      await near.close()
      expect(node.pushConnections.size).toBe(0)
      await testbed.sleep(10_000)
      const checks = recordCommands(node, /listeners/)
      expect(await testbed.durationOf(cache.set('key', 0))).toBeLessThan(20)
      for (let i = 0; i < 8; i++) await testbed.sleep(100).then(() => cache.set('key', i))
      expect(checks).toHaveLength(2)
      expect(server.published).toEqual([])
    }))
})

describe('without tracking, a near cache', () => {
  it('waits a second for writers to notice it, unless another one has long been listening', () =>
    inScenario(ONE_SERVER, async ({ testbed, node, other, newClient }) => {
      new PubSubServer(node)
      await other.set('key', 'value')
      const firstHit = async (near: NearCache): Promise<void> => {
        while (!(await isInMemory(near, 'key'))) await testbed.sleep(50)
      }
      const wait = await testbed.durationOf(firstHit(newClient(NEAR)))
      expect(wait).toBeGreaterThan(1000)
      expect(wait).toBeLessThan(1300)
      await testbed.sleep(1000)
      expect(await testbed.durationOf(firstHit(newClient(NEAR)))).toBeLessThan(300)
    }))

  it('keeps its entries with about two commands per second', () =>
    withoutTracking(async ({ testbed, node, server, near }) => {
      server.pushCommands.length = 0
      const commands = recordCommands(node)
      await testbed.sleep(15_000)
      expect(commands.length + server.pushCommands.length).toBeLessThanOrEqual(26)
      expect(commands.filter((line) => line === `EVALSHA ${LISTENERS}`)).toHaveLength(3)
      expect(await isInMemory(near, 'key')).toBe(true)
    }))

  it.each(['not JSON', '{}'])('empties itself if it receives the message %j', (message) =>
    withoutTracking(async ({ testbed, server, near }) => {
      server.publish('mtaio#//changes', message)
      await testbed.sleep(5)
      expect([await isInMemory(near, 'key'), await isInMemory(near, 'key')]).toEqual([false, true])
    }),
  )

  it("isn't used while it can't renew the key that asks writers to publish", () =>
    withoutTracking(async ({ testbed, node, near }) => {
      rejectCommands(node, /^EVAL.*listeners/, 'MISCONF unable to persist to disk')
      await testbed.sleep(9000)
      expect(await isInMemory(near, 'key')).toBe(false)
      expect(await isInMemory(near, 'key')).toBe(false)
    }))

  it('reports NEAR_REFUSED once if SUBSCRIBE is rejected too, and tries again every ten seconds', () =>
    inScenario(ONE_SERVER, async ({ testbed, node, other, newClient }) => {
      const server = new PubSubServer(node)
      server.allowsSubscribe = false
      await other.set('key', 'value')
      const near = newClient(NEAR)
      const { codes } = recordEvents(near)
      await expect(near.start()).rejects.toThrow('nearCache needs CLIENT TRACKING or SUBSCRIBE')
      await testbed.sleep(15_000)
      expect(codes).toEqual(['NEAR_REFUSED'])
      expect(server.pushCommands.filter((name) => name === 'CLIENT')).toHaveLength(2)
      expect([node.pushConnections.size, node.engine.peek(LISTENERS)]).toEqual([0, undefined])

      server.allowsSubscribe = true
      await testbed.sleep(8000)
      await near.start()
      expect([await isInMemory(near, 'key'), await isInMemory(near, 'key')]).toEqual([false, true])
    }))
})

describe('with tracking, a near cache', () => {
  it('empties itself after FLUSHALL', () =>
    inVirtualTime({ servers: 1 }, async (testbed) => {
      await testbed.client('writer').cache.set('key', 'stale')
      const { cache } = testbed.client('reader', NEAR)
      await cache.start()
      expect([await isInMemory(cache, 'key'), await isInMemory(cache, 'key')]).toEqual([false, true])
      testbed.nodes[0].engine.execute(['FLUSHALL'])
      await testbed.sleep(5)
      expect(await cache.get('key')).toBeUndefined()
    }))

  it('reconnects at most four times a second, however many locks ask for a check', () =>
    inScenario(ONE_SERVER, async (scenario) => {
      const { testbed, node } = scenario
      const near = await warmNearCache(scenario)
      let connections = 0
      for (const end = testbed.time.now + 400; testbed.time.now < end;) {
        connections += node.pushConnections.size
        for (const connection of node.pushConnections) connection.lose(true)
        await testbed.sleep(20)
        await withLock(near, 'lock', () => undefined)
      }
      expect(connections).toBe(2)
    }))

  it('keeps its entries while all replicas are healthy, and serves again while one is down', () =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      const { testbed, node } = scenario
      const near = await warmNearCache(scenario)
      await testbed.sleep(3000)
      expect(await isInMemory(near, 'key')).toBe(true)
      node.goDown()
      await testbed.sleep(3000)
      expect([await isInMemory(near, 'key'), await isInMemory(near, 'key')]).toEqual([false, true])
    }))

  it('empties itself when it learns that a replica has missed writes of a process that died', () =>
    inScenario(TWO_REPLICAS, async (scenario) => {
      const { testbed, node, client, cache, disconnect } = scenario
      const near = await warmNearCache(scenario)
      disconnect([node])
      await cache.delete('another key')
      client.process.die()
      await testbed.sleep(6000)
      expect(await isInMemory(near, 'key')).toBe(false)
    }))

  it('unsubscribes from a server that is removed', () =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const client = testbed.client('reader', NEAR)
      await client.cache.start()
      client.set.removeNode('n3:1')
      await repair(client.set)
      await client.cache.get('key')
      await testbed.sleep(1000)
      expect(testbed.nodes.map(({ pushConnections }) => pushConnections.size)).toEqual([1, 1, 0])
    }))
})
