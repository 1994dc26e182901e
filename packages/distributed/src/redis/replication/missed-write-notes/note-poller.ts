/**
 * Polls each server for the notes of other clients, and keeps the latest revision of each. A note says that certain
 * servers have missed changes; `../../format/note.ts` explains notes and their terms.
 *
 * Calls trigger the polls, not a timer. So an idle client sends nothing, and a busy client sends one command per second
 * to each server.
 */
import type { Clock } from '@mtaio/core'
import { LONG_AGO } from '@mtaio/core/engine'
import {
  fallbackFlagKey,
  isAbandonedAt,
  isResolvedNote,
  isRestartNote,
  MIN_RECORD_RETENTION,
  type MissedWriteNote,
  mayBeDelivered,
  NOTE_LEASE,
  noteKeysOf,
  notesIn,
  RENEW_EVERY,
  RESOLVED_NOTE_TTL,
  supersedes,
} from '../../format/note.js'
import type { SharedClock } from '../../per-server/clock/shared-clock.js'
import type { Timers } from '../../per-server/clock/timers.js'
import { contentOf } from '../../per-server/documents/documents.js'
import type { Server } from '../../per-server/server.js'
import { isForbidden } from '../../transport/errors.js'

/** The part of a `ServerSet` that is used here. */
interface ServerSetView {
  readonly all: readonly Server[]
  readonly lists: { read(server: Server): Promise<void> }
  readonly time: SharedClock
  readonly timers: Timers
  readonly deps: { readonly root: string; readonly clock: Required<Clock> }
}

/** The state of polling one server. Times are ms since the epoch, so they advance while the machine is suspended. */
interface Poll {
  notes: readonly MissedWriteNote[]
  wasFallback: boolean
  hasFailed: boolean
  /** When the last successful poll began. */
  readAt: number
  /** When the last poll began, successful or not. */
  startedAt: number
  running: Promise<void> | undefined
  /** When the last poll began on the monotonic clock, which excludes time when the event loop was blocked. */
  sentAt: number
  /** How many commands the server had answered when the last poll began. */
  answers: number
  /**
   * Identifies the connection that the last successful poll used. It's `undefined` if the client hadn't finished
   * checking that connection for a server restart.
   */
  connection: number | undefined
}

const POLL_EVERY = 1000
/** The minimum interval between poll attempts after a failure, in ms. */
const RETRY_AFTER = 100
/**
 * If the last successful poll for missed writes is this many ms old, an operation waits for a new poll. The poll runs
 * concurrently with the operation's own command.
 */
export const MAX_AGE = 1500
/**
 * How long operations wait for a poll before assuming that the server is failing, in ms. High-latency servers get
 * longer.
 */
const POLL_WAIT = 400
/**
 * How long to wait for a poll of a server that another client just failed to reach, in ms. A recovered server should
 * respond within this time.
 */
const SHORT_POLL_WAIT = 50
/**
 * A server's failure counts as sustained if a client still reports undelivered writes this many ms after the first was
 * missed. After a brief failure, they're usually delivered before the client's next report.
 */
const LASTING_FAULT = RENEW_EVERY / 2
/**
 * By this age in ms, a note about missed writes should have been renewed or resolved, unless its author exited without
 * closing the cache.
 */
const OVERDUE = 1.25 * RENEW_EVERY
/**
 * Notes read from a server that's now down are discarded after this many ms. The other servers only remember for
 * `RESOLVED_NOTE_TTL` that a note was resolved, so after that, an old copy would look unresolved again.
 */
const FORGET_AFTER = RESOLVED_NOTE_TTL - 60_000

export class NotePoller {
  /**
   * Other clients' unresolved notes, each saying that one of our servers has missed writes. This client's own note is
   * excluded, because its retry queues show exactly which keys are affected.
   */
  standing: readonly MissedWriteNote[] = []
  /**
   * The unresolved notes about restarted servers. They're kept out of `standing` because they don't make reads distrust
   * any value.
   */
  restarts: readonly MissedWriteNote[] = []
  /**
   * All unresolved notes except this client's own, including those about servers that it doesn't use or knows by
   * another address.
   */
  unsettled: readonly MissedWriteNote[] = []
  /** When a note was last resolved, in ms since the epoch. */
  settledAt = LONG_AGO
  /**
   * Called whenever the notes are updated. `isNews` is true if a server is newly known to lack writes that may not
   * arrive soon, because it keeps failing or the client that queued them seems to have exited.
   */
  readonly listeners = new Set<(isNews: boolean) => void>()
  #named: ReadonlySet<string> = new Set()
  #behind: ReadonlySet<string> = new Set()
  readonly #polls = new WeakMap<Server, Poll>()
  readonly #keys: readonly string[]

  constructor(private readonly servers: ServerSetView) {
    const { root } = servers.deps
    this.#keys = [fallbackFlagKey(root), ...noteKeysOf(root)]
  }

  get isPolling(): boolean {
    return this.servers.all.some((server) => server.isUp && this.#pollOf(server).running !== undefined)
  }

  /** Whether an unresolved note says that the server may have missed other clients' changes. */
  names({ id }: { readonly id: string }): boolean {
    return this.#named.has(id)
  }

  /**
   * Whether the server may have restarted and not been resynced yet. After a reconnect, this is assumed until the
   * client has checked for a restart and then polled the server's notes.
   */
  mayAwaitResync(server: Server): boolean {
    const isKnown = this.#pollOf(server).connection === server.restartCheck.connection
    return !isKnown || this.restarts.some(({ servers, isTentative }) => !isTentative && servers.includes(server.id))
  }

  /**
   * Whether the server was empty when the cache started without another one, and hasn't been resynced since.
   * `mayAwaitResync` ignores this, or a new cache couldn't count or lock beside a dead server.
   */
  mayHaveBeenEmptied({ id }: Server): boolean {
    return this.restarts.some(({ servers, isTentative }) => isTentative && servers.includes(id))
  }

  /** Whether the server has missed changes that no client will deliver. */
  hasLostChanges({ id }: Server): boolean {
    const now = this.servers.time.now()
    return this.standing.some((note) => note.servers.includes(id) && !mayBeDelivered(note, now))
  }

  /** Whether the server may lack an entry for another reason than its deletion: a missed write or a restart. */
  mayLackEntries(server: Server): boolean {
    return this.names(server) || this.mayAwaitResync(server)
  }

  /**
   * Returns the time of the newest change from another client that the server may have missed, in ms since the epoch,
   * or 0 if there's none.
   */
  missedUntil({ id }: Server): number {
    return Math.max(0, ...this.standing.filter(({ servers }) => servers.includes(id)).map(({ until }) => until))
  }

  /**
   * Whether the server may hold entries that it accepted as a fallback while their replicas were down (sloppy quorum).
   */
  wasFallback(server: Server): boolean {
    return this.#pollOf(server).wasFallback
  }

  /** Records that the server is acting as a fallback, without waiting for the next poll to show it. */
  noteFallback(server: Server): void {
    this.#pollOf(server).wasFallback = true
  }

  /** Whether the server had this revision of a note at the last poll. */
  isOn(server: Server, note: MissedWriteNote): boolean {
    return this.#pollOf(server).notes.some((each) => each.writer === note.writer && !supersedes(note, each))
  }

  /**
   * Whether the server's notes about missed writes were read within `MIN_RECORD_RETENTION`. That's recent enough,
   * because the records of any later writes haven't expired yet, so a read finds them directly.
   */
  hasRead(server: Server): boolean {
    return this.#ageOf(this.#pollOf(server).readAt) < MIN_RECORD_RETENTION
  }

  /** Whether the last poll of the server has failed or was forbidden. */
  hasPollFailed(server: Server): boolean {
    return this.#pollOf(server).hasFailed
  }

  /**
   * Whether the server responds to commands, but its notes haven't been read within `MAX_AGE`. They could reveal that
   * another replica has missed writes, so a read must not rely on that replica alone.
   */
  readonly areMissingFrom = (server: Server): boolean => {
    const { running, readAt, answers } = this.#pollOf(server)
    if (!server.isAvailable || this.#ageOf(readAt) < MAX_AGE) return false
    return running === undefined || server.latency.answers > answers
  }

  /** Polls the servers that are up, even if a poll isn't due. */
  async pollNow(servers: readonly Server[] = this.servers.all): Promise<void> {
    const pollAnew = async (server: Server): Promise<void> => {
      const poll = this.#pollOf(server)
      if (poll.running !== undefined) await poll.running
      poll.running ??= this.#poll(server, poll, this.servers.time.now())
      await poll.running
    }
    await Promise.all(servers.filter(({ isUp }) => isUp).map(pollAnew))
  }

  /** Starts the polls that are due. Only call this once it's known whether the servers use hash slots. */
  refresh(): void {
    const { all, time } = this.servers
    if (all.length === 1) return
    const now = time.now()
    for (const server of all) {
      const poll = this.#pollOf(server)
      const isDue = Math.abs(now - poll.readAt) >= POLL_EVERY && Math.abs(now - poll.startedAt) >= RETRY_AFTER
      if (!isDue || poll.running !== undefined) continue
      if (server.isUp) poll.running = this.#poll(server, poll, now)
      else if (poll.notes.length > 0 && now - poll.readAt > FORGET_AFTER) this.#forget(poll)
    }
  }

  /**
   * Returns a promise if an operation must wait for a poll to learn which servers have missed writes. The wait uses at
   * most half of the time until `deadline`.
   */
  whenKnown(deadline: number): Promise<unknown> | undefined {
    const { all, deps } = this.servers
    if (all.length === 1 || !all.some(this.#isOutOfDate)) return undefined
    // A server may have come back since the call began.
    this.refresh()
    return this.#awaitPolls((deps.clock.now() + deadline) / 2, all.filter(this.#isOutOfDate))
  }

  readonly #isOutOfDate = (server: Server): boolean =>
    server.isUp && this.#ageOf(this.#pollOf(server).readAt) >= MAX_AGE

  /**
   * Waits for the running polls of `servers`, until `limit` at most. The wait is recomputed after each poll, because
   * its notes may show that one of the other servers is failing.
   */
  #awaitPolls(limit: number, servers: readonly Server[]): Promise<unknown> | undefined {
    const { timers, deps } = this.servers
    const endOf = (server: Server): number => Math.min(limit, this.#pollOf(server).sentAt + this.#pollWaitFor(server))
    const awaited = servers.filter((server) => this.#pollOf(server).running && endOf(server) > deps.clock.now())
    if (awaited.length === 0) return undefined
    const ended = Promise.race(awaited.map((server) => this.#pollOf(server).running!.then(() => server)))
    return timers.until(Math.max(...awaited.map(endOf)), ended, undefined).then(
      (polled) =>
        polled &&
        this.#awaitPolls(
          limit,
          awaited.filter((server) => server !== polled),
        ),
    )
  }

  /**
   * Returns how long to wait for a poll of the server, in ms. The wait is short if another client has reported within
   * `NOTE_LEASE` that the server is failing. Older reports don't count: the server may have recovered, and may now be
   * the only one that knows about another server's missed writes.
   */
  #pollWaitFor(server: Server): number {
    const showsFault = ({ servers, isAbandoned, at, since }: MissedWriteNote): boolean =>
      servers.includes(server.id) && this.#ageOf(at) < NOTE_LEASE && (isAbandoned || at - since >= LASTING_FAULT)
    return this.standing.some(showsFault) ? SHORT_POLL_WAIT : Math.max(POLL_WAIT, server.slowAfter())
  }

  async #poll(server: Server, poll: Poll, startedAt: number): Promise<void> {
    poll.startedAt = startedAt
    poll.sentAt = this.servers.deps.clock.now()
    poll.answers = server.latency.answers
    const { isDone, connection } = server.restartCheck
    const reading = Promise.all(this.#keys.map((key) => server.internalKeys.get(key)))
    const [results] = await Promise.all([reading, this.servers.lists.read(server)])
    poll.running = undefined
    poll.hasFailed = results.some(({ error }) => error !== undefined)
    if (results.some(({ error }) => error !== undefined && !isForbidden(error))) return
    const [fallbackFlag, ...documents] = results
    poll.readAt = startedAt
    poll.connection = isDone ? connection : undefined
    poll.wasFallback = fallbackFlag!.reply instanceof Uint8Array
    poll.notes = documents.flatMap(({ reply }) => notesIn(contentOf(reply)))
    this.#merge()
  }

  #forget(poll: Poll): void {
    poll.notes = []
    this.#merge()
  }

  #merge(): void {
    const { all, time } = this.servers
    const latest = new Map<number, MissedWriteNote>()
    for (const server of all) {
      const { notes, readAt } = this.#pollOf(server)
      // If a server is down, its notes' renewals may no longer reach this client. Treating those notes as abandoned
      // copies them to the other servers, before this client forgets them.
      const isUnverifiable = !server.isUp && server.isReplicated && this.#ageOf(readAt) <= FORGET_AFTER
      for (const stored of notes) {
        const note = { ...stored, isAbandoned: isAbandonedAt(stored, isUnverifiable ? time.now() : readAt) }
        const other = latest.get(note.writer)
        if (other === undefined || supersedes(note, other)) latest.set(note.writer, note)
      }
    }
    this.settledAt = Math.max(
      LONG_AGO,
      ...[...latest.values()].map(({ keptUntil = LONG_AGO }) => keptUntil - RESOLVED_NOTE_TTL),
    )
    latest.delete(time.clientId)
    const isAboutUs = ({ servers }: MissedWriteNote): boolean => all.some(({ id }) => servers.includes(id))
    this.unsettled = [...latest.values()].filter((note) => !isResolvedNote(note))
    this.standing = this.unsettled.filter((note) => isAboutUs(note) && !isRestartNote(note))
    this.restarts = this.unsettled.filter((note) => isAboutUs(note) && isRestartNote(note))
    this.#named = new Set(this.standing.flatMap(({ servers }) => servers))
    const lasting = this.standing.filter(
      ({ isAbandoned, at, since }) => isAbandoned || at - since >= LASTING_FAULT || time.now() - at >= OVERDUE,
    )
    const before = this.#behind
    this.#behind = new Set(lasting.flatMap(({ servers }) => servers))
    const isNews = [...this.#behind].some((id) => !before.has(id))
    for (const listener of this.listeners) listener(isNews)
  }

  /** Returns the age of `time` as an absolute value, because the cluster clock can also be corrected backward. */
  #ageOf(time: number): number {
    return Math.abs(this.servers.time.now() - time)
  }

  #pollOf(server: Server): Poll {
    let poll = this.#polls.get(server)
    if (poll === undefined) {
      poll = {
        notes: [],
        wasFallback: false,
        hasFailed: false,
        readAt: LONG_AGO,
        startedAt: LONG_AGO,
        running: undefined,
        sentAt: LONG_AGO,
        answers: 0,
        connection: 0,
      }
      this.#polls.set(server, poll)
    }
    return poll
  }
}
