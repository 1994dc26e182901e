/** Applies the waiting steps of a key to a draft, and decides how many of them one write can carry. No I/O. */
import type { Lookup } from '../../store/cache-store.js'
import type { Draft, PendingWrite } from './draft.js'
import type { OpenInvalidations } from './open-invalidations.js'
import type { Request, Step } from './step.js'

export type Outcome = { readonly result: unknown } | { readonly error: unknown }

/** The steps of one round, and the write that carries them. */
export interface Plan {
  readonly steps: readonly Step[]
  /** What each step gets once the write has succeeded. */
  readonly outcomes: Outcome[]
  readonly write: PendingWrite
  /** The last step that changes the key. */
  readonly last: Step
  /** True if an invalidation that has been called already deletes what is written. */
  readonly isSuperseded: boolean
}

/**
 * Returns the longest round that the steps allow, or `undefined` if even the first one has to wait for an invalidation.
 *
 * @param queue - all steps of the key. The first one is a change, and the draft is what that step finds
 * @param limit - how many of the steps may join the round
 */
export function fold(
  key: string,
  queue: readonly Step[],
  limit: number,
  draft: Draft,
  invalidations: OpenInvalidations,
): Plan | undefined {
  const first = queue[0]!
  const steps: Step[] = []
  const outcomes: Outcome[] = []
  let last: Step | undefined
  let end: Omit<Plan, 'steps' | 'outcomes'> | undefined
  let count = 0
  for (let index = 0; ; index++) {
    const step = queue[index]
    if (step?.isEnded) continue
    const position = step?.position ?? Number.POSITIVE_INFINITY
    const effect = draft.entry && invalidations.effectOn(key, draft.entry.tags, draft.createdBy, position)
    if (effect !== undefined) draft.invalidate(effect, (step?.isReady ? step : last!).calledAt)
    const joins = step !== undefined && index < limit && canJoin(first, step, draft)
    if (last !== undefined && (!joins || step.request.kind !== 'read')) {
      const { entry } = draft.write
      const isSafe = entry === undefined || invalidations.allowsWrite(key, entry.tags, draft.createdBy, position)
      const write = writeAfter(first, last, draft, isSafe)
      if (write !== undefined) {
        end = { write, last, isSuperseded: draft.entry === undefined }
        count = steps.length
      }
    }
    if (!joins) break
    steps.push(step)
    outcomes.push(outcomeOf(first, step, draft))
    if (step.request.kind !== 'read' && step.request.kind !== 'conditional') last = step
  }
  if (end === undefined) return undefined
  steps.length = count
  return { steps, outcomes, ...end }
}

export function isOverwrite({ kind }: Request): boolean {
  return kind === 'set' || kind === 'delete' || kind === 'clean-up'
}

function canJoin(first: Step, { request, call, isReady }: Step, { write }: Draft): boolean {
  if (request.kind === 'read') return isReady
  if (!isReady || call.consistency !== first.call.consistency) return false
  // A conditional write joins only to be told that the store would refuse it.
  if (request.kind === 'conditional') return request.hasRead && write.value !== 'same'
  // An overwrite stays out of a round that has to read, in which the changes of other clients could make it fail.
  return isOverwrite(first.request) || !isOverwrite(request)
}

/**
 * Returns what a round has to write if it ends after `last`, or `undefined` if it cannot end there.
 *
 * @param isSafe - false if an earlier invalidation could still hit the draft's entry in the store
 */
function writeAfter(first: Step, last: Step, draft: Draft, isSafe: boolean): PendingWrite | undefined {
  const { write } = draft
  // A store may repeat an overwrite after a lost answer, so an overwrite never carries the result of an update. And the result of
  // a leading `delete` needs the store's own deletion.
  const canWrite = !isOverwrite(first.request) || (first.request.kind === 'set' && last.request.kind === 'set')
  if (canWrite) return isSafe ? write : undefined
  return draft.entry === undefined ? { ...write, entry: undefined } : undefined
}

function outcomeOf(first: Step, step: Step, draft: Draft): Outcome {
  try {
    draft.beginStep(step.position, step.calledAt)
    return { result: apply(first, step, draft) }
  } catch (error) {
    return { error }
  }
}

function apply(first: Step, { request, call }: Step, draft: Draft): unknown {
  switch (request.kind) {
    case 'set':
      return draft.set(request.encoded, request.options)
    case 'delete':
    case 'clean-up':
      return draft.delete()
    case 'increment':
      return draft.increment(request.by, request.ttlMs)
    case 'update':
      return request.apply(draft)
    case 'conditional':
      return request.refuse()
    case 'read':
      return request.needsStore || call.consistency !== first.call.consistency ? undefined : lookupOf(draft)
  }
}

/** The renewal of a sliding entry needs the store's own lookup. */
function lookupOf({ entry, staleSince }: Draft): Lookup | undefined {
  return entry?.sliding === undefined ? { entry, staleSince: entry && staleSince, error: undefined } : undefined
}
