/**
 * *Anti-entropy repair* brings servers up to date when no running client will deliver the writes that they missed.
 * Those servers are listed in *notes* (`../../format/note.ts`). One client at a time does the work:
 *
 * 1. It scans the listed servers, and removes values that the other servers don't confirm.
 * 2. It replaces the notes with restart notes, so that reads trust the listed servers again.
 * 3. It scans the other servers, copies over the entries that the listed servers lack, and resolves the restart notes.
 *
 * A server that has only restarted needs nothing but the last step. If it has an append-only file, that step scans it
 * too, to remove the restored records that another replica lacks (`../originals/confirmation.ts`).
 *
 * Invalidating everything on the listed servers would be quicker. But another server would then hold the only copies
 * until the scan ends, which a short-lived process never sees, so two brief outages in a row would empty the cache.
 *
 * The progress is stored on the first server, where it also acts as a lock on the scan (the *claim*). A client that
 * closes finishes its page of keys, and the next client resumes from there.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { isTombstone, VERSION_AT } from '../../format/envelope.js'
import { KeySpace, parseKey, spaceAt } from '../../format/keys.js'
import {
  ABANDONED_AFTER,
  covers,
  createResolvedNote,
  isRestartNote,
  type MissedWriteNote,
  notesIn,
  RENEW_EVERY,
  repairProgressKey,
  restartNoteFor,
} from '../../format/note.js'
import { findLostMarker, hasSameVersion, invalidationOf } from '../../format/record-status.js'
import { compareVersions, copyVersion } from '../../format/version.js'
import { askingAll } from '../../operations/reads/all-replicas.js'
import { readRecord } from '../../operations/reads/read-record.js'
import { pauseAfter, scanPage, scanServer } from '../../operations/scans/scan.js'
import { splitForCopying } from '../../operations/scans/slices.js'
import { mayStopLoad } from '../../operations/scans/sweep.js'
import type { ServerSet } from '../../operations/server-set.js'
import { changeDocument } from '../../per-server/documents/documents.js'
import { storeNote } from '../../per-server/documents/store-note.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildHardDelete } from '../../per-server/record-writes.js'
import type { RedisLookup, ServerResponse } from '../../per-server/redis-lookup.js'
import { BACKGROUND_TIMEOUT, type Server } from '../../per-server/server.js'
import { isTransient } from '../../transport/errors.js'
import { MAX_AGE } from '../missed-write-notes/note-poller.js'
import { beforeRestarts, isOnAllReplicas, isRestored } from '../originals/confirmation.js'
import { supportsRecord } from '../reads/read-repair.js'
import { isUndecided } from '../reads/undecided.js'
import type { Transfer } from '../transfer-queue.js'
import { handOffFromFallback, handOffFromFormerOwner } from './repair.js'
import { repairAllReplicas } from './repair-all-replicas.js'

/** Stored as JSON that clients of other releases read, so its fields must keep their names. */
interface Progress {
  /** The ID of the client that's running the scan. */
  readonly walker: number
  /** When that client last renewed its lock on the scan, in ms since the epoch, or 0 if it has closed the cache. */
  readonly at: number
  /** The reports of missed writes and restarts that will be resolved when the scan completes. */
  readonly notes: readonly MissedWriteNote[]
  /** The IDs of the servers left to scan. `cursor` is the `SCAN` position on the first one. */
  readonly servers: readonly string[]
  readonly cursor: string
  /** The run of the server that returned `cursor` (`RemoteServer.run`). A cursor means nothing after a restart. */
  readonly run?: number
  /**
   * How many times the scan's lock was renewed during this page of keys. This lets `repair()` see that a slow page is
   * making progress.
   */
  readonly renewals?: number
}

interface RepairedPage {
  readonly next: Progress
  /** The number of keys in the page. */
  readonly count: number
  /** Whether most entries had to be copied, which predicts the same for the next page. Unset if there were none. */
  readonly wasMostlyCopied?: boolean | undefined
}

interface ScannedEntry {
  readonly space: KeySpace
  readonly name: string
  readonly key: string
}

/** The `COUNT` argument for each `SCAN`. */
const PAGE = 256
/**
 * A resync's pause after each page of keys, as a fraction of the time that the page took. Entries lack a replica until
 * the resync ends, so it may run faster than other background work. Without any pause, the application's reads would
 * take several times as long.
 */
const RESYNC_PAUSE = 0.5
/** How long `close` waits for the current page of keys to finish, in ms. */
const CLOSING_TIME = 500
/** The minimum delay between repair attempts, in ms. */
const RETRY_AFTER = 2000
/** After this many attempts in a row have failed without finishing a page of keys, the failure is reported. */
const STALLED_AFTER = 3
/**
 * Reports of a server's restart within this many ms of each other are treated as one restart, and make the resync start
 * over. A later report waits for the current scan to finish.
 */
const SAME_RESTART = 5000
/** How long an unfinished scan's progress is kept if no client resumes it, in ms. */
const PROGRESS_TTL = 3_600_000
/**
 * A note isn't copied to a server on which this many others cover it. One isn't enough, because its writer may only be
 * frozen, and resolve it later. If all three do, and the servers that hold the covered note fail before the repair, a
 * new client can read the stale value while they're down.
 */
const ENOUGH_COVERING_NOTES = 3

export class AntiEntropyRepair {
  #running: Promise<void> | undefined
  #isClosing = false
  /** When the last repair attempt ended, in ms on the monotonic clock. */
  #endedAt = LONG_AGO
  /** How many attempts in a row have failed without finishing a page of keys. */
  #failures = 0

  constructor(private readonly servers: ServerSet) {}

  /**
   * Starts a background repair scan if a server has restarted, or has missed writes from a client that has since
   * exited.
   */
  runIfNeeded(): void {
    const { notes, deps, all, lists } = this.servers
    const abandoned = [...notes.standing, ...notes.restarts].filter(({ isAbandoned }) => isAbandoned)
    // Another client may have finished the scan that kept failing here.
    if (abandoned.length === 0) this.#failures = 0
    if (abandoned.length === 0 || this.#running !== undefined || this.#isClosing) return
    if (deps.clock.now() < this.#endedAt + RETRY_AFTER) return
    // Wait until all servers have been polled. One may show that the client with the missed writes is still running, or
    // has delivered them.
    if (notes.isPolling || !all.every((server) => !server.isUp || notes.hasRead(server))) return
    if (!lists.isUsable) return
    // After a failure, reads keep distrusting the affected servers, and a later poll retries the repair.
    this.#running = this.#run(abandoned, true)
      .catch((cause: CacheError) => {
        if (++this.#failures === STALLED_AFTER && !this.#isClosing) deps.events.onError(stalledError(cause))
      })
      .then(() => {
        this.#running = undefined
        this.#endedAt = deps.clock.now()
      })
  }

  /**
   * Prevents further repair scans. If one is running, waits up to `CLOSING_TIME` for it to finish its current page of
   * keys.
   */
  close(): Promise<void> | undefined {
    const { timers, deps } = this.servers
    this.#isClosing = true
    return this.#running && timers.until(deps.clock.now() + CLOSING_TIME, this.#running, undefined)
  }

  /** @param mayLackMost - Whether the servers in the notes may have lost most of their entries, as in a restart. */
  async #run(abandoned: readonly MissedWriteNote[], mayLackMost: boolean): Promise<void> {
    // Copy the notes about missed writes to every reachable server, so that clients still find them if the servers that
    // hold them now fail.
    await this.#storeEverywhere(abandoned)
    // A server that was removed from the list may never come back, so don't let it hold up unrelated repairs.
    const ready = abandoned.filter((note) => this.#namedBy([note]).every(({ isUp }) => isUp))
    if (ready.length === 0 || !this.servers.all.every(({ isUp }) => isUp)) return
    // The checks tell which servers have an append-only file.
    const checks = await Promise.all(this.servers.all.map(({ restartCheck }) => restartCheck.run()))
    for (const error of checks) if (error !== undefined) throw error
    const repaired = await this.#scan(ready, mayLackMost)
    if (repaired !== undefined) await this.#finish(repaired)
  }

  /**
   * Resumes the stored scan, or starts one for `notes`. Returns the notes that it has repaired, or `undefined` if it's
   * left to another client.
   */
  async #scan(notes: readonly MissedWriteNote[], mayLackMost: boolean): Promise<Progress['notes'] | undefined> {
    const { servers } = this
    let isResumed = false
    let progress = await this.#claim((stored) => {
      isResumed = stored !== undefined
      return stored ?? this.#initialProgress(notes)
    })
    // A resumed scan starts by comparing headers. It doesn't know how much is missing, and if it retries a page,
    // rereading the values that were already copied could use up its timeout every time.
    let isMostlyCopying = mayLackMost && !isResumed
    while (progress !== undefined && progress.servers.length > 0) {
      const began = servers.deps.clock.now()
      const { next, count, wasMostlyCopied } = await this.#repairPage(progress, isMostlyCopying)
      isMostlyCopying = wasMostlyCopied ?? isMostlyCopying
      this.#failures = 0
      const isLeaving = this.#isClosing && next.servers.length > 0
      progress = await this.#claim(() => this.#beginAgainIfRevised(next), isLeaving)
      if (isLeaving) return undefined
      const maxPause = next.notes.some(isRestartNote) ? RESYNC_PAUSE * (servers.deps.clock.now() - began) : undefined
      if (next.cursor !== '0') await pauseAfter(servers, count, maxPause)
    }
    return progress?.notes
  }

  /** Resolves the notes of a completed scan, and then resyncs the servers that had missed writes. */
  async #finish(notes: readonly MissedWriteNote[]): Promise<void> {
    const { servers } = this
    const named = this.#namedBy(notes.filter((note) => !isRestartNote(note)))
    const restarted = this.#namedBy(notes.filter(isRestartNote))
    // The scan has copied entries only to the restarted servers. The others get restart notes before their old notes
    // are resolved, so that `doctor` keeps waiting, and another client finishes the copying if this one can't.
    const unfilled = servers.all.filter(
      (each) => each.isReplicated && named.includes(each) && !restarted.includes(each),
    )
    const resyncs = unfilled.map(({ id }) => restartNoteFor(id, servers.time.now()))
    await this.#storeEverywhere(resyncs)
    await this.#storeEverywhere(notes.map((note) => createResolvedNote(note, servers.time.now())))
    for (const server of named) servers.deps.events.onError(missedChangesError(server))
    const fallbacks = servers.all.filter((each) => !named.includes(each) && servers.notes.wasFallback(each))
    if (named.length > 0 && fallbacks.length > 0) {
      // Give other clients time to learn that the replicas are repaired. Until then, they would distrust and remove any
      // entries moved there.
      await new Promise<void>((resolve) => void servers.deps.clock.setTimer(resolve, MAX_AGE))
      // The resync hands off its own servers' entries, and unlike this scan, it shows `repair()` its progress.
      const others = named.filter((each) => !unfilled.includes(each))
      if (others.length > 0) for (const server of fallbacks) await this.#handOffFrom(server, others)
    }
    if (resyncs.length > 0) await this.#run(resyncs, false)
  }

  #initialProgress(notes: readonly MissedWriteNote[]): Omit<Progress, 'walker' | 'at'> {
    const behind = this.#namedBy(notes.filter((note) => !isRestartNote(note)))
    const restarted = this.#namedBy(notes.filter(isRestartNote))
    const sources = this.servers.all.filter((server) => restarted.some((each) => each !== server))
    const restored = restarted.filter(({ restartCheck }) => restartCheck.hasAppendOnlyFile)
    return { notes, servers: [...new Set([...behind, ...sources, ...restored])].map(({ id }) => id), cursor: '0' }
  }

  /**
   * Starts the scan over if another client has just reported the same server restart, and otherwise returns `progress`.
   * That client may have invalidated everything copied so far, so a second full scan would be needed anyway.
   */
  #beginAgainIfRevised(progress: Progress): Omit<Progress, 'walker' | 'at'> {
    const revisionOf = (note: MissedWriteNote): MissedWriteNote | undefined =>
      this.servers.notes.restarts.find(
        ({ writer, at }) => writer === note.writer && at > note.at && at < note.at + SAME_RESTART,
      )
    // Don't start over if the scan also repairs missed writes. Reads distrust the affected server until the scan ends,
    // and a server that keeps restarting must not delay that.
    if (!progress.notes.every(isRestartNote) || !progress.notes.some(revisionOf) || this.#isClosing) return progress
    return this.#initialProgress(progress.notes.map((note) => revisionOf(note) ?? note))
  }

  #namedBy(notes: readonly MissedWriteNote[]): Server[] {
    return this.servers.all.filter(({ id }) => notes.some(({ servers }) => servers.includes(id)))
  }

  /**
   * Acquires or renews the lock on the repair scan by storing the progress under this client's ID. Returns `undefined`
   * if another client holds the lock.
   *
   * @param next - Returns the progress to store. It receives the stored progress if that scan can be resumed.
   * @param isLeaving - Releases the lock so that another client can resume immediately.
   */
  async #claim(
    next: (stored: Progress | undefined) => Omit<Progress, 'walker' | 'at'>,
    isLeaving = false,
  ): Promise<Progress | undefined> {
    const { all, time, deps } = this.servers
    let claimed: Progress | undefined
    const error = await changeDocument(all[0]!, repairProgressKey(deps.root), (content) => {
      const stored = progressIn(content)
      const at = time.now()
      const isTaken =
        stored !== undefined &&
        stored.walker !== time.clientId &&
        !this.#isOver(stored) &&
        at - stored.at < ABANDONED_AFTER
      // If the server has restarted, resuming from the stored `SCAN` cursor could skip stale keys. Restarts are only
      // detected with replication.
      const canContinue = stored !== undefined && stored.servers.length > 0 && all[0]!.isReplicated
      claimed = isTaken
        ? undefined
        : { ...next(canContinue ? stored : undefined), walker: time.clientId, at: isLeaving ? 0 : at }
      return claimed && { content: claimed, ttl: claimed.servers.length > 0 ? PROGRESS_TTL : ABANDONED_AFTER }
    })
    if (error !== undefined) throw error
    return claimed
  }

  /**
   * Whether a scan has finished and marked its servers as repaired, so that the next scan needn't wait for its lock to
   * expire.
   */
  #isOver({ servers, notes }: Progress): boolean {
    const { unsettled } = this.servers.notes
    const stands = ({ writer, at }: MissedWriteNote): boolean =>
      unsettled.some((each) => each.writer === writer && each.at === at)
    return servers.length === 0 && !notes.some(stands)
  }

  /**
   * Stores notes on all reachable servers, except where other notes cover them. A server merges its notes under new IDs
   * when it has too many, so if every client copied all of them, each copy would cause further merges and copies.
   */
  async #storeEverywhere(notes: readonly MissedWriteNote[]): Promise<void> {
    const { servers } = this
    const newestFirst = [...notes].sort((a, b) => b.until - a.until)
    const storeOn = async (server: Server): Promise<void> => {
      const stored = notes.filter((note) => servers.notes.isOn(server, note))
      for (const note of newestFirst.filter((each) => !stored.includes(each))) {
        if (stored.filter((other) => covers(other, note)).length >= ENOUGH_COVERING_NOTES) continue
        const error = servers.notes.isOn(server, note) ? undefined : await storeNote(server, note)
        if (error !== undefined) throw error
        stored.push(note)
      }
    }
    await Promise.all(servers.all.filter(({ isUp }) => isUp).map(storeOn))
  }

  /**
   * Scans and repairs one page of keys.
   *
   * @param isMostlyCopying - Whether most of its entries will probably have to be copied.
   */
  async #repairPage(progress: Progress, isMostlyCopying: boolean): Promise<RepairedPage> {
    const { servers } = this
    // With an outdated server list, the scan would remove entries from their new replicas.
    if (!servers.lists.isUsable) await servers.lists.whenUsable(this.#call().deadline)
    const [id, ...others] = progress.servers
    const server = servers.all.find((each) => each.id === id)
    if (server === undefined) return { next: { ...progress, servers: others, cursor: '0' }, count: 0 }
    const run = progress.cursor === '0' ? server.run : progress.run
    const page = { cursor: progress.cursor, pattern: this.#pattern, count: PAGE }
    const { next: cursor, keys } = await scanPage(servers, server, page, this.#call())
    const unchecked = await server.restartCheck.run()
    if (unchecked !== undefined) throw unchecked
    if (server.run !== run) return { next: { ...progress, cursor: '0' }, count: 0 }
    const named = this.#namedBy(progress.notes)
    const among = named.includes(server) ? servers.all : named
    // Comparing headers takes a command per key, which is wasted if the value must be copied anyway. But with three
    // replicas, each entry is scanned twice, and after a retry queue overflow, the server may lack only a few entries.
    const readsValues =
      isMostlyCopying && servers.deps.quorums.replicationFactor === 2 && progress.notes.every(isRestartNote)
    const entries = this.#entriesOwnedBy(among, keys)
    const copied = await this.#examineAll(server, entries, readsValues, this.#renewalOf(progress))
    return {
      next: { ...progress, servers: cursor === '0' ? others : progress.servers, cursor, run },
      count: keys.length,
      wasMostlyCopied: entries.length > 0 ? copied > entries.length / 2 : undefined,
    }
  }

  /**
   * Returns a function that renews the scan's lock partway through a page of keys, and throws if another client has
   * taken it. A page of large values can outlast the lock, so without renewals, clients would keep taking over the same
   * page.
   */
  #renewalOf(progress: Progress): () => Promise<void> {
    const { time, all } = this.servers
    let { at } = progress
    let renewals = 0
    return async () => {
      if (time.now() - at < RENEW_EVERY) return
      renewals++
      const renewed = await this.#claim(() => ({ ...progress, renewals }))
      if (renewed === undefined) throw all[0]!.catchingUp('reports that another client has taken over the repair scan')
      at = renewed.at
    }
  }

  /**
   * Scans a fallback server, and hands its entries back to the `named` servers, now that they're marked as repaired.
   * This is best effort, like the writes that it accepted.
   */
  async #handOffFrom(server: Server, named: readonly Server[]): Promise<void> {
    const { servers } = this
    for await (const keys of scanServer(servers, server, this.#pattern, this.#call)) {
      await this.#examineAll(server, this.#entriesOwnedBy(named, keys))
      await pauseAfter(servers, keys.length)
    }
  }

  /** Returns the entries among `keys` that have one of `servers` as a replica. */
  #entriesOwnedBy(servers: readonly Server[], keys: readonly string[]): ScannedEntry[] {
    const { deps, routing } = this.servers
    // Reads and writes are cheaper to batch if the entries of a namespace share one `KeySpace`.
    const spaces = new Map<string, KeySpace>()
    const entries: ScannedEntry[] = []
    for (const key of keys) {
      const parsed = parseKey(deps.root, key)
      if (parsed?.kind !== 'entry') continue
      const { name, path } = parsed
      const { owners } = routing.routeOf(name)
      if (!owners.some((owner) => servers.includes(owner))) continue
      if (!spaces.has(path)) spaces.set(path, spaceAt(deps.root, path))
      entries.push({ space: spaces.get(path)!, name, key })
    }
    return entries
  }

  /**
   * Examines and repairs one page of entries, reading values in batches of bounded size. Returns how many entries had
   * to be copied or moved.
   *
   * @param readsValues - Reads whole records from the start. Otherwise, headers are compared first, and a value is only
   *   read if it must be copied or moved.
   */
  async #examineAll(
    server: Server,
    entries: readonly ScannedEntry[],
    readsValues = false,
    beforeSlice?: () => Promise<void>,
  ): Promise<number> {
    const { servers } = this
    const isHeaderOnly = !readsValues
    const batches = isHeaderOnly ? [entries] : await splitForCopying(servers, entries, server)
    let copied = 0
    for (const batch of batches) {
      await beforeSlice?.()
      const call = this.#call()
      const examined = await Promise.all(batch.map((entry) => this.#examine(server, entry, isHeaderOnly, call)))
      const repairs = examined.filter((each) => each !== undefined)
      const transfers = repairs.filter((each) => each !== 'copied')
      for (const slice of await splitForCopying(servers, transfers, server)) {
        await beforeSlice?.()
        await Promise.all(slice.map((transfer) => transfer.run()))
      }
      copied += repairs.length
    }
    return copied
  }

  /**
   * Compares the copies of an entry that was found on `server`, removes the outdated ones, and restores the missing
   * ones. If that takes another read, returns a task for the caller to run.
   *
   * @throws CacheError if a replica doesn't respond or a removal fails, because an outdated value may then remain. Also
   *   throws if the entry can't be judged until a running client has delivered its writes.
   */
  async #examine(
    server: Server,
    { space, name, key }: ScannedEntry,
    isHeaderOnly: boolean,
    call: OperationContext,
  ): Promise<Transfer | 'copied' | undefined> {
    const { servers } = this
    const { owners } = servers.routing.routeOf(name)
    if (!owners.includes(server)) {
      if (servers.notes.wasFallback(server))
        return { key, run: () => handOffFromFallback(servers, server, space, name) }
      return { key, run: () => handOffFromFormerOwner(servers, server, space, name) }
    }
    const request = { space, name, key, isHeaderOnly, mustKnow: true, skipsRepair: true }
    const found = await readRecord(servers, request, call)
    const silent = owners.find((owner) => found.responseFrom(owner) === undefined)
    if (silent !== undefined) throw silent.catchingUp('did not respond while replicas were being compared')
    if (this.#mustAwaitDelivery(found, owners))
      throw server.catchingUp('lacks changes that a running process has not been able to deliver')
    if (found.record === undefined || (!found.record.isTombstone && found.record.rootLength !== space.rootLength))
      return undefined
    const outdated = found.responses.filter((each) => this.#isOutdated(each, found, space, key))
    for (const response of new Set([...outdated, ...this.#refutedCopies(found, space, key, owners)])) {
      const version = copyVersion(response.record!, VERSION_AT)
      const error = await (response.server as Server).store(() => buildHardDelete(key, version))
      if (error !== undefined) throw error
    }
    const { entry } = found
    if (entry === undefined) return undefined
    // Matching versions aren't enough. Records restored from a snapshot have outdated stamps, and stay unreadable until
    // they're rewritten.
    const stamping = servers.stampingKeys(space, key, entry)
    if (
      found.responses.every(
        (response) => hasSameVersion(response, entry) && !findLostMarker(response.record!, stamping, response),
      )
    )
      return undefined
    if (!entry.hasPayload) return { key, run: () => this.#restore(space, name, this.#call()) }
    // The record was read in full, so it can be copied without another read.
    await this.#restore(space, name, call, found)
    return 'copied'
  }

  /**
   * Whether to keep a possibly stale value until clients have delivered their missed writes. If every replica is
   * behind or awaits a resync, none can confirm the value, so it may be the only copy of an unchanged entry.
   */
  #mustAwaitDelivery(found: RedisLookup, owners: readonly Server[]): boolean {
    const { notes } = this.servers
    return isUndecided(notes, found, owners) && owners.every((owner) => notes.mayLackEntries(owner))
  }

  async #restore(space: KeySpace, name: string, call: OperationContext, found?: RedisLookup): Promise<void> {
    const error = await repairAllReplicas(this.servers, space, name, call, found)
    // Ignore persistent rejections, such as from a full server. Otherwise, the repair would never finish.
    if (isTransient(error)) throw error
  }

  #isOutdated(response: ServerResponse, found: RedisLookup, space: KeySpace, key: string): boolean {
    const { servers } = this
    if (response.record === undefined || isTombstone(response.record)) return false
    if (found.isPossiblyStale) return servers.notes.names(response.server)
    if (supportsRecord(response, found, key)) return false
    if (compareVersions(response.record, found.version, VERSION_AT) < 0) return true
    if (found.by === undefined || (found.state !== 'stale' && found.state !== 'invalidated')) return false
    const own = invalidationOf(found.version, servers.stampingKeys(space, key, found.record!), [response])
    // On a server that missed the invalidation, the value would still look fresh.
    if (own === undefined) return true
    if (found.state === 'stale') return false
    return own.staleSince !== undefined || !mayStopLoad(space, found, servers.time.now())
  }

  /**
   * Returns the restored copies of an entry that can never be confirmed. One that all replicas hold stays, because its
   * namespace may hold originals without having been flagged yet.
   */
  #refutedCopies(found: RedisLookup, space: KeySpace, key: string, owners: readonly Server[]): ServerResponse[] {
    if (found.state !== 'unvouched') return []
    const markers = this.servers.stampingKeys(space, key, found.record!)
    const isOnAll = isOnAllReplicas(key, found.record!, markers, beforeRestarts(found.responses, markers), owners)
    return isOnAll && !found.isPossiblyStale ? [] : found.responses.filter((each) => isRestored(each, markers))
  }

  get #pattern(): string {
    return new KeySpace(this.servers.deps.root).patternBelow
  }

  readonly #call = (): OperationContext => ({ ...askingAll(this.servers.backgroundCall()), maxWaitWhileDown: 0 })
}

function progressIn(content: unknown): Progress | undefined {
  const progress = content as Partial<Progress> | null | undefined
  if (!Array.isArray(progress?.servers) || typeof progress.cursor !== 'string') return undefined
  return { ...(progress as Progress), notes: notesIn(progress.notes) }
}

function stalledError(cause: CacheError): CacheError {
  const text = `a resync has failed ${STALLED_AFTER} times without making progress, so do not stop any server until repair() succeeds; if the network is too slow for your values, raise \`operationTimeout\` above ${BACKGROUND_TIMEOUT / 1000} seconds: ${cause.message}`
  return new CacheConnectionError(text, { code: 'CATCHING_UP', cause })
}

function missedChangesError({ id, isReplicated }: Server): CacheError {
  const removed = isReplicated ? 'that other replicas could not confirm' : 'that were older than those changes'
  const text = `${id} missed changes from a process that has exited; entries on this server ${removed} were removed`
  return new CacheConnectionError(text, { node: id, code: 'MISSED_CHANGES' })
}
