/**
 * One server that holds records. `Server` batches its reads and writes, and rejects reads that could return stale
 * data. That's the case until a new connection has been checked for a server restart, and while this client's retry
 * queue holds a write that affects the read.
 */

import type { CacheError } from '@mtaio/exceptions'
import { runInMicrotask } from '../../event-loop.js'
import { NO_TAGS, VERSION_AT } from '../format/envelope.js'
import { copyVersion } from '../format/version.js'
import { cannotSave, isSetupError, isTransient } from '../transport/errors.js'
import { Batcher } from './commands/batcher.js'
import { canShareCall, type PendingCommit, sendCommits } from './commands/commit.js'
import type { Deliver, Fetch } from './commands/fetch.js'
import { type Incremented, type IncrementRequest, incrementOperation, sendIncrements } from './commands/increment.js'
import { RecordSizes } from './commands/record-sizes.js'
import type { Quorums } from './quorums.js'
import { RecentRemovals } from './recent-removals.js'
import { RefusedRemovals } from './refused-removals.js'
import { RemoteServer, type RemoteServerDependencies } from './remote-server.js'
import { RestartCheck } from './restart-check.js'
import type { SlotStrategy, SlotStrategyChoice } from './slot-strategy.js'
import type { Applied, ApplyOptions, Failure, Write, WriteOutcome } from './write.js'

/** A write, with callbacks that receive its outcome on each server. */
export interface WriteHandler {
  readonly write: Write
  readonly deadline: number
  readonly isBackground?: boolean
  onOutcome(server: Server, outcome: WriteOutcome): void
  onWriteError(server: Server, error: CacheError, mayHaveRun: boolean): void
  /** Called when the server is unusually slow or has just been marked down. A response may still arrive. */
  onSlow(server: Server): void
}

export interface ServerDependencies extends RemoteServerDependencies {
  /** Returns a promise if the server's queued writes have to wait. If it resolves to an error, they're retried later. */
  readonly beforeDelivery: (server: Server) => Promise<CacheError | undefined> | undefined
  readonly formatCheck: {
    readonly isClear: boolean
    readonly refusal: CacheError | undefined
    whenChecked(server: RemoteServer): Promise<CacheError | undefined>
  }
  readonly slotStrategies: SlotStrategyChoice
  readonly quorums: Quorums
}

/** The time for one step of background work, in ms. */
export const BACKGROUND_TIMEOUT = 5000

export class Server extends RemoteServer {
  readonly restartCheck: RestartCheck
  readonly recentRemovals: RecentRemovals = new RecentRemovals(this)
  readonly refusedRemovals: RefusedRemovals = new RefusedRemovals(this)
  readonly recordSizes: RecordSizes = new RecordSizes(this)
  /** True while the server rejects all of this client's commands, for example because the password is wrong. */
  isUnusable = false
  readonly #batcher = new Batcher<WriteHandler>(this, {
    sendReads: (fetches) => this.#sendReads(fetches),
    sendWrites: (handlers) => this.#sendWrites(handlers),
    sendIncrements: (increments) => void sendIncrements(this, increments),
    sendCommits: (commits) => this.#sendCommits(commits),
  })

  constructor(
    id: string,
    override readonly deps: ServerDependencies,
  ) {
    super(id, deps)
    this.restartCheck = new RestartCheck(this)
  }

  override get slotStrategy(): SlotStrategy {
    return this.deps.slotStrategies.current
  }

  /**
   * Whether this server's entries are replicated to other servers. False if all addresses lead to the same Redis
   * Cluster or master.
   */
  get isReplicated(): boolean {
    const { quorums, transport } = this.deps
    return quorums.replicationFactor > 1 && transport.distinctNodes?.length !== 1
  }

  /** Whether the server is believed to be up and accepting this client's commands. */
  get isAvailable(): boolean {
    return this.isUp && !this.isUnusable
  }

  /** True if a batch of reads is waiting to be sent to this server, which makes adding another one cheap. */
  get isGathering(): boolean {
    return this.#batcher.hasReads
  }

  /**
   * Whether the server is up, has been checked for a restart, and has no queued write that may affect the key. It may
   * still lack other clients' changes or be waiting for a resync.
   */
  canRead(key: string): boolean {
    const { retryQueue } = this
    if (!this.isUp || !this.restartCheck.isDone) return false
    return retryQueue.size === 0 || !(retryQueue.hasInvalidations || retryQueue.concern(key, NO_TAGS))
  }

  /**
   * Returns an error if the read could return stale data because a write that affects it is still in the retry queue,
   * and triggers delivery of the queue. Returns `undefined` if the read can be sent.
   *
   * @param markers - the namespace markers that the read fetches
   * @param more - any other markers that it fetches, such as those of tags
   */
  refusalOf(key: string | undefined, markers: readonly string[], more = NO_TAGS): CacheError | undefined {
    const { retryQueue } = this
    if (retryQueue.size === 0) return undefined
    if (!retryQueue.concern(key, markers) && !retryQueue.concern(undefined, more)) return undefined
    // If the server rejected the last delivery, don't retry on every read, because each background ping already
    // triggers a retry. The exception is when those pings have become infrequent (`isLeftAlone`).
    const { isRefused } = retryQueue
    if (isRefused ? this.isLeftAlone : this.isUp || !this.isReplicated) retryQueue.deliver()
    if (isRefused) this.probeSoon()
    const lastFailure = isRefused && retryQueue.isDelivering ? undefined : retryQueue.failure
    return (this.isUp ? lastFailure : this.failure) ?? this.catchingUp('has yet to receive deletions that it missed')
  }

  read(fetch: Fetch): void {
    const refusal = this.refusalOf(fetch.key, fetch.markerKeys, fetch.moreKeys)
    if (refusal !== undefined) return runInMicrotask(() => fetch.onReadError(this, refusal))
    this.#batcher.addRead(fetch)
  }

  write(handler: WriteHandler): void {
    this.#batcher.addChange(handler)
  }

  /** Sends the batched writes and increments immediately, so that they precede the next command. */
  flushWrites(): void {
    this.#batcher.flushWrites()
  }

  /** Sends writes that can share one command, without waiting for the next batch. Never rejects. */
  applyNow(writes: readonly Write[], options: ApplyOptions): Promise<Applied> {
    return this.slotStrategy.apply(this, writes, options)
  }

  /** Applies writes atomically, after the batched ones. Never rejects. */
  commit(writes: readonly Write[], sendOptions: Omit<ApplyOptions, 'isAtomic'>): Promise<Applied> {
    const options = { ...sendOptions, isAtomic: true }
    if (this.#sharesCalls && canShareCall(writes)) {
      return new Promise((resolve) => this.#batcher.addCommit({ writes, options, deadline: options.deadline, resolve }))
    }
    this.flushWrites()
    return this.applyNow(writes, options)
  }

  /**
   * Increments a counter after the batched writes.
   *
   * @param mayStart - whether to create a missing counter, which is safe only if no other replica has it
   */
  increment(request: IncrementRequest, deadline: number, mayStart: boolean): Promise<Incremented> {
    return new Promise((resolve, reject) => {
      const mode = request.touches ? 'touch' : mayStart ? '' : 'existing'
      const increment = { operation: incrementOperation(this, request), mode, deadline, resolve, reject } as const
      if (this.#sharesCalls) return this.#batcher.addChange(increment)
      this.flushWrites()
      void sendIncrements(this, [increment])
    })
  }

  /**
   * Sends one write and resolves to its outcome. If other replicas exist, it stops waiting once this server is marked
   * down.
   */
  apply(write: Write, deadline?: number): Promise<WriteOutcome | Failure> {
    return new Promise((resolve) => {
      this.write({
        write,
        deadline: deadline ?? this.deps.clock.now() + BACKGROUND_TIMEOUT,
        isBackground: deadline === undefined,
        onOutcome: (_, outcome) => resolve(outcome),
        onWriteError: (_, error, mayHaveRun) => resolve({ error, mayHaveRun }),
        onSlow: () => {
          if (!this.isUp && this.isReplicated) resolve({ error: this.failure!, mayHaveRun: true })
        },
      })
    })
  }

  /**
   * Sends a write in the background. Resolves with an error if the write has failed; losing to a newer record is not a
   * failure.
   */
  async store(make: () => Write): Promise<CacheError | undefined> {
    const outcome = await this.apply(make())
    return 'error' in outcome ? outcome.error : undefined
  }

  /** Sends a write that holds no value, such as a deletion. Queues it if the server is down or the write fails. */
  async storeOrQueue(make: () => Write): Promise<void> {
    if (!this.isUp || (await this.store(make)) !== undefined) this.queue(make)
  }

  /**
   * Adds a deletion or other write without a value to the retry queue, which is delivered once the server recovers.
   *
   * @param send - Delivers the write, and resolves to an error on failure.
   */
  queue(make: () => Write, onArrived?: () => void, send = () => this.store(make)): void {
    const { key, envelope, expected } = make()
    this.retryQueue.add({
      id: key,
      lane: expected === undefined ? undefined : 'conditional',
      version: copyVersion(envelope, VERSION_AT),
      send,
      onArrived,
    })
  }

  /**
   * Delays the delivery of queued writes until a server has reported its time and passed the format check, or returns
   * `undefined` if one already has. Writes queued before then get their versions on delivery, and this machine's wall
   * clock may be wrong.
   */
  prepareDelivery(): Promise<CacheError | undefined> | undefined {
    if (this.deps.time.isKnown && this.deps.formatCheck.isClear) return this.deps.beforeDelivery(this)
    return this.timeCheck.join().measured.then(async (error) => {
      // If only TIME is forbidden, fall back to this machine's wall clock. A client that was rejected has to wait,
      // because it doesn't know yet whether the server uses hash slots.
      if (error !== undefined && (isTransient(error) || isSetupError(error))) return error
      const { formatCheck } = this.deps
      const failure = await formatCheck.whenChecked(this)
      return formatCheck.isClear ? undefined : (formatCheck.refusal ?? failure)
    })
  }

  /**
   * Handles a new connection. The server may have been down or restarted, so this forgets which commands it lacked,
   * starts the restart check, and delivers the missed writes.
   */
  connected(): void {
    this.scripts.forget()
    this.canMove = true
    this.recordSizes.canUseScript = true
    this.restartCheck.begin()
    this.recentRemovals.onConnected()
    // A server that's marked down may accept connections without responding, so its queued writes are held until it
    // responds to a command.
    if (this.isUp) this.retryQueue.deliver()
  }

  override close(): void {
    super.close()
    this.recentRemovals.receipt.close()
  }

  readonly #deliver: Deliver = (fetch, outcome) => {
    if (outcome instanceof Error) return fetch.onReadError(this, outcome)
    // A read that began before a new connection opened is ahead of the removals that were then queued.
    const refusal = this.recentRemovals.areQueued && this.refusalOf(fetch.key, fetch.markerKeys, fetch.moreKeys)
    if (!refusal) return fetch.onFetched(this, this.refusedRemovals.applyTo(outcome, fetch.key))
    // Let this reply mark the server as up first, because `getOrSet` doesn't retry on one that's down.
    runInMicrotask(() => fetch.onReadError(this, refusal))
  }

  #sendReads(fetches: readonly Fetch[]): void {
    this.slotStrategy.fetch(this, fetches, this.restartCheck.gate(this.#deliver))
  }

  /**
   * Whether increments and commits wait for the end of the tick, to share script calls. With replicas they don't: this
   * server was just checked for a restart, and its connection may not last that long.
   */
  get #sharesCalls(): boolean {
    return !this.isReplicated && this.slotStrategy.maxWritesPerScript > 1 && !this.scripts.usesProtocols
  }

  #sendCommits(commits: readonly PendingCommit[]): void {
    if (commits.length > 1) return void sendCommits(this, commits)
    const { writes, options, resolve } = commits[0]!
    resolve(this.applyNow(writes, options))
  }

  #sendWrites(handlers: readonly WriteHandler[]): void {
    let deadline = Number.POSITIVE_INFINITY
    let background = true
    for (const handler of handlers) {
      if (handler.deadline < deadline) deadline = handler.deadline
      background &&= handler.isBackground === true
    }
    const onSlow = (): void => {
      for (const handler of handlers) handler.onSlow(this)
    }
    const writes = handlers.map(({ write }) => write)
    const applying = this.applyNow(writes, { deadline, background, onSlow })
    void applying.then((applied) => this.#deliverOutcomes(handlers, applied))
  }

  #deliverOutcomes(handlers: readonly WriteHandler[], applied: Applied): void {
    const { error } = applied
    if (error === undefined) {
      for (let i = 0; i < handlers.length; i++) handlers[i]!.onOutcome(this, applied.outcomes[i]!)
      return
    }
    // One record can fail a whole batch, such as a large one on a full server. So each write is retried alone.
    const triesEach = handlers.length > 1 && error.code !== 'NOPERM' && !cannotSave(error) && !isTransient(error)
    for (const handler of handlers) {
      if (triesEach) this.#sendWrites([handler])
      else handler.onWriteError(this, error, applied.mayHaveRun)
    }
  }
}

/** Returns the servers with those that are down moved to the end. */
export function preferUp(servers: readonly Server[]): readonly Server[] {
  if (servers.every(({ isUp }) => isUp)) return servers
  return [...servers.filter(({ isUp }) => isUp), ...servers.filter(({ isUp }) => !isUp)]
}
