/**
 * Stores the entries of one namespace as records. It chooses the version of each change, and the version that the
 * change expects to replace.
 */

import type {
  Counter,
  FillResult,
  Invalidation,
  InvalidationProgress,
  Lifetime,
  ReadOptions,
  StoreCall,
  StoredEntry,
  StoreNamespace,
} from '../../store/cache-store.js'
import type { KeyReport, ReportOptions } from '../../store/key-report.js'
import { DELETION, encodeRecord, NO_TAGS } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { INVALIDATION_TTL } from '../format/marker.js'
import { Action, Flag } from '../format/plan.js'
import { compareVersions, newest, successorOf, type Version, versionAt } from '../format/version.js'
import { decide } from '../replicas/decision.js'
import { compareCopies } from '../replicas/read.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { scan } from '../replicas/walk.js'
import { compareInBackground, type WriteResult, writeRecord } from '../replicas/write.js'
import type { Call } from '../server/call.js'
import { Fence } from '../server/fence.js'
import type { Found } from '../server/found.js'
import type { PendingChange } from '../server/pending.js'
import { commit } from './commit.js'
import { callOf, nextStepOf, type RedisContext } from './context.js'
import { clear, invalidateTags } from './invalidation.js'
import { reportOnKey } from './key-report.js'
import { takeLease } from './lease.js'
import { queueDeletion } from './outage-queue.js'
import { deleteByPrefix } from './prefix-deletion.js'
import { hasChanged, readEntry } from './reads.js'
import { spreadDecided, writeOf } from './writes.js'

const HEAD_ONLY: ReadOptions = { withValue: false, purpose: 'look' }
/** A sweep for abandoned markers follows after at least this many writes of tagged entries without a TTL. */
const MIN_WRITES_PER_SWEEP = 10_000

export class RedisNamespace implements StoreNamespace<Found> {
  readonly #replicas: ReplicaSet
  #immortalWrites = 0

  constructor(
    private readonly context: RedisContext,
    readonly space: KeySpace,
  ) {
    this.#replicas = context.replicas
  }

  read(name: string, options: ReadOptions, call: StoreCall): Promise<Found> {
    return readEntry(this.context, this.space, name, options, callOf(this.#replicas, call))
  }

  hasChanged(name: string, earlier: Found, later: Found): boolean {
    return hasChanged(this.#replicas, this.space, name, earlier, later)
  }

  async write(name: string, entry: StoredEntry, storeCall: StoreCall): Promise<void> {
    const replicas = this.#replicas
    const call = callOf(replicas, storeCall)
    const key = this.space.keyOf(name)
    const change = replicas.pending.begin(key, 'write')
    try {
      const version = replicas.time.nextVersion()
      const clears = replicas.layout.beforeWrite(this.space, call)
      if (clears !== undefined) await clears
      change.isQueued = replicas.layout.isSentAtOnce(entry.tags)
      this.#noteWrite(key, entry)
      await this.#overwrite(name, key, entry, version, change, call)
      change.end(true)
    } catch (error) {
      // The caller has replaced the value at its source, so the old value must not survive the outage.
      queueDeletion(replicas, this.space, name, change, error)
      throw error
    }
  }

  async fill(name: string, entry: StoredEntry, found: Found, storeCall: StoreCall): Promise<FillResult> {
    const replicas = this.#replicas
    const { space } = this
    // Deletions since the read may be forgotten after that TTL. If the format has changed, they are in keys that the
    // read has not seen.
    if (replicas.time.now() - found.at >= INVALIDATION_TTL || replicas.formats.hasChangedSince(found.at))
      return 'changed'
    const call = callOf(replicas, storeCall)
    const key = space.keyOf(name)
    const watched = found.entry?.tags.filter((tag) => !entry.tags.includes(tag)) ?? NO_TAGS
    const conditions = { expected: found.version, fence: new Fence(found, space, name, replicas.known, call.deadline) }
    const make = (version: Version) => writeOf(replicas, space, key, entry, version, conditions, watched)
    const change = replicas.pending.of(key) === undefined ? replicas.pending.begin(key, 'update') : undefined
    const version = this.#versionAfter(found, key, [...entry.tags, ...watched])
    this.#noteWrite(key, entry)
    try {
      const request = { kind: 'fill', space, name, version, make, change, isNew: !found.isLive } as const
      const { kind } = await writeRecord(replicas, request, call)
      // A replica that was not read may have something newer.
      if (kind === 'changed' && replicas.deps.quorums.copies > 1) compareInBackground(replicas, space, name)
      return kind
    } finally {
      change?.end(false)
    }
  }

  remove(name: string, call: StoreCall): Promise<boolean> {
    return this.#remove(name, callOf(this.#replicas, call), () => true)
  }

  /**
   * Deletes an entry. It reads first, so that the result is right even if the write has to be repeated.
   *
   * @param isWanted - decides whether what was found needs a tombstone
   */
  async #remove(name: string, call: Call, isWanted: (found: Found) => boolean): Promise<boolean> {
    const replicas = this.#replicas
    const { space, context } = this
    const key = space.keyOf(name)
    // Without the servers' time, a version could be wrong by hours.
    const ready = replicas.readiness.wait(call)
    const half = { ...call, deadline: (call.deadline + replicas.deps.clock.now()) / 2 }
    const reading =
      ready?.then(() => readEntry(context, space, name, HEAD_ONLY, half)) ??
      readEntry(context, space, name, HEAD_ONLY, half)
    const change = replicas.pending.begin(key, 'write')
    try {
      let version = ready === undefined ? replicas.time.nextVersion() : undefined
      const found = await reading.catch(async (error: unknown) => {
        await ready
        // The key is deleted even though the read has failed.
        await this.#overwrite(name, key, DELETION, version ?? replicas.time.nextVersion(), change, call)
        change.end(true)
        throw error
      })
      let wasThere = found.isLive || found.error !== undefined
      if (version === undefined || (compareVersions(version, found.version) <= 0 && change.next === undefined)) {
        version = replicas.time.nextVersion()
      }
      if (isWanted(found)) {
        const isFirst = found.isLive && change.next === undefined
        if (isFirst) wasThere = await this.#deleteFirst(name, found, version, change, call)
        else await this.#overwrite(name, key, DELETION, version, change, call)
        if (found.entry?.expiresAt === Number.POSITIVE_INFINITY && found.entry.tags.length > 0)
          context.sweeper.request(space)
      }
      change.end(true)
      return wasThere
    } catch (error) {
      if (change.isOpen) queueDeletion(replicas, space, name, change, error)
      throw error
    }
  }

  /** Deletes a live entry, and returns `false` if another client has done so first. */
  async #deleteFirst(
    name: string,
    found: Found,
    version: Version,
    change: PendingChange,
    call: Call,
  ): Promise<boolean> {
    const replicas = this.#replicas
    const { space } = this
    const key = space.keyOf(name)
    const make = () => writeOf(replicas, space, key, DELETION, version, { expected: found.version })
    const { kind } = await writeRecord(replicas, { kind: 'change', space, name, version, make, change }, call)
    if (kind === 'stored' && !change.mustRenew) return true
    const now = kind === 'stored' ? undefined : await compareCopies(replicas, space, name, call)
    if (change.renew()) await this.#overwrite(name, key, DELETION, replicas.time.nextVersion(), change, call)
    return now?.state !== 'deleted' || compareVersions(now.version, version) === 0
  }

  #overwrite(
    name: string,
    key: string,
    entry: StoredEntry,
    version: Version,
    change: PendingChange,
    call: Call,
  ): Promise<WriteResult> {
    const replicas = this.#replicas
    const { space } = this
    const make = (drawn: Version) => writeOf(replicas, space, key, entry, drawn, REPLACES_ANYWAY)
    return writeRecord(replicas, { kind: 'set', space, name, version, make, change }, call)
  }

  async replace(name: string, entry: StoredEntry | undefined, found: Found, storeCall: StoreCall): Promise<boolean> {
    const replicas = this.#replicas
    const { space } = this
    const call = callOf(replicas, storeCall)
    const key = space.keyOf(name)
    // An entry that is derived from a value must not replace later writes, nor outlive the invalidation of that value.
    const isDerived = entry !== undefined && found.isLive
    const after = this.#versionAfter(found, key, entry?.tags ?? NO_TAGS)
    replicas.time.observe(after)
    const version = isDerived ? after : replicas.time.nextVersion()
    const fence = isDerived ? new Fence(found, space, name, replicas.known, call.deadline) : undefined
    const write = writeOf(replicas, space, key, entry ?? DELETION, version, { expected: found.version, fence })
    if (entry !== undefined) this.#noteWrite(key, entry)
    const [conflict] = (await decide(replicas, { place: name, writes: [write] }, call)) ?? []
    if (conflict === undefined) await spreadDecided(replicas, space, name, write, call)
    else if ('version' in conflict) replicas.time.observe(conflict.version)
    // The replica that decides may have a newer record than the one that was read.
    if (conflict?.kind === 'newer' && replicas.deps.quorums.copies > 1) await compareCopies(replicas, space, name, call)
    return conflict === undefined
  }

  async touch(name: string, lifetime: Lifetime, found: Found, storeCall: StoreCall): Promise<boolean> {
    const replicas = this.#replicas
    const { space } = this
    const call = callOf(replicas, storeCall)
    const key = space.keyOf(name)
    const record = found.entry!
    const entry = { ...record, ...lifetime }
    const isPatch = replicas.formats.current.canPatch(record)
    if (!isPatch && !record.hasPayload) return false
    const expected = found.version
    const fence = isPatch ? undefined : new Fence(found, space, name, replicas.known, call.deadline)
    const make = (version: Version) => {
      if (!isPatch) return writeOf(replicas, space, key, entry, version, { expected, fence })
      const envelope = encodeRecord(entry, version, space.placeOf(key), record)
      const markers = replicas.formats.current.markersForCopy(space, key, record)
      return { action: Action.patch, key, envelope, ttl: replicas.ttlOf(entry), markers, expected }
    }
    const version = successorOf(expected, replicas.deps.random())
    const { kind, isPartial } = await writeRecord(replicas, { kind: 'change', space, name, version, make }, call)
    if (kind !== 'stored' || !isPartial) return kind === 'stored'
    // A replica lacks the record to patch, so read repair copies the whole record from another replica.
    return compareVersions((await compareCopies(replicas, space, name, call)).version, version) === 0
  }

  async increment(name: string, by: number, expiresAt: number, storeCall: StoreCall): Promise<Counter | undefined> {
    const replicas = this.#replicas
    const { space } = this
    const call = callOf(replicas, storeCall)
    const key = space.keyOf(name)
    const earlier = replicas.pending.of(key)
    const change = replicas.pending.begin(key, 'update')
    try {
      const mustWait = earlier !== undefined && !earlier.isQueued
      if (mustWait) await replicas.timers.until(call.deadline, earlier.ended(), undefined)
      change.isQueued = true
      return await this.context.counters.increment({ space, name, key, by, expiresAt }, call)
    } finally {
      change.end(false)
    }
  }

  commit(
    reads: ReadonlyMap<string, Found>,
    writes: ReadonlyMap<string, StoredEntry | undefined>,
    call: StoreCall,
  ): Promise<readonly string[] | undefined> {
    return commit(this.context, this.space, reads, writes, callOf(this.#replicas, call))
  }

  invalidate(invalidation: Invalidation, call: StoreCall, progress?: InvalidationProgress): Promise<void> {
    const { context, space } = this
    if (invalidation.kind === 'clear') return clear(context, space, call)
    if (invalidation.kind !== 'prefix') {
      return invalidateTags(context, space, invalidation.tags, invalidation.kind === 'expire-tags', call)
    }
    // Keys that hold no value need no tombstone: the log of prefixes keeps loads out.
    const isOurs = ({ record, error }: Found): boolean =>
      error !== undefined || (record !== undefined && !record.isTombstone && record.owner === space.owner)
    return deleteByPrefix(context, space, invalidation.prefix, call, progress, async (name, step) => {
      if (await this.#remove(name, step, isOurs)) invalidation.onDeleted(name)
    })
  }

  async *scan(prefix: string, call: StoreCall): AsyncGenerator<readonly string[]> {
    const replicas = this.#replicas
    await replicas.readiness.wait(nextStepOf(replicas, call))
    for (const replica of replicas.all) replica.flushWrites()
    for await (const { keys } of scan(replicas, this.space.patternOf(prefix), () => nextStepOf(replicas, call))) {
      yield keys.flatMap((key) => this.space.nameOf(key) ?? [])
    }
  }

  lease(name: string, ttl: number, call: StoreCall): Promise<(() => Promise<void>) | undefined> {
    return takeLease(this.#replicas, this.space, name, ttl, callOf(this.#replicas, call))
  }

  explain(name: string, options: ReportOptions, call: StoreCall): Promise<KeyReport<StoredEntry>> {
    return reportOnKey(this.#replicas, this.space, name, options, callOf(this.#replicas, call))
  }

  /**
   * Returns a version just past all that a read has seen of a key and its markers, so that any later change wins over
   * it.
   */
  #versionAfter(found: Found, key: string, tags: readonly string[]): Version {
    const replicas = this.#replicas
    const format = replicas.formats.current
    const shared = format.keysToRead(this.space, key)
    let seen = found.version
    for (const marker of tags.length === 0 ? shared : [...shared, ...format.tagKeysToRead(this.space, tags)]) {
      for (const copy of found.copies) {
        const { invalidated = 0, writer = 0 } = copy.marker(marker) ?? {}
        if (invalidated > 0) seen = newest(seen, versionAt(invalidated, writer))!
      }
    }
    return successorOf(seen, replicas.deps.random())
  }

  #noteWrite(key: string, { tags, expiresAt }: StoredEntry): void {
    const { lastSeenTags, sweeper } = this.context
    lastSeenTags.note(key, tags)
    if (tags.length === 0 || expiresAt !== Number.POSITIVE_INFINITY) return
    // The replaced entry may have had other tags, whose markers never expire. A sweep costs no more than the writes
    // since the last one.
    if (++this.#immortalWrites < Math.max(MIN_WRITES_PER_SWEEP, 2 * sweeper.lastCount)) return
    this.#immortalWrites = 0
    sweeper.request(this.space)
  }
}

const REPLACES_ANYWAY = { flags: Flag.REPLACES_ANYWAY }
