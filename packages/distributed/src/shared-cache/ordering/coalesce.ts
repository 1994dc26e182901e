/**
 * Applies a key's queued operations to a local `Draft` of its entry, and decides how many of them can be combined into
 * one write. Performs no I/O.
 */
import type { Lookup } from '../../store/cache-store.js'
import type { Draft, PendingWrite } from './draft.js'
import type { PendingInvalidations } from './pending-invalidations.js'
import type { QueuedOperation, Request } from './queued-operation.js'

export type Outcome = { readonly result: unknown } | { readonly error: unknown }

/** A group of queued operations, their results, and the single write that applies them all. */
export interface CoalescedWrite {
  readonly operations: readonly QueuedOperation[]
  /** The result or error to deliver for each operation in `operations` once the write succeeds. */
  readonly outcomes: Outcome[]
  readonly write: PendingWrite
  /** The last operation in `operations` that modifies the key. */
  readonly last: QueuedOperation
  /** Whether an invalidation that's already pending will delete the written entry. */
  readonly isSuperseded: boolean
}

/**
 * Combines as many of a key's queued operations as possible into one write. Returns `undefined` if even the first has
 * to wait for an invalidation.
 *
 * @param queue - All of the key's queued operations. The first must not be a read.
 * @param limit - The maximum number of operations to combine.
 * @param draft - A local model of the entry before the first operation. The operations are applied to it.
 */
export function coalesceWrites(
  key: string,
  queue: readonly QueuedOperation[],
  limit: number,
  draft: Draft,
  invalidations: PendingInvalidations,
): CoalescedWrite | undefined {
  const first = queue[0]!
  const operations: QueuedOperation[] = []
  const outcomes: Outcome[] = []
  let last: QueuedOperation | undefined
  let end: Omit<CoalescedWrite, 'operations' | 'outcomes'> | undefined
  let count = 0
  for (let index = 0; ; index++) {
    const operation = queue[index]
    if (operation?.isEnded) continue
    const position = operation?.position ?? Number.POSITIVE_INFINITY
    const effect = draft.entry && invalidations.effectOn(key, draft.entry.tags, draft.createdBy, position)
    if (effect !== undefined) draft.invalidate(effect, (operation?.isReady ? operation : last!).calledAt)
    const joins = operation !== undefined && index < limit && canJoin(first, operation, draft)
    if (last !== undefined && (!joins || operation.request.kind !== 'read')) {
      const { entry } = draft.write
      const isSafe = entry === undefined || invalidations.allowsWrite(key, entry.tags, draft.createdBy, position)
      const write = writeAfter(first, last, draft, isSafe)
      if (write !== undefined) {
        end = { write, last, isSuperseded: draft.entry === undefined }
        count = operations.length
      }
    }
    if (!joins) break
    operations.push(operation)
    outcomes.push(outcomeOf(first, operation, draft))
    if (operation.request.kind !== 'read' && operation.request.kind !== 'conditional') last = operation
  }
  if (end === undefined) return undefined
  operations.length = count
  return { operations, outcomes, ...end }
}

export function isOverwrite({ kind }: Request): boolean {
  return kind === 'set' || kind === 'delete' || kind === 'clean-up'
}

function canJoin(first: QueuedOperation, { request, call, isReady }: QueuedOperation, draft: Draft): boolean {
  if (request.kind === 'read') return isReady
  if (!isReady || call.consistency !== first.call.consistency) return false
  if (request.kind === 'conditional' && request.isForced && draft.staleSince !== undefined) return false
  // A compare-and-set is certain to fail if an earlier operation in this group changes the value. In that case, include
  // it so that it's rejected without a round trip. Otherwise, it must be sent separately.
  if (request.kind === 'conditional') return request.hasRead && draft.write.value !== 'same'
  // Don't merge `set` or `delete` into a read-modify-write, where conflicts with other clients could make it fail.
  return isOverwrite(first.request) || !isOverwrite(request)
}

/**
 * Returns the combined write for the operations from `first` to `last`, or `undefined` if they can't be sent as one
 * write.
 *
 * @param isSafe - `false` if an earlier, still pending invalidation could affect the entry after it's written.
 */
function writeAfter(
  first: QueuedOperation,
  last: QueuedOperation,
  draft: Draft,
  isSafe: boolean,
): PendingWrite | undefined {
  const { write } = draft
  // A group that starts with `set` is written unconditionally, and the store may resend that write after a lost reply.
  // It can store a value only if it also ends with `set`, because an update such as `increment` must take effect at
  // most once. A group that starts with `delete` must be sent as a deletion, to learn whether the key existed.
  const canWrite = !isOverwrite(first.request) || (first.request.kind === 'set' && last.request.kind === 'set')
  if (canWrite) return isSafe ? write : undefined
  return draft.entry === undefined ? { ...write, entry: undefined } : undefined
}

function outcomeOf(first: QueuedOperation, operation: QueuedOperation, draft: Draft): Outcome {
  try {
    draft.beginOperation(operation.position, operation.calledAt)
    return { result: apply(first, operation, draft) }
  } catch (error) {
    return { error }
  }
}

function apply(first: QueuedOperation, { request, call }: QueuedOperation, draft: Draft): unknown {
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

/**
 * Answers a read from the locally computed entry. Returns `undefined` if it has a sliding TTL, because renewing that
 * requires a real read from the store.
 */
function lookupOf({ entry, staleSince }: Draft): Lookup | undefined {
  return entry?.sliding === undefined ? { entry, staleSince: entry && staleSince, error: undefined } : undefined
}
