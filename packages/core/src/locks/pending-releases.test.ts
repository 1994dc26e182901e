import { setImmediate as turn } from 'node:timers/promises'
import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it, onTestFinished, vi } from 'vitest'
import { systemClock } from '../async/clock.js'
import { ManualClock } from '../testing/manual-clock.js'
import { awaitReleases, PendingReleases } from './pending-releases.js'

it('throttles 5,000 pending lock releases during an outage, and sends them all when it ends', async () => {
  const clock = new ManualClock()
  const pending = PendingReleases.of({}, clock, () => 1)
  let isDown = true
  let attempts = 0
  const release = async () => {
    attempts++
    if (isDown) throw new CacheConnectionError('the server is down')
    return true
  }
  const lock = { key: 'k', ttl: 600_000, acquire: () => true, renew: () => true, release }
  const ends = Array.from({ length: 5000 }, () => pending.add(lock))
  for (let pause = 0; pause < 4; pause++) {
    clock.advance(250)
    await turn()
  }
  expect(attempts).toBe(200)

  isDown = false
  clock.advance(250)
  await Promise.all(ends)
  expect(attempts).toBe(5200)
})

it('spaces lock release retries beyond the command timeout in a long outage, so a script can exit', async () => {
  const clock = new ManualClock()
  const times: number[] = []
  const release = async () => {
    times.push(clock.now())
    throw new CacheConnectionError('the server hangs')
  }
  const lock = { key: 'k', ttl: 600_000, acquire: () => true, renew: () => true, release }
  void PendingReleases.of({}, clock, () => 1, 2000).add(lock)
  for (let pause = 0; pause < 48; pause++) {
    clock.advance(250)
    await turn()
  }
  expect([times[1]! - times[0]!, times.at(-1)! - times.at(-2)!]).toEqual([250, 2250])
})

it.each([
  ['the cache', 15_000, undefined],
  ['a view', 1000, 15_000],
])(
  'retries a lock release often, and occasionally with the full timeout, when %s has a long one',
  async (_, ofCache, ofView) => {
    const clock = new ManualClock()
    const attempts: { at: number; timeout: number }[] = []
    const release = async (timeout = 15_000) => {
      attempts.push({ at: clock.now(), timeout })
      throw new CacheConnectionError('one of the servers hangs')
    }
    const lock = { key: 'k', ttl: 600_000, acquire: () => true, renew: () => true, release }
    void PendingReleases.of({}, clock, () => 1, ofCache).add(lock, ofView)
    for (let pause = 0; pause < 240; pause++) {
      clock.advance(250)
      await turn()
    }
    const pauses = attempts.map(({ at }, index) => (attempts[index + 1]?.at ?? clock.now()) - at)
    expect(Math.max(...pauses)).toBeLessThanOrEqual(2250)

    // Some attempts get the full timeout, which a slow server needs. Each must follow a moment with no command in
    // flight, so that a script has a chance to exit.
    const full = attempts.filter(({ at, timeout }) => at > 5000 && timeout === 15_000)
    expect(full).toHaveLength(3)
    for (const { at } of full)
      expect(attempts.filter((each) => each.at < at && each.at + each.timeout >= at)).toEqual([])
  },
)

it("awaitReleases doesn't block on a hung lock release under fake timers", async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  await expect(awaitReleases([new Promise(() => {})], systemClock)).resolves.toBeUndefined()
})
