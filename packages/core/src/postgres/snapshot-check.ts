/**
 * Skips a poll's work when nothing has committed. Every commit changes a primary's snapshot, so if the same backend
 * process reports the same snapshot, the change log and the catalog are unchanged too. As with an HTTP conditional
 * request, the client sends a validator from its previous response, and the server compares it with its current state.
 */
import type { LogPosition } from '../follow/source.js'

/**
 * Identifies the backend process and the configuration that it has loaded. A snapshot can repeat after a crash, on a
 * copy of the server, or in another database, but each of those has a different backend.
 */
export const BACKEND_SQL = "pg_catalog.concat_ws(' ', pg_catalog.pg_backend_pid(), pg_catalog.pg_conf_load_time())"

/** Whether the role may run `BACKEND_SQL`. Every role may, unless an administrator has revoked the permission. */
export const CAN_IDENTIFY_BACKEND_SQL = `has_function_privilege('pg_catalog.pg_backend_pid()', 'execute')
  and has_function_privilege('pg_catalog.pg_conf_load_time()', 'execute')`

/** A single commit shouldn't pause snapshot checks, so it takes this many consecutive misses. */
const MAX_MISSES = 2
/** How many polls go without a snapshot check after a pool has switched between backends. */
const PAUSE_AFTER_SWITCH = 20

/**
 * Returns a SQL condition that's true if the validator in `parameter` is still current. Inside a transaction, the
 * snapshot can hide changes, so the condition is false whenever `mtaio.poll` could report `isInTransaction`.
 */
export function isUnchangedSql(parameter: string): string {
  return `pg_catalog.concat_ws(' ', pg_catalog.pg_current_snapshot(), ${BACKEND_SQL}) = ${parameter}::text
    and pg_catalog.pg_current_xact_id_if_assigned() is null
    and pg_catalog.statement_timestamp() <= pg_catalog.now() + interval '1s'`
}

/** Returns the validator of `previous`, or `undefined` if a poll from `since` could find changes that predate it. */
export function validatorOf(
  previous: (LogPosition & { readonly backend?: string | null }) | undefined,
  since: LogPosition | undefined,
): string | undefined {
  if (!previous?.backend || previous.snapshot !== since?.snapshot) return undefined
  return `${previous.snapshot} ${previous.backend}`
}

/** Pauses snapshot checks while they keep missing, because a miss only adds to the cost of a poll. */
export class SnapshotBackoff {
  #misses = 0
  /** How many more polls must find no commit before snapshot checks resume. */
  #pause = 0

  get isPaused(): boolean {
    return this.#pause > 0
  }

  recordSkip(): void {
    this.#misses = 0
  }

  recordFullPoll({ foundCommit, wasChecked }: { foundCommit: boolean; wasChecked: boolean }): void {
    if (this.isPaused) {
      if (!foundCommit) this.#pause--
    } else if ((foundCommit || wasChecked) && ++this.#misses === MAX_MISSES) {
      this.#misses = 0
      this.#pause = foundCommit ? 1 : PAUSE_AFTER_SWITCH
    }
  }
}
