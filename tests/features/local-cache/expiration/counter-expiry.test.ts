/** Counters that expire during a call. The clock advances with every reading, as a real one does. */
import { expect, it } from 'vitest'
import { TTLCache } from '../../../../packages/core/src/index.js'

const WINDOW = 100

it.each(['sync', 'async'] as const)('never carries a total over to the next window (%s)', async (api) => {
  for (let readingsLeft = 0; readingsLeft < 8; readingsLeft++) {
    let time = 0
    const cache = new TTLCache<number>({ clock: { now: () => time++ } })
    const counters = api === 'sync' ? cache.sync : cache
    const increment = () => counters.increment('requests', 1, { ttl: `${WINDOW}ms`, entry: true })
    cache.sync.set('requests', 50, `${WINDOW}ms`)

    time = WINDOW - readingsLeft
    expect((await increment()).ttl).toBeGreaterThanOrEqual(0)
    time = 1.5 * WINDOW
    expect((await increment()).value).toBeLessThanOrEqual(2)
  }
})
