/** What callers get if the store rejects the load that they joined, because another client changed the key. */
import { expect, it } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'

it.each(['process', 'cluster'] as const)(
  "callers get copies of another client's newer value instead of waiting for a second load (singleFlight: %s)",
  (singleFlight) =>
    onOneServer({ loading: { timeout: '1s', singleFlight } }, async ({ cache, other, slowLoad, sleep }) => {
      const load = slowLoad(600, { by: 'loader' })
      const first = cache.getOrSet('key', load)
      await sleep(100)
      const joiners = [cache.getOrSet('key', load), cache.getOrSet('key', load)]
      await sleep(100)
      await other.set('key', { by: 'other' }, '1h')
      const results = await Promise.all([first, ...joiners])
      expect(results).toEqual([{ by: 'loader' }, { by: 'other' }, { by: 'other' }])
      expect(results[1]).not.toBe(results[2])
      expect(load).toHaveBeenCalledOnce()
      expect(await other.ttl('key')).toBeGreaterThan(3590)
    }),
)

it('callers share a second load if the newer value has another fingerprint', () =>
  onOneServer({}, async ({ cache, other, slowLoad, sleep }) => {
    const load = slowLoad(600, 'own')
    const calls = [0, 100, 100].map((ms) => sleep(ms).then(() => cache.getOrSet('key', load, { fingerprint: 'a' })))
    await sleep(200)
    await other.set('key', 'other', { fingerprint: 'b' })
    expect(await Promise.all(calls)).toEqual(['own', 'own', 'own'])
    expect(load).toHaveBeenCalledTimes(2)
  }))
