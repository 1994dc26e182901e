/**
 * With several copies, the writes of two loads of one key can reach the replicas in different orders. Each is then refused by one
 * replica and taken back from the others, and a forced load may end without its value being stored.
 */
import type { Call } from '../recording/call.js'
import type { Period } from '../recording/trouble.js'

/** How long the writes that take a value back may still be under way, ms. */
const AFTERMATH = 100

/** Returns the calls, in which each forced load that may have crossed another load has an unknown outcome. */
export function doubtCrossedLoads(calls: readonly Call[]): Call[] {
  const fills = calls.filter(({ kind }) => kind === 'fill')
  const hasCrossed = (fill: Call): boolean =>
    fills.some((other) => other !== fill && other.key === fill.key && overlap(writesOf(fill), writesOf(other)))
  return calls.map((call) =>
    call.kind === 'fill' && call.isForced && hasCrossed(call) ? { ...call, end: Number.POSITIVE_INFINITY } : call,
  )
}

/** A load writes when it has ended, and a forced one also before it begins. */
function writesOf({ load, startedAt, endedAt, isForced }: Call): Period[] {
  const { caller } = load!
  const storing = { from: endedAt, until: Math.max(endedAt, caller.endedAt) }
  return isForced ? [{ from: caller.startedAt, until: startedAt }, storing] : [storing]
}

function overlap(some: readonly Period[], others: readonly Period[]): boolean {
  return some.some((one) =>
    others.some((other) => one.from <= other.until + AFTERMATH && other.from <= one.until + AFTERMATH),
  )
}
