/** A rejected write leaves no record, but it must still stop other processes from storing an older row. */
import { cachePut } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { beginLoad, inScenario, ONE_SERVER, REDIS_CLUSTER } from '#kit/simulated/scenario.js'

const USER = { namespace: 'user', key: (id: string) => id, ttl: 60, tags: [] }

describe.each([ONE_SERVER, REDIS_CLUSTER])('on $name', (deployment) => {
  it.each([0, 5000])("a load that ends %i ms after MISCONF doesn't undo a rejected set", (delay) =>
    inScenario(deployment, async ({ testbed, node, cache, other }) => {
      const [outdated, unrelated] = [await beginLoad(other, 'price'), await beginLoad(other, 'name')]
      node.refusal = 'MISCONF'
      await expect(cache.set('price', 'new')).rejects.toMatchObject({ code: 'MISCONF' })
      expect(await cache.get('price')).toBeUndefined()
      node.refusal = undefined
      await testbed.sleep(delay)
      await Promise.all([outdated.finish('old'), unrelated.finish('loaded')])
      await testbed.sleep(4000)
      expect([await other.get('price'), await other.get('name')]).toEqual([undefined, 'loaded'])
    }),
  )

  it("a load doesn't undo a set that a full server rejected after writes to 100 other namespaces", () =>
    inScenario(deployment, async ({ node, cache, other }) => {
      const namespaces = [other.namespace('last'), other.namespace('lasting'), other]
      const loads = await Promise.all(namespaces.map((each) => beginLoad(each, 'cart')))
      node.refusal = 'OOM'
      for (const name of [...Array.from({ length: 100 }, (_, user) => `u${user}`), 'last'])
        await expect(cache.namespace(name).set('cart', 'new')).rejects.toMatchObject({ code: 'OOM' })
      node.refusal = undefined
      await Promise.all(loads.map((load) => load.finish('loaded')))
      expect(await Promise.all(namespaces.map((each) => each.get('cart')))).toEqual([undefined, 'loaded', 'loaded'])
      expect(node.addedTombstones).toEqual([])
    }))

  it("deleteByPrefix doesn't stop a load in a nested namespace", () =>
    inScenario(deployment, async ({ cache, other }) => {
      const load = await beginLoad(other.namespace('nested'), '{c}cart')
      await cache.set('{c}cart', 'outer')
      await cache.deleteByPrefix('{c}')
      await load.finish('loaded')
      expect(await cache.namespace('nested').get('{c}cart')).toBe('loaded')
    }))

  it("a cachePut of an uncached key doesn't undo a set that a full server rejected meanwhile", () =>
    inScenario(deployment, async ({ node, cache, other }) => {
      const save = cachePut(
        cache,
        USER,
      )(async (id: string) => {
        node.refusal = 'OOM'
        await expect(other.set(`user:${id}`, 'new')).rejects.toMatchObject({ code: 'OOM' })
        node.refusal = undefined
        return 'old'
      })
      await save('7')
      expect(await other.get('user:7')).toBeUndefined()
    }))

  it('a cachePut on a full server removes the previous result, and adds no tombstones', () =>
    inScenario(deployment, async ({ node, cache, other }) => {
      const save = cachePut(cache, USER)(async (_id: string) => 'a row that is longer than the old one')
      await cache.set('user:1', 'old')
      node.refusal = 'OOM'
      for (const id of ['1', '2', '3']) await save(id)
      expect([await other.get('user:1'), node.addedTombstones]).toEqual([undefined, []])
    }))
})
