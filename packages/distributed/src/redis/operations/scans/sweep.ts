/**
 * Reclaims the memory of invalidated records in the background. Correctness doesn't depend on it: reads already ignore
 * these records, and most of them expire automatically.
 *
 * A *sweep* scans a namespace on each server and removes invalid records. It also cleans up the *markers* of namespaces
 * and tags, which must live as long as their records. A marker without a TTL gets one if all of its remaining records
 * have a TTL. After a `clear`, long marker TTLs are shortened too. The markers are flagged before the scan, and any
 * write clears the flag, so those that new records need are left alone.
 *
 * Detecting that a namespace has lost its last non-expiring entry would take a scan. That isn't worthwhile for the
 * namespace's marker alone, so the marker may remain until the next `clear`.
 */

import { LONG_AGO } from '@mtaio/core/engine'
import type { Lifetime, StoredEntry } from '../../../store/cache-store.js'
import { keptUntil, MIN_TTL, NO_TAGS } from '../../format/envelope.js'
import { type KeySpace, parseKey, spaceAt, unusedKeyBeside } from '../../format/keys.js'
import { decodeMarker, INVALIDATION_TTL } from '../../format/marker.js'
import { Flag, markerOperation, Opcode } from '../../format/script-arguments.js'
import { makeVersion, timeOf, type Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildHardDelete, buildTombstoneWrite } from '../../per-server/record-writes.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import type { Write } from '../../per-server/write.js'
import { isRestored } from '../../replication/originals/confirmation.js'
import { isFlagged } from '../../replication/originals/flags.js'
import type { Sweeper } from '../../servers/servers.js'
import { readRecord } from '../reads/read-record.js'
import type { ServerSet } from '../server-set.js'
import { pauseAfter, readAll, scanPage, scanServer } from './scan.js'

/** The maximum number of namespaces queued for a sweep. Beyond that, the whole cache is swept instead. */
const MAX_WAITING = 1000
/**
 * The maximum number of namespace and tag markers that one sweep tracks, to bound memory use. The rest are left for a
 * follow-up sweep.
 */
const MAX_MARKERS = 200_000
/** The pause between sweeps: `times` multiplied by the previous sweep's duration, with a minimum of `least` ms. */
const REST = { times: 4, least: 1000 }
/**
 * The pause after a sweep for unused tag markers, as a multiple of the sweep's duration. It's long because such sweeps
 * free little memory: about 20 minutes after scanning 10,000 entries.
 */
const RELEASE_REST_TIMES = 500

/**
 * After clearing entries that will expire anyway, one `SCAN` samples `count` keys. A sweep follows only if the
 * namespace accounts for at least the fraction `minShare` of them, or the sample covered the whole server. Otherwise, a
 * full scan would free too little.
 */
const SAMPLE = { count: 2500, minShare: 0.01 }

/**
 * After a `clear`, markers with less than this many ms to live are left to expire, because shortening their TTL would
 * gain little.
 */
const SHORT_TTL = 3 * INVALIDATION_TTL

/** For how long after a write an abandoned attempt of it is assumed to be able to reach the server, in ms. */
const LATE_ATTEMPT_WINDOW = 10_000

export class InvalidatedRecordSweeper implements Sweeper {
  lastCount = 0
  readonly #waiting = new Map<string, KeySpace>()
  /**
   * Namespaces where a tagged, non-expiring entry was deleted or replaced, which may have left its tags' markers
   * unused.
   */
  readonly #released = new Map<string, KeySpace>()
  /** The earliest time to sweep the namespaces in `#released`, in ms on the monotonic clock. */
  #releasedDueAt = LONG_AGO
  /** Cleared namespaces. Any that aren't also in `#waiting` had only expiring entries, so sweeping them is optional. */
  readonly #cleared = new Map<string, KeySpace>()
  #isRunning = false

  constructor(private readonly servers: ServerSet) {}

  /**
   * Schedules a sweep of a namespace and its nested namespaces. Sweeps run one at a time, because each scans all of a
   * server's keys.
   */
  request(space: KeySpace): void {
    addBounded(this.#waiting, space)
    if (!this.#isRunning) void this.#run()
  }

  /**
   * Schedules a sweep of a cleared namespace. If all its entries will expire anyway, the sweep only runs on servers
   * where it frees enough memory to justify a scan.
   */
  requestAfterClear(space: KeySpace, mayLeaveImmortals: boolean): void {
    addBounded(this.#cleared, space)
    if (mayLeaveImmortals) this.request(space)
    else if (!this.#isRunning) void this.#run()
  }

  /**
   * Schedules a sweep if a tagged entry without a TTL is about to be deleted, or replaced by one that expires. Its
   * tags' markers have no TTL either, and might otherwise stay forever.
   */
  noteReplaced(space: KeySpace, old: StoredEntry | undefined, next?: Lifetime): void {
    if (old?.expiresAt !== Number.POSITIVE_INFINITY || next?.expiresAt === Number.POSITIVE_INFINITY) return
    if (old.tags.length === 0) return
    addBounded(this.#released, space)
    // Delay the sweep, because this write is still in flight and more are likely to follow.
    if (!this.#isRunning) void this.#run(REST.least)
  }

  async #run(delay = 0): Promise<void> {
    const { servers } = this
    const { clock } = servers.deps
    this.#isRunning = true
    if (delay > 0) await this.#rest(delay)
    while (this.#waiting.size + this.#released.size + this.#cleared.size > 0 && !servers.isClosed) {
      const began = clock.now()
      const sweepsReleased = this.#released.size > 0 && began >= this.#releasedDueAt
      if (sweepsReleased) {
        for (const [path, space] of this.#released) this.#waiting.set(path, space)
        this.#released.clear()
      }
      const spaces = [...this.#waiting.values()]
      const optional = [...this.#cleared.values()].filter(({ path }) => !this.#waiting.has(path))
      const cleared = new Set(this.#cleared.keys())
      this.#waiting.clear()
      this.#cleared.clear()
      for (const space of spaces) {
        for (const server of servers.all) {
          // Errors are safe to ignore: reads skip any remaining invalid records, and the next sweep finds them.
          if (server.isUp) await this.sweep(server, space, cleared.has(space.path)).catch(() => undefined)
        }
      }
      for (const space of optional) {
        for (const server of servers.all) {
          if (server.isUp) await this.#sweepIfWorthIt(server, space).catch(() => undefined)
        }
      }
      const took = clock.now() - began
      if (sweepsReleased) this.#releasedDueAt = clock.now() + RELEASE_REST_TIMES * took
      await this.#rest(Math.max(REST.least, REST.times * took))
    }
    this.#isRunning = false
  }

  /** Waits without keeping the process alive. */
  #rest(ms: number): Promise<void> {
    return new Promise((resolve) => void this.servers.deps.clock.setTimer(resolve, ms))
  }

  async #sweepIfWorthIt(server: Server, space: KeySpace): Promise<void> {
    const page = { cursor: '0', pattern: space.patternBelow, count: SAMPLE.count }
    const { next, keys } = await scanPage(this.servers, server, page, this.#call())
    const isSmallServer = next === '0'
    if (isSmallServer || keys.length >= SAMPLE.count * SAMPLE.minShare) await this.sweep(server, space, true)
  }

  /**
   * Sweeps a namespace on one server immediately.
   *
   * @throws CacheError if the server fails.
   */
  async sweep(server: Server, space: KeySpace, isCleared: boolean): Promise<void> {
    const { servers } = this
    const id = 1 + Math.floor(servers.deps.random() * 0xffff_ffff)
    const lastingFrom = isCleared ? servers.time.now() + SHORT_TTL : Number.POSITIVE_INFINITY
    const neededUntil = await this.#flagLasting(server, space, id, lastingFrom)
    let count = 0
    for await (const keys of scanServer(servers, server, space.patternBelow, this.#call)) {
      await Promise.all(keys.map((key) => this.#sweepRecord(server, key, neededUntil)))
      count += keys.length
      await pauseAfter(servers, keys.length)
      if (servers.isClosed) return
    }
    this.lastCount = count
    const unneeded = [...neededUntil].filter(([, until]) => until < Number.POSITIVE_INFINITY)
    for (let from = 0; from < unneeded.length; from += 256) {
      const end = ([marker, until]: [string, number]): Promise<unknown> => {
        const ttl = Math.max(0, Math.ceil(until - servers.time.now())) + INVALIDATION_TTL
        return server.store(() => sweepOperation(Opcode.endSweep, space, marker, id, ttl))
      }
      await Promise.all(unneeded.slice(from, from + 256).map(end))
      await pauseAfter(servers, 256)
    }
    if (neededUntil.size < MAX_MARKERS) return
    // This sweep hit `MAX_MARKERS`. Another one only helps if this one shortened some markers' TTLs, or it would pick
    // the same markers again.
    if (isCleared && unneeded.some(([, until]) => until === 0)) this.requestAfterClear(space, true)
    else if (unneeded.length > 0) this.request(space)
  }

  /**
   * Flags and returns the markers that expire at or after `time`. Any write clears the flag, which tells the sweep that
   * the key is still in use.
   */
  async #flagLasting(server: Server, space: KeySpace, id: number, time: number): Promise<Map<string, number>> {
    const { servers } = this
    const flagged = new Map<string, number>()
    for await (const keys of scanServer(servers, server, space.markerPattern, this.#call)) {
      const own = keys.filter((key) => space.ownsMarker(key))
      const values = await readAll(servers, server, own, this.#call())
      const lasting = own.filter((key) => (decodeMarker(values.get(key)!)?.keptUntil ?? 0) >= time)
      const begin = (key: string): Write => ({
        ...sweepOperation(Opcode.beginSweep, space, key, id, 0),
        flags: Flag.ANY_TTL,
      })
      await Promise.all(lasting.map((key) => server.store(() => begin(key))))
      for (const key of lasting) flagged.set(key, 0)
      await pauseAfter(servers, own.length)
      if (servers.isClosed || flagged.size >= MAX_MARKERS) break
    }
    return flagged
  }

  /**
   * Removes a record if it's invalid. Otherwise, updates `neededUntil` so that its namespace and tag markers are kept
   * as long as the record.
   */
  async #sweepRecord(server: Server, key: string, neededUntil: Map<string, number>): Promise<void> {
    const { servers } = this
    const read = await this.#read(server, key)
    if (read === undefined) return
    const { space } = read
    const { record, state, responses } = read.found
    if (record === undefined || record.isTombstone || record.rootLength !== space.rootLength) return
    const markers = servers.stampingKeys(space, key, record)
    // Only a read of all replicas can tell whether a restored record is valid.
    const awaitsResync = isFlagged(space, responses) && isRestored(responses[0]!, markers)
    const isInvalid = state === 'invalidated' || (state === 'unvouched' && !awaitsResync)
    if (isInvalid && this.#isEvidence(record.version)) this.request(space)
    else if (isInvalid && servers.all.length > 1 && mayStopLoad(space, read.found, servers.time.now())) {
      // The record stays, because a tombstone could hide another replica's valid copy. Only come back if it has no TTL,
      // or a steady flow of invalidations would keep the sweeps going.
      if (record.expiresAt === Number.POSITIVE_INFINITY) this.request(space)
    } else if (isInvalid) {
      await server.store(() => this.#removalOf(space, key, read.found))
      return
    }
    for (const marker of markers) {
      const until = neededUntil.get(marker)
      if (until !== undefined) neededUntil.set(marker, Math.max(until, keptUntil(record)))
    }
  }

  /**
   * Builds the write that removes an invalid record. A recent one may leave a brief tombstone, which has the record's
   * version, so loads that have read the record still succeed.
   */
  #removalOf(space: KeySpace, key: string, found: RedisLookup): Write {
    const { servers } = this
    const { version } = found
    const ttl = Math.ceil(timeOf(version) + this.#neededFor(space, found) - servers.time.now())
    if (ttl <= 0) return buildHardDelete(key, version)
    return { ...buildTombstoneWrite(key, version, version), ttl }
  }

  /** Returns how long after its write an invalid record must leave a trace, in ms. */
  #neededFor(space: KeySpace, found: RedisLookup): number {
    const { time, slotStrategy } = this.servers
    if (mayStopLoad(space, found, time.now())) return MIN_TTL
    // In a Redis Cluster, `clear` only deletes markers, so the record is all that stops a late attempt of its own write
    // from creating a new marker and restoring the value.
    return found.state === 'unvouched' && slotStrategy.kind === 'slotted'
      ? LATE_ATTEMPT_WINDOW
      : Number.NEGATIVE_INFINITY
  }

  /**
   * Whether an invalid record must be kept for now. Shortly after another server has missed changes, this record may be
   * all that stops reads from returning that server's older value.
   */
  #isEvidence(version: Version): boolean {
    const { notes, notePublisher, time } = this.servers
    const standing = notePublisher.standing === undefined ? notes.standing : [...notes.standing, notePublisher.standing]
    return standing.some(({ since }) => time.now() < Math.max(since, timeOf(version)) + MIN_TTL)
  }

  /** Reads an entry's header from one server. Returns `undefined` if the key isn't an entry key. */
  async #read(server: Server, key: string): Promise<{ space: KeySpace; found: RedisLookup } | undefined> {
    const { servers } = this
    const parsed = parseKey(servers.deps.root, key)
    if (parsed?.kind !== 'entry') return undefined
    const space = spaceAt(servers.deps.root, parsed.path)
    const request = { space, name: parsed.name, key, isHeaderOnly: true, mustKnow: true, from: server }
    return { space, found: await readRecord(servers, request, this.#call()) }
  }

  readonly #call = (): OperationContext => this.servers.backgroundCall()
}

/**
 * Whether a record that a tag has invalidated is recent enough to overlap a load. If that load lacks the tag, it has no
 * other sign of this write. A slower load rereads its key instead (`../../store/loads/slow-loads.ts`).
 */
export function mayStopLoad(space: KeySpace, { by, version }: RedisLookup, now: number): boolean {
  return by !== undefined && space.isTagMarker(by) && now < timeOf(version) + MIN_TTL
}

/** Queues a namespace for a sweep. If the queue is full, replaces its contents with one sweep of the whole cache. */
function addBounded(waiting: Map<string, KeySpace>, space: KeySpace): void {
  const isFull = waiting.size >= MAX_WAITING
  if (isFull) waiting.clear()
  const swept = isFull ? spaceAt(space.root, '') : space
  waiting.set(swept.path, swept)
}

function sweepOperation(action: Opcode, space: KeySpace, marker: string, id: number, ttl: number): Write {
  const isTag = space.isTagMarker(marker)
  const markers = { spaces: isTag ? NO_TAGS : [marker], tags: isTag ? [marker] : NO_TAGS, watched: NO_TAGS }
  return markerOperation(action, unusedKeyBeside(marker), makeVersion(0, 0, id), markers, ttl)
}
