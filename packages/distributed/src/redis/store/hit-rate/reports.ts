/**
 * The hits and misses that clients leave on a server for `mtaio top` and the dashboard. A server cannot count them: it does not know
 * which keys are entries or whether a record is valid, and it never sees a hit of a near cache.
 *
 * All clients of a cache share one key, `mtaio#//hits`, with a line each: `client at duration hits misses`. A client replaces its line
 * by GET and SET. Of two that do so at once, one report is lost until the next.
 */

/** What one client has counted since its last report. */
export interface HitReport {
  readonly client: number
  /** When the counted period ended, ms since the epoch by the servers' clock. */
  readonly at: number
  /** ms */
  readonly duration: number
  readonly hits: number
  readonly misses: number
}

/** The maximum number of clients that report. With more clients, the hit rate is that of a sample. */
export const MAX_REPORTS = 64
/** A report counts until the next one is overdue, within these limits, ms. */
export const REPORT_LIFE = { min: 10_000, max: 90_000 }

export function reportsKeyOf(root: string): string {
  return `${root}#//hits`
}

export function encodeReports(reports: readonly HitReport[]): string {
  const lines = reports.map(({ client, at, duration, hits, misses }) => [client, at, duration, hits, misses])
  return lines.map((numbers) => numbers.map(Math.round).join(' ')).join('\n')
}

/** The reports that still count at `now`. Other lines are skipped, and so are further fields. */
export function decodeReports(text: string, now: number): HitReport[] {
  return text.split('\n', MAX_REPORTS).flatMap((line) => {
    if (!/^\d{1,15}( \d{1,15}){4}( |$)/.test(line)) return []
    const [client, at, duration, hits, misses] = line.split(' ').map(Number) as [number, number, number, number, number]
    const life = Math.min(Math.max(1.5 * duration, REPORT_LIFE.min), REPORT_LIFE.max)
    return duration > 0 && Math.abs(now - at) <= life ? [{ client, at, duration, hits, misses }] : []
  })
}
