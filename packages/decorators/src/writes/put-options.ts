/** Chooses the tags, TTL, and stale windows of a `cachePut` result, so that they match those that its readers give it. */
import type { Cache, CacheEntry, Duration, LoadingOptions } from '@mtaio/core'
import {
  HANDLE_TTL,
  internalsOf,
  PART_TAGS,
  parseDuration,
  STALE_WINDOWS,
  type WithStaleWindows,
} from '@mtaio/core/engine'
import { CacheSerializationError } from '@mtaio/exceptions'
import { inheritsTags } from '../invalidation/parent-entries.js'
import { handleOf, type Readers, UNKNOWN_INSTANCE } from '../invalidation/readers.js'
import { countVisibleArguments } from '../keys/call.js'
import { membersAt } from '../names/members.js'
import type { Decorated } from '../wrapper/decorated.js'
import { tagsFor } from '../wrapper/tags.js'

/** Limits the tags carried over from a replaced entry, which could otherwise grow with every write. */
const MAX_TAGS = 64

/** A completed call to a `cachePut` function, including its result. */
export interface Put {
  readonly cache: Cache
  readonly self: unknown
  readonly args: unknown[]
  readonly key: string
  readonly result: unknown
}

export interface PutOptions extends WithStaleWindows {
  readonly ttl: Duration | undefined
  readonly sliding?: Duration
  readonly tags: readonly string[]
}

interface ReaderWithDefaults {
  readonly reader: Decorated
  readonly defaults: LoadingOptions
}

/**
 * Returns the options for storing a `cachePut` result, or `undefined` if the entry should be deleted instead.
 *
 * The options come from the namespace's memoized functions (readers) in this process, falling back to the entry
 * that's being replaced. The `ttl` of `cachePut` takes precedence, and its `tags` are added. If a reader's tags can't
 * be determined and `cachePut` has none, nothing is stored, because `deleteByTag` would miss the entry.
 */
export async function putOptionsOf(
  writer: Decorated,
  put: Put,
  { all, isGuess }: Readers,
): Promise<PutOptions | undefined> {
  // Unlike a load, a put wouldn't notice that one of the result's tags was invalidated while its function ran.
  if (put.result === undefined || all.some(({ options }) => options.resultTags)) return undefined
  // Compute the tags before the first `await`, after which the caller could mutate the arguments.
  const ownTags = tagsFor(writer.options.tags, put.self, put.args)
  const identity = writer.options.key?.apply(put.self, put.args)
  const readers = all.map((reader) => ({ reader, defaults: defaultsOf(reader, put) }))
  const readerTags = readers.map(({ reader, defaults }) =>
    reader.options.tags === undefined
      ? defaults.tags
      : tagsOf(reader, instanceFor(reader, put), writer.argumentKeyOf(put.self, put.args), identity),
  )
  const tags = [...(ownTags ?? []), ...readerTags.flatMap((each) => each ?? [])]

  const ttls = await Promise.all([writer.ttlOf(put.self, put.result), ...readers.map((reader) => ttlOf(reader, put))])
  if (ttls.includes(0)) return undefined
  const [ownTtl, ...readerTtls] = ttls
  const ttl = ownTtl ?? shortestOf(readerTtls)
  const lifetime = lifetimeOf(readers)
  // With `inheritTags`, the tags may be incomplete, because inherited tags are only discovered by running the loader.
  const mayHaveParts = inheritsTags(put.cache)
  const lacksTags = mayHaveParts || readerTags.includes(undefined)
  // A guess never overrides the tags and TTL of the entry that's being replaced.
  if (!isGuess && !lacksTags) return { ttl, ...lifetime, tags }

  const replaced = await entryOf(put)
  if (replaced === undefined) {
    if (lacksTags && ownTags === undefined) return undefined
    if (!isGuess) return { ttl, ...lifetime, tags }
    const assumed = readers.length === 0 ? assumedDefaultsOf(put.cache) : {}
    tags.push(...(assumed.tags ?? []))
    // The readers may be unrelated, so they can shorten the default TTL, but never extend it.
    const limit = shortestOf([ttl, lifetime.sliding, assumed.ttl])
    if (ownTtl !== undefined || !isBelowDefaultTtl(limit, put.cache)) {
      return { ttl: ownTtl, ...lifetimeOf([]), tags }
    }
    // This entry takes the place of a reader's load, so without their stale windows, `staleIfError` would find nothing.
    return { ttl: limit, [STALE_WINDOWS]: lifetime[STALE_WINDOWS] ?? [], tags }
  }
  const oldTags = [...replaced.tags, ...(replaced[PART_TAGS] ?? [])]
  // If the previous entry has extra tags, it may have inherited them from nested loads. The new result could depend on
  // different data, so don't cache it unless `cachePut` provides its own tags.
  if (mayHaveParts && ownTags === undefined && oldTags.some((tag) => !tags.includes(tag))) return undefined
  const allTags = [...new Set([...tags, ...oldTags])]
  if (allTags.length > Math.max(MAX_TAGS, oldTags.length, tags.length)) return undefined
  if (!isGuess) return { ttl, ...lifetime, tags: allTags }
  const keptTtl = ownTtl ?? durationOf(replaced.ttl * 1000)
  return keptTtl === 0 ? undefined : { ttl: keptTtl, [STALE_WINDOWS]: replaced[STALE_WINDOWS] ?? [], tags: allTags }
}

function isBelowDefaultTtl(ttl: Duration | undefined, cache: Cache): boolean {
  return (
    ttl !== undefined &&
    parseDuration(ttl, 'ttl') < (internalsOf(cache).loading[HANDLE_TTL] ?? internalsOf(cache).namespace.defaultTtl)
  )
}

/** Returns the defaults of a reader's own namespace handle, which may have a shorter TTL than the writer's. */
function defaultsOf(reader: Decorated, put: Put): LoadingOptions {
  const handle = handleOf(reader, instanceFor(reader, put), put.cache)
  return handle ? defaultsOfCache(handle) : assumedDefaultsOf(put.cache)
}

/**
 * Returns the defaults for a reader whose handle is unknown. They're probably the writer's, but a wrong guess must only
 * cause a miss, so they never extend the default TTL.
 */
function assumedDefaultsOf(cache: Cache): LoadingOptions {
  const { ttl, sliding, ...others } = defaultsOfCache(cache)
  const limit = shortestOf([ttl, sliding])
  return isBelowDefaultTtl(limit, cache) ? { ...others, ttl: limit } : others
}

/** Returns the defaults that loads get from the cache's `loading` option, which `set` ignores. */
function defaultsOfCache(cache: Cache): LoadingOptions {
  const loading = internalsOf(cache).loading
  // A custom cache has no description, and a deep mock returns a function for every property.
  if (!loading || typeof loading !== 'object') return { tags: [] }
  const [ttl, sliding, refreshAhead] = [loading.ttl, loading.sliding, loading.refreshAhead].map((ms) =>
    ms ? durationOf(Math.ceil(ms)) : undefined,
  )
  return { ttl, sliding, refreshAhead, tags: loading.tags ?? [] }
}

/**
 * Converts milliseconds to a duration, which is 0 if no time is left. Without a unit, a round or large number would be
 * reported as the application's mistake.
 */
function durationOf(ms: number): Duration {
  if (!Number.isFinite(ms)) return ms
  const whole = Math.round(ms)
  return whole > 0 ? `${whole}ms` : 0
}

/**
 * Returns the sliding expiration and stale windows of the memoized functions. If there are no such functions, the
 * cache's default windows apply.
 */
function lifetimeOf(readers: readonly ReaderWithDefaults[]): Omit<PutOptions, 'ttl' | 'tags'> {
  const loading = readers.map(({ reader, defaults }) => [reader.options as LoadingOptions, defaults] as const)
  const windows = loading.map(([{ staleWhileRevalidate, staleIfError, refreshAhead }, defaults]) => ({
    staleWhileRevalidate,
    staleIfError,
    refreshAhead: refreshAhead ?? defaults.refreshAhead,
  }))
  const sliding = shortestOf(loading.map(([own, defaults]) => own.sliding ?? defaults.sliding))
  return { [STALE_WINDOWS]: windows.length > 0 ? windows : [{}], ...(sliding !== undefined && { sliding }) }
}

function instanceFor(reader: Decorated, { self }: Put): unknown {
  return membersAt(self).includes(reader) ? self : UNKNOWN_INSTANCE
}

/**
 * Returns the TTL that a memoized function would give the result, or 0 if that depends on an instance that
 * `cachePut` doesn't have.
 */
async function ttlOf({ reader, defaults }: ReaderWithDefaults, put: Put): Promise<Duration | undefined> {
  const self = instanceFor(reader, put)
  try {
    return (await reader.ttlOf(self, put.result)) ?? defaults.ttl
  } catch (error) {
    if (self === UNKNOWN_INSTANCE && error instanceof TypeError) return 0
    throw error
  }
}

/**
 * Returns the tags that a memoized function would give the result. Returns `undefined` if they depend on arguments
 * that aren't in the key, or on an instance that `cachePut` doesn't have.
 *
 * @param identity - The result of the `key` option of `cachePut`: either the reader's only argument or an array of its
 *   arguments.
 */
function tagsOf(
  reader: Decorated,
  self: unknown,
  argumentKey: string,
  identity: unknown,
): readonly string[] | undefined {
  const { tags } = reader.options
  if (typeof tags !== 'function') return tags
  const needed = countVisibleArguments(tags)
  for (const args of Array.isArray(identity) ? [identity, [identity]] : [[identity]]) {
    try {
      if (needed === 0) return tags.call(self)
      const areAll = reader.options.key === undefined || needed <= args.length
      if (areAll && reader.argumentKeyOf(self, args) === argumentKey) return tags.apply(self, args)
    } catch {
      // The memoized function's `key` or `tags` callback expects different arguments or needs its instance, so try
      // the next argument list.
    }
  }
  return undefined
}

function shortestOf(ttls: readonly (Duration | undefined)[]): Duration | undefined {
  const given = ttls.filter((ttl) => ttl !== undefined)
  return given.sort((one, other) => parseDuration(one, 'ttl') - parseDuration(other, 'ttl'))[0]
}

type ReplacedEntry = CacheEntry<unknown> & WithStaleWindows & { readonly [PART_TAGS]?: readonly string[] }

async function entryOf({ cache, key }: Put): Promise<ReplacedEntry | undefined> {
  try {
    // A custom cache may only implement `getOrSet` and `set`.
    const entry = await cache.getEntry?.(key)
    // A deep mock returns another mock, which has no TTL or tags to keep.
    return Array.isArray(entry?.tags) ? entry : undefined
  } catch (error) {
    if (error instanceof CacheSerializationError) return undefined
    throw error
  }
}
