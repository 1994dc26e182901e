/**
 * Publishes and renews this client's *note*, which tells other clients that a server has missed changes, until those
 * changes are delivered. See `../../format/note.ts`.
 */
import type { CancelTimer, Clock } from '@mtaio/core'
import { type CacheError, CacheQuorumError } from '@mtaio/exceptions'
import {
  createResolvedNote,
  isResolvedNote,
  type MissedWriteNote,
  NOTE_LEASE,
  noteKeyOf,
  RENEW_EVERY,
} from '../../format/note.js'
import type { SharedClock } from '../../per-server/clock/shared-clock.js'
import type { Timers } from '../../per-server/clock/timers.js'
import { storeNote } from '../../per-server/documents/store-note.js'
import { type OperationContext, RETRY_PAUSES } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import { mayEventuallySucceed } from '../../transport/errors.js'

/** The part of a `ServerSet` that is used here. */
interface ServerSetView {
  readonly all: readonly Server[]
  readonly notes: { names(server: Server): boolean }
  readonly time: SharedClock
  readonly timers: Timers
  readonly isClosed: boolean
  readonly deps: { readonly root: string; readonly clock: Required<Clock>; readonly isVisitor?: boolean | undefined }
}

/** A write or invalidation that hasn't reached all of its servers yet. */
export interface PartialWrite {
  /** The servers that don't have the change. For each of them, it's either queued or still in flight. */
  readonly lacking: readonly Server[]
  /** The servers that have stored the change. */
  readonly storedOn: readonly Server[]
  /** The number of servers required for the change's quorum. */
  readonly needed: number
  /** The timestamp of the change's version, in ms since the epoch. */
  readonly time: number
}

/** The progress of storing this client's note about missed writes on one server. */
interface Holder {
  stored?: MissedWriteNote
  running?: Promise<void> | undefined
  error?: CacheError | undefined
}

/**
 * How long a write waits for the remaining servers after reaching its quorum, in ms. Healthy servers respond within
 * this time, so other clients needn't be told that they missed the write. Once a server is known to be slower, later
 * writes don't wait for it.
 */
export const STRAGGLER_WAIT = 50
/**
 * How long `close` waits for each of its two steps, in ms: delivering queued writes, and telling other clients whether
 * any remain.
 */
const CLOSING_TIME = 300
/**
 * How long `close` waits for a resolved note instead, in ms. It has to reach even a distant server, whose unresolved
 * copy would count again once the other copies expire or are lost in a restart.
 */
const RESOLVING_TIME = 2000

export class NotePublisher {
  #note: MissedWriteNote | undefined
  /** The timestamp of the newest missed change that the note covers, in ms since the epoch. */
  #newest = 0
  /** Whether an acknowledged change that the note covers may have missed a key's only server. */
  #hasMissedAll = false
  #cancelRenewal: CancelTimer | undefined
  readonly #holders = new Map<Server, Holder>()
  /** See `namedSince`. The keys are server IDs. */
  readonly #namedSince = new Map<string, number>()
  /** For each server, the writes that have reached their quorum but are still awaiting its response, oldest first. */
  readonly #stragglers = new Map<Server, Set<{ readonly since: number; readonly answered: Promise<void> }>>()

  constructor(private readonly servers: ServerSetView) {}

  /** This client's note about undelivered changes, or `undefined` if it isn't currently renewing one. */
  get standing(): MissedWriteNote | undefined {
    return this.#cancelRenewal && this.#note
  }

  /**
   * Returns since when a stored copy of this client's note has named the server, in ms on the monotonic clock, or
   * `undefined` if none does.
   */
  namedSince({ id }: Server): number | undefined {
    return this.#namedSince.get(id)
  }

  /**
   * Tracks a change as undelivered to a server until `answered` resolves. By then, the change must be stored or queued.
   */
  expect(server: Server, answered: Promise<void>): void {
    const open = this.#stragglers.getOrInsertComputed(server, () => new Set())
    const straggler = { since: this.servers.deps.clock.now(), answered }
    open.add(straggler)
    void answered.then(() => open.delete(straggler))
  }

  /**
   * Whether `server` is too slow to wait for: an earlier write has been pending there for `STRAGGLER_WAIT`, or it
   * typically responds that much later than `fasterServer`, which has stored the write.
   */
  isLate(server: Server, fasterServer: Server): boolean {
    if (this.#waitedFor(server) >= STRAGGLER_WAIT) return true
    const usual = ({ latency }: Server): number => latency.quantile(0.5) ?? 0
    // The 20% margin allows for error in the estimated median latencies.
    return usual(server) > 1.2 * (usual(fasterServer) + STRAGGLER_WAIT)
  }

  /** Returns how long the oldest pending write has waited for the server since reaching its quorum, in ms. */
  #waitedFor(server: Server): number {
    const [oldest] = this.#stragglers.get(server) ?? []
    return oldest === undefined ? 0 : this.servers.deps.clock.now() - oldest.since
  }

  /**
   * Ensures that the servers that stored a change also have a note listing the servers that missed it. Returns a
   * promise unless the existing note already covers the change.
   *
   * @throws CacheQuorumError if the note can't be stored in time.
   */
  leave(partialWrite: PartialWrite, call: OperationContext): Promise<void> | undefined {
    if (this.servers.deps.isVisitor) return undefined
    this.#newest = Math.max(this.#newest, partialWrite.time)
    // With replication, a change that misses all of a key's replicas is rejected, so their entries needn't be given up.
    this.#hasMissedAll ||= call.quorums.replicationFactor === 1
    return this.#isKnown(partialWrite, call) ? undefined : this.#publishFor(partialWrite, call)
  }

  /**
   * Makes a final attempt to deliver queued changes. If any remain, marks the note as abandoned so that other clients
   * can start the repair immediately.
   */
  close(): Promise<unknown> | undefined {
    return this.standing ? this.#close() : this.#finishPublishing()
  }

  async #close(): Promise<void> {
    const { notes, timers, deps } = this.servers
    const deliver = async (server: Server): Promise<void> => {
      // Skip a server that other clients can't reach either. Waiting for it would delay the exit of every short-lived
      // process during a long outage.
      if (!server.isUp && server.isReplicated && notes.names(server)) return
      await Promise.all([...(this.#stragglers.get(server) ?? [])].map(({ answered }) => answered))
      await server.retryQueue.flush()
    }
    await timers.until(deps.clock.now() + CLOSING_TIME, Promise.all(this.#named.map(deliver)), undefined)
    this.#revise([], true)
    this.#publish()
    await this.#finishPublishing()
  }

  /** Waits for the revisions that are on their way to servers that are up. Returns `undefined` if there are none. */
  #finishPublishing(): Promise<unknown> | undefined {
    const { timers, deps } = this.servers
    const storing = [...this.#holders].flatMap(([{ isUp }, { running }]) => (isUp && running ? [running] : []))
    if (storing.length === 0) return undefined
    const wait = isResolvedNote(this.#note!) ? RESOLVING_TIME : CLOSING_TIME
    return timers.until(deps.clock.now() + wait, Promise.all(storing), undefined)
  }

  /** Whether a revision still claims that each change has reached a replica, although one may not have. */
  #isTooMild(note: MissedWriteNote): boolean {
    return note.reachedOne === true && this.#hasMissedAll
  }

  get #named(): Server[] {
    return this.servers.all.filter(({ id }) => this.#note?.servers.includes(id))
  }

  #owes(server: Server): boolean {
    const isOpen = server.retryQueue.size > 0 || (this.#stragglers.get(server)?.size ?? 0) > 0
    return isOpen && this.servers.all.includes(server)
  }

  /**
   * Whether enough servers already have a note that covers the missed change.
   *
   * @param needsLease - Pass `false` to accept a note whose renewal is overdue.
   */
  #isKnown(
    { lacking, storedOn, needed, time }: PartialWrite,
    { quorums }: OperationContext,
    needsLease = true,
  ): boolean {
    const owed = lacking.filter((server) => this.#owes(server))
    if (owed.length === 0) return true
    const now = this.servers.time.now()
    const covers = (note: MissedWriteNote | undefined): boolean =>
      note !== undefined &&
      !this.#isTooMild(note) &&
      owed.every(({ id }) => note.servers.includes(id)) &&
      (!needsLease || (time <= note.until && now < note.at + NOTE_LEASE))
    const knows = (server: Server): boolean => {
      const { stored, error } = this.#holders.get(server) ?? {}
      // Skip a server that can never store the note, such as one that denies access. Otherwise, every write would
      // fail.
      return covers(stored) || (error !== undefined && !mayEventuallySucceed(error))
    }
    // Check the local note as well as the stored copies. An update that marks those copies as resolved may already be
    // in flight.
    if (!covers(this.#note)) return false
    // A strict read may share only one server with the write quorum, so the whole quorum needs the note. Other reads
    // consult every server's notes, so one copy is enough.
    return storedOn.filter(knows).length >= Math.min(storedOn.length, quorums.isStrict ? needed : 1)
  }

  async #publishFor(partialWrite: PartialWrite, call: OperationContext): Promise<void> {
    const { timers, deps, time } = this.servers
    const { deadline } = call
    while (deps.clock.now() < deadline && !this.servers.isClosed) {
      const note = this.#note
      const isNamed = partialWrite.lacking.every((server) => !this.#owes(server) || note?.servers.includes(server.id))
      const fits = note !== undefined && isNamed && !this.#isTooMild(note) && partialWrite.time <= note.until
      if (!fits || time.now() >= note.at + RENEW_EVERY) this.#revise(partialWrite.lacking)
      const running = this.#publish(partialWrite.storedOn)
      const ended = new Promise<void>((resolve) => {
        const awaited = partialWrite.storedOn.map((server) => running.get(server)!)
        for (const each of awaited) void each.then(() => this.#isKnown(partialWrite, call) && resolve())
        void Promise.all(awaited).then(() => resolve())
      })
      await timers.until(deadline, ended, undefined)
      if (this.#isKnown(partialWrite, call)) return
      if (partialWrite.storedOn.some((server) => this.#holders.get(server)!.error)) {
        await timers.pause(Math.min(RETRY_PAUSES.base, Math.max(0, deadline - deps.clock.now())))
      }
    }
    // Accept a stored note that lists the right servers, even if it wasn't renewed in time. On a congested connection,
    // every renewal is late, so no write could succeed otherwise.
    if (!call.quorums.isStrict && this.#isKnown(partialWrite, call, false)) return
    // The change may take effect even though the call fails, so keep publishing the note.
    if (!this.servers.isClosed) {
      this.#revise(partialWrite.lacking)
      this.#publish()
    }
    throw this.#failureOf(partialWrite)
  }

  #failureOf({ lacking, storedOn }: PartialWrite): CacheError {
    const cause = storedOn.map((server) => this.#holders.get(server)?.error).find((error) => error !== undefined)
    const [others, missed] = [storedOn, lacking].map((servers) => servers.map(({ id }) => id).join(', '))
    const text = `${others} stored a change but could not record that ${missed} missed it; keep this process running so that it can deliver the change to all servers`
    const facts = { required: storedOn.length + lacking.length, acknowledged: storedOn.length, cause }
    return new CacheQuorumError(text, facts)
  }

  /**
   * Updates this client's note to list the servers that still have undelivered writes. If there are none, marks the
   * note as resolved.
   */
  #revise(more: readonly Server[], isLast = false): void {
    const { time, deps } = this.servers
    const before = this.#note
    const now = time.now()
    const at = Math.max(Math.floor(now), (before?.at ?? 0) + 1)
    const writer = time.clientId
    const owed = [...new Set([...this.#named, ...more])].filter((each) => this.#owes(each))
    const servers = owed.map(({ id }) => id)
    // A high-latency server always lags behind the latest changes. Advance `since` so that this doesn't look like one
    // long outage, which would make other clients clear their near caches.
    const ages = owed.map((each) => (each.retryQueue.size > 0 ? at : Math.ceil(this.#waitedFor(each))))
    const since =
      before === undefined || isResolvedNote(before) ? at : Math.max(before.since, at - Math.max(0, ...ages))
    this.#cancelRenewal?.()
    this.#cancelRenewal = undefined
    for (const id of this.#namedSince.keys()) if (!servers.includes(id)) this.#namedSince.delete(id)
    if (servers.length === 0) this.#hasMissedAll = false
    const reachedOne = !this.#hasMissedAll
    if (servers.length === 0) this.#note = createResolvedNote({ writer, at }, now)
    else if (isLast)
      this.#note = { writer, at, servers, since, until: this.#newest, reachedOne, isAbandoned: true, isClosed: true }
    else {
      this.#note = { writer, at, servers, since, until: Math.max(at + NOTE_LEASE, this.#newest), reachedOne }
      this.#cancelRenewal = deps.clock.setTimer(this.#renew, RENEW_EVERY)
    }
  }

  readonly #renew = (): void => {
    if (this.servers.isClosed) return
    this.#revise([])
    this.#publish()
  }

  /**
   * Sends the note's latest revision to all servers that are up, including those that missed changes, so that it
   * survives any single server failure.
   *
   * @param required - Servers to try even if they appear to be down.
   * @returns A promise per server that resolves when the attempts on that server have finished.
   */
  #publish(required: readonly Server[] = []): Map<Server, Promise<void>> {
    const running = new Map<Server, Promise<void>>()
    for (const server of new Set([...this.servers.all, ...required])) {
      if (!server.isUp && !required.includes(server)) {
        this.#queueResolvedNote(server)
        continue
      }
      const holder = this.#holders.getOrInsertComputed(server, () => ({}))
      if (holder.stored !== this.#note) holder.running ??= this.#storeOn(server, holder)
      running.set(server, holder.running ?? Promise.resolve())
    }
    return running
  }

  async #storeOn(server: Server, holder: Holder): Promise<void> {
    do {
      const note = this.#note!
      holder.error = await storeNote(server, note)
      if (holder.error === undefined) this.#onStored(holder, note)
    } while (holder.error === undefined && holder.stored !== this.#note && isFinal(this.#note!))
    holder.running = undefined
    if (holder.error !== undefined) this.#queueResolvedNote(server)
    // The retry queue backs off after many rejections. Storing the note shows that the server accepts writes again, so
    // deliver the queue now.
    else if (server.isLeftAlone) server.retryQueue.deliver()
  }

  #onStored(holder: Holder, note: MissedWriteNote): void {
    holder.stored = note
    const isNew = (id: string): boolean => this.#note!.servers.includes(id) && !this.#namedSince.has(id)
    for (const id of note.servers.filter(isNew)) this.#namedSince.set(id, this.servers.deps.clock.now())
  }

  /**
   * If this client's note is resolved, queues that update for a server that couldn't be told. Otherwise, the server
   * would come back with the unresolved note and trigger an unnecessary repair scan.
   */
  #queueResolvedNote(server: Server): void {
    const resolvedNote = this.#note!
    const holder = this.#holders.get(server)
    if (!isResolvedNote(resolvedNote) || holder?.stored === undefined || isResolvedNote(holder.stored)) return
    const id = noteKeyOf(this.servers.deps.root, resolvedNote.writer)
    server.retryQueue.add({
      id,
      send: () => storeNote(server, createResolvedNote(resolvedNote, this.servers.time.now())),
    })
  }
}

/**
 * Whether the note is in its final state. No periodic renewal will follow to publish that state, so it must be sent as
 * soon as any in-flight update completes.
 */
function isFinal(note: MissedWriteNote): boolean {
  return isResolvedNote(note) || note.isAbandoned === true
}
