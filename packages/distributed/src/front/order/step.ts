/** One call in the queue of a key: what it asks for, who waits for it, and how far it has come. */
import type { CancelTimer } from '@mtaio/core'
import type { EncodedValue, Lookup, StoreCall, StoredEntry } from '../../store/cache-store.js'
import type { ChangeKind } from '../clean-up.js'
import type { EntryOptions } from '../lifetime.js'
import type { Draft } from './draft.js'

interface BaseRequest {
  /** Decides whether the old value goes if the call fails. @defaultValue 'keeps-old' */
  readonly cleanUp?: ChangeKind | undefined
  /** The tags of the entry that the call may store. */
  readonly tags?: readonly string[] | undefined
}

/** Replaces the entry, whatever the key holds. */
export interface SetRequest extends BaseRequest {
  readonly kind: 'set'
  readonly encoded: EncodedValue
  readonly options: EntryOptions
  /** Stores the entry in place of the store's `write`. */
  readonly write?: ((entry: StoredEntry, call: StoreCall) => Promise<unknown>) | undefined
}

export interface IncrementRequest extends BaseRequest {
  readonly kind: 'increment'
  readonly by: number
  /** The TTL of a counter that does not exist yet. */
  readonly ttlMs: number
}

/** Depends on what the key holds: `add`, `touch`, `take`, `expire`, and the save of a session. */
export interface UpdateRequest extends BaseRequest {
  readonly kind: 'update'
  /** True if the update needs the payload, or may store the entry anew. */
  readonly needsValue: boolean
  /** An earlier read of the key. A round may begin with it, because its conditional write shows if the key has changed since. */
  readonly seen?: Lookup | undefined
  /** Returns the call's result. Runs again after a conflict, and leaves the draft as it was if it throws. */
  apply(draft: Draft): unknown
}

/** A write that only the store can decide, by what its caller has read: the fill of a load, or one key of a commit. */
export interface ConditionalRequest extends BaseRequest {
  readonly kind: 'conditional'
  /** False for a key that a commit writes without having read it. Otherwise the store refuses the write after a new value. */
  readonly hasRead: boolean
  send(call: StoreCall, calledAt: number): Promise<unknown>
  /** Returns or throws what `send` does when the store refuses the write. */
  refuse(): unknown
}

export type Request =
  | SetRequest
  | IncrementRequest
  | UpdateRequest
  | ConditionalRequest
  /** The result says whether the key had a live value. */
  | (BaseRequest & { readonly kind: 'delete' })
  /**
   * Stands in for a call that has failed before it was sent, and deletes the old value in its place. If the backlog has no room for it,
   * it gets no time, and so goes into the store's own bounded queue of deletions.
   */
  | (BaseRequest & { readonly kind: 'clean-up'; readonly error: unknown; readonly isOverflow?: boolean })
  /** The result is a `Lookup` if a round can answer the read, and `undefined` when the read may go to the store. */
  | (BaseRequest & { readonly kind: 'read'; readonly needsStore: boolean })

/** Receives the outcome of a step. Callbacks, because a promise for each key would double the memory of a large `setMany`. */
export interface Caller {
  resolve(result: unknown, key: string): void
  reject(error: unknown, key: string): void
}

/** Something that waits for steps to end. */
export interface StepCounter {
  stepEnded(): void
}

export class Step {
  /** False while the store prepares, or an asynchronous schema checks the value. */
  isReady = true
  /** The store's preparation, if the step has had to wait for it. */
  preparing: Promise<void> | undefined
  /** The deadline of the write that carries the step; `undefined` while the step is not with the store. */
  sentUntil: number | undefined
  isEnded = false
  /** False only while the step is being submitted, when it cannot be late yet. */
  hasWaited = false
  /** What the step counts for in its backlog, bytes. */
  weight = 0
  backlog: { bytes: number } | undefined
  cancelTimer: CancelTimer | undefined
  /** The later invalidations wait for the step through these. */
  counters: StepCounter[] | undefined

  /**
   * @param position - the place of the call among all calls of the client
   * @param calledAt - ms since the epoch. Lifetimes count from here, however long the step waits
   * @param caller - `undefined` once the caller has left
   */
  constructor(
    public request: Request,
    readonly call: StoreCall,
    readonly position: number,
    public calledAt: number,
    public caller: Caller | undefined,
  ) {}
}
