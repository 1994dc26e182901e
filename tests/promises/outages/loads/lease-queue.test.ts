/** With `singleFlight: 'cluster'`, invalidations and timeouts don't lengthen the queue for a key's lease. */
import type { GetOrSetOptions, Load } from '@mtaio/core'
import { expect, it, vi } from 'vitest'
import { recordCommands } from '#kit/simulated/commands.js'
import { type OneServer, onOneServer } from '#kit/simulated/one-server.js'

const CLUSTER = { loading: { singleFlight: 'cluster' } } as const

/** Makes a call every 100 ms, each after a deletion. Another client holds the lease for the first second. */
async function queue({ cache, other, slowLoad, sleep }: OneServer, calls: [Load<unknown>, GetOrSetOptions?][]) {
  void other.getOrSet('key', slowLoad(1000, 'outdated'))
  await sleep(300)
  const results: Promise<unknown>[] = []
  for (const [load, options] of calls) {
    results.push(other.delete('key').then(() => cache.getOrSet('key', load, options).catch((error) => error)))
    await sleep(100)
  }
  return results
}

it("waiting calls share the newest call's load", () =>
  onOneServer(CLUSTER, async (setting) => {
    const outdated = setting.slowLoad(500, 'outdated')
    const results = await queue(setting, [...Array(6).fill([outdated]), [() => 'newest']])
    expect(await Promise.all(results)).toEqual(Array(7).fill('newest'))
    expect(outdated).not.toHaveBeenCalled()
  }))

it.each([
  [{ force: true }, {}],
  [{}, { force: true }],
  [{ fingerprint: 'a' }, { fingerprint: 'b' }],
])("a waiting call with %j doesn't share a later load with %j", (first, second) =>
  onOneServer(CLUSTER, async (setting) => {
    const results = await queue(setting, [
      [() => 'own', first],
      [() => Promise.reject('failed'), second],
    ])
    expect(await Promise.all(results)).toEqual(['own', 'failed'])
  }),
)

it('the shared load is canceled once all of its callers have left', () =>
  onOneServer(CLUSTER, async (setting) => {
    const [controller, load] = [new AbortController(), vi.fn()]
    expect(await queue(setting, Array(2).fill([load, { signal: controller.signal }]))).toHaveLength(2)
    setting.store.take()
    controller.abort()
    await setting.sleep(2000)
    expect(load).not.toHaveBeenCalled()
    expect(setting.store.take()).not.toContain('lease key')
  }))

it('each call gets its own thrown response, and runs its loader once', () =>
  onOneServer(CLUSTER, async (setting) => {
    const redirect = (id: number) => Promise.reject(new Response(null, { status: 302, statusText: `${id}` }))
    const loads = Array.from({ length: 20 }, (_, id) => vi.fn(() => setting.sleep(300).then(() => redirect(id))))
    const calls = loads.map((load): [Load<unknown>] => [load])
    const results = await queue(setting, calls)
    expect(await Promise.all(results)).toMatchObject(loads.map((_, id) => ({ statusText: `${id}` })))
    for (const load of loads) expect(load).toHaveBeenCalledOnce()
  }))

it('loads keep running during steady invalidations on a slow link', () =>
  onOneServer(CLUSTER, async (setting) => {
    setting.testbed.network.useLink({ roundTrip: 30, operationTimeout: 2000 })
    const load = vi.fn(() => 'loaded')
    const results = await queue(setting, Array(30).fill([load]))
    expect(load.mock.calls.length).toBeGreaterThan(5)
    await Promise.all(results)
  }))

it('three clients run one load at a time, and recover from a burst of invalidations within a few loads', () =>
  onOneServer(CLUSTER, async ({ cache, other, newClient, sleep, testbed }) => {
    const clients = [cache, other, newClient()]
    const loads = { running: 0, mostAtOnce: 0 }
    let version = 0
    const load = async () => {
      const read = version
      loads.mostAtOnce = Math.max(loads.mostAtOnce, ++loads.running)
      await sleep(1000)
      loads.running--
      return read
    }
    const calls: Promise<boolean>[] = []
    const callAll = () => {
      const oldest = version
      for (const client of clients) calls.push(client.getOrSet('key', load).then((read) => read >= oldest))
    }
    for (let step = 0; step < 50; step++) {
      version++
      await clients[step % 3]!.delete('key')
      callAll()
      await sleep(200)
    }
    expect(await testbed.durationOf(Promise.all(calls))).toBeLessThan(2500)
    expect(await Promise.all(calls)).toEqual(Array(150).fill(true))
    expect(loads.mostAtOnce).toBe(1)
  }))

it('a third load replaces the one that still waits for its turn, not the one that runs', () =>
  onOneServer(CLUSTER, async ({ cache, other, sleep, slowLoad }) => {
    const timedOut = { code: 'TIMEOUT' }
    const holder = other.getOrSet('key', () => sleep(1100).then(() => Promise.reject('failed')))
    await sleep(100)
    const waiting = cache.getOrSet('key', slowLoad(1000, 'first'))
    await sleep(100)
    await expect(cache.getOrSet('key', vi.fn(), { timeout: '100ms' })).rejects.toMatchObject(timedOut)
    await expect(holder).rejects.toBe('failed')
    await sleep(10)

    // The second load takes the free lease before the first one polls again.
    const second = cache.getOrSet('key', slowLoad(1000, 'second'), { timeout: '500ms' })
    await expect(second).rejects.toMatchObject(timedOut)
    const third = cache.getOrSet('key', slowLoad(1000, 'third'))
    expect([await waiting, await third, await other.get('key')]).toEqual(['second', 'second', 'second'])
  }))

it("a call with force doesn't download the value while it waits for its turn", () =>
  onOneServer(CLUSTER, async ({ cache, other, node, sleep, slowLoad }) => {
    await cache.set('key', 'old')
    const first = other.getOrSet('key', slowLoad(5000, 'first'), { force: true })
    await sleep(100)
    const second = cache.getOrSet('key', () => 'second', { force: true })
    await sleep(100)
    const downloads = recordCommands(node, /^M?GET .*app:key( |$)/)
    await sleep(4000)
    expect(downloads).toEqual([])
    expect([await first, await second, await other.get('key')]).toEqual(['first', 'second', 'second'])
  }))
