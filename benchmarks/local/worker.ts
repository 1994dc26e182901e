/** The worker process that measures one cache on one workload. It takes a `Job` and reports the results. */
import { seededRandom, shuffled } from '../measure/random.js'
import { finish, nextTurn } from '../measure/turns.js'
import { ASYNC_CELLS, checksum, EVICTING, FIRST_MISSES, firstMisses, type Setting, SYNC_CELLS } from './cells.js'
import { CONTENDERS, type SyncCache } from './contenders.js'
import { expiry, growth } from './million.js'
import { cpuTime, nsOf, TURNS } from './timing.js'
import { buildKey, KEY_FORMS, type Workload } from './workload.js'

export interface Job extends Workload {
  readonly contender: string
  readonly kind: 'sync' | 'async' | 'first' | 'growth' | 'expiry'
  readonly seed: number
  /** How long each cell is measured, after an equally long warm-up. */
  readonly ms: number
}

/** V8 is still optimizing the miss path after 20,000 calls. */
const ASYNC_WARM_UP_CALLS = 100_000

async function numbersOf(job: Job): Promise<Record<string, number>> {
  const { eviction, load } = CONTENDERS[job.contender]
  const library = await load()
  if (job.kind === 'growth') return growth(library)
  if (job.kind === 'expiry') return expiry(library)
  if (job.kind === 'first') return { [FIRST_MISSES]: await nsOfFirstMisses({ ...job, library }) }
  const warmUpCalls = job.kind === 'async' ? ASYNC_WARM_UP_CALLS : 0
  const cells = job.kind === 'sync' ? SYNC_CELLS : ASYNC_CELLS
  if (library.sync) exerciseAllPaths(library.sync(1000, job.ttlSeconds))
  const times: Record<string, number> = {}
  // The order is the same for all contenders of a round.
  for (const name of shuffled(Object.keys(cells), seededRandom(job.seed))) {
    if (eviction === 'none' && EVICTING.has(name)) {
      for (let turn = 0; turn < TURNS; turn++) await nextTurn()
      continue
    }
    const setting: Setting = { ...job, library }
    times[name] = await nsOf(await cells[name](setting), { ...job, warmUpCalls })
  }
  return times
}

/** Measures CPU time rather than wall-clock time, to include V8's background compilation. */
async function nsOfFirstMisses(setting: Setting): Promise<number> {
  const run = firstMisses(setting)
  const start = cpuTime()
  await run()
  return ((cpuTime() - start) * 1e6) / setting.entries
}

/**
 * Runs a realistic mix of key formats, hits, misses, evictions, and deletes. Otherwise, V8 would specialize the cache's
 * code for one operation, and make it faster than in any real application.
 */
function exerciseAllPaths(cache: SyncCache & { delete?(key: string): unknown }): void {
  for (const form of KEY_FORMS) {
    for (let number = 0; number < 20_000; number++) {
      const key = buildKey[form](number % 3000)
      if (cache.get(key) == null) cache.set(key, { id: number })
      if (number % 7 === 0) cache.set(key, { id: number })
      if (number % 11 === 0) cache.delete?.(key)
    }
  }
}

await nextTurn()
const numbers = await numbersOf(JSON.parse(process.argv[2]) as Job)
if (Number.isNaN(checksum)) throw new Error('a cache returned what was never stored')
finish(numbers)
