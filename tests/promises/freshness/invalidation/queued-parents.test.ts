/** With `inheritTags`, other clients can build parent entries from a stale child until its queued removal arrives. */

import type { Cache } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'
import { explain } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { rejectCommands } from '#kit/simulated/commands.js'
import { queuedWrites } from '#kit/simulated/queued-writes.js'
import { inScenario, ONE_SERVER, TWO_REPLICAS } from '#kit/simulated/scenario.js'
import { interceptSends } from '#kit/simulated/sends.js'

const settings = { inheritTags: true }

/** A page that is built from a memoized price. */
function shopOn(cache: Cache, database: { price: number }) {
  const price = withCache(cache, { namespace: 'price' })(async (_id: number) => database.price)
  return { price, page: (id = 1) => cache.getOrSet(`page ${id}`, async () => `costs ${await price(id)}`) }
}

describe.each([ONE_SERVER, TWO_REPLICAS])('on $name, a parent that is built during the outage', (deployment) => {
  it("is removed by the queued invalidation of its child's tag", () =>
    inScenario({ ...deployment, settings }, async ({ testbed, cache, other, disconnect, recover }) => {
      const child = () => other.getOrSet('child', () => 'stale', { tags: ['tag'] })
      await child()
      disconnect()
      await expect(cache.deleteByTag('tag')).rejects.toThrow()
      await testbed.sleep(2000)
      await other.getOrSet('parent', child)
      await recover()
      expect([await other.get('child'), await other.get('parent')]).toEqual([undefined, undefined])
    }))

  it('is removed by the queued invalidation of its memoized child', () =>
    inScenario({ ...deployment, settings }, async ({ testbed, cache, other, disconnect, recover }) => {
      const database = { price: 1 }
      const [writer, reader] = [shopOn(cache, database), shopOn(other, database)]
      await reader.price(1)
      database.price = 2
      disconnect()
      await Promise.allSettled([writer.price.invalidate(1)])
      await testbed.sleep(4000)
      expect(await reader.page()).toBe('costs 1')
      await recover()
      expect(await reader.page()).toBe('costs 2')
      expect(queuedWrites(cache)).toBe(0)
    }))
})

it('a tag invalidation that reaches the second replica late keeps entries stored since it reached the first', () =>
  inScenario({ ...TWO_REPLICAS, settings }, async ({ testbed, node, cache, other, disconnect, recover }) => {
    disconnect()
    await expect(cache.deleteByTag('tag')).rejects.toThrow()
    testbed.network.heal()
    disconnect([node])
    await testbed.sleep(5000)
    await other.set('key', 'new', { tags: ['tag'] })
    await recover()
    expect(await other.with({ consistency: 'all' }).get('key')).toBe('new')
  }))

it("parents are invalidated again if only their child's deletion was queued", () =>
  inScenario({ ...ONE_SERVER, settings }, async ({ testbed, node, cache, other, recover }) => {
    const database = { price: 1 }
    const [writer, reader] = [shopOn(cache, database), shopOn(other, database)]
    await reader.page()
    database.price = 2
    const failure = rejectCommands(node, /^EVALSHA .*mtaio:price:\S*1/, 'ERR try later')
    await Promise.allSettled([writer.price.invalidate(1)])
    await writer.price.invalidate(2)
    await testbed.sleep(3000)
    expect([await reader.page(1), await reader.page(2)]).toEqual(['costs 1', 'costs 2'])
    failure.stop()
    await recover()
    expect([await other.get('page 1'), await other.get('page 2')]).toEqual([undefined, 'costs 2'])
  }))

it("parents are invalidated again right away if their child's queued deletion arrives during the call", () =>
  inScenario({ ...ONE_SERVER, settings }, async ({ testbed, node, client, cache, other }) => {
    const database = { price: 1 }
    const [writer, reader] = [shopOn(cache, database), shopOn(other, database)]
    await reader.page()
    database.price = 2
    const failure = rejectCommands(node, /^EVALSHA .*mtaio:price:\S*1/, 'ERR try later')
    let invalidations = 0
    interceptSends(client, async ({ command, send }) => {
      const isInvalidation = command[0] === 'EVALSHA' && command.some((word) => String(word).includes('//tag:'))
      if (isInvalidation && ++invalidations === 1) {
        failure.stop()
        while (queuedWrites(cache) > 0) await testbed.sleep(10)
      }
      send()
    })
    await Promise.allSettled([writer.price.invalidate(1)])
    await testbed.sleep(20)
    expect(invalidations).toBeGreaterThan(1)
    expect([queuedWrites(cache), await reader.page()]).toEqual([0, 'costs 2'])
  }))

it("invalidating other tags doesn't resend a queued invalidation that the server keeps rejecting", () =>
  inScenario({ ...ONE_SERVER, settings }, async ({ testbed, node, cache }) => {
    const rejections = rejectCommands(node, /^EVALSHA .*tag:rejected/, 'ERR try later')
    await expect(cache.deleteByTag('rejected')).rejects.toThrow()
    await testbed.sleep(5000)
    const before = rejections.count
    for (const tag of ['a', 'b', 'c']) await cache.deleteByTag(tag)
    expect([rejections.count, queuedWrites(cache)]).toEqual([before, 1])
  }))

it('once a replica has caught up, parents that were stored meanwhile are invalidated on the other replica too', () =>
  inScenario({ ...TWO_REPLICAS, settings }, async ({ testbed, node, cache, other, disconnect, recover }) => {
    const database = { price: 1 }
    disconnect([node])
    await shopOn(cache, database).price.invalidate(1)
    await testbed.sleep(3000)
    await shopOn(other, database).page()
    await recover()
    const { replicas } = await explain(other, 'page 1')
    expect(replicas.map(({ state }) => state)).toEqual(['invalidated', 'invalidated'])
  }))
