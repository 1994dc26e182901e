/** Entries that expire during a commit. The clock advances with every reading, as a real one does. */
import { expect, it } from 'vitest'
import { TTLCache } from '../../../../packages/core/src/index.js'

it('a transaction that touches an entry either keeps it or fails', async () => {
  for (let readingsLeft = 0; readingsLeft < 10; readingsLeft++) {
    let time = 0
    const cache = new TTLCache<number>({ clock: { now: () => time++ } })
    await cache.set('key', 1, '100ms')

    time = 100 - readingsLeft
    const isTouched = await cache
      .transaction((txn) => txn.get('key').then(() => txn.touch('key', 60)))
      .catch(() => false)
    time = 200
    expect(await cache.has('key')).toBe(isTouched)
  }
})
