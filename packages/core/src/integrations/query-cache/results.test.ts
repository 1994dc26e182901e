import { setImmediate as turn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { TTLCache } from '../../index.js'
import { ManualClock } from '../../testing/manual-clock.js'
import { DEFAULTS } from './options.js'
import { Problems } from './problems.js'
import { QueryResultCache } from './results.js'

it('caches a busy query again after it hung once, with the default timeout', async () => {
  const clock = new ManualClock()
  const cache = new TTLCache({ clock })
  const results = new QueryResultCache(
    cache,
    DEFAULTS,
    new Problems({ reportError: (error) => expect.unreachable(`${error}`) }),
  )
  const outcomes: string[] = []
  let misses = 0
  for (let call = 0; call < 200; call++) {
    void results.lookUp('key', ['users']).then((lookup) => {
      outcomes[call] = lookup.kind
      // The first query hangs, and later ones take 30 ms.
      if (lookup.kind === 'miss' && misses++ > 0) clock.setTimer(() => lookup.fill({ fields: [], rows: [] }), 30)
    })
    await turn()
    clock.advance(5)
    await turn()
  }
  expect(misses).toBe(2)
  expect(outcomes.slice(21)).toEqual(Array(179).fill('hit'))
})
