/** The read before a load: asks the near cache and the store, and decides whether the call can use what they hold. */
import {
  andThen,
  type CheckedLoading,
  isRefreshDue,
  type MaybePromise,
  matchesFingerprint,
  parseStored,
} from '@mtaio/core/engine'
import type { Lookup, ReadOptions, StoreCall } from '../../store/cache-store.js'
import { type CallSettings, OPTIONAL_TIMEOUT_FRACTION } from '../client.js'
import { type Entries, WITH_VALUE } from '../entries.js'
import { renewalTime } from '../lifetime.js'
import type { Keep, NearEntry } from '../near/near-namespace.js'
import type { Reads } from '../reads.js'
import type { Reporter } from '../reporter.js'
import { type Freshness, foundNear, type LoadCall, type LoadLookup, nothingFound } from './found.js'
import { foundInOutage } from './outages.js'

export class Lookups<T> {
  constructor(
    private readonly entries: Entries<T>,
    private readonly reads: Reads<T>,
    private readonly reporter: Reporter<T>,
  ) {}

  /** Returns the entry in the near cache, if the call needs neither the store nor a refresh. */
  nearHit(key: string, options: CheckedLoading, settings: CallSettings): NearEntry<T> | undefined {
    if (options.force || options.signal?.aborted || settings.signal?.aborted) return undefined
    const entry = this.reads.nearFor(settings)?.get(key)
    const isUsable = entry !== undefined && matchesFingerprint(options, entry.fingerprint)
    return isUsable && !this.isRefreshDue(entry, options) ? entry : undefined
  }

  isRefreshDue({ expiresAt, sliding, loadedTtl }: Freshness, options: CheckedLoading): boolean {
    if (options.refreshAhead === 0) return false
    const timeLeft = (sliding?.limit ?? expiresAt) - this.entries.now()
    return isRefreshDue(options, timeLeft, loadedTtl ?? options.ttl ?? this.entries.client.options.defaultTtl)
  }

  /**
   * The first read of a call. If the store does not answer within a quarter of the call's timeout, the call goes on without it.
   *
   * @param near - what `nearHit` has returned
   */
  find(key: string, call: LoadCall<T>, near?: NearEntry<T>): MaybePromise<LoadLookup<T>> {
    const { client } = this.entries
    const { settings } = call
    this.entries.checkKey(key)
    if (call.options.isPrivate) return nothingFound(key, call)
    if (near !== undefined) {
      // A value that the schema refuses is read from the store, so that a load can replace it.
      return andThen(this.#withHit(foundNear(key, call, near)), (found) =>
        found.hit === undefined ? this.find(key, call) : found,
      )
    }
    const { tags, force } = call.options
    const options = { withValue: true, purpose: 'load', tags, isForced: force } as const
    const reading = client.limit(this.#read(key, call, options, client.optionalCall(settings)), settings.signal)
    return reading.catch((error: unknown) => {
      if (settings.signal?.aborted) throw settings.signal.reason
      this.reporter.countDegraded(error)
      return this.withoutStore(key, call, error)
    })
  }

  /**
   * Reads the key again for all callers of a load, so the signal of one caller must not end the read.
   *
   * @param moreTags - those of a load that has ended, to learn whether one of them was invalidated
   */
  async readAgain(key: string, call: LoadCall<T>, moreTags?: readonly string[]): Promise<LoadLookup<T>> {
    const tags = moreTags ? [...new Set([...(call.options.tags ?? []), ...moreTags])] : call.options.tags
    const options = { withValue: true, purpose: 'load', tags } as const
    return this.#read(key, call, options, this.entries.client.optionalCall({ consistency: call.settings.consistency }))
  }

  /** Like `readAgain`, but goes on without the store if the read fails. */
  findAgain(key: string, call: LoadCall<T>, moreTags?: readonly string[]): Promise<LoadLookup<T>> {
    return this.readAgain(key, call, moreTags).catch((error: unknown) => {
      this.reporter.countDegraded(error)
      return this.withoutStore(key, call, error)
    })
  }

  /** Gives a forced load a new start in the order of loads. Returns `undefined` if the store does not answer. */
  beginAgain(key: string, { options, settings }: LoadCall<T>): Promise<Lookup | undefined> {
    const storeCall = this.entries.client.optionalCall({ consistency: settings.consistency })
    const reading = { withValue: true, purpose: 'load', tags: options.tags, isForced: true } as const
    return this.entries.read(key, reading, storeCall).catch((error: unknown) => void this.reporter.countDegraded(error))
  }

  /** Asks a store that has not answered `find` again, for the rest of the call's timeout. Returns the stored value of a hit. */
  async retry(key: string, call: LoadCall<T>): Promise<T | undefined> {
    const { client } = this.entries
    const storeCall = { ...client.optionalCall(call.settings, 1 - OPTIONAL_TIMEOUT_FRACTION), isOptional: false }
    const lookup = await client.limit(this.entries.read(key, WITH_VALUE, storeCall), call.settings.signal)
    const { hit, live } = await this.#foundIn(key, call, lookup, undefined)
    if (hit === undefined) return undefined
    this.reads.passTags(lookup)
    return live?.value
  }

  /** Returns what a call has to go on with after its read has failed with `error`. */
  withoutStore(key: string, call: LoadCall<T>, error: unknown): LoadLookup<T> {
    return foundInOutage(key, call, this.reads.nearFor(call.settings), error)
  }

  #read(key: string, call: LoadCall<T>, options: ReadOptions, storeCall: StoreCall): Promise<LoadLookup<T>> {
    const read = (keep?: Keep<T>): Promise<LoadLookup<T>> =>
      this.entries.read(key, options, storeCall).then((lookup) => this.#foundIn(key, call, lookup, keep))
    const near = this.reads.nearFor(call.settings)
    return near === undefined
      ? read()
      : near.read(key, read, (entry) => foundNear(key, call, entry)).then(this.#withHit)
  }

  /** Decodes the store's answer. An entry that cannot be read counts as a miss, so a load replaces it. */
  #foundIn(key: string, call: LoadCall<T>, lookup: Lookup, keep: Keep<T> | undefined): MaybePromise<LoadLookup<T>> {
    const found: LoadLookup<T> = { key, call, lookup, live: undefined, hit: undefined, stale: undefined }
    const { entry, error } = lookup
    const unreadable = (cause: unknown): LoadLookup<T> => {
      this.reporter.countDegraded(cause)
      return found
    }
    if (error !== undefined) return unreadable(error)
    if (entry === undefined) return found
    const withheldFor = this.reads.withheldFor(entry)
    const staleSince = lookup.staleSince ?? (withheldFor === undefined ? undefined : this.entries.now() - withheldFor)
    const take = (value: T): MaybePromise<LoadLookup<T>> => {
      if (staleSince !== undefined) {
        found.stale = { value, since: staleSince, fingerprint: entry.fingerprint }
        return found
      }
      found.live = { value, entry }
      keep?.(value, entry, renewalTime(entry))
      if (entry.sliding === undefined) return this.#withHit(found)
      return andThen(this.#withHit(found), () => {
        // A refresh has to find the entry as it was read.
        const renews = found.hit !== undefined && !this.isRefreshDue(entry, call.options)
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

  /** Sets `found.hit` if the call accepts the live value. */
  readonly #withHit = (found: LoadLookup<T>): MaybePromise<LoadLookup<T>> => {
    const { live, call } = found
    const { options } = call
    const isUsable = live !== undefined && !options.force && matchesFingerprint(options, live.entry.fingerprint)
    if (!isUsable || found.hit !== undefined) return found
    return andThen(options.schema ? parseStored<T>(options.schema, live.value) : live.value, (hit) => {
      found.hit = hit
      return found
    })
  }
}
