/** The entries of one namespace in the near cache. If a change arrives while its key is being read, the value is not kept. */
import { type Clock, TTLCache, type TTLCacheOptions } from '@mtaio/core'
import { type SyncTTLCache, scopes } from '@mtaio/core/engine'
import { CacheConnectionError } from '@mtaio/exceptions'
import { type CacheStore, MAX_STALENESS, type StoredEntry } from '../../store/cache-store.js'
import type { CheckedNearOptions } from './options.js'

/** A time without a gap in what the store reports. */
export interface Period {
  /** Until when no report can be missing, ms on the monotonic clock. */
  completeUntil: number
  /** The same by `NearDependencies.date`, which also runs during a suspend. */
  completeUntilDate?: number
}

/** What the near cache needs of an entry in addition to its value. */
export type EntryFacts = Pick<StoredEntry, 'expiresAt' | 'staleFor' | 'sliding' | 'fingerprint' | 'loadedTtl' | 'tags'>

/** A value as it was read. All readers share it, as in every local cache. */
export interface NearEntry<T> extends Omit<EntryFacts, 'tags'> {
  readonly value: T
  /** The period in which the value was read. */
  readonly period: Period
  /** When the value has to be read again, by `NearDependencies.date`. */
  readonly validUntil: number
}

/** Keeps a value that was read. @param until - when the value has to be read again at the latest, ms since the epoch */
export type Keep<T> = (value: T, entry: StoredEntry, until: number) => void

export type Local<T> = SyncTTLCache<NearEntry<T>>

/** What all namespaces share. */
export interface NearDependencies {
  readonly options: CheckedNearOptions
  readonly clock: Required<Clock>
  readonly store: Pick<CacheStore, 'now'>
  /** A time that also runs while the machine is suspended, unlike the monotonic clock, ms. */
  date(): number
  readonly period: Period
  /** The number of checks of the subscription since the last read. */
  idle: number
  /** How often the store has begun to report changes. */
  readonly recoveries: number
  /** How many holders of locks need reports that are still on their way. No entry is served meanwhile. */
  readonly overdueCatchUps: number
  /** Verifies the subscription again and again, for as long as the cache is read. */
  keepVerified(): void
  /** @param until - until when the entry may be returned, ms on the monotonic clock */
  onOutageEntry(space: NearNamespace<unknown>, until: number): void
}

/** The tag of the values that were loaded during an outage. */
const OUTAGE_TAG = '\0outage'

/** Stands in for the entries of all namespaces that were left. */
let empty: Local<unknown> | undefined

/** Returns a local cache without promises, and with the internal calls that keep an entry beyond its TTL. */
export function openLocal<T>(options?: TTLCacheOptions): Local<T> {
  return new TTLCache(options).sync as unknown as Local<T>
}

export class NearNamespace<T> {
  counts = { hits: 0, misses: 0, invalidations: 0 }
  #isLeft = false

  constructor(
    private readonly near: NearDependencies,
    private local: Local<T>,
  ) {}

  /** Calls that are under way find an empty cache, and keep nothing. */
  leave(): void {
    this.#isLeft = true
    this.local.clear()
    this.local.close()
    empty ??= openLocal()
    this.local = empty as Local<T>
  }

  get items(): number {
    return this.local.size
  }

  /** Returns the entry, unless a change of it was reported or may have been missed. */
  get(key: string): NearEntry<T> | undefined {
    // The report of a change may be on its way. That costs a reader a moment, but a load would store the old data for a whole TTL.
    if (scopes.load) return undefined
    const { near } = this
    if (near.overdueCatchUps > 0) return undefined
    const entry = this.local.read(key, true)
    if (entry === undefined || entry.period !== near.period || this.#isWithheld(key)) return undefined
    // No timer can stand in for the clock: a process that was blocked or frozen may get a request before its timers run.
    if (near.clock.now() >= entry.period.completeUntil) return undefined
    // The monotonic clock shows neither a TTL that has ended during a suspend, nor the reports that were missed then.
    if (near.date() >= Math.min(entry.validUntil, entry.period.completeUntilDate ?? entry.validUntil)) return undefined
    near.idle = 0
    this.counts.hits++
    return entry
  }

  /**
   * Reads from the store, and keeps what `run` passes to `keep`, unless it may have changed meanwhile. While the store cannot be
   * reached, `take` gets the live entry that was up to date a short time ago, if `serveStaleOnOutage` allows it.
   */
  async read<R>(key: string, run: (keep: Keep<T>) => Promise<R>, take: (entry: NearEntry<T>) => R): Promise<R> {
    const { near, local } = this
    near.keepVerified()
    this.counts.misses++
    const { period } = near
    // Changes by other clients break this fence, too.
    const fence = local.fences.open(key)
    const before = near.options.serveStaleOnOutage > 0 ? this.#kept(key) : undefined
    try {
      const result = await run((value, entry, until) => {
        if (period === near.period && fence.holds(entry.tags)) this.#put(key, value, entry, until, period)
      })
      // What the store has not confirmed must not come back in a later outage.
      if (before !== undefined && this.#kept(key) === before) this.local.delete(key)
      return result
    } catch (error) {
      const kept = error instanceof CacheConnectionError ? this.getInOutage(key) : undefined
      if (kept === undefined || kept.expiresAt <= near.store.now()) throw error
      scopes.load?.usePart(local, undefined, true)
      return take(kept)
    } finally {
      local.fences.close(fence)
    }
  }

  /** Returns the entry, live or stale, if `serveStaleOnOutage` allows it in place of a store that cannot be reached. */
  getInOutage(key: string): NearEntry<T> | undefined {
    const { options, clock } = this.near
    const entry = this.#kept(key)
    if (entry === undefined || this.#isWithheld(key)) return undefined
    const verifiedAt = entry.period.completeUntil - MAX_STALENESS
    return clock.now() - verifiedAt < options.serveStaleOnOutage ? entry : undefined
  }

  /** To be called when the store has failed. Returns a function that keeps the value loaded instead, unless the store is back by then. */
  outageKeeper(key: string): ((value: T, entry: EntryFacts) => void) | undefined {
    const { near } = this
    const { recoveries, options, clock } = near
    if (options.serveStaleOnOutage === 0) return undefined
    const since = clock.now()
    return (value, entry) => {
      if (near.recoveries !== recoveries) return
      // The entry gets a period of its own, which is never the current one, so `get` does not return the entry.
      const period = { completeUntil: since + MAX_STALENESS }
      this.#put(key, value, { ...entry, tags: [...entry.tags, OUTAGE_TAG] }, entry.expiresAt, period)
      near.onOutageEntry(this as NearNamespace<unknown>, since + options.serveStaleOnOutage)
    }
  }

  dropOutageEntries(): void {
    this.local.deleteByTag(OUTAGE_TAG)
  }

  drop(key: string): void {
    if (this.local.delete(key)) this.counts.invalidations++
  }

  dropWhere(remove: (local: Local<T>) => void): void {
    const before = this.items
    remove(this.local)
    this.counts.invalidations += before - this.items
  }

  /** Whether the entry is made of database rows whose follower lags. */
  #isWithheld(key: string): boolean {
    return scopes.lag?.ageOf(undefined, this.local.replacedTags(key)) !== undefined
  }

  #kept(key: string): NearEntry<T> | undefined {
    return this.local.stale(key, undefined, true)?.value
  }

  #put(key: string, value: T, facts: EntryFacts, until: number, period: Period): void {
    const { local } = this
    const { options, store } = this.near
    const { expiresAt, staleFor, sliding, fingerprint, loadedTtl, tags } = facts
    const now = store.now()
    const ttl = Math.min(options.ttl, until - now)
    if (ttl <= 0 || this.#isLeft) return
    const validUntil = this.near.date() + ttl
    const entry = { value, expiresAt, staleFor, sliding, fingerprint, loadedTtl, period, validUntil }
    const forOutages = Math.min(options.serveStaleOnOutage, expiresAt + staleFor - now - ttl)
    local.put(key, entry, ttl, local.weigh(key, entry) + local.weighTags(key, tags), tags, forOutages)
  }
}
