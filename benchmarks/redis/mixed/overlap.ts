/** Provokes the cache-aside race condition: one instance edits a row while the other's query for it is in flight. */
import { setTimeout as sleep } from 'node:timers/promises'
import { seededRandom } from '../../measure/random.js'
import type { Database } from './database.js'
import type { Instance } from './instance.js'

export type Participant = Pick<Instance, 'startSlowRead' | 'finishSlowRead' | 'readVersion' | 'invalidate'>

export interface Overlaps {
  /** The rows to edit, which must not be cached yet. */
  readonly ids: readonly number[]
  /** A query returns up to this long after the edit. */
  readonly maxLagMs: number
  /** The time that local tiers get to receive the last invalidation. */
  readonly settleMs: number
}

const SEED = 1

/** Edits each row once, and returns the number of rows whose old version either instance still reads afterward. */
export async function countRowsLeftStale(
  [reader, writer]: readonly Participant[],
  { committed }: Database,
  { ids, maxLagMs, settleMs }: Overlaps,
): Promise<number> {
  const random = seededRandom(SEED)
  for (const id of ids) {
    await reader.startSlowRead(id)
    committed.increment(id)
    const lagMs = 1 + (random() % maxLagMs)
    await Promise.all([writer.invalidate(id), sleep(lagMs).then(() => reader.finishSlowRead())])
  }
  await sleep(settleMs)

  let stale = 0
  for (const id of ids) {
    const versions = [await reader.readVersion(id), await writer.readVersion(id)]
    if (Math.min(...versions) < committed.of(id)) stale++
  }
  return stale
}
