/**
 * Checks whether a transaction history is serializable, meaning that some serial order of the committed transactions
 * gives the same results. It tries every order, which is slow but obviously correct.
 */

export type Step =
  | { readonly kind: 'get' | 'has' | 'delete'; readonly key: string }
  | { readonly kind: 'set'; readonly key: string; readonly value: number }

/** A step and its result. */
export type Taken = Step & { readonly answer: unknown }

export interface Committed {
  /** When it was opened and when it had committed, in the order of events. */
  readonly began: number
  readonly ended: number
  readonly steps: readonly Taken[]
}

type State = ReadonlyMap<string, number>

/** Returns whether some serial order explains every result and the final state. */
export function isSerializable(history: readonly Committed[], end: State): boolean {
  const left = new Set(history)
  const search = (state: State): boolean => {
    if (left.size === 0) return sameState(state, end)
    for (const next of [...left]) {
      // A transaction that committed before another one started must come first.
      if ([...left].some((other) => other !== next && other.ended < next.began)) continue
      const after = replay(next.steps, state)
      if (after === undefined) continue
      left.delete(next)
      if (search(after)) return true
      left.add(next)
    }
    return false
  }
  return search(new Map())
}

/** Returns the state after these steps, or `undefined` if their results would have differed. */
function replay(steps: readonly Taken[], before: State): State | undefined {
  const state = new Map(before)
  for (const step of steps) {
    const answer = step.kind === 'get' ? state.get(step.key) : step.kind === 'set' ? undefined : state.has(step.key)
    if (answer !== step.answer) return undefined
    if (step.kind === 'set') state.set(step.key, step.value)
    if (step.kind === 'delete') state.delete(step.key)
  }
  return state
}

function sameState(a: State, b: State): boolean {
  return a.size === b.size && [...a].every(([key, value]) => b.get(key) === value)
}
