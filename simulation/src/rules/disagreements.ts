/** Checks that all clients read the same values after all failures have ended. */
import type { Call } from '../recording/call.js'
import type { Violation } from './violation.js'

/** Reports keys for which the clients' final reads differ or fail. */
export function disagreements(calls: readonly Call[]): Violation[] {
  const seen = new Map<string, Map<string, string>>()
  const violations: Violation[] = []
  for (const { kind, isFinal, key, value, client, error } of calls) {
    if (kind !== 'read' || !isFinal || key === undefined) continue
    if (error !== undefined) {
      violations.push({
        rule: 'convergence',
        says: `after all faults have ended, ${client} cannot read ${key}: ${String(error)}`,
      })
      continue
    }
    const answers = seen.get(key) ?? new Map<string, string>()
    answers.set(value ?? 'nothing', client)
    seen.set(key, answers)
  }
  for (const [key, answers] of seen) {
    // A value may expire between two of the reads.
    const mayExpire = calls.some(
      (call) => call.key === key && Math.min(call.life, call.sliding) < Number.POSITIVE_INFINITY,
    )
    if (answers.size <= 1 || mayExpire) continue
    const reported = [...answers].map(([value, client]) => `${client} sees ${value}`).join(', ')
    violations.push({
      rule: 'convergence',
      says: `after all faults have ended, clients disagree about ${key}: ${reported}`,
    })
  }
  return violations
}
