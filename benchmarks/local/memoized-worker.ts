/** The worker process for `local/memoized`. It measures one library and reports CPU nanoseconds for each operation. */
import { seededRandom, shuffled } from '../measure/random.js'
import { finish, nextTurn } from '../measure/turns.js'
import { ENTRIES, HIT_CELLS, type HitCell, hitsOf, MEMOIZERS } from './memoizers.js'
import { cpuTime, nsOf, TURNS } from './timing.js'

export interface HitJob {
  readonly contender: string
  readonly seed: number
  /** How long each cell is measured, after an equally long warm-up. */
  readonly ms: number
}

await nextTurn()
const { contender, seed, ms } = JSON.parse(process.argv[2]) as HitJob
const library = await MEMOIZERS[contender].load()
const times: Partial<Record<HitCell, number>> = {}
// The order is the same for all contenders of a round.
for (const cell of shuffled(Object.keys(HIT_CELLS) as HitCell[], seededRandom(seed))) {
  const pass = await hitsOf(library, cell, seed)
  if (pass !== undefined) times[cell] = await nsOf(pass, { entries: ENTRIES, ms, clock: cpuTime })
  else for (let turn = 0; turn < TURNS; turn++) await nextTurn()
}
finish(times)
