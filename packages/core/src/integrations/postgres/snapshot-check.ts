/**
 * Skips a poll's work when nothing has committed. Every commit changes a primary's snapshot, so if the same backend
 * process reports the same snapshot, the change log and the catalog are unchanged too. As with an HTTP conditional
 * request, the client sends a validator from its previous response, and the server compares it with its current state.
 */
import type { LogPosition } from '../cdc/source.js'

/**
 * Identifies the backend process and the configuration that it has loaded. A snapshot can repeat after a crash, on a
 * copy of the server, or in another database, but each of those has a different backend.
 */
export const BACKEND_SQL = "pg_catalog.concat_ws(' ', pg_catalog.pg_backend_pid(), pg_catalog.pg_conf_load_time())"

/** Whether the role may run `BACKEND_SQL`. Every role may, unless an administrator has revoked the permission. */
export const CAN_IDENTIFY_BACKEND_SQL = `has_function_privilege('pg_catalog.pg_backend_pid()', 'execute')
  and has_function_privilege('pg_catalog.pg_conf_load_time()', 'execute')`

/**
 * The check for an unchanged snapshot is paused after this many consecutive polls that it couldn't skip, so a single
 * commit doesn't pause it.
 */
const MAX_MISSES = 2
/**
 * For how many idle polls to pause the check for an unchanged snapshot if it reports a change even though nothing
 * committed. That happens when a pool runs each poll on a different connection.
 */
const PAUSE_AFTER_SWITCH = 20

/**
 * Returns a SQL condition that's true if the validator in `parameter` is still current. Inside a transaction, the
 * snapshot can hide changes, so the condition is false whenever `mtaio.poll_v2` could report `isInTransaction`.
 */
export function isUnchangedSql(parameter: string): string {
  return `pg_catalog.concat_ws(' ', pg_catalog.pg_current_snapshot(), ${BACKEND_SQL}) = ${parameter}::text
    and pg_catalog.pg_current_xact_id_if_assigned() is null
    and pg_catalog.statement_timestamp() <= pg_catalog.now() + interval '1s'`
}

/**
 * Returns the string that the server compares with its current state, like an ETag, to tell if anything has committed
 * since the `previous` poll. Returns `undefined` if that poll's backend is unknown, or if the new poll doesn't start
 * where it ended.
 */
export function validatorOf(
  previous: (LogPosition & { readonly backend?: string | null }) | undefined,
  since: LogPosition | undefined,
): string | undefined {
  if (!previous?.backend || previous.snapshot !== since?.snapshot) return undefined
  return `${previous.snapshot} ${previous.backend}`
}

/**
 * Pauses the check for an unchanged snapshot while it keeps reporting changes, because the full poll then runs anyway
 * and the check is pure overhead.
 */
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
