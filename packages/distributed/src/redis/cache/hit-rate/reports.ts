/**
 * The hit and miss counts that clients store on a server for `mtaio top` and the dashboard. The server can't count them
 * itself: it doesn't know which keys are entries or whether a record is valid, and it never sees near cache hits.
 *
 * All clients of a cache share the key `mtaio#//hits`, with one line each: `client at duration hits misses`. A client
 * updates its line with GET and SET, so if two report concurrently, one update is lost until that client's next report.
 */

/** What one client has counted since its last report. */
export interface HitReport {
  readonly client: number
  /** When the counted period ended, ms since the epoch by the servers' clock. */
  readonly at: number
  /** The length of the reporting period, in ms. */
  readonly duration: number
  readonly hits: number
  readonly misses: number
}

/** The maximum number of clients that report. With more clients, the hit rate is based on a sample. */
export const MAX_REPORTS = 64
/** A report stays valid for 1.5 times the period that it covers, clamped to this range, in ms. */
export const REPORT_LIFE = { min: 10_000, max: 90_000 }

export function reportsKeyOf(root: string): string {
  return `${root}#//hits`
}

export function encodeReports(reports: readonly HitReport[]): string {
  const lines = reports.map(({ client, at, duration, hits, misses }) => [client, at, duration, hits, misses])
  return lines.map((numbers) => numbers.map(Math.round).join(' ')).join('\n')
}

/** Parses the reports that are still valid at `now`, ignoring malformed lines and extra fields. */
export function decodeReports(text: string, now: number): HitReport[] {
  return text.split('\n', MAX_REPORTS).flatMap((line) => {
    if (!/^\d{1,15}( \d{1,15}){4}( |$)/.test(line)) return []
    const [client, at, duration, hits, misses] = line.split(' ').map(Number) as [number, number, number, number, number]
    const life = Math.min(Math.max(1.5 * duration, REPORT_LIFE.min), REPORT_LIFE.max)
    return duration > 0 && Math.abs(now - at) <= life ? [{ client, at, duration, hits, misses }] : []
  })
}
