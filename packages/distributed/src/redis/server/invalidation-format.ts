/**
 * The invalidation hooks of a `RecordFormat`. The store passes its format 2 marker writes through these methods, which
 * add whatever is needed for clients and records that use an older format.
 */

import type { CacheConfigError } from '@mtaio/exceptions'
import type { KeySpace } from '../format/keys.js'
import type { Step } from '../format/plan.js'
import type { Version } from '../format/version.js'
import type { Bookkeeping } from './bookkeeping.js'
import type { Call } from './call.js'
import { MAX_LEAD } from './clock/cluster-clock.js'

/** The target of an invalidation: one tag, or the whole namespace. */
export type Subject = { readonly kind: 'tag'; readonly tag: string } | { readonly kind: 'clear' }

/**
 * The tag or `clear` that invalidated a record. `depth` is the nesting level of the cleared namespace, where 0 is the
 * whole cache.
 */
export type Cause =
  | { readonly kind: 'tag'; readonly tag: string; readonly remark?: string }
  | { readonly kind: 'clear'; readonly depth: number }

export interface InvalidationRequest {
  readonly space: KeySpace
  readonly subjects: readonly Subject[]
  /** True if the entries become stale, and false if they are deleted. */
  readonly isExpiry: boolean
}

/** A failed invalidation that's queued for delivery to each server when it recovers. */
export interface DeferredInvalidation {
  /**
   * Describes which reads are blocked until the invalidation is delivered: those that fetch the marker, or all reads.
   */
  blockedReads(marker: () => string): { readonly marker: string } | { readonly concerns: () => boolean }
  /** Returns a builder for the extra write that an older format needs after the marker update, if any. */
  writeAfterMarker(subject: Subject): (() => Step) | undefined
}

export interface InvalidationFormat {
  /** How far an invalidation can put versions ahead of the shared time, ms. */
  readonly maxLead: number
  /** @param writeMarkers - updates the markers; receives a version if the format requires a specific one */
  invalidate(
    request: InvalidationRequest,
    call: Call,
    writeMarkers: (version?: Version) => Promise<void>,
  ): Promise<void>
  /** Stops in-flight loads from caching their results, as the first step of `deleteByPrefix`. */
  fenceLoads(space: KeySpace, call: Call, logPrefix: () => Promise<void>): Promise<void>
  /** @param version - returns the version that the queued invalidation writes to its markers */
  defer(space: KeySpace, version: () => Version): DeferredInvalidation
  /**
   * Maps an older format's invalidation key to its tag or namespace. Returns `undefined` for a format 2 marker.
   *
   * @param tags - the record's tags
   */
  causeOf(rulingKey: string, space: KeySpace, tags: readonly string[]): Cause | undefined
  /**
   * If `key` is an older format's invalidation key, returns the path of the namespace that near caches must drop when
   * it changes.
   */
  pathInvalidatedBy(key: string): string | undefined
  /** Why near caches cannot rely on the writers to publish their changes; `undefined` if they can. */
  publishingRefusal(bookkeeping: Bookkeeping, deadline: number): Promise<CacheConfigError | undefined>
}

/** Format 2 needs nothing besides its markers. */
export const MARKERS_ONLY: InvalidationFormat = {
  maxLead: MAX_LEAD,
  invalidate: (_request, _call, writeMarkers) => writeMarkers(),
  fenceLoads: (_space, _call, logPrefix) => logPrefix(),
  defer: () => ({ blockedReads: (marker) => ({ marker: marker() }), writeAfterMarker: () => undefined }),
  causeOf: () => undefined,
  pathInvalidatedBy: () => undefined,
  publishingRefusal: async () => undefined,
}
