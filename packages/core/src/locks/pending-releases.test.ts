import { setImmediate as turn } from 'node:timers/promises'
import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { ManualClock } from '../testing/manual-clock.js'
import { PendingReleases } from './pending-releases.js'

it('5,000 pending releases cost few attempts in an outage, and need no pause after it', async () => {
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
