/** Measures how often four concurrent readers of a hot row get stale data after a write. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Application, HOT_ROW } from './contenders.js'
import { countOf, INTERVAL, type Pool } from './database.js'
import type { Reads, Staleness } from './results.js'

const READERS = 4
/** The time between `UPDATE` and `COMMIT`, in which readers can cache the old row again, ms. */
const OPEN_FOR = 10
/** For how long reads are counted after each write, ms. */
const WATCH_FOR = 30

/** @param writes - the number of writes by the application. Another program then makes half as many. */
export async function measureStaleness(application: Application, other: Pool, writes: number): Promise<Staleness> {
  const row = new WatchedRow(application, await countOf(other, HOT_ROW))
  const byApplication = (count: number) => application.write(count, () => sleep(OPEN_FOR))
  const byOther = (count: number) => other.query('update counters set count = $1 where id = $2', [count, HOT_ROW])
  const twoIntervals = () => sleep(2 * INTERVAL)
  const own = await row.watch(writes, byApplication, twoIntervals)
  const foreign = await row.watch(writes / 2, byOther, twoIntervals)
  const delays = [...row.delays]
  const afterSync = application.sync && (await row.watch(writes, byOther, application.sync))
  await row.stop()
  return { own, foreign, afterSync, delays }
}

class WatchedRow {
  /** The time from each write to the first read that returned it, in ms. Writes that were never read are omitted. */
  readonly delays: number[] = []
  /** The latest write, if no read has returned it yet. */
  #unseen: { readonly count: number; readonly at: number } | undefined
  /** The write that reads are expected to return, and their counts. Only set while reads are being counted. */
  #due: { readonly count: number; reads: number; stale: number } | undefined
  #isReading = true
  readonly #readers: Promise<void>[]

  constructor(
    private readonly application: Application,
    private count: number,
  ) {
    this.#readers = Array.from({ length: READERS }, () => this.#read())
  }

  /** Makes each write, waits for `grace`, and then counts the stale reads. */
  async watch(writes: number, write: (count: number) => Promise<unknown>, grace: () => Promise<void>): Promise<Reads> {
    const totals = { writes, missedWrites: 0, reads: 0, staleReads: 0 }
    for (let done = 0; done < writes; done++) {
      // A random delay keeps the writes from synchronizing with the polls.
      await sleep(Math.random() * INTERVAL)
      const count = ++this.count
      await write(count)
      this.#unseen = { count, at: performance.now() }
      await grace()
      const due = { count, reads: 0, stale: 0 }
      this.#due = due
      do await sleep(WATCH_FOR)
      while (due.reads === 0)
      this.#due = undefined
      totals.reads += due.reads
      totals.staleReads += due.stale
      if (due.stale > 0) totals.missedWrites++
    }
    return totals
  }

  async stop(): Promise<void> {
    this.#isReading = false
    await Promise.all(this.#readers)
  }

  async #read(): Promise<void> {
    while (this.#isReading) {
      const due = this.#due
      const seen = await this.application.read()
      if (due !== undefined) {
        due.reads++
        if (seen < due.count) due.stale++
      }
      if (this.#unseen !== undefined && seen >= this.#unseen.count) {
        this.delays.push(performance.now() - this.#unseen.at)
        this.#unseen = undefined
      }
      await sleep(1)
    }
  }
}
