/** A few histories with steady traffic. `traffic.isolated.deep.test.ts` runs every backend, with more seeds. */
import { expect, it } from 'vitest'
import { SeededRandom } from '../seeded-random.js'
import { simulate } from '../simulate.js'
import { drawPlan } from './plan.js'

it('an in-memory cache keeps its guarantees under steady traffic', async () => {
  expect(await simulate({ scenario: 'traffic: in memory', seeds: 5 })).toMatchObject({ histories: 5, broken: [] })
}, 120_000)

it('three clients with leases and near caches keep their guarantees under steady traffic', async () => {
  // A history without an incident is a third as long.
  const seed = 148
  expect(drawPlan(new SeededRandom(seed)).incident).toBe('none')
  const report = await simulate({ scenario: 'traffic: one server, near cache, leases', from: seed, seeds: 1 })
  expect(report).toMatchObject({ histories: 1, broken: [] })
}, 120_000)
