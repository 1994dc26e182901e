/** Tests what a shared cache does to its process: it keeps it alive during calls, and warns about likely mistakes. */
import { ManualClock } from '@mtaio/core/testing'
import { withCache } from '@mtaio/decorators'
import type { SharedCache } from '@mtaio/distributed'
import { CacheConnectionError } from '@mtaio/exceptions'
import { beforeEach, expect, it, vi } from 'vitest'
import { StoreCache } from '../../../packages/distributed/src/shared-cache/store-cache.js'
import { EMPTY_STORE } from '../../../packages/distributed/src/shared-cache/stores/empty-store.js'

let warnings: string[]
beforeEach(() => {
  warnings = []
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)))
  return () => spy.mockRestore()
})

it.each<[string, (cache: SharedCache) => Promise<unknown>]>([
  ['get', (cache) => cache.get('key')],
  ['set', (cache) => cache.set('key', 1)],
  ['clear', (cache) => cache.clear()],
  ['start', (cache) => cache.start()],
  ['close', (cache) => cache.close()],
])("%s keeps the process alive until it ends, even if the store doesn't", async (_, call) => {
  // This store answers without a turn of the event loop, so no other timer can start or end in between.
  const cache = new StoreCache({ store: { ...EMPTY_STORE, clock: new ManualClock() } })
  const countTimers = () => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length
  await new Promise(setImmediate)
  const before = countTimers()
  const pending = call(cache)
  const during = countTimers()
  await pending
  expect([during, countTimers()]).toEqual([before + 1, before])
})

it("without an 'error' listener, each kind of store failure causes one warning", async () => {
  const read = (code: string) => Promise.reject(new CacheConnectionError(`failed with ${code}`, { code }))
  const cache = new StoreCache({ store: { ...EMPTY_STORE, namespace: () => ({ ...EMPTY_STORE.namespace([]), read }) } })
  for (const code of ['OOM', 'ERR', 'OOM']) await cache.namespace('users').getOrSet(code, () => 1)
  expect(warnings).toEqual([expect.stringMatching(/OOM.*cache.on\('error'/), expect.stringContaining('ERR')])
})

it("clearing a namespace warns if it's unused and named like the key prefix of a cached function", async () => {
  const cache = new StoreCache({ store: EMPTY_STORE })
  for (const namespace of ['used', 'unused']) await withCache(cache, { namespace })(async () => namespace)()
  await cache.namespace('used').get('key')
  for (const name of ['used', 'unused']) await cache.namespace(name).clear()
  expect(warnings).toEqual([expect.stringContaining("namespace('unused').clear() does not remove")])
})
