/** Background work finishes even if a round trip takes much of `operationTimeout`. */
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { deepRepeats } from '#kit/deep-repeats.js'
import { inVirtualTime, type Testbed } from '#kit/simulated/virtual-time.js'

describe.each([
  { timeout: 50, roundTrip: 5 },
  ...deepRepeats({ timeout: 250, roundTrip: 45 }),
  { timeout: 250, roundTrip: 150 },
  { timeout: 2000, roundTrip: 400 },
])('with a timeout of $timeout ms and a constant round trip of $roundTrip ms', ({ timeout, roundTrip }) => {
  const KEYS = Array.from({ length: 20 }, (_, i) => `k${i}`)

  /** Stores tagged entries, slows the network down, and returns a client that hasn't connected yet. */
  async function setUp(testbed: Testbed) {
    const patient = testbed.client('patient', { defaultTtl: Number.POSITIVE_INFINITY, operationTimeout: 60 })
    for (const key of KEYS) await patient.cache.set(key, 'stored', { tags: [key] })
    await patient.cache.set('plain', 'stored')
    patient.process.die()
    await testbed.sleep(5000)
    // As over sockets, a late reply counts until its deadline.
    const latency = roundTrip / 2
    testbed.network.conditions = { loss: 0, repetition: 0, tail: 0, longest: 0, hasLateErrors: true, latency }
    const { cache } = testbed.client('c', { operationTimeout: timeout / 1000 })
    /** Repeats a call every `interval` ms, without awaiting it, until `isDone` or for 30 seconds. */
    const repeatUntil = async (isDone: () => boolean, call: () => unknown = () => cache.get('x'), interval = 100) => {
      for (const end = testbed.time.now + 30_000; !isDone() && testbed.time.now < end; await testbed.sleep(interval)) {
        Promise.resolve(call()).catch(() => undefined)
      }
      return isDone()
    }
    const countOn = (id: string) => KEYS.filter((key) => testbed.node(id).engine.peek(`mtaio:${key}`)).length
    return { cache, repeatUntil, countOn }
  }

  it.each([5, 500])('a new client gets a hit when it is called every %d ms', (interval) =>
    inVirtualTime({ servers: 1 }, async (testbed) => {
      const { cache, repeatUntil } = await setUp(testbed)
      let value: string | undefined
      // `getOrSet` waits for only a quarter of the timeout.
      const read = async () => {
        value = await (roundTrip < timeout / 4 ? cache.getOrSet('plain', () => 'loaded') : cache.get('plain'))
      }
      expect(await repeatUntil(() => value === 'stored', read, interval)).toBe(true)
    }),
  )

  it('a server that restarted empty gets its entries back', () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const { cache, repeatUntil, countOn } = await setUp(testbed)
      await cache.with({ timeout: 60 }).get('x')
      testbed.node('n2:1').restartEmpty()
      expect(await repeatUntil(() => countOn('n2:1') === KEYS.length)).toBe(true)
    }))

  it('clear frees entries that never expire', () =>
    inVirtualTime({ servers: 1 }, async (testbed) => {
      const { cache, repeatUntil, countOn } = await setUp(testbed)
      await cache.with({ timeout: 60 }).clear()
      expect(await repeatUntil(() => countOn('n1:1') === 0)).toBe(true)
    }))

  it('a failed deleteByPrefix is delivered', () =>
    inVirtualTime({ servers: 1 }, async (testbed) => {
      const { cache, repeatUntil } = await setUp(testbed)
      await cache.with({ timeout: 60 }).get('x')
      testbed.node('n1:1').goDown()
      await expect(cache.deleteByPrefix('k')).rejects.toThrow(CacheConnectionError)
      testbed.node('n1:1').comeBack()
      await repeatUntil(() => false)
      expect(await testbed.client('other', { operationTimeout: 60 }).cache.get('k0')).toBeUndefined()
    }))
})
