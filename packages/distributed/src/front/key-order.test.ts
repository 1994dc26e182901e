import { ManualClock } from '@mtaio/core/testing'
import { CacheTimeoutError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import type { StoreCall } from '../store/cache-store.js'
import { EMPTY_STORE } from './empty-store.js'
import { KeyOrder } from './key-order.js'

const CALL: StoreCall = { deadline: 1000, timeout: 1000, isOptional: false, consistency: undefined, signal: undefined }
const tick = () => new Promise(setImmediate)

function setUp(ready?: () => Promise<void> | undefined) {
  const clock = new ManualClock()
  const order = new KeyOrder({ ...EMPTY_STORE, clock, ...(ready && { ready }) })
  /** The calls that have reached the store, in their order. */
  const reached: string[] = []
  const after = (name: string, wait: Promise<unknown> | undefined) => {
    if (wait === undefined) reached.push(name)
    else void wait.then(() => reached.push(name))
  }
  /** Holds a key. Returns what ends that, with an error if it gets one. */
  const hold = (key: string, hasValue: boolean) => {
    let end!: (error?: Error) => void
    const until = new Promise<void>((resolve, reject) => {
      end = (error) => (error ? reject(error) : resolve())
    })
    order.hold(key, until, hasValue)
    return async (error?: Error) => {
      end(error)
      await tick()
    }
  }
  const call = (key: string, name = key) => after(name, order.before(key, CALL))
  const invalidate = (name = 'invalidation') => after(name, order.beforeInvalidation(CALL))
  return { clock, order, reached, hold, call, invalidate }
}

describe('calls', () => {
  it('go on in their own turn while nothing is held', () => {
    const { reached, call, invalidate } = setUp()
    call('a')
    invalidate()
    expect(reached).toEqual(['a', 'invalidation'])
  })

  it.each([undefined, new Error('failed')])(
    'for a held key wait in their order, and others do not: %s',
    async (error) => {
      const { clock, order, reached, hold, call } = setUp()
      const end = hold('a', true)
      call('a', 'first')
      call('b')
      call('a', 'second')
      await tick()
      expect(reached).toEqual(['b'])
      await end(error)
      expect(reached).toEqual(['b', 'first', 'second'])
      expect([order.holdOf('a'), order.before('a', CALL), clock.pendingTimers]).toEqual([undefined, undefined, 0])
    },
  )

  it('still wait for a later hold when an earlier one ends', async () => {
    const { reached, hold, call } = setUp()
    const [endFirst, endSecond] = [hold('a', false), hold('a', false)]
    await endFirst()
    call('a')
    await tick()
    expect(reached).toEqual([])
    await endSecond()
    expect(reached).toEqual(['a'])
  })

  it('mark the hold that they wait for, so that no later call joins it and overtakes them', () => {
    const { order, hold, call, invalidate } = setUp()
    const followed = () => ['a', 'b'].map((key) => order.holdOf(key)!.isFollowed)
    for (const key of ['a', 'b']) hold(key, false)
    call('a')
    expect(followed()).toEqual([true, false])
    invalidate()
    expect(followed()).toEqual([true, true])
  })

  it('wait until their deadline at most', async () => {
    const { clock, order, hold } = setUp()
    hold('a', true)
    const outcomes = [order.before('a', CALL)!, order.beforeInvalidation(CALL)!].map((wait) =>
      wait.catch((error) => error),
    )
    clock.advance(1000)
    expect(await Promise.all(outcomes)).toEqual([expect.any(CacheTimeoutError), expect.any(CacheTimeoutError)])
  })

  it('wait for a store that has to prepare, and fail with it, also behind a hold', async () => {
    const down = new Error('down')
    const { order, hold } = setUp(() => Promise.reject(down))
    hold('held', false)
    for (const key of ['free', 'held']) await expect(order.before(key, CALL)).rejects.toBe(down)
  })
})

describe('an invalidation', () => {
  it('waits for the values that were set before it, and all later calls wait for it', async () => {
    const { order, reached, hold, call, invalidate } = setUp()
    const [endA, endB] = [hold('a', true), hold('b', true)]
    invalidate('first')
    call('other')
    invalidate('second')
    call('a')
    await endA()
    expect(reached).toEqual([])
    await endB()
    expect(reached).toEqual(['first', 'other', 'second', 'a'])
    expect(order.before('other', CALL)).toBeUndefined()
  })

  it('does not wait for a call that stores no value of its own', () => {
    const { reached, hold, call, invalidate } = setUp()
    hold('a', false)
    invalidate()
    call('other')
    expect(reached).toEqual(['invalidation', 'other'])
  })

  it('waits for a value also where a later call of its key has none', async () => {
    const { reached, hold, invalidate } = setUp()
    const [endValue, endLater] = [hold('a', true), hold('a', false)]
    invalidate()
    await tick()
    expect(reached).toEqual([])
    await endValue()
    await endLater()
    expect(reached).toEqual(['invalidation'])
  })
})
