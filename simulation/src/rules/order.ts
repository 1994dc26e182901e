/**
 * Defines the happens-before order of calls. Overlapping calls may take effect in either order, but one client's calls
 * keep their order even if they aren't awaited. A call with an unknown outcome never ends.
 *
 * The order also covers the data source. Each cache change follows a source change, and a load reads the source when it
 * starts. A loaded value is therefore stale once a change starts after the load did.
 */
import type { Call } from '../recording/call.js'

/**
 * Returns a change's logical start time. For a load, that's the start of its call, because a forced load replaces the
 * value that existed then.
 */
export function beginningOf(change: Call): number {
  return (change.load?.caller ?? change).start
}

/** Whether `first` had taken effect before `second` began. */
export function precedes(first: Call, second: Call): boolean {
  if (first.end < beginningOf(second)) return true
  const isInOrder = first.client === second.client && first.isOrdered && second.isOrdered
  return isInOrder && first.start < second.start && first.end < Number.POSITIVE_INFINITY
}

/** Whether the value of a write or a load is older than a change. */
export function isOlder(source: Call, change: Call): boolean {
  // A logout is final, even for session saves that start after it.
  if (source.isUpdate && change.kind === 'delete') return true
  return source.kind === 'fill' ? source.start < beginningOf(change) : precedes(source, change)
}

/**
 * Whether a read must reflect a change. A failed change applies immediately for its own client, and for others once
 * it's delivered.
 */
export function mustReflect(read: Call, change: Call): boolean {
  if (change.delivered < read.start) return true
  if (read.client === change.client) return change.queued < read.start || precedes(change, read)
  // Use the end of the call, because a loader finishes before its value is stored.
  const changedAt = (change.load?.caller ?? change).endedAt
  return precedes(change, read) && changedAt + read.lag <= read.startedAt
}
