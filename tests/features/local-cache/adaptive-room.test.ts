/** The `adaptive` policy sizes itself for the room that sessions leave. */
import { adaptive, type SyncCache, TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'

function open(maxSize: number, sessionCount: number): { pages: SyncCache; sessions: SyncCache } {
  const pages = new TTLCache({ maxSize, evictionPolicy: adaptive }).sync
  const sessions = pages.namespace('sessions', { originals: true })
  for (let id = 0; id < sessionCount; id++) sessions.set(`${id}`, id)
  return { pages, sessions }
}

/** Loops over 30% more keys than fit, so that only a policy that rejects some keys gets hits. */
function hitRateInLoop(pages: SyncCache, room: number): number {
  const readAll = (): void => {
    for (let id = 0; id < 1.3 * room; id++) pages.getOrSet(`page ${id}`, () => id)
  }
  for (let round = 0; round < 30; round++) readAll()
  pages.resetStats()
  readAll()
  return pages.getStats().hitRate
}

it.each([50, 200, 400])('gets the hits of a cache of the remaining size, beside %i sessions in 500 slots', (count) => {
  const room = 500 - count
  const alone = hitRateInLoop(open(room, 0).pages, room)
  expect(alone).toBeGreaterThan(0.6)
  expect(hitRateInLoop(open(500, count).pages, room)).toBeGreaterThan(alone - 0.05)
})

it('uses the whole cache again once the sessions have ended', () => {
  const { pages, sessions } = open(500, 200)
  hitRateInLoop(pages, 300)
  sessions.clear()
  expect(hitRateInLoop(pages, 500)).toBeGreaterThan(0.6)
})
