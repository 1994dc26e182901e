/** Tracks a cache's servers, and holds the state shared by all operations on them. */

import type { Clock } from '@mtaio/core'
import { LONG_AGO } from '@mtaio/core/engine'
import type { CacheError } from '@mtaio/exceptions'
import type { StoreCall } from '../../store/cache-store.js'
import type { StoredRecord } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import type { Version } from '../format/version.js'
import type { SharedClock } from '../per-server/clock/shared-clock.js'
import { Timers } from '../per-server/clock/timers.js'
import { KnownInvalidations } from '../per-server/fence.js'
import type { OperationContext } from '../per-server/operation-context.js'
import { type Quorums, quorumsFor } from '../per-server/quorums.js'
import { BACKGROUND_TIMEOUT, Server, type ServerDependencies } from '../per-server/server.js'
import type { SlotStrategy, SlotStrategyChoice } from '../per-server/slot-strategy.js'
import { FallbackServers } from '../replication/fallback-servers.js'
import { NotePoller } from '../replication/missed-write-notes/note-poller.js'
import { NotePublisher } from '../replication/missed-write-notes/note-publisher.js'
import { requestResyncIfRestarted, wasReplicatedBefore } from '../replication/missed-write-notes/resync.js'
import { DiscardReporter } from '../replication/originals/discard-reporter.js'
import { OriginalsFlags } from '../replication/originals/flags.js'
import { ListFollower } from '../replication/server-list/list-follower.js'
import { TransferQueue } from '../replication/transfer-queue.js'
import type { NodeAddress } from '../transport/addresses/node-address.js'
import type { Transport } from '../transport/transport.js'
import { FormatCheck } from './format-check.js'
import { LastSeenTags } from './last-seen-tags.js'
import { Readiness } from './readiness.js'
import { Routing } from './routing.js'

export interface ServerSetDependencies extends Pick<ServerDependencies, 'isVisitor' | 'patience'> {
  readonly transport: Transport
  /** The monotonic clock used for deadlines and delays. */
  readonly clock: Required<Clock>
  /** Returns a number in [0, 1). */
  readonly random: () => number
  readonly time: SharedClock
  /** The ids of the servers. */
  readonly nodes: readonly string[]
  /** The prefix of all the cache's Redis keys. */
  readonly root: string
  /** In a Redis Cluster: the slots that can hold entries. @defaultValue all */
  readonly slots?: readonly number[] | undefined
  readonly quorums: Quorums
  /** The default timeout for an operation, in ms. */
  readonly operationTimeout: number
  readonly events: Pick<ServerDependencies, 'onDown' | 'onUp' | 'onOverflow'> & {
    readonly onError: (error: CacheError) => void
  }
}

/** The minimum interval between `onError` reports of one server's rejected writes, in ms. */
const REPORT_REFUSALS_EVERY = 60_000

export class ServerSet {
  readonly time: SharedClock
  readonly timers: Timers
  readonly routing: Routing
  readonly readiness: Readiness
  readonly slotStrategies: SlotStrategyChoice
  readonly formatCheck: FormatCheck = new FormatCheck((serverId) => this.slotStrategies.convertMovedData(serverId))
  readonly lists: ListFollower = new ListFollower(this)
  readonly notes: NotePoller
  readonly notePublisher: NotePublisher
  readonly fallbackServers: FallbackServers
  readonly transfers: TransferQueue = new TransferQueue(this)
  readonly originalsFlags = new OriginalsFlags()
  /** Whether this client has opened a namespace whose data can't be reloaded, even if it has yet to use it. */
  hasOpenedOriginals = false
  readonly discards: DiscardReporter

  readonly known = new KnownInvalidations()
  readonly lastSeenTags = new LastSeenTags()
  /** The newest version among this client's failed `set` operations that may still reach a server. */
  newestFailedWrite: Version | undefined
  /** How many copies were sent to replicas that lacked them. */
  repairs = 0
  /** How many deletions have read their key first, which makes them take effect a round trip later. */
  deletionsWithRead = 0
  isClosed = false
  /** The servers that hold the keys, sorted by their IDs in the stored list (`../format/server-list.ts`). */
  all: readonly Server[] = []
  /** The servers that this client was given. */
  wanted: readonly Server[] = []
  /** The servers in `all` or `wanted`. */
  connected: readonly Server[] = []
  /** The quorums that this client was given. `deps.quorums` has those for the stored list. */
  #wantedQuorums: Quorums
  readonly #refusalReportedAt = new WeakMap<Server, number>()

  constructor(
    readonly deps: ServerSetDependencies,
    chooseStrategy: (servers: ServerSet) => SlotStrategyChoice,
  ) {
    const { transport, time, clock, quorums, nodes } = deps
    this.time = time
    this.timers = new Timers(clock)
    const notes = new NotePoller(this)
    this.notes = notes
    this.notePublisher = new NotePublisher(this)
    this.discards = new DiscardReporter(this)
    this.fallbackServers = new FallbackServers(notes)
    this.routing = new Routing({ quorums, notes })
    this.readiness = new Readiness(this)
    this.slotStrategies = chooseStrategy(this)
    this.#wantedQuorums = { ...quorums }
    this.wanted = [...nodes].sort().map((id) => this.#connect(id))
    this.place(new Map(this.wanted.map((server) => [server.id, server])), quorums.replicationFactor)
    transport.watch((id) => {
      const server = this.byId(id)
      server?.connected()
      if (server !== undefined) this.readiness.checkIn(server)
    })
  }

  /**
   * The current slot strategy. It can change until the first server responds, so don't hold on to it while awaiting
   * `readiness`.
   */
  get slotStrategy(): SlotStrategy {
    return this.slotStrategies.current
  }

  /** The `replicationFactor` that this client was given, unless `removeNode` has left too few servers for it. */
  get wantedFactor(): number {
    return Math.min(this.#wantedQuorums.replicationFactor, this.wanted.length)
  }

  byId(id: string): Server | undefined {
    return this.connected.find((server) => server.id === id)
  }

  callOf({ deadline, sendBy, timeout, isOptional, consistency, isOriginal, isExclusive }: StoreCall): OperationContext {
    const { quorums } = this.deps
    return {
      deadline,
      sendBy,
      startedAt: deadline - timeout,
      quorums: consistency === undefined ? quorums : quorumsFor(quorums, consistency),
      maxWaitWhileDown: isOptional ? 0 : timeout,
      isOriginal,
      isExclusive: isExclusive && consistency !== 'one',
      mustConfirm: (isOriginal || isExclusive) && consistency !== 'one',
    }
  }

  /**
   * Returns the settings for the next step of a multi-step call, such as a scan. Each step gets a fresh timeout.
   *
   * @throws the abort reason, if the call's signal has been aborted
   */
  nextStepOf(call: StoreCall): OperationContext {
    if (call.signal?.aborted) throw call.signal.reason
    return { ...this.callOf(call), deadline: this.deps.clock.now() + call.timeout }
  }

  /** Returns the deadline and quorum settings for an operation that starts now. */
  call(timeout = this.deps.operationTimeout): OperationContext {
    const { clock, quorums, operationTimeout } = this.deps
    return { deadline: clock.now() + timeout, quorums, maxWaitWhileDown: operationTimeout }
  }

  /**
   * Like `call`, for a step of a scan or repair. A step can take several round trips and megabytes, so a short
   * `operationTimeout`, which is meant for one call, doesn't shorten it. The CLI awaits all of its work, so its
   * `--timeout` still applies.
   */
  backgroundCall(): OperationContext {
    const { operationTimeout, isVisitor } = this.deps
    return this.call(isVisitor ? operationTimeout : Math.max(operationTimeout, BACKGROUND_TIMEOUT))
  }

  /**
   * Returns the markers of the record's namespaces and tags, in the order in which the record stores their stamps. The
   * record is valid only while all of those stamps match.
   */
  stampingKeys(space: KeySpace, key: string, { tags }: StoredRecord): readonly string[] {
    const spaces = this.slotStrategy.spaceMarkersOf(space, key)
    return tags.length === 0 ? spaces : [...spaces, ...this.slotStrategy.tagMarkersOf(space, tags)]
  }

  /**
   * Reports a server's rejection of a write to `onError`, at most once per minute per server. Other servers accepted
   * the write, so the caller may never see this error.
   */
  reportRefusal(server: Server, error: CacheError): void {
    const now = this.deps.clock.now()
    if (server.isUnusable || now < (this.#refusalReportedAt.get(server) ?? LONG_AGO) + REPORT_REFUSALS_EVERY) return
    this.#refusalReportedAt.set(server, now)
    this.deps.events.onError(error)
  }

  /** Adds a server to this client's own list, and asks for the stored list to follow. */
  addNode(address: NodeAddress): void {
    this.deps.transport.addNode(address)
    const server = this.byId(address.id) ?? this.#connect(address.id)
    this.#changeWanted([...this.wanted, server].sort((a, b) => (a.id < b.id ? -1 : 1)))
  }

  removeNode(id: string): void {
    this.#changeWanted(this.wanted.filter((server) => server.id !== id))
  }

  /** @param servers - Keyed by their IDs in the stored list. */
  place(servers: ReadonlyMap<string, Server>, replicationFactor: number): void {
    const { quorums } = this.deps
    const all = [...servers.keys()].sort().map((id) => servers.get(id)!)
    const hasSameServers = all.length === this.all.length && all.every((server, i) => server === this.all[i])
    if (!hasSameServers || replicationFactor !== quorums.replicationFactor) {
      const wasReplicated = quorums.replicationFactor > 1
      const own = this.#wantedQuorums
      const write = replicationFactor === own.replicationFactor ? own.write : replicationFactor
      // Update `quorums` in place, because in-flight operations share the object.
      Object.assign(quorums, { replicationFactor, read: Math.min(own.read, replicationFactor), write })
      this.all = all
      this.routing.place(servers)
      if (!wasReplicated) for (const { restartCheck } of this.connected) restartCheck.begin()
    }
    // A server that's being removed may still be on the stored list, or on one that has been announced.
    if (this.lists.hasOwnChange) return
    for (const server of this.connected) {
      if (!all.includes(server) && !this.wanted.includes(server)) this.#disconnect(server)
    }
  }

  /** Merges the configured addresses into one server if they all turn out to lead to one Redis Cluster or master. */
  mergeSeeds(): void {
    const { transport, quorums } = this.deps
    if (this.connected.length === 1 || transport.distinctNodes?.length !== 1) return
    const server = this.byId(transport.distinctNodes[0]!)!
    for (const seed of this.connected.filter((each) => each !== server)) {
      seed.retryQueue.moveTo(server.retryQueue)
      seed.close()
    }
    this.#wantedQuorums = { ...quorums, replicationFactor: 1, read: 1, write: 1 }
    this.wanted = this.connected = [server]
    this.place(new Map([[server.id, server]]), 1)
  }

  disconnectAll(): void {
    this.isClosed = true
    for (const server of this.connected) server.close()
    this.deps.transport.close()
  }

  #changeWanted(wanted: readonly Server[]): void {
    this.lists.requestChange()
    this.wanted = wanted
    this.lists.follow()
  }

  #connect(id: string): Server {
    const { events, ...deps } = this.deps
    const { slotStrategies, formatCheck } = this
    const beforeDelivery = (server: Server) => this.lists.beforeDelivery(server)
    const shared = { ...deps, ...events, slotStrategies, formatCheck, beforeDelivery }
    const server = new Server(id, shared)
    server.restartCheck.handler = {
      readList: () => this.lists.readOnce(server),
      onRestart: (sign) => requestResyncIfRestarted(this, server, sign),
      wasReplicatedBefore: (time) => wasReplicatedBefore(this, server, time),
      // Until the client is ready, its calls reject with this error.
      onRefused: (error) => this.readiness.isReady && this.reportRefusal(server, error),
    }
    this.connected = [...this.connected, server]
    return server
  }

  #disconnect(server: Server): void {
    server.close()
    this.connected = this.connected.filter((each) => each !== server)
    this.time.forget(server.id)
    this.deps.transport.removeNode(server.id)
  }
}
