/** The small set of keys and other names that simulated calls contend for. */
import { ORIGINALS } from '../recording/call.js'

/**
 * One key with any placement, and two on the same nodes, for transactions. They are spelled as `withCache` spells its keys, so that
 * decorated functions and plain calls meet.
 */
export const KEYS = ['one:a', '{t}two:b', '{t}two:c'] as const
/** The key that `increment` adds to, and the hot key. Its values are numbers. */
export const COUNTER = 'count'
/** The key that shows whether all is normal after the faults. */
export const PROBE = '{t}probe'
/** The key that is written in each namespace at the beginning, and that no call names until the end. */
export const BYSTANDER = 'idle{t}'
export const PREFIXES = ['{t}', '{t}two:b', 'one'] as const
export const TAGS = ['red', 'blue'] as const
/** The cache itself, two namespaces, and one within the first. */
export const NAMESPACES = ['', 'n', 'm', 'n/inner'] as const
/** A namespace of originals, and one within it. */
export const NAMESPACES_OF_ORIGINALS = [ORIGINALS, `${ORIGINALS}/inner`] as const
export const ALL_NAMESPACES = [...NAMESPACES, ...NAMESPACES_OF_ORIGINALS] as const
