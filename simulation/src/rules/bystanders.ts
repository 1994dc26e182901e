/**
 * Checks that bystanders (entries that no call has touched since setup) survive. An empty cache would pass most other
 * rules.
 */
import type { Call } from '../recording/call.js'
import { lostWrites } from './lost-writes.js'
import type { Tolerances } from './stale-reads.js'
import { broken, type Violation } from './violation.js'

/**
 * Reports lost bystanders. Only a `clear`, or a loss in the bystander's own namespace, explains a miss.
 *
 * @param keys - The bystanders' keys, including their namespace paths.
 */
export function lostBystanders(calls: readonly Call[], keys: readonly string[], tolerances: Tolerances): Violation[] {
  const lost = keys.filter((key) => lostWrites(calls, tolerances, [key]).length > 0)
  if (lost.length === 0) return []
  return [broken('lost-bystander', `${lost.length} of ${keys.length} unrelated entries were lost: ${lost.join(', ')}`)]
}
