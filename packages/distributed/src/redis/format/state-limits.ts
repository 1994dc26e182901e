/** Time limits that the legacy, negotiation, and migration code must agree on. */

/**
 * A client writes format 1 only if it has read the state within this many milliseconds. `migrate` waits this long
 * before converting records.
 */
export const MAX_STATE_AGE = 1000

/**
 * A client considers a key space current only if it has read the state within this many milliseconds. After a change to
 * `'mixed'`, the presence key outlasts this limit, and `migrate` waits longer before deleting it.
 */
export const MAX_CURRENT_AGE = 45_000

/** The maximum time that a call waits for the state, in milliseconds. */
export const STATE_TIMEOUT = 250
