/** The few names that the calls of a history fight over. */

/** One key with any placement, and two on the same nodes, for transactions. */
export const KEYS = ['a', '{t}b', '{t}c'] as const
