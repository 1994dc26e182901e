/** Tests how queuing behind earlier calls affects a call, using a manual clock. */
import { ManualClock } from '@mtaio/core/testing'
import { CacheValueError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { type GatedCall, openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'

/** A cache with an `operationTimeout` of 2 seconds, over a store that takes `delayOf` ms for a call. */
function openSlowCache(delayOf: (call: GatedCall) => number) {
  const clock = new ManualClock()
  const gate = (call: GatedCall) => {
    const delay = delayOf(call)
    return delay === 0 ? undefined : new Promise<void>((resolve) => void clock.setTimer(resolve, delay))
  }
  /** Moves the clock in steps until the work has ended. */
  async function until<R>(work: Promise<R>, step = 100): Promise<R> {
    let isOver = false
    const ended = work.finally(() => (isOver = true))
    ended.catch(() => undefined)
    await turnsOfTheLoop(10)
    while (!isOver) {
      await clock.advance(step)
      await turnsOfTheLoop(10)
    }
    return ended
  }
  return { ...openGatedCache(gate, { clock }), clock, until }
}

describe('a call that times out behind other calls on the same key', () => {
  it("doesn't block calls on other keys", async () => {
    const { cache, until } = openSlowCache(({ subject }) => (subject === 'hot' ? 1900 : 0))
    const hot = Promise.allSettled(Array.from({ length: 2000 }, () => cache.increment('hot')))
    // The clock is stopped, so these calls only finish if they don't have to wait.
    await cache.set('other', 1)
    expect([await cache.take('other'), await cache.getOrSet('other', () => 2)]).toEqual([1, 2])
    await until(hot)
  })
})

it.each(['rejects', 'throws'])('a large setMany rejects once if its schema %s for one value', async (how) => {
  const { cache } = openGatedCache()
  const onUnhandled = vi.fn()
  process.on('unhandledRejection', onUnhandled)
  onTestFinished(() => void process.off('unhandledRejection', onUnhandled))
  const refusal = { issues: [{ message: 'bad' }] }
  const validate = (value: any) =>
    value === 2999 && how === 'throws' ? refusal : Promise.resolve(value === 7 ? refusal : { value })
  const checked = cache.namespace('n', { schema: { '~standard': { version: 1, validate } } as const })
  await checked.set('k0', -1)
  const values = Array.from({ length: 3000 }, (_, i) => [`k${i}`, i] as const)
  await expect(checked.setMany(values)).rejects.toThrow(CacheValueError)
  await turnsOfTheLoop(5)
  expect([await checked.get('k0'), await checked.get('k2500'), onUnhandled.mock.calls]).toEqual([-1, undefined, []])
})

describe("the cost per call doesn't grow with the number of calls in flight", () => {
  /** Counts calls to the string and collection methods that `CallOrder` uses for lookups. */
  async function lookupsFor(count: number, call: (cache: any, index: number) => Promise<unknown>[]) {
    const { cache } = openGatedCache(() => turnsOfTheLoop(1))
    await cache.setMany(Array.from({ length: count }, (_, i) => [`k${i}`, i, { tags: ['own'] }] as const))
    let lookups = 0
    const methods = [
      [String.prototype, 'startsWith'],
      [Map.prototype, 'get'],
      [Set.prototype, 'has'],
    ] as [any, string][]
    const undos = methods.map(([owner, name]) => {
      const original = owner[name]
      owner[name] = function (this: unknown, ...args: unknown[]) {
        lookups++
        return original.apply(this, args)
      }
      return () => (owner[name] = original)
    })
    try {
      await Promise.all(Array.from({ length: count }, (_, i) => call(cache, i)).flat())
    } finally {
      for (const undo of undos) undo()
    }
    return lookups / count
  }

  it.each<[string, (cache: any, index: number) => Promise<unknown>[]]>([
    [
      'set and clear in many namespaces',
      (cache, i) => [cache.namespace(`n${i}`).set('k', 1), cache.namespace(`n${i}`).clear()],
    ],
    ['tagged reads beside many open deleteByTags', (cache, i) => [cache.deleteByTag(`t${i}`), cache.get(`k${i}`)]],
    ['increments beside many open deleteByTags', (cache, i) => [cache.deleteByTag(`t${i}`), cache.increment(`k${i}`)]],
    ['sets that alternate with clear', (cache, i) => [cache.set(`k${i}`, i), cache.clear()]],
  ])('%s', async (_, call) => {
    expect(await lookupsFor(800, call)).toBeLessThan(1.5 * (await lookupsFor(100, call)))
  })
})
