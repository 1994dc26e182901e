import { expect, it } from 'vitest'
import { Stats } from './stats.js'

it("groups cache bypass reasons beyond the first 1,000 under 'other reasons'", () => {
  const stats = new Stats()
  for (let index = 0; index < 1010; index++) stats.countBypass(`t${index} is not followed`)
  stats.countBypass('t0 is not followed')
  const { bypasses, reasons } = stats.snapshot()
  expect([bypasses, Object.keys(reasons).length]).toEqual([1011, 1001])
  expect(reasons).toMatchObject({ 't0 is not followed': 2, 'other reasons': 10 })
})
