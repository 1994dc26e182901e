/**
 * Describes how an injected failure affects callers, and for how long. The checkers use this to explain failed calls
 * and misses.
 */
import type { Call } from './call.js'

/**
 * - `'outage'`: a server or its answers may be out of reach, so any call may fail.
 * - `'stall'`: a server answers everything, but only at the end.
 * - `'read-only'`: the store takes no change, and answers reads.
 * - `'full'`: the store takes no new value. It answers reads, and deletes.
 * - `'loss'`: any entry that is there may go.
 */
export type TroubleKind = 'outage' | 'stall' | 'read-only' | 'full' | 'loss'

/** Times are in ms. */
export interface Period {
  readonly from: number
  readonly until: number
}

/** Whether a call was under way during one of the periods. */
export function meets(
  periods: readonly Period[] | undefined,
  { startedAt, endedAt }: Pick<Call, 'startedAt' | 'endedAt'>,
): boolean {
  return periods?.some(({ from, until }) => from <= endedAt && startedAt <= until) === true
}

export interface Loss extends Period {
  /** The one namespace whose entries may go, without those within it. @defaultValue all */
  readonly namespace?: string | undefined
}

/** The losses that concern a key, which begins with its namespace. */
export function lossesOf(key: string, losses: readonly Loss[] = []): Loss[] {
  const own = key.split('/').slice(0, -1).join('/')
  return losses.filter(({ namespace = own }) => namespace === own)
}

export interface Trouble extends Loss {
  readonly kind: TroubleKind
  /** The one client that it concerns. @defaultValue all */
  readonly client?: string | undefined
}

/** How long after a fault calls may still fail, ms: a client pings a server that is down once a second, and then delivers its queue. */
export const RECOVERY = 3000
