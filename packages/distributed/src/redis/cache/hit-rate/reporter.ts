/**
 * Stores a client's hits and misses on a server (`reports.ts`). The cache's calls trigger it instead of a timer, so an
 * idle client sends nothing.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import type { ServerSet } from '../../operations/server-set.js'
import { isTransient } from '../../transport/errors.js'
import { textOf } from '../../transport/protocol/reply.js'
import { request } from '../../transport/transport.js'
import { decodeReports, encodeReports, type HitReport, MAX_REPORTS, REPORT_LIFE, reportsKeyOf } from './reports.js'

/** Counters that only go up. `resetStats` replaces the object. */
export interface Counts {
  readonly hits: number
  readonly misses: number
}

/** The minimum time between two reports, ms. */
export const REPORT_INTERVAL = 2000
const JITTER = 500
/**
 * With fewer reads than this, reporting is delayed for up to `SLOW_INTERVAL`, so that a report's GET and SET remain a
 * small fraction of the traffic.
 */
export const MIN_READS = 50
/**
 * The reporting interval when traffic is low, in ms. It also applies after a report is rejected or `MAX_REPORTS` is
 * reached.
 */
export const SLOW_INTERVAL = 60_000
/** Counts gathered over more than this many ms are dropped, because they don't reflect the current hit rate. */
const MAX_DURATION = 2 * SLOW_INTERVAL

export class HitReporter {
  /** When the next report is due, in ms on the monotonic clock. */
  #dueAt = LONG_AGO
  /** The hits and misses that haven't been reported yet. */
  #open = { since: LONG_AGO, hits: 0, misses: 0 }
  readonly #seen = new WeakMap<Counts, Counts>()

  /** @param countsOf - returns the counters of all namespaces */
  constructor(
    private readonly servers: ServerSet,
    private readonly countsOf: () => Iterable<Counts>,
  ) {}

  /**
   * Sends a report if one is due. It's cheap enough to run on every cache operation.
   *
   * @param now - the current time, in ms on the monotonic clock
   */
  onCall(now: number): void {
    if (now >= this.#dueAt) this.#reportIfWorthIt(now)
  }

  #reportIfWorthIt(now: number): void {
    // Add jitter, because if two clients always reported at the same moment, one would keep overwriting the other's
    // report.
    this.#dueAt = now + REPORT_INTERVAL + JITTER * this.servers.deps.random()
    this.#gather()
    const { since, hits, misses } = this.#open
    const duration = now - since
    if (hits + misses > 0 && hits + misses < MIN_READS && duration < SLOW_INTERVAL) return
    this.#open = { since: now, hits: 0, misses: 0 }
    if (hits + misses === 0 || duration > MAX_DURATION) return
    const { time } = this.servers
    void this.#send({ client: time.clientId, at: time.now(), duration, hits, misses }).then((isAccepted) => {
      if (!isAccepted) this.#dueAt = now + SLOW_INTERVAL
    })
  }

  #gather(): void {
    for (const counts of this.countsOf()) {
      const { hits, misses } = counts
      const before = this.#seen.get(counts) ?? { hits: 0, misses: 0 }
      this.#open.hits += hits - before.hits
      this.#open.misses += misses - before.misses
      this.#seen.set(counts, { hits, misses })
    }
  }

  /**
   * Stores a report using the transport directly, so that it doesn't affect the server's error and latency statistics.
   * Resolves to `false` if the next report is likely to be rejected too.
   */
  async #send(report: HitReport): Promise<boolean> {
    const { transport, root } = this.servers.deps
    const server = this.servers.all.find(({ isUp }) => isUp)
    if (server === undefined) return true
    const key = reportsKeyOf(root)
    const options = { deadline: server.probeDeadline, background: true }
    try {
      const stored = decodeReports(textOf(await request(transport, server.id, ['GET', key], options)), report.at)
      const others = stored.filter(({ client }) => client !== report.client)
      if (others.length >= MAX_REPORTS) return false
      await request(
        transport,
        server.id,
        ['SET', key, encodeReports([...others, report]), 'PX', `${REPORT_LIFE.max}`],
        options,
      )
      return true
    } catch (error) {
      return isTransient(error)
    }
  }
}
