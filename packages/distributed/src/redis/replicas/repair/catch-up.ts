/**
 * The *catch-up* (anti-entropy) brings servers up to date when no running client will deliver what they have missed. It
 * settles abandoned notes; `../../format/note.ts` explains notes and their terms. One client at a time, the *walker*,
 * does the work:
 *
 * 1. It scans the servers that the notes name, and removes the values that the other servers do not confirm.
 * 2. It stores the receipts, which end the readers' distrust of those servers.
 * 3. It scans the other servers, and copies the entries that the named servers lack.
 *
 * For a restart note, copying is all there is to do. So the scan of the other servers is then part of step 1, and comes
 * before the receipt.
 *
 * Deleting the cache's marker on the named servers would be quicker. But another server would then hold the only copies
 * until the scan has ended, and a short-lived process never ends a scan: two brief outages in a row would empty the
 * cache. Short-lived processes are also why the progress is stored on the first server, where it serves as the walker's
 * *claim* to the work. A client that closes finishes its page of keys, and the next client continues there.
 */
import { LONG_AGO } from '@mtaio/core/engine'
import { CacheConnectionError, type CacheError } from '@mtaio/exceptions'
import { isTombstone, VERSION_AT } from '../../format/envelope.js'
import { KeySpace, parseKey, spaceAt } from '../../format/keys.js'
import {
  ABANDONED_AFTER,
  catchUpKeyOf,
  isRestartNote,
  type Note,
  notesIn,
  RENEW_EVERY,
  receiptFor,
} from '../../format/note.js'
import { firstUnvouched, holds, invalidationOf } from '../../format/verdict.js'
import { compareVersions, copyVersion } from '../../format/version.js'
import type { Call } from '../../server/call.js'
import { changeDocument } from '../../server/documents/documents.js'
import { storeNote } from '../../server/documents/store-note.js'
import type { Copy, RedisLookup } from '../../server/found.js'
import type { Replica } from '../../server/replica.js'
import { isTransient } from '../../transport/errors.js'
import { MAX_AGE } from '../notes/known-notes.js'
import { readRecord, restoreCopies } from '../reads/read.js'
import { removalOf } from '../removal.js'
import type { ReplicaSet } from '../replica-set.js'
import { leaveFormerOwner, leaveStandIn } from './repair.js'
import { slicesForHeads, slicesOf } from './slices.js'
import { pauseAfter, scanPage, scanServer } from './walk.js'

interface Progress {
  /** The writer ID of the client that's running the scan. */
  readonly walker: number
  /**
   * When the scanning client last renewed its claim on the scan, in ms since the epoch, or 0 if it has closed the
   * cache.
   */
  readonly at: number
  /** The notes that will be resolved when the scan completes. */
  readonly notes: readonly Note[]
  /** The IDs of the servers left to scan. `cursor` is the `SCAN` position on the first one. */
  readonly servers: readonly string[]
  readonly cursor: string
  /**
   * How many times the claim was renewed during this page of keys. This lets `repair()` see that a slow page is making
   * progress.
   */
  readonly renewals?: number
}

/** A repair that needs to read the key's value. It's deferred so that transfers can be batched by size. */
interface Transfer {
  readonly key: string
  run(): Promise<unknown>
}

/** The `COUNT` argument for each `SCAN`. */
const PAGE = 256
/** How long `close` waits for the current page of keys to finish, in ms. */
const CLOSING_TIME = 500
/** The minimum delay between catch-up attempts, in ms. */
const RETRY_AFTER = 2000
/**
 * If a restart note is revised within this many ms, it's treated as the same restart, and the scan starts over. A later
 * revision waits for the current scan to finish.
 */
const SAME_RESTART = 5000
/** How long an unfinished scan's progress is kept if no client resumes it, in ms. */
const PROGRESS_TTL = 3_600_000

export class CatchUp {
  #running: Promise<void> | undefined
  #isClosing = false
  /** When the last catch-up attempt ended, in ms on the monotonic clock. */
  #endedAt = LONG_AGO

  constructor(private readonly replicas: ReplicaSet) {}

  /**
   * Starts a background catch-up if a server has restarted, or has missed changes that their writer will no longer
   * deliver.
   */
  runIfNeeded(): void {
    const { notes, deps, all } = this.replicas
    const abandoned = [...notes.standing, ...notes.restarts].filter(({ isAbandoned }) => isAbandoned)
    if (abandoned.length === 0 || this.#running !== undefined || this.#isClosing) return
    if (deps.clock.now() < this.#endedAt + RETRY_AFTER) return
    // Wait until all servers have been polled, because one may show that the note was renewed or resolved.
    if (notes.isPolling || !all.every((server) => !server.isUp || notes.hasRead(server))) return
    // Failures are safe to ignore: the notes stay unresolved, so reads remain correct, and a later poll retries.
    this.#running = this.#run(abandoned)
      .catch(() => undefined)
      .then(() => {
        this.#running = undefined
        this.#endedAt = deps.clock.now()
      })
  }

  /** Prevents further catch-ups. If one is running, returns a promise that gives it `CLOSING_TIME` to end its page. */
  close(): Promise<void> | undefined {
    const { timers, deps } = this.replicas
    this.#isClosing = true
    return this.#running && timers.until(deps.clock.now() + CLOSING_TIME, this.#running, undefined)
  }

  async #run(abandoned: readonly Note[]): Promise<void> {
    const { replicas } = this
    // Also copy the notes to the servers that missed changes, so that readers still find them if the other servers
    // fail.
    await this.#storeEverywhere(abandoned)
    // A removed server may never come back, so it only blocks the notes that are about it.
    const ready = abandoned.filter((note) => this.#namedBy([note]).every(({ isUp }) => isUp))
    if (ready.length === 0 || !replicas.all.every(({ isUp }) => isUp)) return
    let progress = await this.#claim((stored) => stored ?? this.#initialProgress(ready))
    if (progress === undefined) return
    while (progress !== undefined && progress.servers.length > 0) {
      const { next, count } = await this.#walkPage(progress)
      const isLeaving = this.#isClosing && next.servers.length > 0
      progress = await this.#claim(() => this.#beginAgainIfRevised(next), isLeaving)
      if (isLeaving) return
      if (next.cursor !== '0') await pauseAfter(replicas, count)
    }
    if (progress === undefined) return
    const { notes } = progress
    const named = this.#namedBy(notes.filter((note) => !isRestartNote(note)))
    const restarted = this.#namedBy(notes.filter(isRestartNote))
    await this.#storeEverywhere(notes.map((note) => receiptFor(note, replicas.time.now())))
    for (const server of named) replicas.deps.events.onError(caughtUp(server))
    // The main scan above has already copied entries to the restarted servers.
    const unfilled = named.filter((server) => !restarted.includes(server))
    for (const server of replicas.all.filter((each) => !named.includes(each))) {
      // Always rescan a fallback server, because its entries can only move to their replicas after the notes are
      // resolved.
      const owners = replicas.notes.hasStoodIn(server) ? named : unfilled
      if (owners.length > 0) await this.#refillFrom(server, owners)
    }
  }

  #initialProgress(notes: readonly Note[]): Omit<Progress, 'walker' | 'at'> {
    const behind = this.#namedBy(notes.filter((note) => !isRestartNote(note)))
    const restarted = this.#namedBy(notes.filter(isRestartNote))
    const sources = this.replicas.all.filter((server) => restarted.some((each) => each !== server))
    return { notes, servers: [...new Set([...behind, ...sources])].map(({ id }) => id), cursor: '0' }
  }

  /**
   * Returns the progress of a new scan if a restart note has just been revised, and otherwise `progress`. Each client
   * that notices a restart revises the note, and may invalidate what was copied so far. A scan settles only the
   * revision that it began with, so finishing this scan would mean a second full one.
   */
  #beginAgainIfRevised(progress: Progress): Omit<Progress, 'walker' | 'at'> {
    const revisionOf = (note: Note): Note | undefined =>
      this.replicas.notes.restarts.find(
        ({ writer, at }) => writer === note.writer && at > note.at && at < note.at + SAME_RESTART,
      )
    // Finish the scan if any server missed writes: until then, reads distrust that server. A server that keeps
    // restarting must not delay that.
    if (!progress.notes.every(isRestartNote) || !progress.notes.some(revisionOf) || this.#isClosing) return progress
    return this.#initialProgress(progress.notes.map((note) => revisionOf(note) ?? note))
  }

  #namedBy(notes: readonly Note[]): Replica[] {
    return this.replicas.withFormer.filter(({ id }) => notes.some(({ servers }) => servers.includes(id)))
  }

  /**
   * Acquires or renews the claim on the scan by storing the progress under this client's ID. Returns `undefined` if
   * another client holds the claim.
   *
   * @param next - Returns the progress to store. It receives the stored progress if that scan can be resumed.
   * @param isLeaving - Releases the claim so that another client can resume immediately.
   */
  async #claim(
    next: (stored: Progress | undefined) => Omit<Progress, 'walker' | 'at'>,
    isLeaving = false,
  ): Promise<Progress | undefined> {
    const { all, time, deps } = this.replicas
    let claimed: Progress | undefined
    const error = await changeDocument(all[0]!, catchUpKeyOf(deps.root), (content) => {
      const stored = progressIn(content)
      const at = time.now()
      const isTaken =
        stored !== undefined &&
        stored.walker !== time.writer &&
        !this.#isOver(stored) &&
        at - stored.at < ABANDONED_AFTER
      // A SCAN cursor is meaningless after its server has restarted. Continuing is safe only if entries have copies,
      // because only then does the restart check invalidate all entries of that server.
      const canContinue = stored !== undefined && stored.servers.length > 0 && all[0]!.hasCopies
      claimed = isTaken
        ? undefined
        : { ...next(canContinue ? stored : undefined), walker: time.writer, at: isLeaving ? 0 : at }
      return claimed && { content: claimed, ttl: claimed.servers.length > 0 ? PROGRESS_TTL : ABANDONED_AFTER }
    })
    if (error !== undefined) throw error
    return claimed
  }

  /**
   * Whether a scan has finished and its notes are known to be resolved, so that the next scan needn't wait for the
   * claim to expire.
   */
  #isOver({ servers, notes }: Progress): boolean {
    const { unsettled } = this.replicas.notes
    const stands = ({ writer, at }: Note): boolean => unsettled.some((each) => each.writer === writer && each.at === at)
    return servers.length === 0 && !notes.some(stands)
  }

  async #storeEverywhere(notes: readonly Note[]): Promise<void> {
    const { replicas } = this
    const storeOn = async (server: Replica): Promise<void> => {
      for (const note of notes) {
        const error = replicas.notes.isOn(server, note) ? undefined : await storeNote(server, note)
        if (error !== undefined) throw error
      }
    }
    await Promise.all(replicas.all.filter(({ isUp }) => isUp).map(storeOn))
  }

  /** Scans and repairs one page of keys. Returns the new progress and the number of keys in the page. */
  async #walkPage(progress: Progress): Promise<{ readonly next: Progress; readonly count: number }> {
    const { replicas } = this
    const [id, ...others] = progress.servers
    const server = replicas.withFormer.find((each) => each.id === id)
    if (server === undefined) return { next: { ...progress, servers: others, cursor: '0' }, count: 0 }
    const page = { cursor: progress.cursor, pattern: this.#pattern, count: PAGE }
    const { next: cursor, keys } = await scanPage(replicas, server, page, this.#call())
    const named = this.#namedBy(progress.notes)
    const among = named.includes(server) ? replicas.all : named
    await this.#examineAll(server, keys, among, this.#renewalOf(progress))
    return { next: { ...progress, servers: cursor === '0' ? others : progress.servers, cursor }, count: keys.length }
  }

  /**
   * Returns a function that renews the claim within a page, and throws if another client has taken it. A page of large
   * values can outlast the claim, so without renewals clients would take that page from each other forever.
   */
  #renewalOf(progress: Progress): () => Promise<void> {
    const { time, all } = this.replicas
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
   * Scans `server` and copies to the `named` servers the entries that were written while they were unavailable. This is
   * a best-effort step that runs after the notes are resolved. Restarted servers are resynced earlier, by `#walkPage`.
   */
  async #refillFrom(server: Replica, named: readonly Replica[]): Promise<void> {
    const { replicas } = this
    if (replicas.notes.hasStoodIn(server)) {
      // Give other clients time to see that the notes are resolved. Until then, they would distrust and remove entries
      // that are moved to their replicas.
      await new Promise<void>((resolve) => void replicas.deps.clock.setTimer(resolve, MAX_AGE))
    } else if (!server.hasCopies) return
    for await (const keys of scanServer(replicas, server, this.#pattern, this.#call)) {
      await this.#examineAll(server, keys, named)
      await pauseAfter(replicas, keys.length)
    }
  }

  /**
   * Examines and repairs the keys of one page. The heads of the records (all but the value) are compared first, so that
   * only the values that must be copied or moved are read, in slices of a bounded size.
   */
  async #examineAll(
    server: Replica,
    keys: readonly string[],
    among: readonly Replica[],
    beforeSlice?: () => Promise<void>,
  ): Promise<void> {
    const { replicas } = this
    for (const heads of await slicesForHeads(replicas, server, keys, this.#call)) {
      const examined = await Promise.all(heads.map((key) => this.#examine(server, key, among)))
      const transfers = examined.filter((each) => each !== undefined)
      for (const slice of await slicesOf(replicas, transfers, ({ key }) => key, this.#call(), server)) {
        await beforeSlice?.()
        await Promise.all(slice.map((transfer) => transfer.run()))
      }
    }
  }

  /**
   * Compares the copies of a key that was found on `server`, and removes the outdated ones. Returns the work that is
   * left if the value has to be read.
   *
   * @param among - the key is skipped unless one of these servers owns it
   * @throws CacheError if an owner does not answer or a removal fails, so that an outdated value may remain
   */
  async #examine(server: Replica, key: string, among: readonly Replica[]): Promise<Transfer | undefined> {
    const { replicas } = this
    const { root } = replicas.deps
    const parsed = parseKey(root, key)
    if (parsed?.kind !== 'entry') return undefined
    const { name } = parsed
    const space = spaceAt(root, parsed.path)
    const { owners } = replicas.routing.routeOf(name)
    if (!owners.some((owner) => among.includes(owner))) return undefined
    if (!owners.includes(server)) {
      if (replicas.notes.hasStoodIn(server)) return { key, run: () => leaveStandIn(replicas, server, space, name) }
      // `server` is a former owner. Its copy must go now, because reads and `repair` would trust that copy once the
      // notes are settled.
      if (replicas.notes.names(server)) return { key, run: () => leaveFormerOwner(replicas, server, space, name) }
      return undefined
    }
    const request = { space, name, key, isHeadOnly: true, mustKnow: true, skipsRepair: true }
    const found = await readRecord(replicas, request, this.#call())
    const silent = owners.find((owner) => found.copyOn(owner) === undefined)
    if (silent !== undefined) throw silent.catchingUp('did not respond while replicas were being compared')
    if (found.record === undefined || (!found.record.isTombstone && found.record.owner !== space.owner))
      return undefined
    for (const copy of found.copies.filter((each) => this.#isOutdated(each, found, space, key))) {
      const version = copyVersion(copy.record!, VERSION_AT)
      const error = await (copy.server as Replica).store(() => removalOf(replicas, key, version))
      if (error !== undefined) throw error
    }
    const { entry } = found
    if (entry === undefined) return undefined
    // A server that has restarted from a snapshot holds records that its markers no longer show to be valid.
    const stamping = replicas.formats.current.stampingKeys(space, key, entry)
    if (found.copies.every((copy) => holds(copy, entry) && !firstUnvouched(copy.record!, stamping, copy)))
      return undefined
    if (!entry.hasPayload) return { key, run: () => this.#restore(space, name) }
    // The header read returned this short record in full, so it can be copied without another read.
    await this.#restore(space, name, found)
    return undefined
  }

  async #restore(space: KeySpace, name: string, found?: RedisLookup): Promise<void> {
    const error = await restoreCopies(this.replicas, space, name, this.#call(), found)
    // Ignore persistent rejections, such as from a full server. Otherwise, the catch-up would never finish.
    if (isTransient(error)) throw error
  }

  #isOutdated(copy: Copy, found: RedisLookup, space: KeySpace, key: string): boolean {
    const { replicas } = this
    if (copy.record === undefined || isTombstone(copy.record)) return false
    if (found.isDoubted) return replicas.notes.names(copy.server)
    if (compareVersions(copy.record, found.version, VERSION_AT) < 0) return true
    if (found.state !== 'stale' || found.by === undefined) return found.state === 'invalidated'
    // A stale value may stay on a server only if that server has the invalidation that made it stale.
    const ruling = replicas.formats.current.rulingKeys(space, key, found.record!)
    return invalidationOf(found.version, ruling, [copy]) === undefined
  }

  get #pattern(): string {
    return new KeySpace(this.replicas.deps.root).patternBelow
  }

  readonly #call = (): Call => {
    const call = this.replicas.call()
    const quorums = { ...call.quorums, read: call.quorums.copies, isStrict: false }
    return { ...call, quorums, maxWaitWhileDown: 0 }
  }
}

function progressIn(content: unknown): Progress | undefined {
  const progress = content as Partial<Progress> | null | undefined
  if (!Array.isArray(progress?.servers) || typeof progress.cursor !== 'string') return undefined
  return { ...(progress as Progress), notes: notesIn(progress.notes) }
}

function caughtUp({ id, hasCopies }: Replica): CacheError {
  const removed = hasCopies ? 'that other replicas could not confirm' : 'that were older than those changes'
  const text = `${id} missed changes from a process that has exited; entries on this server ${removed} were removed`
  return new CacheConnectionError(text, { node: id, code: 'MISSED_CHANGES' })
}
