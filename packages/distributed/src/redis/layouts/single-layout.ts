/**
 * The key layout for servers without hash slots, where a command can access any keys. Each namespace has one key that
 * records its invalidations (its *marker*), and a backup copy of that key. One command reads a record with all its
 * markers, and one script writes it.
 */
import type { CacheError } from '@mtaio/exceptions'
import { NO_TAGS } from '../format/envelope.js'
import { type KeySpace, spareOf } from '../format/keys.js'
import { Action, type MarkerGroup, markerStep, type PlanRules, RESERVED_MS, type Step } from '../format/plan.js'
import type { Version } from '../format/version.js'
import { readRecord } from '../replicas/reads/read.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { invalidateMarker } from '../replicas/writes/invalidate-marker.js'
import type { Call } from '../server/call.js'
import { MAX_LEAD } from '../server/clock/cluster-clock.js'
import { applyMovingLarge } from '../server/commands/apply.js'
import { MAX_KEYS } from '../server/commands/batcher.js'
import { type Deliver, type Fetch, fetchHeads, fetchTogether } from '../server/commands/fetch.js'
import type { Applied, ApplyOptions, RecordFormat, Write } from '../server/format.js'
import type { Copy } from '../server/found.js'
import type { ClearProgress, Layout, SendToMarkers } from '../server/layout.js'
import type { RemoteServer } from '../server/remote-server.js'
import type { Replica } from '../server/replica.js'

/** Key lists shared by a namespace's untagged entries, to avoid allocating arrays for each operation. */
interface Shared {
  readonly markers: MarkerGroup
  /** The cached results of `SingleLayout.keysToRead`, indexed by its `watchedKey` argument. */
  readonly keysToRead: Map<string | undefined, readonly string[]>
}

export class SingleLayout implements Layout {
  readonly kind = 'single'
  readonly maxWritesPerScript = MAX_KEYS
  readonly deletedMarkerRemark = undefined
  readonly #shared = new WeakMap<KeySpace, Shared>()

  constructor(private readonly replicas: ReplicaSet) {}

  spaceMarkersOf(space: KeySpace): readonly string[] {
    return space.markers
  }

  tagMarkersOf(space: KeySpace, tags: readonly string[]): readonly string[] {
    return tags.length === 0 ? tags : tags.map((tag) => space.tagMarkerOf(tag))
  }

  markersOf(space: KeySpace, _key: string, tags: readonly string[], watched: readonly string[]): MarkerGroup {
    if (tags.length === 0 && watched.length === 0) return this.#sharedBy(space).markers
    return { spaces: space.markers, tags: this.tagMarkersOf(space, tags), watched: this.tagMarkersOf(space, watched) }
  }

  keysToRead(space: KeySpace, _key: string, watchedKey: string | undefined): readonly string[] {
    const { keysToRead } = this.#sharedBy(space)
    let keys = keysToRead.get(watchedKey)
    if (keys === undefined) {
      const withSpares = space.markers.flatMap((marker) => [marker, spareOf(marker)])
      keys = watchedKey === undefined ? withSpares : [watchedKey, ...withSpares]
      keysToRead.set(watchedKey, keys)
    }
    return keys
  }

  /**
   * Returns the key that holds the invalidation counter. Without hash slots, all namespaces and tags share the root
   * namespace's counter.
   */
  counterOf({ spaces }: MarkerGroup): string {
    return spaces[0]!
  }

  groupsOf(keys: readonly string[]): readonly (readonly string[])[] {
    return keys.length === 0 ? [] : [keys]
  }

  planRules(watchedKey: string | undefined): PlanRules {
    return { watchedKey, hasSpares: true, reservedMs: RESERVED_MS }
  }

  tagInvalidation(space: KeySpace, tag: string, isExpiry: boolean, version: Version): Step {
    const markers = { spaces: space.markers.slice(0, 1), tags: [space.tagMarkerOf(tag)], watched: NO_TAGS }
    const signal = space.tagSignalOf(isExpiry ? 'tag-expired' : 'tag-deleted', tag)
    return markerStep(isExpiry ? Action.expire : Action.delete, signal, version, markers)
  }

  speaksForServer(): boolean {
    return true
  }

  meansOutage(): boolean {
    return false
  }

  check(): void {
    // Without hash slots, there are no restrictions on the cache's name.
  }

  fetch(server: RemoteServer, format: RecordFormat, fetches: readonly Fetch[], deliver: Deliver): void {
    if (fetches[0]!.headBytes > 0) fetchHeads(server, format, fetches, deliver)
    else fetchTogether(server, format, fetches, deliver)
  }

  /**
   * Returns the metadata keys that need a second read: those not read yet, and those that a non-atomic read found
   * missing. Keys that were found aren't reread, because only the first read also checks their backup copies.
   */
  markersToComplete(copy: Copy, markers: readonly string[]): readonly string[] {
    return markers.filter((key) => copy.marker(key) === undefined || (!copy.fetched.isAtomic && !copy.marker(key)))
  }

  afterFailedCompletion(): undefined {
    return undefined
  }

  apply(server: RemoteServer, writes: readonly Write[], options: ApplyOptions, watchedKey?: string): Promise<Applied> {
    return applyMovingLarge(server, writes, options, this.planRules(watchedKey))
  }

  /**
   * Loads need no preparation without hash slots. `clear` always leaves its version in the namespace's metadata key, so
   * an in-flight load can detect it.
   */
  prepareLoad(): undefined {
    return undefined
  }

  async clear(space: KeySpace, _progress: ClearProgress, call: Call, version?: Version): Promise<boolean> {
    const { replicas } = this
    const target = {
      id: space.clearSignal,
      marker: space.markers.at(-1)!,
      write: (at: Version) => clearStep(space, at),
    }
    const isImmortal = await invalidateMarker(
      replicas,
      space,
      target,
      version ?? replicas.time.versionAhead(MAX_LEAD),
      call,
    )
    // Callers pass `version` to clear records that the namespace's metadata doesn't track. Their TTLs are unknown, so
    // assume that some never expire.
    return isImmortal || version !== undefined
  }

  clearOn(
    server: Replica,
    space: KeySpace,
    _progress: ClearProgress,
    version: Version,
  ): Promise<CacheError | undefined> {
    return server.store(() => clearStep(space, version))
  }

  /** Without hash slots, a namespace can only be cleared as a whole, so there's no per-key progress to track. */
  withLostKey(): ClearProgress {
    return {}
  }

  /**
   * Invalidates the namespace on one server by deleting the metadata key that its records are validated against. Unlike
   * `clear`, this leaves the copies on other servers valid.
   */
  async forgetOn(server: RemoteServer, { markers, clearSignal }: KeySpace): Promise<CacheError | undefined> {
    const options = { deadline: server.probeDeadline, background: true }
    const { error } = await server.request(['DEL', markers.at(-1)!, spareOf(markers.at(-1)!)], options)
    if (error !== undefined) return error
    await server.request(['SET', clearSignal, '', 'PX', '1000'], options)
    await server.announcer.announce([clearSignal], options)
    return undefined
  }

  forEachMarkerSet(space: KeySpace, call: Call, send: SendToMarkers): Promise<CacheError | undefined> {
    return send(space.markers, call)
  }

  async probe(cache: KeySpace, call: Call): Promise<void> {
    await readRecord(this.replicas, { space: cache, name: '', key: cache.keyOf('') }, call)
  }

  #sharedBy(space: KeySpace): Shared {
    let shared = this.#shared.get(space)
    if (shared === undefined) {
      shared = { markers: { spaces: space.markers, tags: NO_TAGS, watched: NO_TAGS }, keysToRead: new Map() }
      this.#shared.set(space, shared)
    }
    return shared
  }
}

function clearStep(space: KeySpace, version: Version): Step {
  const markers = { spaces: [space.markers[0]!, space.markers.at(-1)!], tags: NO_TAGS, watched: NO_TAGS }
  return markerStep(Action.delete, space.clearSignal, version, markers)
}
