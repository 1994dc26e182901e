/** The nodes of a cache: which keys are on which nodes, in which order these are read, and when a failed call is repeated. */

import type { Clock } from '@mtaio/core'
import {
  CacheClosedError,
  CacheConfigError,
  CacheConnectionError,
  CacheError,
  CacheQuorumError,
  CacheTimeoutError,
  CacheValueError,
} from '@mtaio/exceptions'
import type { StoredEntry } from '../../store/cache-store.js'
import { keptUntil, MIN_TTL } from '../format/envelope.js'
import { INVALIDATION_TTL } from '../format/marker.js'
import type { Call } from '../server/call.js'
import { askTime, compareNodeLists } from '../server/check-in.js'
import type { ClusterClock } from '../server/cluster-clock.js'
import { KnownInvalidations } from '../server/fence.js'
import { Layout } from '../server/layout.js'
import { PendingChanges } from '../server/pending.js'
import type { Quorums } from '../server/quorums.js'
import { Replica, type ReplicaParts } from '../server/replica.js'
import { backoffDelay } from '../transport/backoff.js'
import { isTransient, isWriteRefusal } from '../transport/errors.js'
import { keepAlive, release } from '../transport/keep-alive.js'
import type { NodeAddress } from '../transport/node-address.js'
import type { Transport } from '../transport/transport.js'
import type { FormatSource } from './format-source.js'
import { Placement } from './placement.js'

export type { Call }

/** The nodes of a key. */
export interface Route {
  /** Its replicas, the preferred one first. */
  readonly owners: readonly Replica[]
  /** The same, then their fallbacks. */
  readonly all: readonly Replica[]
}

/** Where keys lay before nodes were added or removed. Reads include those nodes up to `until`, ms on the monotonic clock. */
interface Former {
  readonly placement: Placement
  readonly until: number
}

export interface ReplicaSetParts {
  readonly transport: Transport
  /** For deadlines and pauses. */
  readonly clock: Required<Clock>
  /** Returns a number in [0, 1). */
  readonly random: () => number
  readonly time: ClusterClock
  readonly nodes: readonly string[]
  /** What all keys of the cache start with. */
  readonly root: string
  /** In a Redis Cluster: the slots that can hold entries. @defaultValue all */
  readonly slots?: readonly number[] | undefined
  readonly quorums: Quorums
  /** ms */
  readonly operationTimeout: number
  readonly events: Pick<ReplicaParts, 'onDown' | 'onUp' | 'onOverflow'> & {
    readonly onError: (error: CacheError) => void
  }
}

/** How long the other nodes are waited for at the start, once one is ready, ms. */
const OTHERS_GRACE = 100
const CHECK_IN_EVERY = 60_000
/** Calls begin together if their deadlines are no further apart, ms. */
const TOGETHER = 10
/** Pauses before a call starts again, ms: the first, and the longest. */
const PAUSES = { base: 25, cap: 100 }

export class ReplicaSet<Formats extends FormatSource = FormatSource> {
  readonly time: ClusterClock
  readonly layout: Layout
  readonly formats: Formats
  readonly pending = new PendingChanges()
  readonly known = new KnownInvalidations()
  /** Copies that were sent to replicas where they were missing. */
  repairs = 0
  isClosed = false
  replicas: readonly Replica[] = []
  /** The same by their ids, with those that were removed a short time ago. */
  readonly #known = new Map<string, Replica>()
  #placement!: Placement
  #routes: Route[] = []
  #former: readonly Former[] = []
  #isReady = false
  /** Calls that begin together also wait together for `ready`: there may be hundreds of thousands. */
  #waiting: (Pick<Call, 'deadline' | 'patience'> & { readonly ready: Promise<void> }) | undefined
  /** ms on the monotonic clock. */
  #checkInAt: number
  #otherNodes: string | undefined

  constructor(
    readonly parts: ReplicaSetParts,
    formatsOf: (set: ReplicaSet) => Formats,
  ) {
    const { transport, time, nodes, slots } = parts
    this.time = time
    this.layout = new Layout(transport, slots)
    this.formats = formatsOf(this)
    this.#checkInAt = parts.clock.now() + CHECK_IN_EVERY
    this.#place(nodes)
    transport.watch((node) => {
      const replica = this.#known.get(node)
      replica?.connected()
      if (replica !== undefined) this.#checkIn(replica)
    })
  }

  /** All nodes that may have entries, with those that were removed a short time ago. */
  get sources(): readonly Replica[] {
    this.#forgetOldPlacements()
    return [...this.#known.values()].filter((replica) => replica.isUp || this.replicas.includes(replica))
  }

  replica(id: string): Replica | undefined {
    return this.replicas.find((replica) => replica.id === id)
  }

  call(
    timeout = this.parts.operationTimeout,
    quorums = this.parts.quorums,
    patience = this.parts.operationTimeout,
  ): Call {
    return { deadline: this.parts.clock.now() + timeout, quorums, patience }
  }

  /**
   * The first step of every call. Resolves when the time and the record format are known; `undefined` if they were. Without the time,
   * entries would live too long or too short by as much as this machine's date is wrong.
   *
   * @throws CacheConnectionError if all nodes have been down for longer than the call's patience, or none answers in time
   */
  ready(call: Call): Promise<void> | undefined {
    if (this.#isReady && this.replicas.some(({ isUp }) => isUp)) {
      // The deadline tells the time without another look at a clock.
      if (call.deadline - this.parts.operationTimeout > this.#checkInAt) this.#checkInEverywhere()
      return this.formats.refresh(call.deadline)
    }
    const { deadline, patience } = call
    const waiting = this.#waiting
    const isAlike = waiting?.patience === patience && deadline >= waiting.deadline
    if (isAlike && deadline < waiting.deadline + TOGETHER) return waiting.ready
    const ready = this.keptAlive(() => this.#becomeReady(call)).finally(() => {
      if (this.#waiting?.ready === ready) this.#waiting = undefined
    })
    this.#waiting = { deadline, patience, ready }
    return ready
  }

  async #becomeReady({ deadline, patience }: Call): Promise<void> {
    const { clock } = this.parts
    let errors: ReadonlyMap<string, CacheError> = new Map()
    for (;;) {
      if (this.#areDownFor(patience)) {
        // Callers that try again at once must let the answers in.
        await this.pause(0)
        throw this.unreachable(new Map(this.replicas.map(({ id, failure }) => [id, failure!])))
      }
      if (this.#isReady) return
      if (this.isClosed || clock.now() >= deadline) throw this.unreachable(errors)
      // The errors that it ends with are those of the call.
      errors = await this.#prepare(deadline - Math.min(PAUSES.base, (deadline - clock.now()) / 2))
      const left = deadline - clock.now()
      if (!this.#isReady && left > 0 && !this.#areDownFor(patience)) await this.pause(Math.min(PAUSES.cap, left))
    }
  }

  #areDownFor(ms: number): boolean {
    const now = this.parts.clock.now()
    return this.replicas.every(({ isUp, downSince }) => !isUp && now - downSince >= ms)
  }

  /** Returns the errors of nodes. */
  async #prepare(deadline: number): Promise<ReadonlyMap<string, CacheError>> {
    const errors = new Map<string, CacheError>()
    let isPrepared = false
    const prepare = async (replica: Replica): Promise<CacheError | undefined> => {
      // If TIME is forbidden, this machine's date is used.
      const error = await askTime(replica, deadline)
      if (error !== undefined && isTransient(error)) return error
      this.#mergeSeeds()
      if (!this.replicas.includes(replica)) return prepare(this.replicas[0]!)
      const checks = Promise.all([this.formats.whenChecked(replica), replica.restartCheck.run()])
      const failures = await this.until(deadline, checks, undefined)
      if (failures !== undefined) return failures.find((each) => each !== undefined)
      return new CacheTimeoutError(`${replica.id} did not answer in time`, { node: replica.id })
    }
    await new Promise<void>((resolve) => {
      let left = this.replicas.length
      for (const replica of this.replicas) {
        void prepare(replica).then((error) => {
          if (error === undefined) isPrepared = true
          else errors.set(replica.id, error)
          // The others correct the first one later. Nothing waits long for a node that hangs.
          if (--left === 0) resolve()
          else if (isPrepared) this.parts.clock.setTimer(resolve, OTHERS_GRACE)
        })
      }
    })
    this.#isReady ||= isPrepared
    return errors
  }

  /** What `promise` resolves with, or `otherwise` at the deadline. */
  until<R, Late>(deadline: number, promise: Promise<R>, otherwise: Late): Promise<R | Late> {
    const { clock } = this.parts
    return this.keptAlive(
      () =>
        new Promise<R | Late>((resolve, reject) => {
          const cancel = clock.setTimer(() => resolve(otherwise), Math.max(0, deadline - clock.now()))
          promise.finally(cancel).then(resolve, reject)
        }),
    )
  }

  #checkInEverywhere(): void {
    const now = this.parts.clock.now()
    if (now < this.#checkInAt) return
    this.#checkInAt = now + CHECK_IN_EVERY
    for (const replica of this.replicas) if (replica.isUp) this.#checkIn(replica)
  }

  #checkIn(replica: Replica): void {
    this.formats.check(replica)
    void askTime(replica).then(async () => {
      this.#mergeSeeds()
      if (!this.replicas.includes(replica)) return
      const other = await compareNodeLists(replica, this.replicas.map(({ id }) => id).join(' '))
      if (other !== undefined) this.#reportOtherNodes(other)
    })
  }

  /** Addresses that have turned out to lead to one Redis Cluster, or to one master, are no replicas. */
  #mergeSeeds(): void {
    const { transport, quorums } = this.parts
    if (this.replicas.length === 1 || transport.distinctNodes?.length !== 1) return
    const seeds = this.replicas
    // Calls under way share this object.
    Object.assign(quorums, { copies: 1, read: 1, write: 1 })
    this.#place(transport.distinctNodes)
    const node = this.replicas[0]!
    for (const seed of seeds.filter((each) => each !== node)) {
      seed.hints.moveTo(node.hints)
      seed.close()
      this.#known.delete(seed.id)
    }
  }

  /** Returns the nodes of a key. */
  routeOf(place: string): Route {
    if (this.replicas.length === 1) {
      this.#routes[0] ??= this.#order(place)
      return this.#routes[0]
    }
    const count = Math.min(this.replicas.length, Math.max(this.parts.quorums.copies, 3))
    const choice = this.#placement.choiceFor(place, count)
    if (choice < 0) return this.#order(place)
    this.#routes[choice] ??= this.#order(place)
    return this.#routes[choice]!
  }

  /** The nodes to read a key from, in this order: those with reliable data first. @param isStrict - only its replicas */
  readersOf({ all, owners }: Route, place: string, key: string, isStrict: boolean): readonly Replica[] {
    const own = isStrict ? owners : all
    const route = this.#former.length === 0 ? own : this.#withFormer(own, place)
    for (const replica of route) {
      if (replica.canRead(key)) continue
      return [...route.filter((each) => each.canRead(key)), ...route.filter((each) => !each.canRead(key))]
    }
    return route
  }

  /** After so many answers without a value, a key is absent. */
  get mostAnswers(): number {
    const { copies } = this.parts.quorums
    return this.#former.length === 0 ? copies : Math.min(copies * (1 + this.#former.length), this.sources.length)
  }

  /** How long nodes keep an entry, ms; 0 = forever. */
  ttlOf(entry: StoredEntry): number {
    const until = keptUntil(entry)
    if (until === Number.POSITIVE_INFINITY) return 0
    // It must outlast an older value on a node where the key was before.
    const former = this.#former.length === 0 ? 0 : this.#former.at(-1)!.until - this.parts.clock.now()
    return Math.ceil(Math.max(until - this.time.now(), MIN_TTL, former))
  }

  /**
   * Pauses before a call is tried again, if that can help: some node failed for a passing reason and is not known to be down.
   *
   * @param hasAnswer - whether the call could also end now: then nodes that are down are not waited for
   * @returns the pause; `undefined` if the call has to end
   */
  retry(
    errors: ReadonlyMap<string, CacheError>,
    call: Call,
    round: number,
    hasAnswer: boolean,
  ): Promise<void> | undefined {
    const { clock, random } = this.parts
    const now = clock.now()
    const patience = hasAnswer ? 0 : call.patience
    const canHelp = [...errors].some(([node, error]) => {
      const replica = this.replica(node)
      if (replica === undefined || !isTransient(error)) return false
      // A Redis Cluster is up while a shard is down. A caller that can do without it does not wait for a failover.
      if (this.layout.isSlotted && patience === 0 && round > 0 && error.code !== 'CATCHING_UP') return false
      // After a failover, another node takes over the name.
      return isWriteRefusal(error) ? patience > 0 : replica.isUp || now - replica.downSince < patience
    })
    const pause = backoffDelay(round, PAUSES, random)
    return canHelp && !this.isClosed && now + pause < call.deadline ? this.pause(pause) : undefined
  }

  /**
   * Asks replicas one after another until one answers, and begins again while that can help.
   *
   * @param ask - returns an error if the next replica is to be asked
   * @throws CacheConnectionError with the errors of all
   */
  async firstAnswer<R>(
    replicas: readonly Replica[],
    call: Call,
    ask: (replica: Replica) => Promise<R | CacheError>,
  ): Promise<R> {
    for (let round = 0; ; round++) {
      const errors = new Map<string, CacheError>()
      for (const replica of replicas) {
        const answer = await ask(replica)
        if (!(answer instanceof CacheError)) return answer
        errors.set(replica.id, answer)
      }
      const pause = this.retry(errors, call, round, false)
      if (pause === undefined) throw this.unreachable(errors)
      await pause
    }
  }

  /** Keeps the process alive during work that a caller awaits and that mostly pauses. */
  async keptAlive<R>(run: () => Promise<R>): Promise<R> {
    keepAlive()
    try {
      return await run()
    } finally {
      release()
    }
  }

  /** Keeps the process alive: a caller waits. */
  pause(ms: number): Promise<void> {
    return this.keptAlive(() => new Promise((resolve) => void this.parts.clock.setTimer(resolve, ms)))
  }

  /** Why no node could answer a call. */
  unreachable(errors: ReadonlyMap<string, CacheError>): CacheError {
    if (this.isClosed) return new CacheClosedError('the cache was closed during this call')
    const [cause] = errors.values()
    // No outage: the value is too large, or the nodes are not what the cache can use.
    if (cause instanceof CacheValueError || cause instanceof CacheConfigError) return cause
    const isLate = [...errors.values()].every((error) => error instanceof CacheTimeoutError)
    const Type = isLate ? CacheTimeoutError : CacheConnectionError
    const others = errors.size > 1 ? `none of ${errors.size} nodes could answer; the first: ` : ''
    const node = errors.size === 1 ? cause?.node : undefined
    const facts = { node, causes: errors, cause, code: isLate ? undefined : cause?.code }
    return new Type(`${others}${cause?.message ?? 'no node answered in time'}`, facts)
  }

  /** The error of a call that needed more answers than it got. @param text - what has happened */
  tooFew(text: string, required: number, acknowledged: number, causes: ReadonlyMap<string, CacheError>): CacheError {
    if (acknowledged === 0) return this.unreachable(causes)
    const [cause] = causes.values()
    const why = cause === undefined ? '' : `; the first error: ${cause.message}`
    return new CacheQuorumError(text + why, { required, acknowledged, causes, cause })
  }

  /** Entries move to the new node as they are written and read; until then it has few entries. */
  addNode(address: NodeAddress): void {
    this.parts.transport.addNode(address)
    this.#change([...this.replicas.map(({ id }) => id), address.id])
  }

  removeNode(id: string): void {
    this.time.forget(id)
    this.#change(this.replicas.flatMap((replica) => (replica.id === id ? [] : replica.id)))
  }

  close(): void {
    this.isClosed = true
    for (const replica of this.#known.values()) replica.close()
    this.parts.transport.close()
  }

  #change(nodes: readonly string[]): void {
    const until = this.parts.clock.now() + INVALIDATION_TTL
    this.#former = [...this.#former, { placement: this.#placement, until }]
    this.#place(nodes)
  }

  /** Different lists place keys on different nodes, so each client misses the writes of the other. */
  #reportOtherNodes(text: string): void {
    // Two clients that met on the only node of both place all keys alike, however they spell its name.
    const isSame = this.replicas.length === 1 && !text.includes(' ')
    if (isSame || this.#otherNodes === text) return
    this.#otherNodes = text
    const own = this.replicas.map(({ id }) => id).join(', ')
    const message = `another client of this cache uses the nodes ${text.replaceAll(' ', ', ')}, this one ${own}: they miss each other's changes; pass the same list everywhere, with hosts spelled alike`
    this.parts.events.onError(new CacheConfigError(message, { code: 'OTHER_NODES' }))
  }

  #place(nodes: readonly string[]): void {
    const { events, ...parts } = this.parts
    const own = { layout: this.layout, formats: this.formats }
    this.#placement = new Placement(nodes)
    for (const id of this.#placement.ids) {
      if (!this.#known.has(id)) this.#known.set(id, new Replica(id, { ...own, ...parts, ...events }))
    }
    this.replicas = this.#placement.ids.map((id) => this.#known.get(id)!)
    this.#routes = []
  }

  #order(place: string): Route {
    const all = this.#placement.order(place).map((id) => this.replica(id)!)
    return { all, owners: all.slice(0, this.parts.quorums.copies) }
  }

  #withFormer(owners: readonly Replica[], place: string): readonly Replica[] {
    this.#forgetOldPlacements()
    const { copies } = this.parts.quorums
    const former = this.#former.flatMap(({ placement }) => placement.order(place, copies))
    return [...new Set([...owners.slice(0, copies), ...former.map((id) => this.#known.get(id)!), ...owners])]
  }

  /** Closes the connections to nodes that were removed long ago. They have missed invalidations that the others may forget now. */
  #forgetOldPlacements(): void {
    const now = this.parts.clock.now()
    const remaining = this.#former.filter(({ until }) => until >= now)
    if (remaining.length === this.#former.length) return
    this.#former = remaining
    for (const [id, replica] of this.#known) {
      if (this.replica(id) || remaining.some(({ placement }) => placement.ids.includes(id))) continue
      this.#known.delete(id)
      replica.close()
      this.parts.transport.removeNode(id)
    }
  }
}
