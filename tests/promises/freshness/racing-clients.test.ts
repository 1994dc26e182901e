/** Loads and invalidations that overlap with another client's calls. */
import type { GetOrSetOptions } from '@mtaio/core'
import { expect, it } from 'vitest'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

it('a tag that one client deletes while another one expires it leaves no stale value', () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other] = [testbed.client('one'), testbed.client('other')]
    await one.cache.set('a', 'old', { tags: ['t'] })
    await Promise.all([one.cache.expireByTag('t'), other.cache.deleteByTag('t')])
    const load = () => Promise.reject(new Error('down'))
    await expect(one.cache.getOrSet('a', load, { staleIfError: '1h' })).rejects.toThrow('down')
  }))

it.each<[string, GetOrSetOptions, string]>([
  ['a stale value', { staleIfError: '1h' }, 'new'],
  ['a value before its TTL ends', { refreshAhead: '1h' }, 'old'],
])("two clients with singleFlight: 'cluster' refresh %s with one load, and store the result", (_, more, answer) =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other] = [testbed.client('one'), testbed.client('other')]
    await one.cache.set('a', 'old', { ttl: 60, tags: ['t'] })
    if (more.staleIfError !== undefined) await one.cache.expireByTag('t')
    const finish: ((value: string) => void)[] = []
    const load = () => new Promise<string>((resolve) => void finish.push(resolve))
    const answers: Promise<string>[] = []
    for (const { cache } of [one, other]) {
      answers.push(cache.getOrSet('a', load, { ...more, singleFlight: 'cluster' }))
      await testbed.sleep(100)
    }
    expect(finish).toHaveLength(1)
    finish[0]!('new')
    expect(await Promise.all(answers)).toEqual([answer, answer])
    await testbed.sleep(1000)
    expect(await one.cache.get('a')).toBe('new')
  }),
)

it("stores the later result when two clients force a load with singleFlight: 'cluster'", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other] = [testbed.client('one'), testbed.client('other')]
    let loads = 0
    const load = async () => {
      await testbed.sleep(50)
      return `${++loads}`
    }
    const options = { force: true, singleFlight: 'cluster' } as const
    await Promise.all([one, other].map(({ cache }) => cache.getOrSet('a', load, options)))
    expect(await one.cache.get('a')).toBe('2')
  }))

it("doesn't store a loaded value if another client deletes its key by prefix during the load", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other] = [testbed.client('one'), testbed.client('other')]
    await one.cache.deleteByPrefix('x')
    const loading = one.cache.getOrSet('a', async () => {
      await other.cache.deleteByPrefix('a')
      return 'old'
    })
    expect(await loading).toBe('old')
    expect(await one.cache.get('a')).toBeUndefined()
  }))

it("doesn't store a load that overlaps another client's clear() and an unrelated deleteByPrefix", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other] = [testbed.client('one'), testbed.client('other')]
    const loading = one.cache.getOrSet('a', async () => {
      await other.cache.clear()
      await one.cache.deleteByPrefix('x')
      return 'old'
    })
    expect(await loading).toBe('old')
    expect(await one.cache.get('a')).toBeUndefined()
  }))

it.each(['before', 'after'])(
  "another client's deleteByPrefix discards an in-flight load %s an unrelated local one",
  (order) =>
    inVirtualTime({ servers: 3 }, async (testbed) => {
      const [one, other] = [testbed.client('one'), testbed.client('other')]
      const loading = one.cache.getOrSet('a', async () => {
        if (order === 'before') await other.cache.deleteByPrefix('a')
        await one.cache.deleteByPrefix('x')
        if (order === 'after') await other.cache.deleteByPrefix('a')
        return 'old'
      })
      expect(await loading).toBe('old')
      expect(await one.cache.get('a')).toBeUndefined()
    }),
)

it("a read during deleteByPrefix doesn't cause a value written afterward to be deleted", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const [one, other] = [testbed.client('one').cache, testbed.client('other').cache]
    await Promise.all([one.get('b'), other.get('b')])
    for (let i = 0; i < 40; i++) {
      const key = `key ${i}:`
      const writer = i % 2 === 0 ? one : other
      const written = one.deleteByPrefix(key).then(() => writer.set(key, 'new'))
      // Vary the point in the scan at which the read arrives.
      await testbed.sleep(i / 4)
      await Promise.all([one.get(key), written])
      await testbed.sleep(100)
      expect(await writer.get(key), key).toBe('new')
    }
  }))
