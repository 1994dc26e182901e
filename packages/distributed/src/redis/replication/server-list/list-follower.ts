/**
 * Reads the *stored list* (`../../format/server-list.ts`), places keys by it, and holds up calls while this client
 * can't. `list-changer.ts` writes it.
 */
import type { Clock } from '@mtaio/core'
import { LONG_AGO } from '@mtaio/core/engine'
import { CacheConfigError, type CacheError } from '@mtaio/exceptions'
import { markRefused } from '../../../store/outcome.js'
import {
  describeList,
  isSameList,
  LIST_LEASE,
  type ListCopy,
  LONG_LIST_LEASE,
  outranks,
  type ServerList,
  STEP_PAUSE,
  type StoredList,
} from '../../format/server-list.js'
import { closedDuringCallError, unconfirmedError } from '../../operations/failures.js'
import type { SharedClock } from '../../per-server/clock/shared-clock.js'
import type { Timers } from '../../per-server/clock/timers.js'
import { readListCopy, readPastUse } from '../../per-server/documents/server-list.js'
import type { Server } from '../../per-server/server.js'
import { isForbidden } from '../../transport/errors.js'
import { FirstList } from './first-list.js'

/** The part of a `ServerSet` that is used here. */
interface ServerSetView {
  readonly all: readonly Server[]
  readonly wanted: readonly Server[]
  readonly connected: readonly Server[]
  readonly wantedFactor: number
  readonly notes: {
    refresh(): void
    pollNow(servers?: readonly Server[]): Promise<void>
    whenKnown(deadline: number): Promise<unknown> | undefined
  }
  /** Until `validUntil`, calls needn't consult this class. */
  readonly readiness: { validUntil: number; readonly isCurrent: boolean }
  readonly time: SharedClock
  readonly timers: Timers
  readonly isClosed: boolean
  readonly deps: {
    readonly root: string
    readonly clock: Required<Clock>
    readonly isVisitor?: boolean | undefined
    readonly events: { onError(error: CacheError): void }
  }
  place(servers: ReadonlyMap<string, Server>, replicationFactor: number): void
}

/** What this client knows of one server's copy. */
interface Reading {
  stored?: StoredList | undefined
  /** The server's ID in the list. It's remembered even if the server loses its copy. */
  self?: string | undefined
  /** When the last successful read began, in ms of `SharedClock.elapsed`. */
  at: number
  running?: Promise<void> | undefined
}

/** A client without a poll for notes rereads the list after this fraction of its lease. */
const REREAD_AFTER = 0.75
/** How often a waiting call checks whether it can proceed, in ms. */
const CHECK_EVERY = 50

export class ListFollower {
  /** The latest state that any server has shown, or that this client is storing. */
  stored: StoredList | undefined
  /** Called when there may be something to store. */
  onChange: (() => void) | undefined
  /** The number of `repair` calls that are waiting for this client's own list. */
  waitingRepairs = 0
  /** Whether `addNode` or `removeNode` has made a change that isn't in effect yet. */
  hasOwnChange = false
  readonly #firstList: FirstList
  readonly #readings = new WeakMap<Server, Reading>()
  #isInUse = false
  /** Whether this client knows every listed server. */
  #isPlaced = true
  /** The poll that tells this client about the resync after a step. */
  #polling: Promise<void> | undefined
  /** The last difference that was reported, so that it isn't reported again. */
  #reported: string | undefined

  constructor(private readonly servers: ServerSetView) {
    this.#firstList = new FirstList(servers)
  }

  /** This client's own list, with each server under its listed ID. */
  get wanted(): ServerList {
    const { wanted, wantedFactor } = this.servers
    return { ids: wanted.map((server) => this.idOf(server)).sort(), replicationFactor: wantedFactor }
  }

  /** Whether the application has asked for this client's own list. Nothing else changes the stored one. */
  get isRequested(): boolean {
    return this.hasOwnChange || this.waitingRepairs > 0
  }

  /** Whether this client's own list is in effect, and no step away from it has been announced. */
  get isSettled(): boolean {
    const { stored } = this
    return stored === undefined || (stored.next === undefined && isSameList(stored.list, this.wanted))
  }

  /** Whether this client lacks a listed server, and no announced step is about to remove that server. */
  get lacksServer(): boolean {
    const next = this.stored?.next?.list
    return !this.#isPlaced && (next === undefined || this.serversOf(next).size < next.ids.length)
  }

  /** The server that must answer before this client can choose the cache's first list. */
  get awaitedServer(): Server | undefined {
    const { connected, deps } = this.servers
    const isChosen = this.#isInUse || this.stored !== undefined
    return isChosen || connected.length === 1 || deps.isVisitor ? undefined : this.#firstList.awaited
  }

  /** Whether calls can place keys by the stored list. */
  get isUsable(): boolean {
    return this.servers.readiness.isCurrent || this.recheck()
  }

  /** Starts the reads that are due, and returns whether calls can proceed without `whenUsable`. */
  recheck(): boolean {
    this.refresh()
    return this.#isInUse && this.#outdated.length === 0 && this.#polling === undefined && this.#isOpen
  }

  /** Returns the ID that the stored list has for a server, or else the server's own. */
  idOf(server: Server): string {
    const listed = [...(this.stored?.list.ids ?? []), ...(this.stored?.next?.list.ids ?? [])]
    const { self } = this.#readingOf(server)
    const isAlias = self !== undefined && listed.includes(self) && !listed.includes(server.id)
    return isAlias && !this.servers.connected.some(({ id }) => id === self) ? self : server.id
  }

  /** Returns those of a list's servers that this client knows, by their listed IDs. */
  serversOf({ ids }: ServerList): Map<string, Server> {
    const known = this.servers.connected.map((server) => [this.idOf(server), server] as const)
    return new Map(known.filter(([id]) => ids.includes(id)))
  }

  hasRead(server: Server): boolean {
    return this.#readingOf(server).at > LONG_AGO
  }

  /** Whether the server has answered, and didn't have the latest state. */
  isBehind(server: Server): boolean {
    return this.hasRead(server) && outranks(this.stored!, this.#readingOf(server).stored)
  }

  /** Reads a server's copy, in one command with this tick's other internal keys. Call it after its first response. */
  read(server: Server): Promise<void> {
    const reading = this.#readingOf(server)
    reading.running ??= this.#read(server, reading)
    return reading.running
  }

  /** Like `read`, but does nothing if the server has answered before. */
  async readOnce(server: Server): Promise<undefined> {
    if (!this.hasRead(server)) await this.read(server)
  }

  /** Reads an awaited server before it gets the removals that were queued meanwhile, which would hide its past use. */
  beforeDelivery(server: Server): Promise<CacheError | undefined> | undefined {
    if (this.#isInUse || !this.#firstList.hasWaited || this.hasRead(server)) return undefined
    const failure = (): CacheError => server.failure ?? server.catchingUp('has not shown whether it holds entries')
    return this.read(server).then(() => (this.hasRead(server) ? undefined : failure()))
  }

  /** Starts the reads that are due. With several servers, the polls for notes include them. */
  refresh(): void {
    const { all, notes, time } = this.servers
    if (!this.#isInUse) return
    if (all.length > 1) return notes.refresh()
    const [server] = all
    if (server!.isUp && time.elapsed() - this.#readingOf(server!).at >= REREAD_AFTER * this.#lease)
      void this.read(server!)
  }

  /** Records what a server holds, and follows it if it's the latest state. */
  learn(server: Server, copy: ListCopy | undefined): void {
    const reading = this.#readingOf(server)
    reading.stored = copy?.stored
    reading.self = copy?.self ?? reading.self
    if (copy !== undefined && outranks(copy.stored, this.stored)) this.stored = copy.stored
    this.follow()
  }

  /** Call this before a client's own list changes. If it has used one server, no list is stored yet. */
  requestChange(): void {
    if (this.#isInUse) this.stored ??= this.#startWith(this.wanted)
    this.hasOwnChange = true
  }

  /** Places keys by the stored list. Call it again if this client's own list has changed. */
  follow(): void {
    const { time, deps, all: before } = this.servers
    if (this.#isInUse && this.isSettled) this.hasOwnChange = false
    this.#place()
    const { all } = this.servers
    if (all !== before && this.#isInUse && all.length > 1) this.#pollNotes()
    const readAt = Math.min(time.elapsed(), ...all.filter(({ isUp }) => isUp).map((each) => this.#readingOf(each).at))
    const isSteady = this.#isInUse && this.#isPlaced && this.stored?.next === undefined && this.#polling === undefined
    this.servers.readiness.validUntil = isSteady ? readAt + REREAD_AFTER * this.#lease : LONG_AGO
    if (!this.#isInUse || deps.isVisitor || this.stored === undefined) return
    if (this.#isPlaced && !this.isRequested) this.#reportDifference(this.stored.list)
    this.onChange?.()
  }

  /**
   * Waits until this client has a recent list that it can place keys by. Call it once the servers' time is known.
   *
   * @throws CacheConnectionError with the code `'UNCONFIRMED'` if that takes too long.
   * @throws CacheConfigError if this client lacks a listed server.
   */
  async whenUsable(deadline: number): Promise<void> {
    const { servers } = this
    const { timers, deps } = servers
    await this.#awaitReads(deadline)
    if (this.awaitedServer !== undefined) await this.#awaitServers(deadline)
    if (!this.#isInUse && this.#firstList.isGuess)
      await timers.until(deadline, this.#firstList.requestResync(), undefined)
    if (!this.#isInUse) this.#beginUse()
    while (!this.#isOpen) {
      const left = deadline - deps.clock.now()
      // Pause even before a rejection, or a caller that retries immediately would starve the event loop.
      await timers.pause(this.refusal === undefined ? Math.max(0, Math.min(CHECK_EVERY, left / 2)) : 0)
      if (this.#isOpen) break
      if (this.refusal !== undefined) throw markRefused(this.refusal)
      if (left <= CHECK_EVERY || servers.isClosed) throw markRefused(this.#closedError())
      this.refresh()
      this.onChange?.()
    }
    if (this.#polling !== undefined) await timers.until((deps.clock.now() + deadline) / 2, this.#polling, undefined)
  }

  /** The error for a client that lacks a listed server. */
  get refusal(): CacheError | undefined {
    if (!this.lacksServer) return undefined
    // A server that hasn't answered yet may turn out to be listed under another ID.
    const mayAnswer = this.servers.wanted.some((server) => server.isUp && !this.hasRead(server))
    return mayAnswer ? undefined : this.#closedError()
  }

  /** Whether the stored list lets this client make calls now. */
  get #isOpen(): boolean {
    const { time, deps } = this.servers
    const next = this.stored?.next
    return deps.isVisitor === true || (this.#isPlaced && (next === undefined || time.now() < next.at - STEP_PAUSE))
  }

  get #lease(): number {
    const { connected } = this.servers
    const isAlone = connected.length === 1 && this.stored?.wish === undefined && this.stored?.next === undefined
    if (!isAlone || !this.#isPlaced) return LIST_LEASE
    return connected[0]!.slotStrategy.kind === 'slotted' ? Number.POSITIVE_INFINITY : LONG_LIST_LEASE
  }

  /** The servers that may have announced a step without this client's knowledge. */
  get #outdated(): Server[] {
    const { all, time } = this.servers
    return all.filter((server) => server.isUp && time.elapsed() - this.#readingOf(server).at > this.#lease)
  }

  /** Waits for outdated servers like a read waits for their notes: not for long if one hangs. */
  async #awaitReads(deadline: number): Promise<void> {
    const { all, notes, timers, deps } = this.servers
    if (this.#outdated.length === 0) return
    if (all.length > 1) await notes.whenKnown(deadline)
    else await timers.until((deps.clock.now() + deadline) / 2, this.read(all[0]!), undefined)
  }

  async #read(server: Server, reading: Reading): Promise<void> {
    const { time, connected } = this.servers
    const startedAt = time.elapsed()
    const mayBeFirst = !this.hasRead(server) && connected.length > 1
    // A Redis Cluster is always a cache's only node.
    const [copy, pastUse] =
      server.slotStrategy.kind === 'slotted'
        ? []
        : await Promise.all([readListCopy(server), mayBeFirst ? readPastUse(server) : undefined])
    reading.running = undefined
    if (copy instanceof Error && !isForbidden(copy)) return
    reading.at = startedAt
    if (pastUse !== undefined) this.#firstList.learn(server, pastUse)
    this.learn(server, copy instanceof Error ? undefined : copy)
    // Don't leave the choice to the next process, which would find the traces of this one's queued removals.
    const isDecided = this.#firstList.hasWaited && !this.awaitedServer && !this.#firstList.isGuess
    if (mayBeFirst && isDecided && !this.#isInUse) this.#beginUse()
  }

  /** Waits for the `awaitedServer` while it may just be slow. Rejects if it's down. */
  async #awaitServers(deadline: number): Promise<void> {
    const { servers } = this
    const { timers, deps } = servers
    // Another client may have stored the list meanwhile. And if the wait is over, that server may be back, but slow.
    const reads = servers.connected.filter(({ isUp }) => isUp).map((server) => this.read(server))
    const halfway = (deps.clock.now() + deadline) / 2
    await timers.until(halfway, Promise.all([this.#firstList.beginWait(), ...reads]), undefined)
    for (let server = this.awaitedServer; server !== undefined; server = this.awaitedServer) {
      const isOver = !server.isUp || servers.isClosed || deadline - deps.clock.now() <= CHECK_EVERY
      await timers.pause(isOver ? 0 : CHECK_EVERY)
      if (!isOver || this.awaitedServer !== server) continue
      if (servers.isClosed && server.isUp) throw markRefused(closedDuringCallError())
      const text = `the cache's other servers are empty, so it waits about 30 seconds for ${server.id}, which may hold its entries: start that server, or retry then`
      throw unconfirmedError(text, new Map(server.failure && [[server.id, server.failure]]))
    }
  }

  /** Chooses the first list if no server has one. */
  #beginUse(): void {
    const { connected, deps } = this.servers
    this.#isInUse = true
    if (this.stored === undefined && connected.length > 1 && !deps.isVisitor)
      this.stored = this.#startWith(this.#firstList.ofOnlyServer ?? this.wanted)
    this.follow()
  }

  #startWith(list: ServerList): StoredList {
    return { generation: 0, list, since: Math.floor(this.servers.time.now()), wishedAt: 0 }
  }

  #place(): void {
    const { servers } = this
    // Until the list is known, it may include a server that `removeNode` has removed from this client's own.
    const ids = servers.connected.map(({ id }) => id)
    const list = this.stored?.list ?? (this.#isInUse ? this.wanted : { ...this.wanted, ids })
    const listed = this.serversOf(list)
    this.#isPlaced = listed.size === list.ids.length
    // The CLI treats every server as a replica. It only leaves out those that the cache has stopped updating.
    if (servers.deps.isVisitor) return this.#isPlaced ? servers.place(listed, listed.size) : undefined
    // A client that lacks a server keeps reading the list on the others.
    if (listed.size > 0) servers.place(listed, Math.min(list.replicationFactor, listed.size))
  }

  #pollNotes(): void {
    const polling = this.servers.notes.pollNow().then(() => {
      if (this.#polling !== polling) return
      this.#polling = undefined
      this.follow()
    })
    this.#polling = polling
  }

  #reportDifference(list: ServerList): void {
    const { all, wanted, deps } = this.servers
    const aliases = all.length === 1 ? [] : all.filter((server) => this.idOf(server) !== server.id)
    if (aliases.length === 0 && isSameList(list, this.wanted)) return
    const own = describeList({ ...this.wanted, ids: wanted.map(({ id }) => id) })
    if (this.#reported === own) return
    this.#reported = own
    const advice =
      aliases.length > 0
        ? 'give each server the same address or `id` in every client, or they can read stale values after its outages'
        : 'if you have removed a server, deploy the list without it, because a repair with this list would add it again; if you are adding a server or changing replicationFactor, run mtaio repair or call repair() once every client has the new list'
    const text = `this cache uses the nodes ${describeList(list)}, but this client was given ${own}: ${advice}`
    deps.events.onError(new CacheConfigError(text, { code: 'OTHER_NODES' }))
  }

  /** Explains why the stored list doesn't let this client make calls. */
  #closedError(): CacheError {
    const { list, next } = this.stored!
    if (!this.lacksServer)
      return unconfirmedError(`the cache is switching to the nodes ${describeList(next!.list)}: retry in a few seconds`)
    const text = `this cache uses the nodes ${describeList(list)}, but this client was given ${this.wanted.ids.join(', ')}: pass the whole list; to remove a server, even one that is gone for good, run mtaio repair --url WHOLE_LIST --remove SERVER, or call removeNode and repair() in a process that has the whole list; to start a new cache on these servers, use another namespace than '${this.servers.deps.root}'`
    return new CacheConfigError(text, { code: 'OTHER_NODES' })
  }

  #readingOf(server: Server): Reading {
    return this.#readings.getOrInsertComputed(server, () => ({ at: LONG_AGO }))
  }
}
