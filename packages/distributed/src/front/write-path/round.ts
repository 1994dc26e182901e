/** One trip of a key's queue to the store: reads the key if the first step depends on it, folds the steps, and writes once. */
import { setWaitingTimer } from '@mtaio/core/engine'
import { CacheTransactionError, CacheValueError } from '@mtaio/exceptions'
import type { EncodedValue, Lookup, StoreCall, StoredEntry, StoreNamespace } from '../../store/cache-store.js'
import { deleteOldValues, outdatesOldValue } from '../clean-up.js'
import type { Client } from '../client.js'
import { expiryAfter } from '../lifetime.js'
import { Draft, type DraftCodec, type PendingWrite } from './draft.js'
import { fold, isOverwrite, type Outcome, type Plan } from './fold.js'
import type { OpenInvalidations } from './open-invalidations.js'
import type { ConditionalRequest, IncrementRequest, Step } from './step.js'

/** What the write path needs of `Entries`. */
export interface EntryAccess {
  readonly client: Client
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

export const HEAD = { withValue: false, purpose: 'look' } as const
const NO_TAGS: readonly string[] = []

export class Round implements DraftCodec {
  /** False if the round has only waited or cleaned up, and so has learned nothing about the store. */
  hasAskedStore = true
  readonly #key: string
  readonly #first: Step
  readonly #entries: EntryAccess
  /** The changes that fail if the store does, and the limits that they share. */
  #changes: readonly Step[] = []
  #call: StoreCall
  /** Returns the value of the compressed entry that was found, or throws. */
  #decodeFound: (() => unknown) | undefined

  constructor(
    private readonly queue: RoundQueue,
    private readonly context: QueueContext,
  ) {
    this.#key = queue.key
    this.#first = queue.steps[0]!
    this.#entries = context.entries
    this.#call = this.#first.call
  }

  /** Ends the steps that the round carries. It may end none after a wait, and the queue then begins another round. */
  run(): Promise<unknown> {
    const { request } = this.#first
    switch (request.kind) {
      case 'set':
        return this.#set()
      case 'delete':
        return this.#delete()
      case 'clean-up':
        return this.#cleanUp(request.error)
      case 'conditional':
        return this.#sendSideBySide(request)
      default:
        return this.#update()
    }
  }

  /** To be called if `run` has failed. Reads and conditional writes stay in the queue, because they were not sent. */
  async fail(error: unknown): Promise<void> {
    const changes = (this.#changes.length > 0 ? this.#changes : [this.#first]).filter(({ isEnded }) => !isEnded)
    const isAboutLastValue = error instanceof CacheValueError && changes.at(-1)?.request.kind === 'set'
    if (changes.length < 2 || !isAboutLastValue) return this.#failAll(changes, this.#call, error)
    for (const step of changes) step.sentUntil = undefined
    this.queue.abandon(changes.at(-1)!, error)
  }

  encode(value: unknown): EncodedValue {
    return this.#entries.client.options.codec.encode(this.#key, value)
  }

  decode(entry: StoredEntry): unknown {
    return entry.compressed ? this.#decodeFound!() : this.#entries.client.options.codec.decode(this.#key, entry)
  }

  // Rounds that begin with an overwrite. The entry is known from there on, so only the last `set` or a deletion is sent.

  #set(): Promise<unknown> {
    const [key, { store }] = [this.#key, this.#entries]
    const plan = this.#fold(new Draft(key, this))
    if (plan === undefined) return this.#awaitInvalidations()
    const { entry } = plan.write
    const { request, call: ofLast } = plan.last
    const ahead = plan.isSuperseded ? undefined : this.context.deleteAhead(key)
    if (ahead !== undefined) return this.#wait(ahead)
    const call = this.#send(plan, ofLast.isOriginal)
    const write = (stored: StoredEntry): Promise<unknown> =>
      request.kind === 'set' && request.write ? request.write(stored, call) : store.write(key, stored, call)
    return (entry ? this.#withStored(plan.write, write) : store.remove(key, call)).then(() => this.#finish(plan))
  }

  async #delete(): Promise<void> {
    const [key, first, { store }] = [this.#key, this.#first, this.#entries]
    const { invalidations } = this.context
    // If the read fails, the deletion meets the same failure.
    const found = invalidations.hasTags ? await store.read(key, HEAD, this.#take([first])).catch(ignore) : undefined
    const ahead = this.context.deleteAhead(key)
    if (ahead !== undefined) return this.#wait(ahead)
    if (first.request.kind !== 'delete') return
    const isInvalidated = invalidations.effectOn(key, found?.entry?.tags ?? NO_TAGS, 0, first.position) !== undefined
    const plan = this.#fold(new Draft(key, this))!
    const wasLive = await store.remove(key, this.#send(plan, first.call.isOriginal))
    plan.outcomes[0] = { result: wasLive && !isInvalidated }
    this.#finish(plan)
  }

  async #cleanUp(error: unknown): Promise<void> {
    const { client, store } = this.#entries
    const steps = leading(this.queue.steps, ({ request, isEnded }) => isEnded || request.kind === 'clean-up')
    this.hasAskedStore = false
    const call = client.admission.afterLate(this.#first.call, client.options.operationTimeout, error)
    await deleteOldValues(store, [this.#key], call, error)
    for (const step of steps) this.queue.end(step, { result: undefined })
  }

  // Rounds that begin with a call that depends on the stored entry.

  /** @throws CacheTransactionError `'CONFLICT'` if other clients keep changing the key until the time of the calls is over */
  async #update(): Promise<void> {
    const [key, first, { client, store }] = [this.#key, this.#first, this.#entries]
    const { invalidations } = this.context
    const { clock } = client.store
    const ahead = this.context.deleteAhead(key)
    if (ahead !== undefined) return this.#wait(ahead)
    const { consistency } = first.call
    const steps = leading(this.queue.steps, ({ request, call, isReady }) => {
      return request.kind === 'read' || (isReady && !isOverwrite(request) && call.consistency === consistency)
    })
    if (store.increment && invalidations.isEmpty && !steps.some(({ request }) => request.kind === 'update')) {
      if (await this.#addInStore(this.#fold(new Draft(key, this), steps.length)!)) return
    }
    const withValue = steps.some(({ request }) => request.kind !== 'update' || request.needsValue)
    const options = { withValue, purpose: 'change', tags: tagsOf(steps) } as const
    let firstFound: Lookup | undefined
    for (let attempt = 1; ; attempt++) {
      // The conflict may have been with a `deleteByPrefix` whose walk has begun since.
      const walking = attempt > 1 ? this.context.deleteAhead(key) : undefined
      if (walking !== undefined) return this.#wait(walking)
      const startedAt = clock.now()
      const wasDeleting = invalidations.effectOn(key, NO_TAGS, 0, first.position) !== undefined
      const hasMissed = invalidations.watchTags()
      const found = await store.read(key, options, this.#take(steps))
      const draft = await this.#draftOf(found, withValue)
      // The fold applies the invalidations that are still open. One that has ended during the read needs another read.
      const isDeleting = invalidations.effectOn(key, NO_TAGS, 0, first.position) !== undefined
      const isOutdated = (wasDeleting && !isDeleting) || hasMissed?.(found.entry?.tags ?? NO_TAGS)
      if (isOutdated || first.isEnded || first.request.kind === 'clean-up') return this.queue.limitWait(first)
      const plan = this.#fold(draft, steps.length)
      if (plan === undefined) return this.#awaitInvalidations()
      firstFound ??= found
      if (await this.#writeIfUnchanged(plan, found, firstFound)) return
      for (const step of plan.steps) step.sentUntil = undefined
      // Two clients that both repeat at once can keep their rhythm, so that the same one loses each time.
      const pause = attempt === 1 ? 0 : (clock.now() - startedAt) * (client.dependencies.random ?? Math.random)()
      if (clock.now() + pause >= this.#call.deadline) break
      if (pause >= 1) await new Promise<void>((resolve) => void setWaitingTimer(clock, resolve, pause))
      if (first.isEnded) return
    }
    const text = `'${key}' was changed by others again and again: try it again`
    throw new CacheTransactionError(text, { key, keys: [key], code: 'CONFLICT' })
  }

  /** @throws CacheSerializationError if the key holds something that this client cannot read */
  async #draftOf(found: Lookup, withValue: boolean): Promise<Draft> {
    const [key, entries] = [this.#key, this.#entries]
    const isLive = entries.liveIn(key, found, withValue) !== undefined
    let { entry } = found
    try {
      if (entry !== undefined && withValue) entry = entries.decrypt(key, entry)
    } catch (error) {
      if (isLive) throw error
      entry = undefined
    }
    if (entry?.compressed && isLive && withValue) {
      const [decoded] = await Promise.allSettled([entries.client.options.codec.decode(key, entry)])
      this.#decodeFound = () => {
        if (decoded.status === 'rejected') throw decoded.reason
        return decoded.value
      }
    }
    return new Draft(key, this, entry, found.staleSince, isLive && entries.isCounter(found.entry!))
  }

  /**
   * Writes with the weakest call of the store that does the job, because that is the least likely to conflict. Each of these calls
   * takes effect once at most. Returns `false` after a conflict.
   */
  async #writeIfUnchanged(plan: Plan, found: Lookup, firstFound: Lookup): Promise<boolean> {
    const [key, entries] = [this.#key, this.#entries]
    const { write } = plan
    const { entry, value } = write
    const renews = write.isRenewed && !isRenewedByOthers(entry!, found, firstFound, this.#call.timeout)
    if (value === 'sum' && write.isCounter && !renews && (await this.#addInStore(plan))) return true
    if (value !== 'same' || renews) {
      const call = this.#send(plan, plan.last.call.isOriginal)
      const replace = (stored?: StoredEntry): Promise<boolean> => entries.store.replace(key, stored, found, call)
      const writing =
        value === 'same'
          ? entries.touch(key, entry!, found, call)
          : entry
            ? this.#withStored(write, replace)
            : replace()
      if (!(await writing)) return false
    }
    this.#finish(plan)
    return true
  }

  /** Lets the store add the increments of a plan, which no other client can disturb. Returns `false` if the value is no counter. */
  async #addInStore(plan: Plan): Promise<boolean> {
    const { store } = this.#entries
    if (store.increment === undefined) return false
    const increments = plan.steps.filter(({ request, isEnded }) => request.kind === 'increment' && !isEnded)
    const call = this.#send(plan, undefined)
    // A sum of fractions depends on the order of its terms, so those are added one by one.
    const isExact =
      increments.every((step) => Number.isInteger(amountOf(step))) && Number.isSafeInteger(totalOf(increments))
    const groups = isExact ? [increments] : increments.map((step) => [step])
    const sums = await Promise.allSettled(groups.map((group) => this.#addTogether(group, call)))
    for (const step of plan.steps) step.sentUntil = undefined
    const failure = sums.find((sum) => sum.status === 'rejected')
    if (failure !== undefined) throw failure.reason
    if (!increments.some(({ isEnded }) => isEnded)) return false
    // The draft did not have the increments of other clients, so it answers no read.
    for (const [index, step] of plan.steps.entries()) {
      const { kind } = step.request
      if (kind !== 'increment' && kind !== 'read') this.queue.end(step, plan.outcomes[index]!)
    }
    return true
  }

  /** Gives each increment the sum that it would have got alone. */
  async #addTogether(steps: readonly Step[], call: StoreCall): Promise<void> {
    const { request, calledAt } = steps[0]!
    const total = totalOf(steps)
    const expiresAt = expiryAfter((request as IncrementRequest).ttlMs, calledAt)
    const counter = await this.#entries.store.increment!(this.#key, total, expiresAt, call)
    if (counter === undefined) return
    let later = total
    for (const step of steps) {
      later -= amountOf(step)
      this.queue.end(step, { result: { value: counter.value - later, expiresAt: counter.expiresAt } })
    }
  }

  // Rounds of conditional writes.

  /**
   * Conditional writes that have read the key go side by side, and the store lets one of them win. So do commits that have not read
   * the key, except for the last one, whose value has to stay.
   */
  #sendSideBySide({ refusedAfter }: ConditionalRequest): Promise<unknown> {
    const { invalidations } = this.context
    const { steps } = this.queue
    const ahead = this.context.deleteAhead(this.#key)
    if (ahead !== undefined) return this.#wait(ahead)
    const changes = steps.filter(({ request, isEnded }) => request.kind !== 'read' && !isEnded)
    const isBlind = refusedAfter === 'none'
    const alike = leading(changes, ({ request, isReady, position }, index) => {
      // An `add` or `touch` that leaves the value as it is refuses no write, so such calls would split the round again and again.
      if (request.kind === 'update') return !isBlind && !request.needsValue
      if (request.kind !== 'conditional' || !isReady || (request.refusedAfter === 'none') !== isBlind) return false
      const next = changes[index + 1]?.position ?? Number.POSITIVE_INFINITY
      return invalidations.allowsWrite(this.#key, request.tags ?? NO_TAGS, position, next)
    }).filter(({ request }) => request.kind === 'conditional')
    if (alike.length === 0) return this.#awaitInvalidations()
    if (isBlind && alike.length > 1) alike.pop()
    this.hasAskedStore = false
    return alike.length === 1 ? this.#sendAlone(alike[0]!) : Promise.all(alike.map((step) => this.#sendAlone(step)))
  }

  async #sendAlone(step: Step): Promise<void> {
    const call = this.#entries.client.admission.extended(step.call)
    step.sentUntil = call.deadline
    try {
      this.queue.end(step, { result: await (step.request as ConditionalRequest).send(call, step.calledAt) })
    } catch (error) {
      await this.#failAll([step], call, error)
    }
  }

  // What all rounds use.

  #fold(draft: Draft, limit = Number.POSITIVE_INFINITY): Plan | undefined {
    return fold(this.#key, this.queue.steps, limit, draft, this.context.invalidations)
  }

  /** Makes the changes among the steps those of the round. Returns the limits of the most patient one: the others leave earlier. */
  #take(steps: readonly Step[], isOriginal?: boolean): StoreCall {
    const { admission } = this.#entries.client
    this.#changes = steps.filter(({ request }) => request.kind !== 'read' && request.kind !== 'conditional')
    let { call } = this.#first
    for (const { call: other } of this.#changes) if (other.deadline > call.deadline) call = other
    this.#call = admission.extended(call.isOriginal === isOriginal ? call : { ...call, isOriginal })
    return this.#call
  }

  #send({ steps }: Plan, isOriginal: boolean | undefined): StoreCall {
    const call = this.#take(steps, isOriginal)
    for (const step of this.#changes) step.sentUntil = call.deadline
    return call
  }

  /** Passes the entry to `use` as it is stored: at once, or when it is compressed. */
  #withStored<R>({ entry, isCounter }: PendingWrite, use: (stored: StoredEntry) => Promise<R>): Promise<R> {
    const entries = this.#entries
    if (isCounter && entries.store.increment !== undefined) return use(entry!)
    const encrypt = (value: EncodedValue): Promise<R> => use(entries.encrypt(this.#key, value as StoredEntry))
    const compressing = entry!.compressed ? undefined : entries.client.options.codec.compress(entry!)
    return compressing?.then((value) => encrypt({ ...entry, ...value })) ?? encrypt(entry!)
  }

  #finish({ steps, outcomes }: Plan): void {
    for (const [index, step] of steps.entries()) this.queue.end(step, outcomes[index]!)
  }

  async #failAll(steps: readonly Step[], call: StoreCall, error: unknown): Promise<void> {
    const isOutdated = steps.some((step) => outdatesOldValue(step.request.cleanUp ?? 'original', step.call, error))
    if (isOutdated) await deleteOldValues(this.#entries.store, [this.#key], call, error)
    for (const step of steps) this.queue.end(step, { error })
  }

  #awaitInvalidations(): Promise<void> {
    const { request, position } = this.#first
    return this.#wait(this.context.invalidations.changed(this.#key, request.tags ?? NO_TAGS, position))
  }

  async #wait(until: Promise<unknown>): Promise<void> {
    this.hasAskedStore = false
    this.queue.limitWait(this.#first)
    await until
  }
}

/**
 * True if another client has given the entry about the wanted expiry while this round was under way. The round's `touch` then counts
 * as the earlier of the two, and needs no write. So processes that all renew one session do not take turns.
 */
function isRenewedByOthers(wanted: StoredEntry, { entry }: Lookup, firstFound: Lookup, tolerance: number): boolean {
  if (entry === undefined || entry.sliding !== undefined || firstFound.entry === undefined) return false
  return entry.expiresAt !== firstFound.entry.expiresAt && Math.abs(entry.expiresAt - wanted.expiresAt) <= tolerance
}

/** Returns the steps up to the first one that fails the test. */
function leading(steps: readonly Step[], test: (step: Step, index: number) => boolean): Step[] {
  const count = steps.findIndex((step, index) => !test(step, index))
  return steps.slice(0, count === -1 ? steps.length : count)
}

function tagsOf(steps: readonly Step[]): string[] {
  return [...new Set(steps.flatMap(({ request }) => request.tags ?? NO_TAGS))]
}

function amountOf({ request }: Step): number {
  return (request as IncrementRequest).by
}

function totalOf(increments: readonly Step[]): number {
  return increments.reduce((sum, step) => sum + amountOf(step), 0)
}

function ignore(): undefined {}
