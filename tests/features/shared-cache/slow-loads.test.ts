import { inspect } from 'node:util'
import { expect, it } from 'vitest'
import { recordCommands } from '#kit/simulated/commands.js'
import { onOneServer } from '#kit/simulated/one-server.js'

it('reports a load that was too slow to cache without showing its key, and get() and set() can cache it', () =>
  onOneServer({}, async ({ cache, other, errors, slowLoad }) => {
    const load = slowLoad(301_000, 'loaded')
    expect(await cache.getOrSet('secret', load)).toBe('loaded')
    expect(await cache.get('secret')).toBeUndefined()
    expect(errors.map(({ code, key }) => [code, key])).toEqual([['TOO_SLOW', 'secret']])
    expect(inspect(errors)).not.toContain('secret')

    await cache.set('secret', await load())
    expect([await other.get('secret'), errors.length]).toEqual(['loaded', 1])
  }))

it('says what to do if a background refresh was only frozen, and keeps the old value', () =>
  onOneServer({}, async ({ cache, errors, sleep, slowLoad }) => {
    const options = { staleWhileRevalidate: '1d' } as const
    await cache.getOrSet('key', () => 'old', options)
    await cache.expire('key')
    await cache.getOrSet('key', slowLoad(301_000, 'new'), options)
    await sleep(302_000)
    expect(errors[0]!.message).toMatch(/frozen.*without staleWhileRevalidate/)
    expect(await cache.getOrSet('key', () => 'new', options)).toBe('old')
  }))

it.each([
  [299, []],
  [301, ['TOO_SLOW']],
])('a %i-second batch with one deleted key reports %j', (seconds, codes) =>
  onOneServer({}, async ({ cache, other, errors, sleep }) => {
    const values = await cache.getOrSetMany(['a', 'b', 'c'], async (keys) => {
      await Promise.all([other.delete('a'), sleep(seconds * 1000)])
      return keys.map((key) => [key, 1] as const)
    })
    expect([values.size, await cache.has('a'), await cache.has('b')]).toEqual([3, false, codes.length === 0])
    expect([...new Set(errors.map(({ code }) => code))]).toEqual(codes)
  }),
)

it("a disabled cache doesn't report a long load", () =>
  onOneServer({}, async ({ testbed, sleep }) => {
    const { cache } = testbed.client('disabled', { enabled: false })
    await cache.getOrSet('key', () => sleep(301_000).then(() => 'loaded'))
    expect(cache.getStats().degraded).toBe(0)
  }))

it('five clients run a 35-second load once if `lease` covers it', () =>
  onOneServer({}, async ({ newClient, slowLoad }) => {
    const load = slowLoad(35_000, 'loaded')
    const options = { singleFlight: 'cluster', lease: '2m' } as const
    const values = await Promise.all(Array.from({ length: 5 }, () => newClient().getOrSet('key', load, options)))
    expect(values).toEqual(Array(5).fill('loaded'))
    expect(load).toHaveBeenCalledOnce()
  }))

it("only the client whose loader ran counts a load and emits 'load', while the others wait for its lease", () =>
  onOneServer({}, async ({ newClient, slowLoad }) => {
    const load = slowLoad(1000, 'loaded')
    const clients = Array.from({ length: 3 }, () => newClient())
    const loadedKeys: string[] = []
    for (const client of clients) client.on('load', (key) => loadedKeys.push(key))
    await Promise.all(clients.map((client) => client.getOrSet('key', load, { singleFlight: 'cluster' })))
    expect(clients.map((client) => client.getStats().loads).sort()).toEqual([0, 0, 1])
    expect(loadedKeys).toEqual(['key'])
  }))

it("the 'load' event's duration excludes the time that storing the value takes", () =>
  onOneServer({}, async ({ cache, store, slowLoad }) => {
    const durations: number[] = []
    cache.on('load', (_key, _value, seconds) => durations.push(seconds))
    store.delay(/^fill/, 300)
    await cache.getOrSet('key', slowLoad(20, 'loaded'))
    expect(durations).toEqual([expect.closeTo(0.02)])
  }))

it("a client that waits for a lease doesn't download the stale value on every poll", () =>
  onOneServer({}, async ({ cache, other, node, sleep, slowLoad }) => {
    const options = { singleFlight: 'cluster', staleIfError: '1h' } as const
    await cache.getOrSet('key', () => 'x'.repeat(100_000), options)
    await cache.expire('key')
    const load = slowLoad(8000, 'loaded')
    const holder = other.getOrSet('key', load, options)
    await sleep(100)
    const waiter = cache.getOrSet('key', load, options)
    await sleep(100)
    const downloads = recordCommands(node, /^M?GET .*app:key( |$)/)
    expect(await Promise.all([holder, waiter])).toEqual(['loaded', 'loaded'])
    expect([load.mock.calls.length, downloads.length]).toEqual([1, 1])
  }))
