/** A seeded sweep of brief overloads of the link to one server. */
import { expect, it } from 'vitest'
import { drawnCases } from '#kit/random-cases.js'
import { type Overload, runOverload, TRIGGER_SECONDS } from '#kit/simulated/overload.js'
import { SeededRandom } from '../../../../simulation/src/seeded-random.js'

/** Each client reads twice until it has noticed the congestion, which weighs most in a short overload. */
const MAX_VALUES_PER_CALL = 1.4
/** A stall adds more, because the transport resends commands from silent connections, and the server answers both. */
const MAX_AFTER_STALL = 1.6

it.each([
  { size: 40_000 },
  { together: 10 },
  { size: 40_000, together: 10 },
  { loading: { staleIfError: '1h' } },
  { hasOwnClient: true },
] as const)('hits return within five seconds after a dip of a link that is 60% busy, with %j', async (more) => {
  const outcome = await runOverload({ trigger: 'dip', size: 4000, busy: 0.6, rate: 100, together: 1, seed: 1, ...more })
  expect(outcome.recovery).toBeLessThanOrEqual(5)
  expect(outcome.valuesPerCall).toBeLessThan(MAX_VALUES_PER_CALL)
})

function drawOverload(seed: number): Overload {
  const random = new SeededRandom(seed)
  return {
    seed,
    trigger: (['dip', 'spike', 'stall'] as const)[seed % 3]!,
    size: random.pick([1000, 4000, 12_000, 40_000]),
    busy: random.pick([0.4, 0.6, 0.7, 0.8]),
    rate: random.pick([100, 150, 200]),
    together: random.pick([1, 3, 10]),
    loading: random.pick([{}, { staleIfError: '1h' }] as const),
    hasOwnClient: random.chance(0.2),
  }
}

/** The seconds that the link's spare capacity needs to clear the backlog, if each call reads exactly one value. */
function drainTime({ trigger, busy }: Overload): number {
  const excess = { dip: busy - 0.3, spike: 3 * busy - 1, stall: busy }[trigger]
  return (TRIGGER_SECONDS * excess) / (1 - busy)
}

it.each(drawnCases(36, 3).map(drawOverload))(
  'hits return under steady traffic, with few repeated reads: %j',
  async (overload) => {
    const { recovery, valuesPerCall } = await runOverload(overload)
    expect(recovery).toBeLessThanOrEqual(MAX_VALUES_PER_CALL * drainTime(overload) + 3)
    expect(valuesPerCall).toBeLessThan(overload.trigger === 'stall' ? MAX_AFTER_STALL : MAX_VALUES_PER_CALL)
  },
)
