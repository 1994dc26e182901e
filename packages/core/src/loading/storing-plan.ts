/**
 * Decides whether a loaded value is cached, for how long, and what happens to the key's previous value. The plan starts
 * from the call's options, the loader may change it, and `decide` makes it final.
 */
import { CacheValueError } from '@mtaio/exceptions'
import type { Parts } from '../async/scope.js'
import type { Fence } from '../isolation/fences.js'
import { ttlOf } from '../options/options.js'
import type { LoadRequest, LoadTarget, Storing } from './load-target.js'
import { type CheckedLoading, HANDLE_TTL } from './options/options.js'
import { UNMARKED } from './options/rules.js'
import { NoValueError } from './results/absence.js'
import { isReadOnce } from './results/read-once.js'
import { cdc } from './tag-guard.js'

/** The part of a cache that one run of a loader needs. */
export type RunTarget<T, Found> = Pick<
  LoadTarget<T, Found>,
  'clock' | 'startOfLoad' | 'defaultTtl' | 'shared' | 'path' | 'reportError' | 'occupant'
>

export abstract class StoringPlan<T, Found> {
  readonly key: string
  /** The TTL requested by the call's options or by the loader, in milliseconds. */
  requestedTtl: number | undefined
  /** The final TTL for the stored value, in milliseconds, as computed by `decide`. */
  ttl = 0
  slidingMs: number | undefined
  tags: readonly string[] | undefined
  weight: number | undefined
  fingerprint: string | undefined
  readonly staleFor: number
  readonly refreshAhead: number
  isStored = true
  wasInvalidated: boolean | undefined
  wasStored = false
  createCopier: Storing['createCopier']
  /** Whether the load showed that the previously cached value is outdated, even if there's no new value to store. */
  outdatesOld = false
  /** Whether only the call that started the load can use its result, as with a `Response` or a stream. */
  isExclusive = false
  /** Describes the other cache entries that the loader has used: their tags, and whether any was stale. */
  parts: Parts = {}

  constructor(
    readonly target: RunTarget<T, Found>,
    readonly request: LoadRequest<T, Found>,
  ) {
    const { key, options } = request
    this.key = key
    this.requestedTtl = options.ttl
    this.slidingMs = options.sliding
    this.tags = options.tags
    this.fingerprint = options.fingerprint === UNMARKED ? undefined : options.fingerprint
    this.staleFor = Math.max(options.staleWhileRevalidate, options.staleIfError)
    this.refreshAhead = options.refreshAhead
  }

  addTags(tags: Iterable<string> | undefined): void {
    if (tags) this.tags = [...new Set([...(this.tags ?? []), ...tags])]
  }

  /**
   * @throws NoValueError if the value is `undefined` and would be cached
   * @throws CacheValueError if the value can be read only once and would be cached
   */
  protected decide(value: unknown): void {
    const { target, parts } = this
    const { options } = this.request
    this.ttl = ttlOf({ ttlMs: this.requestedTtl, slidingMs: this.slidingMs }, options[HANDLE_TTL] ?? target.defaultTtl)
    if (this.ttl <= 0) this.isStored = false
    const isStream = isReadOnce(value)
    if (this.isStored && value === undefined) throw new NoValueError(this.key)
    if (this.isStored && isStream) throw readOnceError()
    this.isExclusive ||= isStream
    // If the loader used stale cache entries, its result may be no fresher than the key's cached value. Keep the cached
    // value in that case, unless the caller passed `force: true`.
    this.outdatesOld = !parts.isStale || options.force
    if (parts.isStale) this.isStored = false
    if (!this.#hasAcceptableTags()) this.isStored = false
    if (options.jitter > 0) this.ttl = withJitter(this.ttl, options)
  }

  #hasAcceptableTags(): boolean {
    const { target } = this
    // Count the tags first, because the guard would read all of them again for each key of a batch.
    if (this.isStored && target.shared.inheritance?.hasTooManyTags(this)) return false
    return cdc.tagGuard?.admits(target, this.tags) !== false
  }

  /**
   * Whether the load didn't cache its result, so the key's previous value may need to be deleted. That applies if
   * caching was turned off (by `noStore()`, for example), or if a `force: true` load was invalidated while in flight.
   * An ordinary load that was invalidated leaves the key alone.
   */
  leavesNoValue(fence: Fence): boolean {
    return !this.isStored || (this.request.options.force && (this.wasInvalidated ?? !fence.holds(this.tags)))
  }

  /**
   * Whether to delete the key's previous value when the load showed that it's outdated but has no replacement to cache.
   * An ordinary load skips the deletion if the key changed or one of `fence.tags` was invalidated during the load. A
   * `force: true` load skips it only if a newer value may have been written in the meantime.
   */
  mustRemoveOld(fence: Fence): boolean {
    return this.outdatesOld && !(this.request.options.force ? fence.isOvertaken : fence.isBroken)
  }
}

/**
 * Jitter only shortens the TTL, because the value may have a real expiry, as an access token does. The TTL must stay
 * longer than `refreshAhead`, or `isRefreshDue` would postpone the refresh until half of it has passed.
 */
function withJitter(ttl: number, { jitter, refreshAhead }: CheckedLoading): number {
  return ttl * (1 - jitter * Math.random() * (refreshAhead < ttl ? 1 - refreshAhead / ttl : 1))
}

function readOnceError(): CacheValueError {
  return new CacheValueError(
    'an iterator, a stream, or a Response can be read only once: return its contents, such as `await response.json()`',
  )
}
