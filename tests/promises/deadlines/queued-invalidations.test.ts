/** An invalidation only waits for its own client's earlier writes, and only until its deadline. */
import { ManualClock } from '@mtaio/core/testing'
import type { StoreCache } from '@mtaio/distributed'
import { expect, it, vi } from 'vitest'
import { type GatedCall, openGatedCache, turnsOfTheLoop } from '#kit/faults/gated-store.js'

it.each<[string, (cache: StoreCache) => Promise<unknown>]>([
  ['deleteByTag', (cache) => cache.deleteByTag('users')],
  ['deleteByPrefix', (cache) => cache.deleteByPrefix('user:')],
  ['clear', (cache) => cache.clear()],
])('%s times out when queued behind a slow write, but still removes the written entry', async (_, invalidate) => {
  const clock = new ManualClock()
  const slowAnswer = new Promise<void>((resolve) => clock.setTimer(resolve, 5000))
  const { cache } = openGatedCache(({ method }) => method === 'write' && slowAnswer, { clock, operationTimeout: 2 })
  await cache.get('any key')
  const writing = cache.with({ timeout: 10 }).set('user:7', 'old', { tags: ['users'] })
  const onError = vi.fn()
  const invalidating = invalidate(cache).catch(onError)
  await turnsOfTheLoop(10)

  clock.advance(2000)
  await turnsOfTheLoop(10)
  expect.soft(onError).toHaveBeenCalledWith(expect.objectContaining({ code: 'TIMEOUT' }))

  clock.advance(3000)
  await Promise.all([writing, invalidating])
  expect(await cache.get('user:7')).toBeUndefined()
})

it("deleteByPrefix doesn't wait for a blocked read of a matching key", async () => {
  const clock = new ManualClock()
  const slowAnswer = new Promise<void>((resolve) => clock.setTimer(resolve, 5000))
  let isSlow = true
  const gate = ({ method }: GatedCall) => isSlow && method === 'invalidate' && slowAnswer
  const { cache } = openGatedCache(gate, { clock, operationTimeout: 10 })
  await cache.get('any key')
  // The add waits for the slow invalidation of its tag and gives up, which leaves only the read in the key's queue.
  const earlier = Promise.allSettled([
    cache.deleteByTag('users'),
    cache.with({ timeout: 1 }).add('user:7', 'new', { tags: ['users'] }),
    cache.get('user:7'),
  ])
  await turnsOfTheLoop(10)
  clock.advance(1000)
  isSlow = false

  const onDeleted = vi.fn()
  const deleting = cache.deleteByPrefix('user:').then(onDeleted)
  await turnsOfTheLoop(20)
  expect.soft(onDeleted).toHaveBeenCalled()
  clock.advance(4000)
  await Promise.all([earlier, deleting])
})
