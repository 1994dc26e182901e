import { getEventListeners } from 'node:events'
import { CacheConfigError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { type LoadContext, TTLCache } from '../../../packages/core/src/index.js'

it('setTtl, setTags, and noStore throw after the load has finished', async () => {
  const cache = new TTLCache()
  let ended!: LoadContext<unknown>
  await cache.getOrSet('k', (context) => {
    ended = context
    return 1
  })
  for (const call of [() => ended.setTtl(5), () => ended.setTags(['t']), () => ended.noStore()]) {
    expect(call).toThrow(CacheConfigError)
  }
})

// Node.js retains a signal from `AbortSignal.any` for as long as it has a listener.
it('adds one abort listener to a shared signal, and removes it when the loads finish', async () => {
  const { signal } = new AbortController()
  const cache = new TTLCache()
  const calls = Array.from({ length: 20 }, (_, index) => cache.getOrSet(`k${index % 3}`, async () => 1, { signal }))
  expect(getEventListeners(signal, 'abort')).toHaveLength(1)
  await Promise.all(calls)
  expect(getEventListeners(signal, 'abort')).toHaveLength(0)
})

it("getOrSet rejects with the loader's error even if reading its stack throws", async () => {
  const error = Object.defineProperty(new Error('down'), 'stack', {
    get() {
      throw new Error('a broken Error.prepareStackTrace')
    },
  })
  await expect(new TTLCache().getOrSet('k', () => Promise.reject(error), { errorTtl: 1 })).rejects.toBe(error)
})
