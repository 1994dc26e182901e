/**
 * Gives a revalidation a timestamp by which every server can already see it. Simply recording the current time has a
 * race condition:
 *
 * 1. A revalidation reads the clock and starts writing its record.
 * 2. Another server starts a render and reads cached data before the record arrives.
 * 3. The page is cached with stale data, but looks newer than the revalidation.
 *
 * Writing the record again with a later timestamp invalidates that page, but the race then repeats for derived data,
 * such as a `'use cache'` function that calls `fetch`. The final write therefore uses a future timestamp, and only
 * counts if it finishes before that time. The caller then waits until that time, so that its next render is newer. This
 * is Spanner's commit wait (Corbett et al., OSDI 2012, section 4.1.2).
 */
import { now } from './history.js'

/** How far in the future to set a revalidation's timestamp, as a multiple of the previous write's duration. */
const LEAD_FACTOR = 1.5
/** The furthest in the future that a revalidation's timestamp can be, in milliseconds. */
const MAX_LEAD = 1000
/**
 * The maximum number of attempts to write a revalidation before its timestamp passes. Even a late attempt helps,
 * because it invalidates entries that were built from stale data during the previous one.
 */
const MAX_ROUNDS = 4

/** @param record - Writes the revalidation with the given timestamp, and resolves once every server can see it. */
export async function recordWithCommitWait(record: (time: number) => Promise<void>): Promise<void> {
  for (let round = 1, lead = 0; round <= MAX_ROUNDS; round++) {
    const began = now()
    await record(began + lead)
    const took = now() - began
    if (took <= lead) return pause(lead - took)
    // Give up, because writes to this cache take longer than `MAX_LEAD`.
    if (lead === MAX_LEAD) return
    lead = Math.min(took * LEAD_FACTOR, MAX_LEAD)
  }
}

/** Waits at least `ms` milliseconds. It adds one because timers can fire up to a millisecond early. */
async function pause(ms: number): Promise<void> {
  if (ms > 0) await new Promise((resolve) => setTimeout(resolve, Math.ceil(ms) + 1))
}
