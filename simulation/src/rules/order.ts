/**
 * Defines the happens-before order of calls. Overlapping calls may take effect in either order, but one client's calls
 * keep their order even if they aren't awaited. A call with an unknown outcome never ends.
 *
 * The order also covers the data source. Each cache change follows a source change, and a load reads the source when it
 * starts. A loaded value is therefore stale once a change starts after the load did.
 */
import type { Call } from '../recording/call.js'

/** The instant from which a change counts. A forced load replaces what was there when it was called. */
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
  // A logout is final, also for the saves that come after it.
  if (source.isUpdate && change.kind === 'delete') return true
  return source.kind === 'fill' ? source.start < beginningOf(change) : precedes(source, change)
}

/** Whether a read has to reflect a change. A change that failed counts for its own client at once, and for others once it is delivered. */
export function mustReflect(read: Call, change: Call): boolean {
  if (change.delivered < read.start) return true
  if (read.client === change.client) return change.queued < read.start || precedes(change, read)
  // A load is over before its value is stored.
  const changedAt = (change.load?.caller ?? change).endedAt
  return precedes(change, read) && changedAt + read.lag <= read.startedAt
}
