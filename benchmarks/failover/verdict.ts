/** Finds incorrect reads in the recorded calls, using the simulator's checker. */
import { type Call, INVALIDATION_TTL, staleReads, type Violation } from '../faults/history.js'
import { tagsOf } from './traffic.js'

/** Returns the reads of these clients that returned a value which was replaced, deleted or never written. A miss is never wrong. */
export function wrongReads(calls: readonly Call[], clients: readonly string[]): Violation[] {
  // The checker's time grows with the square of a history, so it gets one key at a time.
  const byKey = new Map<string, Call[]>()
  const invalidations: Call[] = []
  for (const call of calls) {
    if (call.kind === 'read' && (call.value === undefined || !clients.includes(call.client))) continue
    if (call.key === undefined) invalidations.push(call)
    else (byKey.get(call.key) ?? byKey.set(call.key, []).get(call.key)!).push(call)
  }
  return [...byKey].flatMap(([key, own]) => {
    const [tag] = tagsOf(key)
    const history = [...own, ...invalidations.filter(({ tags }) => tags[0] === tag)]
    return staleReads(history.sort(byStart), { tombstoneLife: INVALIDATION_TTL })
  })
}

function byStart(one: Call, other: Call): number {
  return one.start - other.start
}
