import { expect, it } from 'vitest'
import { memoizedTable } from './memoized-results.js'
import { HIT_CELLS, type HitCell, hitsOf, MEMOIZERS } from './memoizers.js'

it.each(Object.entries(MEMOIZERS))('every timed call of %s is a hit', async (_name, { load }) => {
  const library = await load()
  const passes = await Promise.all(Object.keys(HIT_CELLS).map((cell) => hitsOf(library, cell as HitCell, 1)))
  expect(passes.filter((pass) => pass !== undefined)).toHaveLength(Object.keys(library).length)
  for (const pass of passes) await pass?.(0)
})

it('a pass fails for a library that keeps nothing', async () => {
  const pass = await hitsOf({ query: (load) => load }, 'query', 1)
  await expect(pass!(0)).rejects.toThrow('loaded what was cached')
})

it('the table is relative to the fastest peer of each cell', () => {
  const contenders = {
    mtaio: { version: '1', string: 100, tagged: 250, query: 400, getOrSet: 100 },
    one: { version: '2', string: 200, query: 200 },
    other: { version: '3', string: 400, getOrSet: 50 },
  }
  const table = memoizedTable({ node: 'v20', machine: '', rounds: 1, contenders })
  expect(table.replace(/ +/g, ' ')).toContain(
    [
      '| a function of a string | 2.00 | 1.00 | 0.50 |',
      '| the same with `tags` | 0.80 | 1.00 | 0.50 |',
      '| a function of a query object | 0.50 | 1.00 | – |',
      '| `getOrSet` | 0.50 | – | 1.00 |',
    ].join('\n'),
  )
})
