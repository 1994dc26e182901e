/** Tests overlapping forced loads of one key in every kind of cache, with one client and with two. */
import type { Cache, GetOrSetOptions } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { cachePairs } from '#kit/clients/cache-pairs.js'
import { deferred } from '../../../packages/core/src/testing/contract/assert.js'

/** Starts a forced load, and resolves once its loader has been called. */
async function begin(cache: Cache<any>, key: string, options: GetOrSetOptions = {}, lateTags: string[] = []) {
  const source = deferred()
  const call = cache.getOrSet(key, source.load, { force: true, allowUndefined: true, ...options })
  ;(await source.started).setTags(lateTags)
  return {
    async end(value: unknown) {
      source.resolve(value)
      expect(await call).toBe(value)
    },
    async fail() {
      source.reject(new Error('the source is down'))
      await expect(call).rejects.toThrow('the source is down')
    },
  }
}

const KEPT_STALE = { tags: ['t'], ttl: 600, staleIfError: 600 }
/** What the key holds before the first load. */
const STARTS: Record<string, (cache: Cache<any>, key: string) => Promise<unknown>> = {
  absent: async () => undefined,
  deleted: (cache, key) => cache.delete(key),
  live: (cache, key) => cache.set(key, 'old'),
  cleared: (cache, key) => cache.set(key, 'old').then(() => cache.clear()),
  'deleted by a tag': (cache, key) => cache.set(key, 'old', { tags: ['t'] }).then(() => cache.deleteByTag('t')),
  'expired by a tag': (cache, key) => cache.getOrSet(key, () => 'old', KEPT_STALE).then(() => cache.expireByTag('t')),
}

const KINDS = cachePairs()
let count = 0

describe.each(KINDS)('forced loads that overlap %s', (_, open) => {
  it("are each stored if they finish in order, whatever the key's initial state", async () => {
    const clock = new ManualClock()
    const caches = await open({ clock })
    for (const [name, start] of Object.entries(STARTS)) {
      for (const namesTagsLate of [false, true]) {
        const key = `${name} ${namesTagsLate}`
        await start(caches[0], key)
        // In a Redis Cluster, an invalidation just before a load may count as one during it.
        await clock.advance(2000)
        const next = (i: number) =>
          namesTagsLate ? begin(caches[i % 2]!, key, {}, ['t']) : begin(caches[i % 2]!, key, { tags: ['t'] })
        const running = [await next(0), await next(1)]
        for (let i = 0; i < 8; i++) {
          if (i < 6) running.push(await next(i))
          await running[i]!.end(i)
          expect(await caches[0].get(key), `${key}, load ${i}`).toBe(i)
        }
      }
    }
  })

  it('are each stored, even if there are hundreds and the entry is touched in between', async () => {
    const caches = await open()
    await caches[0].set('k', 'old')
    const running = []
    for (let i = 0; i < 200; i++) running.push(await begin(caches[i % 2]!, 'k'))
    for (const [i, load] of running.entries()) {
      await load.end(i)
      if (i % 10 === 0) await caches[1].touch('k', 600)
      expect(await caches[0].get('k')).toBe(i)
    }
  })

  it("are each stored while the next one waits for the lease of singleFlight: 'cluster'", async () => {
    const caches = await open()
    const options = { singleFlight: 'cluster' } as const
    await caches[0].set('k', 'old')
    let running = await begin(caches[0], 'k', options)
    for (let i = 1; i < 5; i++) {
      const next = begin(caches[i % 2]!, 'k', options)
      // These round trips give the next load time to record its start.
      for (let trip = 0; trip < 10; trip++) await caches[i % 2]!.increment('other')
      await running.end(i)
      expect(await caches[0].get('k')).toBe(i)
      running = await next
    }
    await running.end('last')
    expect(await caches[1].get('k')).toBe('last')
  })

  it('never overwrite the value of a load that started later, even while a third is in flight', async () => {
    const [a, b] = await open()
    await a.set('k', 'old')
    const [first, second, third] = [await begin(a, 'k'), await begin(b, 'k'), await begin(b, 'k')]
    await second.end('second')
    await first.end('first')
    expect(await a.get('k')).toBe('second')
    await third.end('third')
    expect(await a.get('k')).toBe('third')
  })

  it('keep the earlier value if the later load fails', async () => {
    const [a, b] = await open()
    for (const failsFirst of [true, false]) {
      await a.set('k', 'old')
      const [earlier, later] = [await begin(a, 'k'), await begin(b, 'k')]
      if (failsFirst) await later.fail()
      await earlier.end('earlier')
      if (!failsFirst) await later.fail()
      expect(await b.get('k')).toBe('earlier')
    }
  })

  it("remove the earlier load's value if a tag invalidation discards the later load's", async () => {
    const [a, b] = await open()
    await a.set('k', 'old')
    const [earlier, later] = [await begin(a, 'k'), await begin(b, 'k', { tags: ['t'] })]
    await earlier.end('earlier')
    await a.deleteByTag('t')
    await later.end('later')
    expect(await a.get('k')).toBeUndefined()
  })

  it('stop coalescing new callers into the earlier load once a later one has finished', async () => {
    const [a, b] = await open()
    const [earlier, later] = [await begin(a, 'k'), await begin(b, 'k')]
    await later.end(undefined)
    expect(await a.getOrSet('k', () => 'own')).toBe('own')
    await earlier.end('earlier')
    expect(await a.get('k')).toBe('own')
  })

  it('are stored even if they take a minute, unless a later load has already been stored', async () => {
    const clock = new ManualClock()
    const [a, b] = await open({ clock })
    const slow = { timeout: 600 }
    await a.set('k', 'old')
    const loads = [await begin(a, 'k', slow), await begin(b, 'k', slow), await begin(a, 'k', slow)]
    await begin(b, 'k', slow).then((load) => load.fail())
    await loads[1]!.end(1)
    for (let seconds = 0; seconds < 60; seconds += 5) {
      await clock.advance(5000)
      for (let i = 0; i < 3; i++) await Promise.all([a.has('k'), b.has('k')])
    }
    await loads[0]!.end(0)
    expect(await b.get('k')).toBe(1)
    await loads[2]!.end(2)
    expect(await b.get('k')).toBe(2)
  })

  it('leave the value of the last-started load or write that completed, in any interleaving', async () => {
    const caches = await open()
    const changes = ['set', 'delete', 'expire', 'increment', 'touch'] as const
    const kind = fc.constantFrom('begin', 'begin', 'begin', 'begin', 'end', 'end', 'end', 'gone', 'fail', ...changes)
    const steps = fc.array(fc.tuple(kind, fc.nat(1), fc.nat(5)), { minLength: 10, maxLength: 30 })
    const run = fc.property(steps, async (history) => {
      const key = `k${count++}`
      const running: (Awaited<ReturnType<typeof begin>> & { at: number })[] = []
      let latest: { at: number; value: number | undefined } = { at: -1, value: undefined }
      let expiredAt = -1
      for (const [at, [step, client, index]] of history.entries()) {
        const cache = caches[client]!
        if (step === 'begin') running.push({ ...(await begin(cache, key)), at })
        else if (step === 'touch') await cache.touch(key, 600)
        else if (step === 'increment') latest = { at, value: await cache.increment(key) }
        else if (step === 'set') latest = await cache.set(key, 100 * at).then(() => ({ at, value: 100 * at }))
        else if (step === 'delete') latest = await cache.delete(key).then(() => ({ at, value: undefined }))
        else if (step === 'expire') {
          latest = await cache.expire(key).then(() => ({ at, value: undefined }))
          expiredAt = at
        } else if (running.length > 0) {
          const load = running.splice(index % running.length, 1)[0]!
          const value = step === 'end' ? 100 * at : undefined
          // A load that started before `expire` would delete the stale value, which keeps later loads from being
          // stored.
          const fails = step === 'fail' || load.at < expiredAt
          await (fails ? load.fail() : load.end(value))
          if (!fails && load.at > latest.at) latest = { at: load.at, value }
        }
        expect(await cache.get(key), `after step ${at}`).toBe(latest.value)
      }
      for (const load of running) await load.fail()
    })
    await fc.assert(run, { numRuns: 40 })
  })
})
