/** What `clear` leaves behind for namespaces that nothing has open. */
import { expect, it } from 'vitest'
import { TTLCache } from '../../../packages/core/src/index.js'
import { coreOf } from '../../../packages/core/src/local/tools/core-of.js'

// Garbage collection only releases namespaces while this count is high, so a count that drifts down leaks them.
it.each([[[]], [['cleared']]] as const)('discards each namespace once, with the reasons %j', async (reasons) => {
  const cache = new TTLCache<number>({ evictionReasons: reasons })
  await cache.set('other', 1)
  const kept = cache.namespace('kept')
  for (let id = 0; id < 300; id++) {
    await using tenant = cache.namespace(`tenant-${id}`)
    await using users = tenant.namespace('users')
    await users.set('key', id)
  }

  await cache.clear()
  expect(coreOf(cache).store.namespaces).toBe(1)
  await kept.getOrSet('key', () => 1)
  expect(await cache.namespace('kept').get('key')).toBe(1)
})
