/** Each promise costs CPU, and memory while its call is pending, so the everyday writes have a budget. */
import { promiseHooks } from 'node:v8'
import { type Cache, withLock } from '@mtaio/core'
import { cachePut, memoize } from '@mtaio/decorators'
import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const IN_FLIGHT = 64
const BUDGETS = { set: 8, add: 55, increment: 30, invalidate: 27, cachePut: 98, withLock: 118 }

function callsOn(cache: Cache): Record<keyof typeof BUDGETS, (id: number) => Promise<unknown>> {
  const find = memoize(cache, async (id: number) => id, { namespace: 'find' })
  return {
    set: (id) => cache.set(`set:${id}`, id),
    add: (id) => cache.add(`add:${id}`, id),
    increment: (id) => cache.increment(`count:${id}`),
    invalidate: (id) => find.invalidate(id),
    cachePut: cachePut(cache, { namespace: 'find', key: (id: number) => id })(async (id: number) => id),
    withLock: (id) => withLock(cache, `lock:${id}`, () => id),
  }
}

async function promisesPerCall(call: (id: number) => Promise<unknown>, firstId: number): Promise<number> {
  let count = 0
  const stop = promiseHooks.onInit(() => void count++)
  try {
    await Promise.all(Array.from({ length: IN_FLIGHT }, (_, index) => call(firstId + index)))
  } finally {
    stop()
  }
  // `Promise.all` adds one for each call.
  return Math.floor(count / IN_FLIGHT) - 1
}

it.runIf(requireRedis()).each(Object.entries(BUDGETS))('%s allocates at most %i promises', async (name, budget) => {
  const cache = openCache([await startRedisServer()], { defaultTtl: '1h', operationTimeout: '1m' })
  const call = callsOn(cache)[name as keyof typeof BUDGETS]
  const counts: number[] = []
  for (let round = 0; round < 3; round++) counts.push(await promisesPerCall(call, round * IN_FLIGHT))
  // The first round also connects and loads the scripts, and background work may fall into another.
  expect(Math.min(...counts)).toBeLessThanOrEqual(budget)
})
