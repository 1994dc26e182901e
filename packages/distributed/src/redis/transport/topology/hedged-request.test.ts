import { ManualClock } from '@mtaio/core/testing'
import { expect, it, vi } from 'vitest'
import { CommandTracker } from '../command-tracker.js'
import { hedgedRequest } from './hedged-request.js'

it('tries the next server after a delay of zero, not a negative one, if the deadline has passed', async () => {
  const clock = new ManualClock()
  const setTimer = vi.spyOn(clock, 'setTimer')
  const ask = async (server: string) => (server === 'hung' ? new Promise<string>(() => {}) : server)
  const response = hedgedRequest(['hung', 'healthy'], ask, clock.now() - 300, new CommandTracker(clock))
  await clock.advance(0)
  expect(await response).toBe('healthy')
  expect(setTimer).toHaveBeenCalledExactlyOnceWith(expect.any(Function), 0)
})
