import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { LoadLimit } from './load-limit.js'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const clock = {
  now: () => Date.now(),
  setTimer(fire: () => void, delay: number) {
    const timer = setTimeout(fire, delay)
    return () => clearTimeout(timer)
  },
}

const pass = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

/** Simulates a FIFO pool of 10 connections. Like a real load, `load` takes a slot while the limit is active. */
function openPool(limit: LoadLimit) {
  const queue: (() => void)[] = []
  let busy = 0
  const query = async (ms: number) => {
    if (busy < 10) busy++
    else await new Promise<void>((resolve) => queue.push(resolve))
    await pass(ms)
    const next = queue.shift()
    if (next) next()
    else busy--
  }
  const load = async (ms: number) => {
    const slot = limit.isActive() ? limit.take(false) : undefined
    await slot?.granted
    await query(ms)
    slot?.release()
  }
  return { query, load }
}

async function withHungPoll(): Promise<LoadLimit> {
  const limit = new LoadLimit(clock, 500)
  void limit.measure(() => new Promise(() => {}))
  await vi.advanceTimersByTimeAsync(501)
  expect(limit.isActive()).toBe(true)
  return limit
}

describe('the concurrency limit on loads during slow CDC polls', () => {
  it.each([50, 1000])(
    'keeps polls under 5 s while %i ms loads overload the pool, and deactivates afterward',
    async (ms) => {
      const limit = new LoadLimit(clock, 500)
      const { query, load } = openPool(limit)
      const waits: number[] = []
      const poll = async () => {
        const began = clock.now()
        await limit.measure(() => query(1))
        limit.endPoll()
        waits.push(clock.now() - began)
        setTimeout(poll, 100)
      }
      void poll()
      // This is three times the pool's capacity.
      const traffic = setInterval(() => [1, 2, 3].map(() => load(ms)), ms / 10)
      await vi.advanceTimersByTimeAsync(200 * ms)
      expect([limit.isActive(), Math.max(...waits) < 5000]).toEqual([true, true])
      clearInterval(traffic)
      await vi.advanceTimersByTimeAsync(600 * ms)
      expect(limit.isActive()).toBe(false)
    },
  )

  it('stays inactive when the database has consistently high latency', async () => {
    const limit = new LoadLimit(clock, 500)
    for (let round = 0; round < 2; round++) {
      void limit.measure(() => pass(800)).then(() => limit.endPoll())
      await vi.advanceTimersByTimeAsync(800)
    }
    expect(limit.isActive()).toBe(false)
  })

  it("doesn't start queued loads until a poll with multiple queries ends", async () => {
    const limit = new LoadLimit(clock, 500)
    await limit.measure(async () => {})
    void limit.measure(() => pass(600))
    await vi.advanceTimersByTimeAsync(600)
    let started = 0
    for (let count = 0; count < 300; count++) void limit.take(false).granted.then(() => started++)
    const startedAfter = async (work: () => unknown) => {
      await work()
      await vi.advanceTimersByTimeAsync(0)
      return started
    }
    const [query, endPoll] = [() => limit.measure(async () => {}), () => limit.endPoll()]
    for (const work of [query, endPoll, query, query]) expect(await startedAfter(work)).toBe(32)
    expect(await startedAfter(endPoll)).toBe(64)
  })

  it('raises the limit when loads keep completing while a poll hangs', async () => {
    const limit = await withHungPoll()
    let done = 0
    for (let count = 0; count < 1000; count++) {
      const slot = limit.take(false)
      void slot.granted
        .then(() => pass(100))
        .then(slot.release)
        .then(() => done++)
    }
    await vi.advanceTimersByTimeAsync(100)
    expect(done).toBe(32)
    await vi.advanceTimersByTimeAsync(500)
    expect(done).toBe(1000)
  })

  it('starts child loads first, more loads after 5 s without progress, and all loads on lift()', async () => {
    const limit = await withHungPoll()
    const started: number[] = []
    const slots = Array.from({ length: 100 }, (_, index) => limit.take(index === 99))
    for (const [index, { granted }] of slots.entries()) void granted.then(() => started.push(index))
    slots[0]!.release()
    await vi.advanceTimersByTimeAsync(0)
    expect(started.slice(32)).toEqual([99])
    await vi.advanceTimersByTimeAsync(5000)
    expect(started).toHaveLength(65)
    limit.lift()
    await vi.advanceTimersByTimeAsync(0)
    expect(started).toHaveLength(100)
  })
})
