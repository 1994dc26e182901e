import { ManualClock } from '@mtaio/core/testing'
import { expect, it } from 'vitest'
import { type GatedCall, openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'

it.each([
  ['does not blame a quick write', 100, false],
  ['blames a write that took most of its time', 1900, true],
])('the timeout error of a read that was queued behind a write %s', async (_, writeTime, isBlamed) => {
  const clock = new ManualClock()
  const written = new Promise<void>((resolve) => clock.setTimer(resolve, writeTime))
  const gate = ({ method }: GatedCall) => (method === 'read' ? new Promise(() => {}) : written)
  const { cache } = openGatedCache(gate, { clock, operationTimeout: 2 })
  await cache.start()
  const writing = cache.set('key', 1)
  const reading = cache.get('key').catch((error: unknown) => error)

  clock.advance(writeTime)
  await writing
  await turnsOfTheLoop(10)
  clock.advance(5000)

  const error = await reading
  expect(error).toMatchObject({ code: 'TIMEOUT' })
  expect(String(error).includes('to answer earlier changes')).toBe(isBlamed)
})
