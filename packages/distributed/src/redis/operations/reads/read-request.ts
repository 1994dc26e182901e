/** The input of a read (`read-record.ts`). */
import type { KeySpace } from '../../format/keys.js'
import type { Server } from '../../per-server/server.js'

export interface ReadRequest {
  readonly space: KeySpace
  readonly name: string
  /** The full Redis key, including the namespace prefix. */
  readonly key: string
  /**
   * The tags that the record is expected to have. Their markers are fetched along with it, while any other tags cost a
   * second round trip.
   */
  readonly tags?: readonly string[] | undefined
  /** Fetches only the record's header. */
  readonly isHeaderOnly?: boolean | undefined
  /** Rejects instead of reporting a miss if a marker needed to validate the record is unreachable. */
  readonly mustKnow?: boolean | undefined
  /** Asks every replica, and rejects instead of reporting a miss if one that's unreachable could confirm the record. */
  readonly mustConfirm?: boolean | undefined
  /** Reads only from this server. */
  readonly from?: Server | undefined
  /** Disables read repair. */
  readonly skipsRepair?: boolean | undefined
}
