/**
 * `getOrSet` over a store. Core's `Loader` shares and times the loads; this module reads before them and stores after them.
 *
 * If the store does not answer, or the stored value cannot be decoded, the caller gets the loader's value. What is loaded is stored
 * only if the store finds the key as it was read, so a change by any client since the load began wins over it.
 */
import type { Clock, Load, LoadContext } from '@mtaio/core'
import {
  andThen,
  type CheckedLoading,
  type Fence,
  Fences,
  type Handle,
  isRefreshDue,
  Loader,
  type LoadTarget,
  type MaybePromise,
  matchesFingerprint,
  onAbort,
  parseStored,
  parseValue,
  type Stale,
  type Storing,
  setWaitingTimer,
  valuesOf,
  withinThisLoad,
} from '@mtaio/core/engine'
import { CacheConnectionError, CacheLoadError } from '@mtaio/exceptions'
import type { EncodedValue, Lookup, StoreCall, StoredEntry } from '../store/cache-store.js'
import { type CallSettings, OPTIONAL_SHARE } from './client.js'
import { type Entries, WHOLE } from './entries.js'
import { type EntryOptions, entryOf, renewalTime } from './lifetime.js'
import type { EntryFacts, Keep, NearEntry } from './near/near-namespace.js'
import type { Reads } from './reads.js'
import { RecentKeys } from './recent-keys.js'
import type { Reporter } from './reporter.js'

/** One call of `getOrSet` or `getOrSetMany`. */
export interface LoadCall<T> {
  readonly load: Load<T>
  readonly options: CheckedLoading
  readonly settings: CallSettings
  readonly handle: Handle | undefined
}

type Expiring = Pick<StoredEntry, 'expiresAt' | 'sliding' | 'fingerprint' | 'loadedTtl'>

/** What a read found out about a key, before it may be loaded. */
interface Found<T> {
  readonly key: string
  readonly call: LoadCall<T>
  /** `undefined`: a loaded value is not stored, as where the store did not answer. */
  lookup: Lookup | undefined
  /** The live value as it is stored, whether or not this call can use it. */
  live: { readonly value: T; readonly entry: Expiring } | undefined
  /** What the caller gets of it. */
  hit: T | undefined
  stale: { readonly value: T; readonly since: number; readonly fingerprint: string | undefined } | undefined
  /** Where the store did not answer: keeps the loaded value in the near cache instead. */
  keepInOutage?: ((value: T, entry: EntryFacts) => void) | undefined
  /** Whether other callers have looked at the load that began with it. */
  isShared?: boolean
  /** With `singleFlight: 'cluster'`: lets other clients load the key. */
  release?: (() => void) | undefined
  /** Of a value that the source no longer has. */
  removal?: Promise<unknown>
}

/** Loads that take longer are a reason to ask a store again that has not answered, ms. */
const QUICK_LOAD = 100
/** Pauses between reads of a value that another client loads, ms. */
const POLL = { first: 25, longest: 250 }
/** After that long another client loads, too, ms: the first one may have died. */
const LEASE = 10_000

export class Loads<T> implements LoadTarget<T, Found<T>> {
  readonly clock: Required<Clock>
  readonly defaultTtl: number
  readonly isDisabled: boolean
  /** Broken by this client's invalidations. Those of other clients are seen in the store. */
  readonly fences = new Fences()
  readonly loader: Loader<T, Found<T>> = new Loader(this)
  readonly #filled = new RecentKeys()
  #canStore = true

  constructor(
    private readonly entries: Entries<T>,
    private readonly reads: Reads<T>,
    private readonly reporter: Reporter<T>,
  ) {
    const { clock, options } = entries.client
    this.clock = clock
    this.defaultTtl = options.defaultTtl
    this.isDisabled = !options.isEnabled
  }

  /** The value in the near cache, if the call can take it as it is. */
  nearHit(key: string, options: CheckedLoading, settings: CallSettings): NearEntry<T> | undefined {
    if (options.force || options.signal?.aborted || settings.signal?.aborted) return undefined
    const entry = this.reads.nearFor(settings)?.get(key)
    const isUsable = entry !== undefined && matchesFingerprint(options, entry.fingerprint)
    return isUsable && !this.#isRefreshDue(entry, options) ? entry : undefined
  }

  async getOrSet(key: string, call: LoadCall<T>, near: NearEntry<T> | undefined): Promise<T> {
    const within = withinThisLoad()
    const { count } = this.#filled
    let found = await this.#find(key, call, near)
    if (this.#isOvertaken(found, count)) found = await this.#find(key, call)
    if (found.hit === undefined || call.options.refreshAhead > 0) return within(() => this.#refreshOrLoad(key, found))
    return this.#refreshOrLoad(key, found)
  }

  async getOrSetMany(keys: readonly string[], call: LoadCall<T>): Promise<Map<string, T>> {
    const within = withinThisLoad()
    const { options, settings } = call
    // All are read before a load begins: those that begin together share one call.
    const { count } = this.#filled
    let found = await Promise.all(keys.map((key) => this.#find(key, call, this.nearHit(key, options, settings))))
    if (found.some((each) => this.#isOvertaken(each, count))) {
      found = await Promise.all(
        found.map((each) => (this.#isOvertaken(each, count) ? this.#find(each.key, call) : each)),
      )
    }
    return within(() => valuesOf(keys, (key, index) => this.#refreshOrLoad(key, found[index]!)))
  }

  /** Whether a load has ended while the key was being read: there is none left to share, and another read finds its value. */
  #isOvertaken({ key, hit, call }: Found<T>, filledBefore: number): boolean {
    return hit === undefined && !call.options.force && this.#filled.hasSince(filledBefore, key)
  }

  #refreshOrLoad(key: string, found: Found<T>): MaybePromise<T> {
    const { call, lookup, live, hit } = found
    const { load, options, handle } = call
    const isKnown = lookup !== undefined || live !== undefined
    if (isKnown && !options.force) this.reporter.count(key, hit)
    if (hit !== undefined) {
      if (lookup !== undefined && this.#isRefreshDue(live!.entry, options)) {
        this.loader.refresh(key, load, options, found, live!.value)
      }
      return hit
    }
    let loaded = this.loader.load(key, load, options, found, handle)
    if (found.stale !== undefined || live !== undefined) loaded = loaded.finally(() => found.removal)
    if (!isKnown && !options.force) loaded = this.#firstOf(key, loaded, call)
    const { schema } = options
    if (schema === undefined) return loaded
    return loaded.then((value) => (value === undefined ? value : parseValue<T>(schema, key, value)))
  }

  #isRefreshDue({ expiresAt, sliding, loadedTtl }: Expiring, options: CheckedLoading): boolean {
    if (options.refreshAhead === 0) return false
    const timeLeft = (sliding?.limit ?? expiresAt) - this.entries.now()
    return isRefreshDue(options, timeLeft, loadedTtl ?? options.ttl ?? this.defaultTtl)
  }

  /** What the store has, as long as it answers within a quarter of the time of a call. If it does not, the value is loaded. */
  #find(key: string, call: LoadCall<T>, near?: NearEntry<T>): MaybePromise<Found<T>> {
    const { client } = this.entries
    const { settings } = call
    this.entries.checkKey(key)
    if (near !== undefined) {
      // A value that the schema refuses is read from the store, so that a load can replace it.
      return andThen(this.#withHit(foundNear(key, call, near)), (found) =>
        found.hit === undefined ? this.#find(key, call) : found,
      )
    }
    const looking = client.limit(this.#look(key, call, client.optionalCall(settings)), settings.signal)
    return looking.catch((error: unknown) => {
      settings.signal?.throwIfAborted()
      this.reporter.degraded(error)
      return this.#foundWithoutStore(key, call, error)
    })
  }

  #foundWithoutStore(key: string, call: LoadCall<T>, error: unknown): Found<T> {
    const found = nothingFound(key, call)
    const near = this.reads.nearFor(call.settings)
    if (near === undefined || !(error instanceof CacheConnectionError)) return found
    const kept = near.getInOutage(key)
    found.stale = kept && { value: kept.value, since: kept.expiresAt, fingerprint: kept.fingerprint }
    found.keepInOutage = near.outageKeeper(key)
    return found
  }

  #look(key: string, call: LoadCall<T>, storeCall: StoreCall): Promise<Found<T>> {
    const options = { withValue: true, purpose: 'load', tags: call.options.tags } as const
    const read = (keep?: Keep<T>): Promise<Found<T>> =>
      this.entries.read(key, options, storeCall).then((lookup) => this.#foundIn(key, call, lookup, keep))
    const near = this.reads.nearFor(call.settings)
    return near === undefined
      ? read()
      : near.read(key, read, (entry) => foundNear(key, call, entry)).then(this.#withHit)
  }

  #foundIn(key: string, call: LoadCall<T>, lookup: Lookup, keep: Keep<T> | undefined): MaybePromise<Found<T>> {
    const found: Found<T> = { key, call, lookup, live: undefined, hit: undefined, stale: undefined }
    const { entry, staleSince, error } = lookup
    const unreadable = (cause: unknown): Found<T> => {
      // It is loaded again and replaced.
      this.reporter.degraded(cause)
      return found
    }
    if (error !== undefined) return unreadable(error)
    if (entry === undefined) return found
    const take = (value: T): MaybePromise<Found<T>> => {
      if (staleSince !== undefined) {
        found.stale = { value, since: staleSince, fingerprint: entry.fingerprint }
        return found
      }
      found.live = { value, entry }
      keep?.(value, entry, renewalTime(entry))
      if (entry.sliding === undefined) return this.#withHit(found)
      return andThen(this.#withHit(found), () => {
        // A refresh has to find the entry as it was read.
        const renews = found.hit !== undefined && !this.#isRefreshDue(entry, call.options)
        return renews ? andThen(this.reads.renew(key, lookup, call.settings), () => found) : found
      })
    }
    try {
      const decoded = this.entries.decode(key, entry)
      return entry.compressed ? (decoded as Promise<T>).then(take, unreadable) : take(decoded as T)
    } catch (cause) {
      return unreadable(cause)
    }
  }

  /** Decides whether the call takes the live value. */
  readonly #withHit = (found: Found<T>): MaybePromise<Found<T>> => {
    const { live, call } = found
    const { options } = call
    const isUsable = live !== undefined && !options.force && matchesFingerprint(options, live.entry.fingerprint)
    if (!isUsable || found.hit !== undefined) return found
    return andThen(options.schema ? parseStored<T>(options.schema, live.value) : live.value, (hit) => {
      found.hit = hit
      return found
    })
  }

  /** The loaded value, or that of a store which has stalled, where it answers before the source does or that fails. */
  #firstOf(key: string, loaded: Promise<T>, call: LoadCall<T>): Promise<T> {
    const { client } = this.entries
    return new Promise((resolve, reject) => {
      const look = async (): Promise<void> => {
        try {
          const storeCall = { ...client.optionalCall(call.settings, 1 - OPTIONAL_SHARE), isOptional: false }
          const lookup = await client.limit(this.entries.read(key, WHOLE, storeCall), call.settings.signal)
          const { hit, live } = await this.#foundIn(key, call, lookup, undefined)
          if (hit !== undefined) resolve(live!.value)
        } catch {
          // The load decides.
        }
      }
      const cancel = client.store.clock.setTimer(look, QUICK_LOAD)
      loaded.finally(cancel).then(resolve, async (error: unknown) => {
        // A caller whose own time is over does not wait for the store either.
        if (!(error instanceof CacheLoadError && error.code === 'TIMEOUT')) await look()
        reject(error)
      })
    })
  }

  // What `Loader` needs; see `LoadTarget`.

  async fill(key: string, loaded: T, storing: Storing, fence: Fence, found: Found<T>): Promise<T> {
    const { client } = this.entries
    const { lookup, keepInOutage } = found
    this.reporter.counts.loads++
    const hasPlace = lookup !== undefined || keepInOutage !== undefined
    const isWanted = storing.isStored && hasPlace && fence.holds(storing.tags) && !client.isClosed
    const { value, encoded } = this.#encoded(key, loaded, isWanted)
    if (isWanted && encoded !== undefined && lookup === undefined) {
      await this.#keepInOutage(key, encoded, storing, fence, keepInOutage!)
    } else if (isWanted && encoded !== undefined) {
      const stored = client.track(this.#store(key, value, encoded, storing, lookup!))
      // Only the store can tell whether those who have joined the load may have its value.
      const isNeeded = found.isShared === true && (storing.tags?.length ?? 0) > 0
      // While writes fail, loads do not wait for them.
      if (this.#canStore && (client.options.waitsForWrite || isNeeded || found.release !== undefined)) await stored
    }
    if (isWanted) this.#filled.add(key)
    this.reporter.events.emit('load', key, value, storing.seconds)
    return value
  }

  /** Gives a loaded value the shape of a hit, also where it is not stored. One that the codec refuses stays as it is. */
  #encoded(key: string, loaded: T, isWanted: boolean): { value: T; encoded?: EncodedValue } {
    const { codec } = this.entries.client.options
    if (loaded === undefined || !(isWanted || codec.convertsValues)) return { value: loaded }
    try {
      const encoded = codec.encode(key, loaded)
      return { value: codec.asRead(key, loaded, encoded) as T, encoded }
    } catch (error) {
      this.reporter.degraded(error)
      return { value: loaded }
    }
  }

  /** Keeps a copy, as the store would: the loader may go on changing its object. */
  async #keepInOutage(
    key: string,
    encoded: EncodedValue,
    storing: Storing,
    fence: Fence,
    keep: NonNullable<Found<T>['keepInOutage']>,
  ): Promise<void> {
    const { entries } = this
    try {
      const copy = (await entries.client.options.codec.decode(key, encoded)) as T
      if (fence.holds(storing.tags)) keep(copy, entryOf(encoded, optionsOf(storing), entries.now()))
    } catch (error) {
      this.reporter.degraded(error)
    }
  }

  /** Never rejects: the caller gets the value, also where it cannot be stored. */
  async #store(key: string, value: T, encoded: EncodedValue, storing: Storing, lookup: Lookup): Promise<void> {
    const { entries } = this
    const call = entries.client.optionalCall({})
    try {
      const fill = (entry: StoredEntry) => entries.store.fill(key, entry, lookup, call)
      const result = await entries.withEntry(key, encoded, optionsOf(storing), call, fill, false)
      if (result === 'stored') this.reporter.stored(key, value)
      else storing.wasInvalidated = true
      this.#canStore = true
    } catch (error) {
      this.#canStore = !(error instanceof CacheConnectionError)
      this.reporter.degraded(error)
    }
  }

  stale(_key: string, { stale }: Found<T>): Stale<T> | undefined {
    return stale && { ...stale, age: Math.max(0, this.entries.now() - stale.since) }
  }

  async staleNow(key: string, before: Found<T>): Promise<Stale<T> | undefined> {
    const found = await this.#lookAgain(key, before).catch((error: unknown) =>
      before.lookup === undefined ? this.#foundWithoutStore(key, before.call, error) : before,
    )
    const { live } = found
    return live === undefined
      ? this.stale(key, found)
      : { value: live.value, age: 0, fingerprint: live.entry.fingerprint }
  }

  findAgain(key: string, { call }: Found<T>): Promise<Found<T>> {
    return this.#lookAgain(key, { call }).catch((error: unknown) => this.#foundWithoutStore(key, call, error))
  }

  /** For all callers of a load, so the signal of one must not end it. */
  async #lookAgain(key: string, { call }: Pick<Found<T>, 'call'>): Promise<Found<T>> {
    return this.#look(key, call, this.entries.client.optionalCall({ consistency: call.settings.consistency }))
  }

  replacedTags(_key: string, { lookup }: Found<T>): readonly string[] | undefined {
    return lookup?.entry?.tags
  }

  readonly hasChanged = (begun: Found<T>, found: Found<T>): boolean => {
    begun.isShared = true
    if (found.lookup === undefined) return false
    // A load that began without the store may be older than any change.
    if (begun.lookup === undefined) return true
    return this.entries.store.hasChanged(begun.key, begun.lookup, found.lookup)
  }

  servedStale(): void {
    this.reporter.counts.staleHits++
  }

  delete(key: string, found: Found<T> | undefined): void {
    const { entries } = this
    const { client } = entries
    const lookup = found?.lookup
    if (found === undefined || lookup === undefined) return entries.near?.drop(key)
    const call = client.optionalCall({})
    const remove = (): Promise<boolean> => entries.store.replace(key, undefined, lookup, call)
    const removal = client.track(entries.changing(key, () => entries.inTurn(key, call, remove)))
    found.removal = removal.catch((error: unknown) => this.reporter.degraded(error))
    client.turns.hold(entries.fullKeyOf(key), removal, false)
  }

  loadFailed(key: string, cause: unknown, seconds: number, isBackground: boolean): void {
    const { reporter } = this
    reporter.counts.loadFailures++
    reporter.events.emit('loadError', key, cause, seconds)
    if (!isBackground) return
    const text = `the value of '${key}' could not be refreshed; the old one is returned until it expires`
    reporter.report(new CacheLoadError(text, { key, cause }))
  }

  /** With `singleFlight: 'cluster'`: loads only with the key's lease, and waits for the value of the client that has it. */
  wrapLoad(load: Load<T>, { singleFlight, force, timeout, lease = LEASE }: CheckedLoading, found: Found<T>): Load<T> {
    const begun = found.lookup
    if (singleFlight !== 'cluster' || begun === undefined || this.isDisabled) return load
    return async (context: LoadContext<T>) => {
      const { key, signal } = context
      for (let pause = POLL.first; ; pause = Math.min(2 * pause, POLL.longest)) {
        // A load that hangs lets the next one begin when its callers have left.
        found.release = await this.#takeLease(key, signal, Math.min(lease, timeout))
        const latest = await this.findAgain(key, found)
        const isNew = latest.lookup !== undefined && this.entries.store.hasChanged(key, begun, latest.lookup)
        if (!force && latest.hit !== undefined && isNew) {
          // It is stored already.
          found.lookup = undefined
          return latest.live!.value
        }
        signal.throwIfAborted()
        if (found.release !== undefined) {
          // The load begins only now.
          found.lookup = latest.lookup
          return load(context)
        }
        await new Promise<void>((resolve) => void setWaitingTimer(this.clock, resolve, pause))
      }
    }
  }

  loadEnded(found: Found<T>): void {
    found.release?.()
  }

  /** Returns what ends the lease, if the caller is to load. A lease only saves loads: if the store does not answer, every client loads. */
  async #takeLease(key: string, signal: AbortSignal, ttl: number): Promise<(() => void) | undefined> {
    const { client, store } = this.entries
    const nothing = async (): Promise<void> => undefined
    let giveBack = await store.lease(key, ttl, client.optionalCall({})).catch(() => nothing)
    if (giveBack === undefined) return undefined
    const release = (): void => {
      client.track(giveBack!()).catch(() => undefined)
      giveBack = nothing
    }
    onAbort(signal, release)
    return release
  }
}

function optionsOf({ ttl, slidingMs, tags, fingerprint, staleFor, refreshAhead }: Storing): EntryOptions {
  return { ttlMs: ttl, slidingMs, tags, fingerprint, staleFor, loadedTtl: refreshAhead > 0 ? ttl : undefined }
}

function nothingFound<T>(key: string, call: LoadCall<T>): Found<T> {
  return { key, call, lookup: undefined, live: undefined, hit: undefined, stale: undefined }
}

function foundNear<T>(key: string, call: LoadCall<T>, entry: NearEntry<T>): Found<T> {
  return { ...nothingFound(key, call), live: { value: entry.value, entry } }
}
