/**
 * Keeps the calls of one client in their order, even if they are not awaited, and lets the calls of a busy key share
 * round trips.
 *
 * The rule of order: a call reaches the store only after the store has answered the earlier changes of the same
 * entries. So a store may send, repeat and reorder whatever it is given. There are two exceptions: a read's renewal of
 * a sliding entry bypasses the queue (`Entries.touch`), and a tag invalidation waits only briefly for changes whose
 * tags are unknown (`UNCERTAIN_WAIT_FRACTION`).
 *
 * A change is *open* until the store has answered it. A call for a key without an open change waits at most for the
 * store to get ready, for room in a window, or for an earlier invalidation. Any other call waits as a *step* in the
 * key's queue, and each *round* of the queue carries many steps with one write:
 *
 *     round  call           the caller gets   the store gets, for the whole round
 *     1      set(k, 1)                        write 1
 *     2      increment(k)   2                 read, then replace 1 by 2
 *            touch(k, 60)   true
 *     3      set(k, 10)                       remove
 *            increment(k)   11
 *            get(k)         11
 *            set(k, 20)
 *            take(k)        20
 *
 * 1. Nothing is open, so the `set` is sent alone.
 * 2. Both steps depend on the stored entry, so they share a read and a conditional write.
 * 3. After a `set` or `delete` the client knows the entry, so it computes (*folds*) the following steps itself. Only
 *    the result is sent, here a removal. Without the `take`, the store would get "write 20".
 *
 * A store may repeat a `write` after a lost answer. So a `write` only ever carries the value of a `set`, and
 * whatever was derived from an entry goes in a conditional write, which takes effect once at most.
 *
 * An invalidation is not a step, because it may concern any number of keys. It waits for the earlier changes that it
 * may concern. A round folds its steps into a *draft*, the client's own picture of the entry, and also applies the
 * invalidations that lie between those steps.
 *
 * A write normally waits for an earlier invalidation that concerns it, which could otherwise remove the new value. The
 * write need not wait if a later invalidation removes that value anyway. So if writes and invalidations alternate, they
 * do not each cost a round trip.
 *
 * Three more terms are used in this folder:
 *
 * - A *lane* counts the open steps that have something in common, such as a tag, so that an invalidation can wait for
 *   them.
 * - A *series* is the open invalidations of one tag or prefix, in the order of their calls.
 * - A *window* admits a fixed number of keys to the store at a time. The queues of other keys wait for room in it.
 *
 * | file                    | its job                                                                     |
 * | ----------------------- | --------------------------------------------------------------------------- |
 * | `../key-changes.ts`     | turns `set`, `add`, `take` and the others into steps, and reports them      |
 * | this file               | gives reads, changes and invalidations of a namespace their place           |
 * | `key-queue.ts`          | holds the steps of one key (`step.ts`), and their deadlines                 |
 * | `overwrite-round.ts`    | sends a round that begins with `set` or `delete`                            |
 * | `update-round.ts`       | sends a round that depends on the stored entry                              |
 * | `conditional-round.ts`  | sends fills and commits; `round.ts` has what all three share                |
 * | `fold.ts`               | applies steps to a `draft.ts`, and decides where a round ends               |
 * | `open-invalidations.ts` | finds the invalidations that concern a change; `lane.ts` has the lanes      |
 * | `prefix-walk.ts`        | lets calls pass a long `deleteByPrefix`                                     |
 * | `admission.ts`          | has the windows; `backlog.ts` bounds the memory of all open changes         |
 * | `large-batch.ts`        | makes the steps of a large `setMany` or `deleteMany` as they are needed     |
 */
import { KeyMap, withTimeout } from '@mtaio/core/engine'
import type { Invalidation, InvalidationProgress, Lookup, ReadOptions, StoreCall } from '../../store/cache-store.js'
import { WINDOW_SIZE } from '../batch.js'
import { cleanUpCall, outdatesOldValue } from '../clean-up.js'
import { Window } from './admission.js'
import { type Backlog, BYTES_PER_CLEAN_UP, weightOf } from './backlog.js'
import { InvalidValue, KeyQueue, type QueueOwner } from './key-queue.js'
import { Lane } from './lane.js'
import { LargeBatch } from './large-batch.js'
import { OpenInvalidations, type Series } from './open-invalidations.js'
import { PrefixWalk } from './prefix-walk.js'
import { type EntryAccess, WITHOUT_VALUE } from './round.js'
import { type Caller, type ConditionalRequest, type Request, Step } from './step.js'

/** What the steps of one call have in common. */
interface Submission {
  readonly call: StoreCall
  /** ms since the epoch. */
  readonly calledAt: number
  /**
   * Set if the steps have to wait for the store to get ready, or for a schema to check the values. Resolves with
   * `calledAt`, corrected if need be: the store's clock is not valid before the store is ready.
   */
  readonly ready: Promise<number> | undefined
  /** The part of `ready` that waits for the store. */
  readonly preparing: Promise<void> | undefined
  readonly window: Window
}

/**
 * A tag invalidation waits at most a quarter of its timeout for changes whose tags are unknown. Those changes may be
 * stuck on another server.
 */
const UNCERTAIN_WAIT_FRACTION = 1 / 4
/** How many keys of a large batch have a step at a time: one window is with the store, and the next one is ready. */
const STEPS_PER_BATCH = 2 * WINDOW_SIZE
const NONE: readonly never[] = []

export class CallOrder implements QueueOwner {
  readonly invalidations: OpenInvalidations
  readonly #queues = new KeyMap<KeyQueue>()
  /** The open changes that store an entry with a tag. */
  readonly #changesByTag = new Map<string, Lane>()
  /** The open changes that depend on a stored entry, whose tags only the store knows. */
  readonly #changesOfUnknownTags = new Lane()
  readonly #batches = new Set<LargeBatch>()
  readonly #walks = new Set<PrefixWalk>()
  readonly #children = new Set<CallOrder>()
  /** The number of queues and of open invalidations. */
  #open = 0
  #onIdle: (() => void) | undefined

  constructor(
    readonly entries: EntryAccess,
    private readonly parent: CallOrder | undefined,
  ) {
    this.invalidations = new OpenInvalidations(parent?.invalidations)
    if (parent !== undefined) parent.#children.add(this)
  }

  // Reading.

  /** Reads a key after the earlier changes that concern it. No call waits for a read, so the read may show a later change. */
  read(key: string, options: ReadOptions, call: StoreCall): Promise<Lookup> {
    const { store, client } = this.entries
    // `close` waits for the earlier changes, and would otherwise end the store just when this read's turn has come.
    if (this.isBusy(key)) return client.track(this.#readInTurn(key, options, call, options.purpose !== 'look'))
    return client.whenReady(call)?.then(() => store.read(key, options, call)) ?? store.read(key, options, call)
  }

  /**
   * Resolves when `explain` may inspect a key: the store is ready, and the earlier changes that may concern the key
   * have ended.
   */
  async beforeReport(key: string, call: StoreCall): Promise<void> {
    await (this.isBusy(key) ? this.#readInTurn(key, WITHOUT_VALUE, call, true) : this.entries.client.whenReady(call))
  }

  /** Resolves when the store is ready, and the earlier changes of the keys with a prefix have ended. */
  async beforeListing(prefix: string, call: StoreCall): Promise<void> {
    const changes = new Lane()
    this.#collectChanges(prefix, changes)
    await this.#turnOf('a search for keys', call, allOf([changes.ended(), ...this.#batchesWith(prefix)]))
  }

  /**
   * Returns the queue of a key. If an earlier large batch has the key but no step for it yet, that step is queued
   * first.
   */
  #queueOf(key: string): KeyQueue | undefined {
    if (this.#batches.size > 0) for (const batch of this.#batches) batch.bringForward(key)
    return this.#queues.size > 0 ? this.#queues.get(key) : undefined
  }

  /** Whether a read of the key has to wait for earlier calls. */
  isBusy(key: string): boolean {
    if (this.#queueOf(key) !== undefined) return true
    return !this.invalidations.isEmpty || this.#walks.size > 0
  }

  #readInTurn(key: string, options: ReadOptions, call: StoreCall, needsStore: boolean): Promise<Lookup> {
    const { entries } = this
    const position = entries.client.admission.nextPosition()
    const queue = this.#queues.get(key)
    if (queue === undefined) return this.#readAfterInvalidations(key, options, call, position)
    return new Promise((resolve, reject) => {
      // The read is sent from the callback, and so before the queue's next round.
      const onTurn = (folded: Lookup | undefined): void => {
        if (folded === undefined) resolve(this.#readAfterInvalidations(key, options, call, position))
        else resolve({ ...folded, entry: folded.entry && entries.encrypt(key, folded.entry) })
      }
      const caller = { resolve: onTurn as Caller['resolve'], reject }
      const { calledAt, ready, preparing } = this.#submission(call)
      const step = new Step({ kind: 'read', needsStore }, call, position, calledAt, caller)
      if (ready !== undefined) queue.holdUntil(step, ready, preparing)
      queue.push(step)
    })
  }

  /**
   * Reads a key after the earlier invalidations that concern it. If the entry turns out to have a tag that was being
   * invalidated, waits for that tag and reads again. Waiting for every tag would let one slow invalidation hold up the
   * namespace.
   */
  async #readAfterInvalidations(key: string, options: ReadOptions, call: StoreCall, position: number): Promise<Lookup> {
    const { invalidations } = this
    const { store, client } = this.entries
    const deleted = invalidations.ended(key, options.tags ?? NONE, position)
    const turn = this.#turnOf('a read', call, deleted?.then(() => this.deleteAhead(key)) ?? this.deleteAhead(key))
    if (turn !== undefined) await turn
    const hasMissed = invalidations.watchTags()
    const timeLeft = client.admission.deadlineOf(call) - client.store.clock.now()
    let found: Lookup
    try {
      found = await store.read(key, options, client.admission.extended(call))
    } catch (error) {
      throw client.admission.errorAfterTurn(error, call, timeLeft)
    }
    if (hasMissed === undefined || found.entry === undefined) return found
    const invalidated = invalidations.ended(key, found.entry.tags, position)
    if (invalidated === undefined && !hasMissed(found.entry.tags)) return found
    await this.#turnOf('a read', call, invalidated)
    return store.read(key, options, client.admission.extended(call))
  }

  // Changing keys.

  /**
   * Records the time of a call, and what its steps have to wait for.
   *
   * @param validation - an asynchronous schema's check. The steps keep their place meanwhile, and drop out if it
   *   rejects
   */
  #submission(call: StoreCall, validation?: Promise<unknown>, calledAt = this.entries.now()): Submission {
    const { client, now } = this.entries
    const { admission, store } = client
    const preparing = client.whenReady(call)
    const since = preparing && store.clock.now()
    const timeOfCall = (): number => (since === undefined ? calledAt : now() - (store.clock.now() - since))
    const ready = (preparing ?? validation) && Promise.all([preparing, validation?.catch(asInvalid)]).then(timeOfCall)
    return { call, calledAt, ready, preparing, window: admission.window }
  }

  /** Gives a change of one key its place in the order. */
  change<R>(key: string, request: Request, call: StoreCall, validation?: Promise<unknown>): Promise<R> {
    return new Promise((resolve, reject) => {
      const caller = { resolve: resolve as Caller['resolve'], reject }
      const backlog = this.entries.client.admission.backlogFor(weightOf(request))
      // A full backlog refuses no fill or commit. They never wait for room in a window, so their deadlines bound their
      // memory.
      const refusal = request.kind === 'conditional' ? undefined : backlog.refusal()
      if (refusal === undefined) this.#submit(key, request, this.#submission(call, validation), caller, backlog)
      else this.#refuse(key, request, call, refusal, caller)
    })
  }

  /**
   * Gives changes of many distinct keys their place in the order, all now. At most `WINDOW_SIZE` of them are with the
   * store at a time.
   */
  changeMany(
    keys: readonly string[],
    requestAt: (index: number) => Request,
    caller: Caller,
    call: StoreCall,
    validation?: Promise<unknown>,
    calledAt?: number,
  ): void {
    const { admission } = this.entries.client
    const isLarge = keys.length > STEPS_PER_BATCH
    const backlog = isLarge
      ? admission.batchBacklog
      : admission.backlogFor(keys.reduce((sum, _, index) => sum + weightOf(requestAt(index)), 0))
    const refusal = backlog.refusal()
    if (refusal !== undefined) {
      for (const [index, key] of keys.entries()) this.#refuse(key, requestAt(index), call, refusal, caller)
      return
    }
    const submission = { ...this.#submission(call, validation, calledAt), window: new Window(admission, WINDOW_SIZE) }
    if (isLarge) this.#beginBatch(keys, requestAt, submission, caller)
    else for (const [index, key] of keys.entries()) this.#submit(key, requestAt(index), submission, caller, backlog)
  }

  #submit(key: string, request: Request, submission: Submission, caller: Caller, backlog: Backlog): void {
    const { admission } = this.entries.client
    const waiting = this.#queueOf(key)
    const step = new Step(request, submission.call, admission.nextPosition(), submission.calledAt, caller)
    step.weight = weightOf(request)
    step.backlog = backlog
    backlog.bytes += step.weight
    this.#enqueue(key, step, waiting, submission)
  }

  #beginBatch(keys: readonly string[], requestAt: (index: number) => Request, first: Submission, caller: Caller): void {
    const { client, near } = this.entries
    const position = client.admission.nextPosition()
    let submission = first
    void first.ready?.then((calledAt) => {
      submission = { ...first, calledAt, ready: undefined, preparing: undefined }
    }, ignore)
    const batch: LargeBatch = new LargeBatch(keys, requestAt, {
      backlog: client.admission.batchBacklog,
      submit: (key, request) => {
        const step = new Step(request, first.call, position, submission.calledAt, caller)
        step.counters = counters
        step.hasWaited = this.#batches.has(batch)
        this.#enqueue(key, step, this.#queues.get(key), submission)
      },
      onEnd: () => void this.#batches.delete(batch),
    })
    const counters = [batch]
    for (const key of keys) {
      near?.drop(key)
      // A key with an open change gets its step now. Only for the other keys is it certain that no call can come
      // between.
      if (this.#queueOf(key) !== undefined) batch.bringForward(key)
    }
    batch.advance(STEPS_PER_BATCH)
    this.#batches.add(batch)
  }

  #enqueue(key: string, step: Step, waiting: KeyQueue | undefined, { ready, preparing, window }: Submission): void {
    // The near cache drops the key now, and again when the step ends, because a read may have put the old value back.
    this.entries.near?.drop(key)
    this.#addToLanes(key, step)
    const queue = waiting ?? new KeyQueue(key, step, this)
    if (ready !== undefined) queue.holdUntil(step, ready, preparing)
    if (waiting !== undefined) {
      queue.push(step)
    } else {
      this.#queues.set(key, queue)
      this.#opened()
      // Fills and commits bypass the window. The keys of a commit wait for each other, so waiting for room could
      // deadlock them.
      if (step.request.kind === 'conditional') queue.admit(undefined)
      else window.enter(queue)
    }
    step.hasWaited = true
  }

  /** Fails a change that the backlog has no room for. Its clean-up takes its place in the order. */
  #refuse(key: string, request: Request, refused: StoreCall, error: Error, caller: Caller): void {
    caller.reject(error, key)
    if (!outdatesOldValue(request.cleanUp ?? 'keeps-old', refused, error)) return
    const waiting = this.#queueOf(key)
    if (waiting?.awaitsCleanUp) return
    const { admission, store } = this.entries.client
    const call = { ...refused, deadline: store.clock.now() }
    const calledAt = this.entries.now()
    const isOverflow = !admission.backlog.hasRoomForCleanUp
    const cleanUp: Request = { kind: 'clean-up', cleanUp: 'deletion', error, isOverflow }
    const step = new Step(cleanUp, call, admission.nextPosition(), calledAt, undefined)
    step.weight = isOverflow ? 0 : BYTES_PER_CLEAN_UP
    step.backlog = admission.backlog
    admission.backlog.bytes += step.weight
    this.#enqueue(key, step, waiting, {
      call,
      calledAt,
      ready: undefined,
      preparing: undefined,
      window: isOverflow ? admission.overflow : admission.cleanUps,
    })
  }

  /** Calls `send` once the turn of each key has come. If a key's step fails first, `send` is not called. */
  async changeTogether(
    requests: ReadonlyMap<string, Omit<ConditionalRequest, 'send'>>,
    call: StoreCall,
    send: ConditionalRequest['send'],
  ): Promise<void> {
    let missing = requests.size
    let turn!: { resolve(sending: Promise<unknown>): void; reject(error: unknown): void }
    const sent = new Promise<unknown>((resolve, reject) => (turn = { resolve, reject }))
    const arrive: ConditionalRequest['send'] = (limits, calledAt) => {
      if (--missing === 0) turn.resolve(send(limits, calledAt))
      return sent
    }
    const giveUp = (error: unknown): void => {
      missing = Number.POSITIVE_INFINITY
      turn.reject(error)
    }
    const steps = [...requests].map(([key, request]) =>
      this.change(key, { ...request, send: arrive }, call).catch(giveUp),
    )
    // The steps end after their clean-up.
    await Promise.allSettled([sent, ...steps])
    await sent
  }

  /** Whether an open invalidation hits an entry with these tags. */
  isInvalidating(key: string, tags: readonly string[]): boolean {
    return this.invalidations.effectOn(key, tags, 0, Number.POSITIVE_INFINITY) !== undefined
  }

  forget(key: string): void {
    this.#queues.delete(key)
    this.#closed()
  }

  /**
   * If a running `deleteByPrefix` has yet to delete the key, deletes it ahead of the scan. Returns a promise while that
   * deletion is under way.
   */
  deleteAhead(key: string): Promise<unknown> | undefined {
    if (this.#walks.size === 0) return undefined
    return allOf([...this.#walks].map((walk) => walk.deleteAhead(key)))
  }

  #addToLanes(key: string, step: Step): void {
    const { kind, tags = NONE } = step.request
    if (kind !== 'set' && kind !== 'conditional') this.#changesOfUnknownTags.add(step)
    for (const tag of tags) {
      const lane = this.#changesByTag.get(tag) ?? new Lane(() => this.#changesByTag.delete(tag))
      this.#changesByTag.set(tag, lane)
      lane.add(step)
    }
    if (!this.invalidations.isEmpty) for (const series of this.invalidations.deletionsOf(key)) series.changes.add(step)
  }

  // Invalidating.

  /** Passes an invalidation to the store after the earlier changes that it may concern. */
  async invalidate(invalidation: Invalidation, call: StoreCall): Promise<void> {
    const { store, client } = this.entries
    const { admission, options } = client
    const series = this.invalidations.seriesOf(invalidation)
    const earlier = this.#changesBefore(invalidation, series, call)
    const position = admission.nextPosition()
    const ends = series.map((each) => each.add(position))
    const tookEffect = (): void => {
      for (const end of ends.splice(0)) end()
    }
    const end = (): void => {
      tookEffect()
      this.#closed()
    }
    this.#opened()
    try {
      const turn = this.#turnOf('an invalidation', call, earlier)
      if (turn !== undefined) await turn
    } catch (error) {
      // The caller has waited long enough. The store still has to hear of the invalidation, so that it can apply or queue it.
      const send = async (limits: StoreCall): Promise<void> => store.invalidate(invalidation, cleanUpCall(limits))
      if (earlier === undefined) await send(call).then(end, end)
      else earlier.then(() => send(admission.afterLate(call, options.operationTimeout))).then(end, end)
      throw error
    }
    try {
      await this.#sendInvalidation(invalidation, admission.extended(call), tookEffect)
    } finally {
      end()
    }
  }

  async #sendInvalidation(invalidation: Invalidation, call: StoreCall, tookEffect: () => void): Promise<void> {
    const { store, client } = this.entries
    let walk: PrefixWalk | undefined
    const beginWalk: InvalidationProgress['beginWalk'] = () => {
      if (invalidation.kind !== 'prefix') return (_key, remove) => remove()
      walk ??= new PrefixWalk(invalidation.prefix, async (key) => {
        const deadline = client.store.clock.now() + call.timeout
        if (await store.remove(key, { ...call, deadline })) invalidation.onDeleted(key)
      })
      this.#walks.add(walk)
      tookEffect()
      return walk.visit
    }
    try {
      await store.invalidate(invalidation, call, { tookEffect, beginWalk })
    } finally {
      if (walk !== undefined) {
        await walk.finish()
        this.#walks.delete(walk)
      }
    }
  }

  /** Returns a promise for the end of the open changes that an invalidation may concern, if there are any. */
  #changesBefore(invalidation: Invalidation, series: readonly Series[], call: StoreCall): Promise<unknown> | undefined {
    if ('tags' in invalidation) {
      const { clock } = this.entries.client.store
      const batches = [...this.#batches]
      const uncertain = allOf([
        this.#changesOfUnknownTags.ended(),
        ...batches.map((batch) => (batch.hasUnknownTags ? batch.ended : undefined)),
      ])
      return allOf([
        ...batches.map((batch) => (batch.storesAnyOf(invalidation.tags) ? batch.ended : undefined)),
        ...invalidation.tags.map((tag) => this.#changesByTag.get(tag)?.ended()),
        uncertain && withTimeout(clock, uncertain, call.timeout * UNCERTAIN_WAIT_FRACTION, ignore).catch(ignore),
      ])
    }
    // While a series is open, `#addToLanes` adds new changes to its lane. So only the first invalidation of a series
    // has to search the queues.
    const { changes, isEmpty } = series[0]!
    const prefix = invalidation.kind === 'prefix' ? invalidation.prefix : undefined
    if (isEmpty) this.#collectChanges(prefix, changes)
    const batches = this.#batchesWith(prefix)
    return batches.length === 0 ? changes.ended() : allOf([changes.ended(), ...batches])
  }

  /**
   * Returns a promise for the end of each batch that has yet to make the step of a key with the prefix.
   *
   * @param prefix - as for `#collectChanges`
   */
  #batchesWith(prefix: string | undefined): Promise<void>[] {
    const own = [...this.#batches].filter((batch) => batch.hasPrefix(prefix ?? '')).map(({ ended }) => ended)
    return prefix === undefined
      ? [...own, ...[...this.#children].flatMap((child) => child.#batchesWith(undefined))]
      : own
  }

  /** @param prefix - `undefined` for all keys, and for those of the namespaces within this one */
  #collectChanges(prefix: string | undefined, lane: Lane): void {
    for (const { key, steps } of this.#queues.values()) {
      if (prefix !== undefined && !key.startsWith(prefix)) continue
      for (const step of steps) if (!step.isEnded && step.request.kind !== 'read') lane.add(step)
    }
    if (prefix === undefined) for (const child of this.#children) child.#collectChanges(undefined, lane)
  }

  // The rest.

  /**
   * Removes this namespace from its parent, and returns `true`. If calls are still open, returns `false` instead, and
   * calls `onIdle` when they have ended.
   */
  detach(onIdle: () => void): boolean {
    if (this.#open > 0) this.#onIdle = onIdle
    else if (this.parent !== undefined) this.parent.#children.delete(this)
    return this.#open === 0
  }

  /**
   * Counts a new queue or invalidation, for which `close` then waits. A queue counts even if its callers have left,
   * because it may have to clean up.
   */
  #opened(): void {
    if (this.#open++ === 0) this.entries.client.beginChange()
  }

  #closed(): void {
    if (--this.#open > 0) return
    this.entries.client.endChange()
    const onIdle = this.#onIdle
    this.#onIdle = undefined
    onIdle?.()
  }

  /** Returns what a call has to wait for, the store's readiness included; `undefined` if the call can go on in this tick. */
  #turnOf(what: string, call: StoreCall, earlier: Promise<unknown> | undefined): Promise<unknown> | undefined {
    const { client } = this.entries
    const ready = client.whenReady(call)
    return earlier === undefined ? ready : client.admission.limit(what, Promise.all([earlier, ready]), call)
  }
}

function allOf(waits: readonly (Promise<unknown> | undefined)[]): Promise<unknown> | undefined {
  return waits.some((wait) => wait !== undefined) ? Promise.all(waits) : undefined
}

function asInvalid(cause: unknown): never {
  throw new InvalidValue(undefined, { cause })
}

function ignore(): void {}
