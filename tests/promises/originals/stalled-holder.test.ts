/** A holder that can't renew its lock only blocks others until the lock's TTL expires. */
import { type Cache, TTLCache, withLock } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { expect, it, onTestFinished } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import { openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'

/** Takes the lock with a TTL of a second, for work that ignores its signal and lasts until the test ends. */
function holdLock(cache: Cache): Promise<AbortSignal> {
  cache.on('error', () => {})
  return new Promise((onAcquired, reject) => {
    let finish: (() => void) | undefined
    const work = ({ signal }: { signal: AbortSignal }): Promise<void> => {
      onAcquired(signal)
      return new Promise((resolve) => (finish = resolve))
    }
    const holding = withLock(cache, 'job', work, { ttl: '1s' }).catch(reject)
    onTestFinished(() => {
      finish?.()
      return holding
    })
  })
}

function tryLock(cache: Cache): Promise<string> {
  return withLock(cache, 'job', () => 'acquired', { timeout: 0 })
}

it('an in-memory lock expires after its TTL if its renewal timers never fire', async () => {
  let now = 0
  const cache = new TTLCache({ clock: { now: () => now, setTimer: () => () => {} } })
  await holdLock(cache)
  now = 999
  await expect(tryLock(cache)).rejects.toMatchObject({ code: 'LOCKED' })
  now = 1000
  expect(await tryLock(cache)).toBe('acquired')
})

it('a lock holder stops renewing after LOCK_LOST, even if a late renewal succeeds', async () => {
  const clock = new ManualClock()
  const path = tempPath()
  let delay = 0
  const deliver = async (method: string, send: () => Promise<unknown>): Promise<unknown> => {
    const answer = await send()
    if (method === 'commit' && delay > 0) await new Promise<void>((resolve) => clock.setTimer(resolve, delay))
    return answer
  }
  const pass = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 50) {
      clock.advance(50)
      await turnsOfTheLoop(10)
    }
  }
  const signal = await holdLock(openGatedCache(undefined, { clock, path, deliver }).cache)

  // The first renewal is sent after a third of the TTL, so its response arrives just after the TTL expires.
  delay = 700
  await pass(1000)
  delay = 0
  expect(signal.reason).toMatchObject({ code: 'LOCK_LOST' })
  await pass(1000)
  expect(await tryLock(openFile(path, { clock }))).toBe('acquired')
})
