/** Checks `singleFlight: 'cluster'`: while one client loads a key, no other one does. */
import { type Call, describeCall } from '../recording/call.js'
import type { Violation } from './violation.js'

/** Reports loads of the same key that overlap on two clients. */
export function overlappingLoads(calls: readonly Call[]): Violation[] {
  const violations: Violation[] = []
  const last = new Map<string, Call>()
  for (const call of calls) {
    if (call.kind !== 'fill' || call.key === undefined) continue
    const before = last.get(call.key)
    if (before !== undefined && before.client !== call.client && call.startedAt < before.endedAt) {
      violations.push({
        rule: 'double-load',
        says: `${describeCall(call)} began while ${describeCall(before)} was loading`,
      })
    }
    if (before === undefined || before.endedAt < call.endedAt) last.set(call.key, call)
  }
  return violations
}
