/**
 * Implements `Servers` by passing each call to its module, and owns the background work. A single server, Sentinel, and
 * Redis Cluster each count as one server, for which most of that work never starts.
 */

import type { Clock } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import type {
  ChangeFeed,
  ChangeListener,
  Invalidation,
  InvalidationProgress,
  ReadOptions,
  RemoveOptions,
  StoreCall,
  StoredEntry,
} from '../../store/cache-store.js'
import { KeySpace } from '../format/keys.js'
import { commit } from '../operations/conditional/commit.js'
import { compareAndSet } from '../operations/conditional/compare-and-set.js'
import { fill, fillInOrder } from '../operations/conditional/fill.js'
import { takeLease } from '../operations/conditional/lease.js'
import { quickWriteOf } from '../operations/conditional/quick-write.js'
import { renew } from '../operations/conditional/renewal.js'
import { RedisFeed } from '../operations/notifications/change-feed.js'
import { askingAll } from '../operations/reads/all-replicas.js'
import { inspect } from '../operations/reads/inspect.js'
import { readEachEntry, readEntry, readEntryFromAll } from '../operations/reads/read-entry.js'
import { readRecord } from '../operations/reads/read-record.js'
import type { RemovalContext } from '../operations/removals/context.js'
import { remove } from '../operations/removals/deletion.js'
import { clear, invalidateTags } from '../operations/removals/invalidation.js'
import { KeyFences } from '../operations/removals/load-fences.js'
import { deleteByPrefix } from '../operations/removals/prefix-deletion.js'
import { finishDeliveries, finishTransfers, reportUnfinishedTransfers } from '../operations/removals/retry-deletions.js'
import { RetryQueueOverflow } from '../operations/removals/retry-queue-overflow.js'
import { RunningScans } from '../operations/removals/running-scans.js'
import { SharedWalks } from '../operations/removals/shared-walks.js'
import { scan } from '../operations/scans/scan.js'
import { splitByRecordSize } from '../operations/scans/slices.js'
import { InvalidatedRecordSweeper } from '../operations/scans/sweep.js'
import { ServerSet, type ServerSetDependencies } from '../operations/server-set.js'
import { increment } from '../operations/writes/counters.js'
import { writeRecord } from '../operations/writes/write-record.js'
import { MAX_MISSED_WRITES } from '../per-server/health/retry-queue.js'
import type { OperationContext } from '../per-server/operation-context.js'
import type { RedisLookup } from '../per-server/redis-lookup.js'
import type { Server } from '../per-server/server.js'
import type { SlotStrategyChoice } from '../per-server/slot-strategy.js'
import { AntiEntropyRepair } from '../replication/repair/anti-entropy.js'
import { awaitUsableList } from '../replication/repair/await-list.js'
import { ListChanger } from '../replication/server-list/list-changer.js'
import type { OnMiss, RecordRead } from '../servers/requests.js'
import type { EntryKind, Servers } from '../servers/servers.js'

export type RedisServersDependencies = Omit<ServerSetDependencies, 'events'> & {
  readonly events: Omit<ServerSetDependencies['events'], 'onOverflow'>
  readonly inheritsTags?: boolean | undefined
}

export class RedisServers extends ServerSet implements Servers {
  readonly root: string = this.deps.root
  readonly clock: Required<Clock> = this.deps.clock
  readonly random: () => number = this.deps.random
  readonly sweeper: InvalidatedRecordSweeper = new InvalidatedRecordSweeper(this)
  readonly runningScans: RunningScans = new RunningScans(this)
  readonly #removals: RemovalContext
  readonly #retryQueueOverflow = new WeakMap<Server, RetryQueueOverflow>()
  readonly #antiEntropy = new AntiEntropyRepair(this)
  readonly #listChanger = new ListChanger(this)

  readonly readEach: Servers['readEach'] = readEachEntry.bind(undefined, this)
  readonly inspect: Servers['inspect'] = inspect.bind(undefined, this)
  readonly write: Servers['write'] = writeRecord.bind(undefined, this)
  readonly increment: Servers['increment'] = increment.bind(undefined, this)
  readonly compareAndSet: Servers['compareAndSet'] = compareAndSet.bind(undefined, this)
  readonly quickWriteOf: Servers['quickWriteOf'] = quickWriteOf.bind(undefined, this)
  readonly commit: Servers['commit'] = commit.bind(undefined, this)
  readonly fill: Servers['fill'] = fill.bind(undefined, this)
  readonly fillInOrder: Servers['fillInOrder'] = fillInOrder.bind(undefined, this)
  readonly renew: Servers['renew'] = renew.bind(undefined, this)
  readonly lease: Servers['lease'] = takeLease.bind(undefined, this)

  constructor(
    { inheritsTags = false, ...deps }: RedisServersDependencies,
    chooseStrategy: (servers: ServerSet) => SlotStrategyChoice,
  ) {
    const onOverflow = (id: string, isRepeated: boolean): void => this.#overflowed(id, isRepeated)
    super({ ...deps, events: { ...deps.events, onOverflow } }, chooseStrategy)
    const keyFences = new KeyFences(this)
    this.#removals = { servers: this, sweeper: this.sweeper, keyFences, walks: new SharedWalks(), inheritsTags }
    if (!deps.isVisitor) this.notes.listeners.add(() => this.#antiEntropy.runIfNeeded())
    this.lists.onChange = () => this.#listChanger.runIfNeeded()
  }

  /** With standalone replicas, the one that runs a commit may have missed an invalidation. */
  get canGuardCommits(): boolean {
    return this.all.length === 1
  }

  hasOneDecider({ isExclusive }: OperationContext): boolean {
    return isExclusive === true || this.all.length === 1
  }

  start(given: StoreCall): Promise<void> {
    // Connecting takes more round trips than the calls that a short `operationTimeout` is meant for.
    const deadline = Math.max(given.deadline, this.all[0]!.probeDeadline)
    const call = this.readiness.isReady ? given : { ...given, deadline }
    const space = new KeySpace(this.deps.root)
    return this.timers.keptAlive(async () => {
      let probing = call
      await this.ready(this.callOf(call))?.catch(async (error) => {
        await awaitUsableList(this, error)
        probing = { ...call, deadline: this.clock.now() + call.timeout }
      })
      this.slotStrategy.check(space)
      await this.slotStrategy.probe(space, this.callOf(probing))
    })
  }

  ready(call: OperationContext): Promise<void> | undefined {
    return this.readiness.wait(call)
  }

  stillReady(call: OperationContext): Promise<void> | undefined {
    return this.readiness.waitIfLapsed(call)
  }

  read(
    space: KeySpace,
    name: string,
    options: ReadOptions,
    call: OperationContext,
    onMiss?: OnMiss,
  ): Promise<RedisLookup> {
    const read = options.isForced ? readEntryFromAll : readEntry
    return read(this, space, name, options, call, onMiss)
  }

  readRecord({ isThorough, isPassive, ...request }: RecordRead, call: OperationContext): Promise<RedisLookup> {
    return readRecord(this, { ...request, skipsRepair: isPassive }, isThorough ? askingAll(call) : call)
  }

  expectTags(key: string, entry: Pick<StoredEntry, 'tags' | 'expiresAt'>): void {
    this.lastSeenTags.noteEntry(key, entry)
  }

  flagOriginals(space: KeySpace, name: string): void {
    const { all, originalsFlags, routing } = this
    if (all.length > 1) originalsFlags.beforeWrite(space, routing.routeOf(name).owners)
  }

  expectOriginals(): void {
    this.hasOpenedOriginals = true
  }

  remove(
    space: KeySpace,
    name: string,
    call: OperationContext,
    options: RemoveOptions | undefined,
    kind: EntryKind,
  ): Promise<boolean> {
    return remove(this.#removals, space, name, call, options, kind)
  }

  fenceUnusedTag(space: KeySpace, tag: string, prefix: string, call: OperationContext): Promise<boolean> {
    return this.#removals.keyFences.addForUnusedTag(space, tag, prefix, call)
  }

  invalidate(
    space: KeySpace,
    invalidation: Invalidation,
    call: StoreCall,
    progress?: InvalidationProgress,
  ): Promise<void> {
    const context = this.#removals
    if (invalidation.kind === 'clear') return clear(context, space, call)
    if (invalidation.kind === 'prefix') return deleteByPrefix(context, space, invalidation, call, progress)
    return invalidateTags(context, space, invalidation.tags, invalidation.kind === 'expire-tags', call)
  }

  async *scan(pattern: string, call: StoreCall): AsyncGenerator<readonly string[]> {
    await this.ready(this.nextStepOf(call))
    for await (const { keys } of scan(this, pattern, () => this.nextStepOf(call))) yield keys
  }

  slicesOf(space: KeySpace, names: readonly string[], call: OperationContext): Promise<(readonly string[])[]> {
    return splitByRecordSize(this, names, (name) => space.keyOf(name), call)
  }

  watch(listener: ChangeListener): ChangeFeed {
    return new RedisFeed(this, listener)
  }

  close(): void | Promise<void> {
    const startedAt = this.clock.now()
    const droppedBefore = this.transfers.dropped
    const left = after(finishDeliveries(this), () => this.#leave())
    // Copying comes last, because leaving makes a final attempt at delivery, which can add values to copy.
    const copied = after(left, () => finishTransfers(this, startedAt))
    return after(copied, () => {
      reportUnfinishedTransfers(this, droppedBefore)
      this.disconnectAll()
    })
  }

  #leave(): Promise<unknown> | undefined {
    const leaving = [this.notePublisher.close(), this.#antiEntropy.close(), this.#listChanger.close()].filter(
      (each) => each !== undefined,
    )
    return leaving.length === 0 ? undefined : Promise.all(leaving)
  }

  #overflowed(id: string, isRepeated: boolean): void {
    const server = this.byId(id)
    if (server === undefined) return
    this.#retryQueueOverflow.getOrInsertComputed(server, () => new RetryQueueOverflow(this, server)).makeRoom()
    if (isRepeated) return
    const text = `the retry queue for ${id} is full because the server has missed more than ${MAX_MISSED_WRITES} deletions and writes; when it recovers, a scan will remove the affected keys from it, or all older entries in a namespace whose tag or prefix invalidations were dropped`
    this.deps.events.onError(new CacheConnectionError(text, { node: id, code: 'QUEUE_FULL' }))
  }
}

/** Runs `next` once `pending` resolves, or immediately if there's nothing to wait for. */
function after<R>(pending: Promise<unknown> | undefined, next: () => R): R | Promise<Awaited<R>> {
  return pending === undefined ? next() : (pending.then(next) as Promise<Awaited<R>>)
}
