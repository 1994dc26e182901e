/** The entries of one namespace as records on the nodes: which version each change gets, and what it expects to find. */

import type {
  Counter,
  FillResult,
  Invalidation,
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
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import { scan } from '../replicas/walk.js'
import { compareInBackground, type WriteResult, writeRecord } from '../replicas/write.js'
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
/** So many entries without a TTL and with tags are written at least before a sweep looks for markers that they have left behind. */
const SWEEP_AFTER = 10_000

export class RedisNamespace implements StoreNamespace<Found> {
  readonly #set: ReplicaSet
  #immortalWrites = 0

  constructor(
    private readonly context: RedisContext,
    readonly space: KeySpace,
  ) {
    this.#set = context.set
  }

  read(name: string, options: ReadOptions, call: StoreCall): Promise<Found> {
    return readEntry(this.context, this.space, name, options, callOf(this.#set, call))
  }

  hasChanged(name: string, earlier: Found, later: Found): boolean {
    return hasChanged(this.#set, this.space, name, earlier, later)
  }

  async write(name: string, entry: StoredEntry, storeCall: StoreCall): Promise<void> {
    const set = this.#set
    const call = callOf(set, storeCall)
    const key = this.space.keyOf(name)
    const change = set.pending.begin(key, 'write')
    try {
      const version = set.time.nextVersion()
      const clears = set.pending.hasInvalidations && set.layout.isSlotted ? this.#clearsUnderWay() : undefined
      if (clears !== undefined) await set.until(call.deadline, clears, undefined)
      change.isQueued = !set.layout.isSlotted || entry.tags.length === 0
      this.#noteWrite(key, entry)
      await this.#overwrite(name, key, entry, version, change, call)
      change.end(true)
    } catch (error) {
      // The caller has replaced the value at its source.
      queueDeletion(set, this.space, name, change, error)
      throw error
    }
  }

  async fill(name: string, entry: StoredEntry, found: Found, storeCall: StoreCall): Promise<FillResult> {
    const set = this.#set
    const { space } = this
    // After that long, deletions since the read may be forgotten. In another format they are in other keys.
    if (set.time.now() - found.at >= INVALIDATION_TTL || set.formats.hasChangedSince(found.at)) return 'changed'
    const call = callOf(set, storeCall)
    const key = space.keyOf(name)
    const watched = found.entry?.tags.filter((tag) => !entry.tags.includes(tag)) ?? NO_TAGS
    const conditions = { expected: found.version, fence: new Fence(found, space, name, set.known, call.deadline) }
    const make = (version: Version) => writeOf(set, space, key, entry, version, conditions, watched)
    const change = set.pending.of(key) === undefined ? set.pending.begin(key, 'update') : undefined
    const version = this.#versionAfter(found, key, [...entry.tags, ...watched])
    this.#noteWrite(key, entry)
    try {
      const request = { kind: 'fill', space, name, version, make, change, isNew: !found.isLive } as const
      const { kind } = await writeRecord(set, request, call)
      // A replica that was not read may have something newer.
      if (kind === 'changed' && set.parts.quorums.copies > 1) compareInBackground(set, space, name)
      return kind
    } finally {
      change?.end(false)
    }
  }

  remove(name: string, call: StoreCall): Promise<boolean> {
    return this.#remove(name, callOf(this.#set, call), () => true)
  }

  /**
   * Reads first, so that the answer is right also where the write has to be repeated.
   *
   * @param isWanted - whether to write a tombstone for what was found
   */
  async #remove(name: string, call: Call, isWanted: (found: Found) => boolean): Promise<boolean> {
    const set = this.#set
    const { space, context } = this
    const key = space.keyOf(name)
    // Without the time of the nodes, a version could be wrong by hours.
    const ready = set.ready(call)
    const half = { ...call, deadline: (call.deadline + set.parts.clock.now()) / 2 }
    const reading =
      ready?.then(() => readEntry(context, space, name, HEAD_ONLY, half)) ??
      readEntry(context, space, name, HEAD_ONLY, half)
    const change = set.pending.begin(key, 'write')
    try {
      let version = ready === undefined ? set.time.nextVersion() : undefined
      const found = await reading.catch(async (error: unknown) => {
        await ready
        // The key has to go all the same.
        await this.#overwrite(name, key, DELETION, version ?? set.time.nextVersion(), change, call)
        change.end(true)
        throw error
      })
      let wasThere = found.isLive || found.error !== undefined
      if (version === undefined || (compareVersions(version, found.version) <= 0 && change.next === undefined)) {
        version = set.time.nextVersion()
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
      if (change.isOpen) queueDeletion(set, space, name, change, error)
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
    const set = this.#set
    const { space } = this
    const key = space.keyOf(name)
    const make = () => writeOf(set, space, key, DELETION, version, { expected: found.version })
    const { kind } = await writeRecord(set, { kind: 'change', space, name, version, make, change }, call)
    if (kind === 'stored' && !change.mustRenew) return true
    const now = kind === 'stored' ? undefined : await compareCopies(set, space, name, call)
    if (change.renew()) await this.#overwrite(name, key, DELETION, set.time.nextVersion(), change, call)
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
    const set = this.#set
    const { space } = this
    const make = (drawn: Version) => writeOf(set, space, key, entry, drawn, REPLACES_ANYWAY)
    return writeRecord(set, { kind: 'set', space, name, version, make, change }, call)
  }

  async replace(name: string, entry: StoredEntry | undefined, found: Found, storeCall: StoreCall): Promise<boolean> {
    const set = this.#set
    const { space } = this
    const call = callOf(set, storeCall)
    const key = space.keyOf(name)
    // What is derived from a value must not replace writes that were made since it was read, nor outlive its invalidation.
    const isDerived = entry !== undefined && found.isLive
    const after = this.#versionAfter(found, key, entry?.tags ?? NO_TAGS)
    set.time.observe(after)
    const version = isDerived ? after : set.time.nextVersion()
    const fence = isDerived ? new Fence(found, space, name, set.known, call.deadline) : undefined
    const write = writeOf(set, space, key, entry ?? DELETION, version, { expected: found.version, fence })
    if (entry !== undefined) this.#noteWrite(key, entry)
    const [conflict] = (await decide(set, { place: name, writes: [write] }, call)) ?? []
    if (conflict === undefined) await spreadDecided(set, space, name, write, call)
    else if ('version' in conflict) set.time.observe(conflict.version)
    // The replica that decides may know better than the one that was read.
    if (conflict?.kind === 'newer' && set.parts.quorums.copies > 1) await compareCopies(set, space, name, call)
    return conflict === undefined
  }

  async touch(name: string, lifetime: Lifetime, found: Found, storeCall: StoreCall): Promise<boolean> {
    const set = this.#set
    const { space } = this
    const call = callOf(set, storeCall)
    const key = space.keyOf(name)
    const record = found.entry!
    const entry = { ...record, ...lifetime }
    const isPatch = set.formats.current.canPatch(record)
    if (!isPatch && !record.hasPayload) return false
    const expected = found.version
    const fence = isPatch ? undefined : new Fence(found, space, name, set.known, call.deadline)
    const make = (version: Version) => {
      if (!isPatch) return writeOf(set, space, key, entry, version, { expected, fence })
      const envelope = encodeRecord(entry, version, space.placeOf(key), record)
      const markers = set.formats.current.markersForCopy(space, key, record)
      return { action: Action.patch, key, envelope, ttl: set.ttlOf(entry), markers, expected }
    }
    const version = successorOf(expected, set.parts.random())
    const { kind, isPartial } = await writeRecord(set, { kind: 'change', space, name, version, make }, call)
    if (kind !== 'stored' || !isPartial) return kind === 'stored'
    // A replica lacks the record. It gets the whole one from another, if there is one.
    return compareVersions((await compareCopies(set, space, name, call)).version, version) === 0
  }

  async increment(name: string, by: number, expiresAt: number, storeCall: StoreCall): Promise<Counter | undefined> {
    const set = this.#set
    const { space } = this
    const call = callOf(set, storeCall)
    const key = space.keyOf(name)
    const earlier = set.pending.of(key)
    const change = set.pending.begin(key, 'update')
    try {
      const isHeldUp = earlier !== undefined && !earlier.isQueued
      if (isHeldUp) await set.until(call.deadline, earlier.ended(), undefined)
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
    return commit(this.context, this.space, reads, writes, callOf(this.#set, call))
  }

  invalidate(invalidation: Invalidation, call: StoreCall): Promise<void> {
    const { context, space } = this
    if (invalidation.kind === 'clear') return clear(context, space, call)
    if (invalidation.kind !== 'prefix') {
      return invalidateTags(context, space, invalidation.tags, invalidation.kind === 'expire-tags', call)
    }
    // Keys that hold no value need no tombstone: the log of prefixes keeps loads out.
    const isOurs = ({ record, error }: Found): boolean =>
      error !== undefined || (record !== undefined && !record.isTombstone && record.owner === space.owner)
    return deleteByPrefix(context, space, invalidation.prefix, call, async (name, step) => {
      if (await this.#remove(name, step, isOurs)) invalidation.onDeleted(name)
    })
  }

  async *scan(prefix: string, call: StoreCall): AsyncGenerator<readonly string[]> {
    const set = this.#set
    await set.ready(nextStepOf(set, call))
    for (const replica of set.replicas) replica.flushWrites()
    for await (const { keys } of scan(set, this.space.patternOf(prefix), () => nextStepOf(set, call))) {
      yield keys.flatMap((key) => this.space.nameOf(key) ?? [])
    }
  }

  lease(name: string, ttl: number, call: StoreCall): Promise<(() => Promise<void>) | undefined> {
    return takeLease(this.#set, this.space, name, ttl, callOf(this.#set, call))
  }

  explain(name: string, options: ReportOptions, call: StoreCall): Promise<KeyReport<StoredEntry>> {
    return reportOnKey(this.#set, this.space, name, options, callOf(this.#set, call))
  }

  /** A version just past all that a read has seen of a key and its markers, so that any change since then wins over it. */
  #versionAfter(found: Found, key: string, tags: readonly string[]): Version {
    const set = this.#set
    const format = set.formats.current
    const shared = format.keysToRead(this.space, key)
    let seen = found.version
    for (const marker of tags.length === 0 ? shared : [...shared, ...format.tagKeysToRead(this.space, tags)]) {
      for (const copy of found.copies) {
        const { invalidated = 0, writer = 0 } = copy.marker(marker) ?? {}
        if (invalidated > 0) seen = newest(seen, versionAt(invalidated, writer))!
      }
    }
    return successorOf(seen, set.parts.random())
  }

  /** In a Redis Cluster `clear` takes many commands, and a later write must not come between them. */
  #clearsUnderWay(): Promise<unknown> | undefined {
    const clears = this.space.markers.flatMap((marker) => this.#set.pending.of(marker)?.ended() ?? [])
    return clears.length === 0 ? undefined : Promise.all(clears)
  }

  #noteWrite(key: string, { tags, expiresAt }: StoredEntry): void {
    const { tagHints, sweeper } = this.context
    tagHints.note(key, tags)
    if (tags.length === 0 || expiresAt !== Number.POSITIVE_INFINITY) return
    // The entry that it replaces may have had other tags. A sweep costs no more than the writes since the last one.
    if (++this.#immortalWrites < Math.max(SWEEP_AFTER, 2 * sweeper.lastCount)) return
    this.#immortalWrites = 0
    sweeper.request(this.space)
  }
}

const REPLACES_ANYWAY = { flags: Flag.REPLACES_ANYWAY }
