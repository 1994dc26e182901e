/** The few names that the calls of a history fight over. */

/**
 * One key with any placement, and two on the same nodes, for transactions. They are spelled as `withCache` spells its keys, so that
 * decorated functions and plain calls meet.
 */
export const KEYS = ['one:a', '{t}two:b', '{t}two:c'] as const
/** The key that `increment` adds to. */
export const COUNTER = 'count'
export const PREFIXES = ['{t}', '{t}two:b', 'one'] as const
export const TAGS = ['red', 'blue'] as const
/** The cache itself, two namespaces, and one within the first. */
export const NAMESPACES = ['', 'n', 'm', 'n/inner'] as const
