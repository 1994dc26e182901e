import type { CacheError } from '@mtaio/exceptions'
import type { RecordFormat } from '../server/format.js'
import type { Replica } from '../server/replica.js'

/** Chooses the record format, by what earlier releases have left on the servers. `../legacy` implements it. */
export interface FormatSource {
  /** The format to use now. It may be another one after any `await`. */
  readonly current: RecordFormat
  /** Looks at a server again. */
  check(replica: Replica): void
  /** Resolves when the server has been looked at, or with the error that prevents it for now. */
  whenChecked(replica: Replica): Promise<CacheError | undefined>
  /** Called before each call. Returns a promise if `current` may be out of date. */
  refresh(deadline: number): Promise<void> | undefined
  /** Brings `current` up to date, however recent it is. Does not wait long for a server that hangs, and never rejects. */
  refreshNow(deadline: number): Promise<void>
  /**
   * True if the format has changed since `at`, ms since the epoch. A read from before that change has fetched other markers than
   * those that fence a write now.
   */
  hasChangedSince(at: number): boolean
  /** Called with the newest record that a read has found. Returns a promise if `current` may turn out to be wrong for the record. */
  beforeJudging?(key: string, server: Replica, record: Uint8Array, deadline: number): Promise<unknown> | undefined
}
