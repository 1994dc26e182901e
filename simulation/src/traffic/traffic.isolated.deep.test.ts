/** Runs steady traffic on every backend. */
import { expect, it } from 'vitest'
import { drawnCases } from '#kit/random-cases.js'
import { replay, simulate } from '../index.js'
import { type Scenario, TRAFFIC_SCENARIOS } from '../scenarios.js'

/** A seed has the same plan in every scenario, so each scenario gets its own range of seeds. */
const SEEDS_PER_SCENARIO = 1000

/** Slower scenarios get fewer histories. On SQLite, a near cache polls the file forty times per second. */
function historiesOf({ store, settings }: Scenario): number {
  if (store === 'memory') return 150
  return store === 'file' && settings.nearCache ? 3 : 9
}

it.for(TRAFFIC_SCENARIOS)('no history of $name breaks a guarantee', { timeout: 600_000 }, async (scenario) => {
  const cases = drawnCases(historiesOf(scenario))
  const from = TRAFFIC_SCENARIOS.indexOf(scenario) * SEEDS_PER_SCENARIO + cases[0]! + 1
  const report = await simulate({ scenario: scenario.name, from, seeds: cases.length })
  expect(report.broken, 'to replay one, run: npm run simulate -- --replay SEED --scenario SCENARIO').toEqual([])
  expect(report.histories).toBe(cases.length)
})

it('a seed always produces the same history', async () => {
  const traceOf = async () => (await replay(9, { scenario: 'traffic: one server, near cache' })).trace
  expect(await traceOf()).toEqual(await traceOf())
}, 120_000)
