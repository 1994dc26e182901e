/** What all kinds of rounds share. A round is one trip of a key's queue to the store, and the kind of its first step decides its kind. */
import { CacheValueError } from '@mtaio/exceptions'
import type {
  CacheStore,
  EncodedValue,
  Lookup,
  StoreCall,
  StoredEntry,
  StoreNamespace,
} from '../../store/cache-store.js'
import { deleteOldValues, outdatesOldValue } from '../clean-up.js'
import type { CheckedSharedOptions } from '../options.js'
import type { Admission } from './admission.js'
import type { Draft, DraftCodec } from './draft.js'
import { fold, type Outcome, type Plan } from './fold.js'
import type { OpenInvalidations } from './open-invalidations.js'
import type { Step } from './step.js'

/** What `CallOrder` needs of `ClientState`. */
interface ClientAccess {
  readonly store: Pick<CacheStore, 'clock'>
  readonly options: Pick<CheckedSharedOptions<unknown>, 'codec' | 'operationTimeout'>
  readonly dependencies: { readonly random?: (() => number) | undefined }
  readonly admission: Admission
  whenReady(call: StoreCall): Promise<void> | undefined
  track<R>(result: Promise<R>): Promise<R>
  beginChange(): void
  endChange(): void
}

/** What `CallOrder` needs of `Entries`. */
export interface EntryAccess {
  readonly client: ClientAccess
  readonly store: StoreNamespace
  readonly near: { drop(key: string): void } | undefined
  now(): number
  liveIn(key: string, found: Lookup, withValue: boolean): StoredEntry | undefined
  isCounter(entry: StoredEntry): boolean
  decrypt(key: string, entry: StoredEntry): StoredEntry
  encrypt(key: string, entry: StoredEntry): StoredEntry
  touch(key: string, changed: StoredEntry, found: Lookup, call: StoreCall): Promise<boolean>
}

/** What the queues of one namespace share. */
export interface QueueContext {
  readonly entries: EntryAccess
  readonly invalidations: OpenInvalidations
  /** Returns a promise if a walk of `deleteByPrefix` has yet to delete the key. */
  deleteAhead(key: string): Promise<unknown> | undefined
}

/** What a round needs of its queue. */
export interface RoundQueue {
  readonly key: string
  /** The first step is a change that is ready. Steps are appended while the round runs, and may end early. */
  readonly steps: readonly Step[]
  end(step: Step, outcome: Outcome): void
  /** Fails a step that has not taken effect. Its clean-up takes its place in the queue. */
  abandon(step: Step, error: unknown): void
  /** Makes sure that the caller of a step leaves at its deadline. */
  limitWait(step: Step): void
}

export const WITHOUT_VALUE = { withValue: false, purpose: 'look' } as const
export const NO_TAGS: readonly string[] = []

export abstract class Round implements DraftCodec {
  /** False if the round has only waited or cleaned up, and so has learned nothing about the store. */
  hasAskedStore = true
  protected readonly key: string
  protected readonly first: Step
  protected readonly entries: EntryAccess
  /** The limits that the changes of the round share. */
  protected call: StoreCall
  /** The steps that end if `run` succeeds, with their outcomes. A round may set this before it sends anything. */
  protected finished: Pick<Plan, 'steps' | 'outcomes'> | undefined
  /** The changes that fail if the store does. */
  #changes: readonly Step[] | undefined

  constructor(
    protected readonly queue: RoundQueue,
    protected readonly context: QueueContext,
  ) {
    this.key = queue.key
    this.first = queue.steps[0]!
    this.entries = context.entries
    this.call = this.first.call
  }

  /** `succeed` or `fail` has to follow. A round may only wait and end no step; the queue then begins another one. */
  abstract run(): Promise<unknown>

  succeed(): void {
    if (this.finished === undefined) return
    const { steps, outcomes } = this.finished
    for (let index = 0; index < steps.length; index++) this.queue.end(steps[index]!, outcomes[index]!)
  }

  /** Reads and conditional writes stay in the queue, because they were not sent. */
  async fail(error: unknown): Promise<void> {
    const changes = (this.#changes ?? [this.first]).filter(({ isEnded }) => !isEnded)
    const isAboutLastValue = error instanceof CacheValueError && changes.at(-1)?.request.kind === 'set'
    if (changes.length < 2 || !isAboutLastValue) return this.failAll(changes, this.call, error)
    // A value that is too large is no failure of the steps before it, so those get another round.
    for (const step of changes) step.sentUntil = undefined
    this.queue.abandon(changes.at(-1)!, error)
  }

  encode(value: unknown): EncodedValue {
    return this.entries.client.options.codec.encode(this.key, value)
  }

  decode(entry: StoredEntry): unknown {
    return this.entries.client.options.codec.decode(this.key, entry)
  }

  protected fold(draft: Draft, limit = Number.POSITIVE_INFINITY): Plan | undefined {
    return fold(this.key, this.queue.steps, limit, draft, this.context.invalidations)
  }

  /**
   * Records which changes this round carries, so that they fail if the store does. Returns the `StoreCall` for the
   * round: that of the step with the latest deadline. The callers of the other steps may time out earlier.
   */
  protected take(steps: readonly Step[], isOriginal?: boolean): StoreCall {
    this.#changes = steps.length === 1 ? steps : steps.filter(isCarried)
    let { call } = this.first
    for (const { call: other } of this.#changes) if (other.deadline > call.deadline) call = other
    if (call !== this.first.call) this.queue.limitWait(this.first)
    this.call = this.entries.client.admission.extended(call.isOriginal === isOriginal ? call : { ...call, isOriginal })
    return this.call
  }

  /**
   * Like `take`, but called just before a write; it sends nothing itself. It marks the steps as sent, so a step that
   * times out from now on may have taken effect.
   */
  protected send(steps: readonly Step[], isOriginal?: boolean): StoreCall {
    const call = this.take(steps, isOriginal)
    for (const step of this.#changes!) step.sentUntil = call.deadline
    return call
  }

  /** Passes an entry to `use` as it is stored: at once, or when it is compressed. */
  protected withStored<R>(entry: StoredEntry, use: (stored: StoredEntry) => Promise<R>): Promise<R> {
    const { key, entries } = this
    const compressing = entry.compressed ? undefined : entries.client.options.codec.compress(entry)
    if (compressing === undefined) return use(entries.encrypt(key, entry))
    return compressing.then((value) => use(entries.encrypt(key, { ...entry, ...value })))
  }

  protected async failAll(steps: readonly Step[], call: StoreCall, error: unknown): Promise<void> {
    const isOutdated = steps.some((step) => outdatesOldValue(step.request.cleanUp ?? 'keeps-old', step.call, error))
    if (isOutdated) await deleteOldValues(this.entries.store, [this.key], call, error)
    for (const step of steps) this.queue.end(step, { error })
  }

  /** For a first step that an earlier invalidation would hit. */
  protected awaitInvalidations(): Promise<void> {
    const { request, position } = this.first
    return this.wait(this.context.invalidations.changed(this.key, request.tags ?? NO_TAGS, position))
  }

  protected async wait(until: Promise<unknown>): Promise<void> {
    this.hasAskedStore = false
    this.queue.limitWait(this.first)
    await until
  }
}

function isCarried({ request }: Step): boolean {
  return request.kind !== 'read' && request.kind !== 'conditional'
}

/** Returns the steps up to the first one that fails the test. */
export function leading(steps: readonly Step[], test: (step: Step, index: number) => boolean): Step[] {
  const count = steps.findIndex((step, index) => !test(step, index))
  return steps.slice(0, count === -1 ? steps.length : count)
}
