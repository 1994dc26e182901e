/** A batch's loader waits for all of its reads, so it can start after the loader of a later call. */
import { expect, it } from 'vitest'
import { openGatedCache } from '#kit/faults/gated-store.js'
import { deferred } from '../../../packages/core/src/testing/contract/assert.js'

it('a refresh is stored although an earlier forced batch loads the key during it', async () => {
  let finishRead!: () => void
  const slowRead = new Promise<void>((resolve) => (finishRead = resolve))
  const { cache } = openGatedCache(({ subject }) => subject === 'slow' && slowRead)
  const batch = cache.getOrSetMany(['k', 'slow'], () => ({ k: 'new', slow: 'new' }), { force: true })
  await cache.set('k', 'old')
  const source = deferred()
  const refresh = cache.getOrSet('k', source.load, { force: true })
  await source.started
  finishRead()
  await batch
  source.resolve('new')
  await refresh
  expect(await cache.get('k')).toBe('new')
})
