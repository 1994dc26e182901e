/**
 * The write after a load. A loaded value is stored only if the store finds the key as it was read, so a change by any client since
 * the load began wins over the value. The caller gets the value even if it cannot be stored, and the old value is
 * then removed.
 */
import type { Fence, Storing } from '@mtaio/core/engine'
import { CacheConnectionError } from '@mtaio/exceptions'
import type { EncodedValue, Lookup, StoreCall, StoredEntry } from '../../store/cache-store.js'
import type { ChangeKind } from '../clean-up.js'
import type { Entries } from '../entries.js'
import { type EntryOptions, entryOf } from '../lifetime.js'
import type { Reporter } from '../reporter.js'
import { checkReadable } from '../validation.js'
import type { LoadLookup } from './found.js'
import { RecentKeys } from './recent-keys.js'

export class Fills<T> {
  /** The keys of the latest fills. */
  readonly recent = new RecentKeys()
  /** False from a fill that could not reach the store until the next one that does. */
  #isStoreReachable = true

  constructor(
    private readonly entries: Entries<T>,
    private readonly reporter: Reporter<T>,
  ) {}

  /** Stores a loaded value, and returns it as a hit would. */
  async fill(key: string, loaded: T, storing: Storing, fence: Fence, found: LoadLookup<T>): Promise<T> {
    const { client } = this.entries
    const { lookup, keepInOutage } = found
    if (!storing.isInCheck) this.reporter.counts.loads++
    const hasPlace = lookup !== undefined || keepInOutage !== undefined
    const { force, schema } = found.call.options
    const mayStore = (): boolean => storing.isStored && fence.holds(storing.tags) && !client.isClosed
    const { value, encoded } = this.#encode(key, loaded, hasPlace && mayStore())
    // The caller gets the value through the schema, so a value that the codec spoils fails the load.
    const checked = schema && checkReadable(schema, client.options.codec, key, loaded, value)
    if (checked !== undefined) await checked
    const isCurrent = mayStore()
    const isWanted = isCurrent && hasPlace
    if (found.wasLoadedElsewhere) storing.wasInvalidated = false
    if (isCurrent && (lookup === undefined ? force : encoded === undefined)) await this.#removeOld(key, found)
    if (isWanted && encoded !== undefined && lookup === undefined) {
      await this.#keepInOutage(key, encoded, storing, fence, keepInOutage!)
    } else if (isWanted && encoded !== undefined) {
      const stored = client.track(this.#store(key, value, encoded, storing, found))
      // Only the store can tell whether the callers who have joined the load may have its value.
      const needsVerdict = found.mayHaveJoiners === true && (storing.tags?.length ?? 0) > 0
      const waits = client.options.waitsForWrite || needsVerdict || found.releaseLease !== undefined
      // While writes fail, loads do not wait for them. A forced load is a change, and has to know whether the old value is gone.
      if (force || (waits && this.#isStoreReachable)) await stored
    }
    if (isWanted) this.recent.add(key)
    if (!storing.isInCheck) this.reporter.events.emit('load', key, value, storing.seconds)
    return value
  }

  /** Removes a value that a load has outdated, unless the key has changed since it was read. */
  remove(key: string, found: LoadLookup<T> | undefined): void {
    const { entries } = this
    const { client } = entries
    const lookup = found?.lookup
    const isForced = found?.call.options.force
    if (found === undefined || (lookup === undefined && !isForced)) return entries.near?.drop(key)
    const call = client.optionalCall({})
    const removal: Promise<unknown> = lookup ? this.#removeFound(found, lookup, call) : entries.remove(key, call)
    found.removal = client.track(removal).catch((error: unknown) => this.reporter.countDegraded(error))
  }

  /** Removes the entry that was found. A forced load also removes it if it was expired meanwhile, which counts as a change. */
  async #removeFound(found: LoadLookup<T>, lookup: Lookup, call: StoreCall): Promise<void> {
    const { entries } = this
    const { key } = found
    // The load may have given way to a later forced one, whose value a deletion would keep out.
    const mayHaveGivenWay = found.fillResult === 'changed'
    const isRemoved = !mayHaveGivenWay && (await entries.removeIfUnchanged(key, lookup, call, cleanUpOf(found)))
    if (isRemoved || !found.call.options.force || (mayHaveGivenWay && found.live === undefined)) return
    // A store that does not order forced loads refuses this one as soon as a later one has begun, and keeps the old value.
    const mayBeOld = !lookup.isForced
    const latest = await entries.read(key, { withValue: mayBeOld, purpose: 'change' }, call)
    if (latest.staleSince !== undefined || (mayBeOld && isSameEntry(lookup.entry, latest.entry))) {
      await entries.removeIfUnchanged(key, latest, call, cleanUpOf(found))
    }
  }

  /** For a new value that cannot be stored. Never rejects. */
  async #removeOld(key: string, found: LoadLookup<T>): Promise<void> {
    // An original outlasts a failed write.
    if (found.call.settings.isOriginal) return
    if (found.lookup?.entry !== undefined || found.call.options.force) this.remove(key, found)
    await found.removal
  }

  /** Gives a loaded value the shape of a hit, even if it is not stored. A value that the codec refuses stays as it is. */
  #encode(key: string, loaded: T, isWanted: boolean): { value: T; encoded?: EncodedValue } {
    const { codec } = this.entries.client.options
    if (loaded === undefined || !(isWanted || codec.convertsValues)) return { value: loaded }
    try {
      const encoded = codec.encode(key, loaded)
      return { value: codec.asRead(key, loaded, encoded) as T, encoded }
    } catch (error) {
      this.reporter.countDegraded(error)
      return { value: loaded }
    }
  }

  /** Keeps a copy in the near cache, as the store would keep one: the loader may go on changing its object. */
  async #keepInOutage(
    key: string,
    encoded: EncodedValue,
    storing: Storing,
    fence: Fence,
    keep: NonNullable<LoadLookup<T>['keepInOutage']>,
  ): Promise<void> {
    const { entries } = this
    try {
      const copy = (await entries.client.options.codec.decode(key, encoded)) as T
      if (fence.holds(storing.tags)) keep(copy, entryOf(encoded, optionsOf(storing), entries.now()))
    } catch (error) {
      this.reporter.countDegraded(error)
    }
  }

  /** Never rejects. */
  async #store(key: string, value: T, encoded: EncodedValue, storing: Storing, found: LoadLookup<T>): Promise<void> {
    const { entries } = this
    const { force } = found.call.options
    const call = entries.client.optionalCall({ isOriginal: found.call.settings.isOriginal })
    try {
      const result = await entries.fill(key, encoded, optionsOf(storing), found.lookup!, call, cleanUpOf(found))
      if (result === 'stored') this.reporter.stored(key, value)
      found.fillResult = result
      storing.wasInvalidated = result !== 'stored'
      this.#isStoreReachable = true
    } catch (error) {
      const isRefused = !(error instanceof CacheConnectionError)
      this.#isStoreReachable = isRefused
      this.reporter.countDegraded(error)
      if (isRefused && !force) await this.#removeOld(key, found)
    }
  }
}

function optionsOf({ ttl, slidingMs, tags, fingerprint, staleFor, refreshAhead }: Storing): EntryOptions {
  return { ttlMs: ttl, slidingMs, tags, fingerprint, staleFor, loadedTtl: refreshAhead > 0 ? ttl : undefined }
}

/** Whether two reads have found the same value with the same end. The renewal of a sliding entry does not count as a difference. */
function isSameEntry(a: StoredEntry | undefined, b: StoredEntry | undefined): boolean {
  if (a === undefined || b === undefined) return false
  if ((a.sliding?.limit ?? a.expiresAt) !== (b.sliding?.limit ?? b.expiresAt)) return false
  return a.payload.length === b.payload.length && a.payload.every((byte, index) => byte === b.payload[index])
}

/** A forced load is a change like `set`: if its write fails, the old value is deleted, at once or from the store's queue. */
function cleanUpOf<T>({ call }: LoadLookup<T>): ChangeKind {
  return call.options.force ? 'outdates-old' : 'keeps-old'
}
