/** The times that several parts of the legacy code must agree on. */

/** No client writes format 1 on knowledge that is older than this, ms. `migrate` waits this long before it converts. */
export const MAX_STATE_AGE = 1000

/**
 * No client takes a key space for current on knowledge that is older than this, ms. After a change to `'mixed'` the presence key lasts
 * longer than that, and `migrate` waits longer before it deletes the key.
 */
export const MAX_CURRENT_AGE = 45_000

/** The longest that a call waits for the state, ms. */
export const STATE_TIMEOUT = 250
