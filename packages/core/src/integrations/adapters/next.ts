/**
 * `@mtaio/core/next`: cache handlers for Next.js 16. Servers that use the same shared cache also share pages, data, and
 * revalidations.
 *
 * Next.js bundles the handlers into middleware and edge routes too, so this code must not import Node.js modules. Cache
 * operations run outside the request's async context, because during prerendering Next.js attributes any `Date.now()`
 * call or random number to the page.
 */

import { runDetached } from '#runtime'
import type { Cache } from '../../api/cache.js'
import { isLocal } from '../../interop/internals.js'
import { losslessDigestOf } from './digest.js'
import { checkBinaryFields, withUnpooledPayloads } from './next/binary-fields.js'
import { BuildOutput, type CacheControl, type NextFileSystem, type RouteContext } from './next/build-output.js'
import { noteBuildTime } from './next/build-time.js'
import {
  announceBuild,
  type BuildIdentity,
  buildMissingFrom,
  identifyBuild,
  isFromBuild,
  keyInBuild,
} from './next/builds.js'
import { type Durations, now } from './next/history.js'
import { NAMESPACES, type Provenance } from './next/revalidations.js'
import { type NextHandlerOptions, TaggedEntries } from './next/tagged-entries.js'
import { PendingWrites } from './pending-writes.js'
import { storedBytes } from './stored-bytes.js'

export type { CacheControl, NextHandlerOptions }

/**
 * A `'use cache'` entry, as defined by Next.js. Durations are in seconds, and `timestamp` is in milliseconds since the
 * epoch.
 */
export interface UseCacheEntry {
  value: ReadableStream<Uint8Array>
  tags: string[]
  stale: number
  timestamp: number
  expire: number
  revalidate: number
}

/** The context that Next.js passes to the cache handler's constructor on each request. */
export interface RequestContext {
  fs?: NextFileSystem | undefined
  serverDistDir?: string | undefined
  flushToDisk?: boolean | undefined
  _requestHeaders?: Record<string, unknown> | undefined
}

interface ReadContext extends RouteContext {
  tags?: string[] | undefined
  softTags?: string[] | undefined
}

interface WriteContext extends RouteContext {
  tags?: string[] | undefined
  cacheControl?: CacheControl | undefined
}

/** A cached page, route handler response, `fetch` response, or image. */
interface CachedResponse {
  value: any
  lastModified: number
  cacheControl?: CacheControl | undefined
}

/** An instance of the class that {@link createCacheHandler} returns. Next.js calls its methods for you. */
export interface ResponseHandler {
  /**
   * When this request read each key. The newly rendered entry gets this timestamp, so that a revalidation during the
   * render still applies to it.
   */
  readonly readAt: Map<string, number>
  /** Returns a cached or prerendered response, or `null` if it's missing, it has expired, or the cache fails. */
  get(key: string, context?: ReadContext): Promise<CachedResponse | null>
  /** Stores a response. Cache errors go to `onError` instead of causing a rejection. */
  set(key: string, value: any, context?: WriteContext): Promise<void>
  /** Marks entries with these tags as stale for `durations.expire` seconds, or expires them if `durations` is omitted. */
  revalidateTag(names: string | string[], durations?: Durations): Promise<void>
  /** Does nothing. Next.js requires this method. */
  resetRequestCache(): void
}

/**
 * A response as it's stored in the cache. Revalidations are compared with `timestamp`, when its load started. Its age
 * counts from `lastModified`, when the load ended, or a slow result would be stale on arrival. That includes pages: one
 * that became stale before its data would be rendered again with the same data. Older mtaio versions omit the field.
 */
type StoredResponse = Provenance & Omit<CachedResponse, 'lastModified'> & { lastModified?: number }

/**
 * A `lastModified` time that's older than any `revalidate` period, even `false`. It makes Next.js serve the value and
 * regenerate it in the background.
 */
const LONG_AGO = -1e15

/**
 * Creates the class for the Next.js `cacheHandler` option, which caches pages, route handlers, `fetch`, and
 * `unstable_cache`.
 *
 * Pages prerendered by `next build` are served until they're revalidated, and each build's pages are cached separately.
 * If the cache has started empty since the build, those with a tag are regenerated once.
 * While the cache is unreachable, pages are rendered as on a cache miss, and revalidations are queued in memory and
 * retried.
 *
 * @param cache - Pages can be large and may never expire, so give a `TTLCache` a `memoryLimit`.
 * @throws `CacheConfigError` if an option is unknown or invalid.
 * @example
 * export default createCacheHandler(cache) // cache-handler.mjs
 */
export function createCacheHandler(
  cache: Cache,
  options: NextHandlerOptions = {},
): new (
  context?: RequestContext,
) => ResponseHandler {
  const expireOf = ({ cacheControl }: StoredResponse): number | undefined => cacheControl?.expire
  const responses = new TaggedEntries(cache, NAMESPACES.responses, options, expireOf)
  const { revalidations } = responses
  const ownMarks = new Set<string>()
  /**
   * Build identities by directory. Each is read only once, because `next build` may replace the files while this server
   * is running.
   */
  const identities = new Map<string, Promise<BuildIdentity | undefined>>()
  const identityOf = async ({ fs, serverDistDir }: RequestContext): Promise<BuildIdentity | undefined> => {
    if (!fs || !serverDistDir) return undefined
    const identity = identities.getOrInsertComputed(serverDistDir, () => identifyBuild(fs, serverDistDir))
    // Forget a failed read so that the next request retries it.
    identity.catch(() => identities.delete(serverDistDir))
    return identity
  }

  return class CacheHandler implements ResponseHandler {
    readonly readAt = new Map<string, number>()
    readonly #context: RequestContext
    readonly #build: BuildOutput | undefined
    /**
     * Whether to record revalidations on disk. A local cache loses them on restart, which would make outdated
     * prerendered pages valid again.
     */
    readonly #marksBuild: boolean
    /**
     * The request's start time, if `res.revalidate()` triggered it. Those requests reload their data without calling
     * `get` for it, so `readAt` has no time for that data.
     */
    readonly #onDemandSince: number | undefined

    constructor(context: RequestContext = {}) {
      const { fs, serverDistDir, flushToDisk, _requestHeaders } = context
      this.#context = context
      this.#build = fs && serverDistDir ? new BuildOutput(fs, serverDistDir, ownMarks) : undefined
      this.#marksBuild = isLocal(cache) && flushToDisk === true
      this.#onDemandSince = _requestHeaders?.['x-prerender-revalidate'] ? now() : undefined
      if (!fs || !serverDistDir) return
      announceBuild(() => identityOf({ fs, serverDistDir }))
      if (!identities.has(serverDistDir)) void noteBuildTime(fs, serverDistDir)
    }

    async get(key: string, context: ReadContext = {}): Promise<CachedResponse | null> {
      const { kind, tags = [], softTags = [] } = context
      const find = async (entries: Cache<StoredResponse>): Promise<StoredResponse | undefined> => {
        const stored = await (isRouteKind(kind) ? this.#findRoute(entries, key, context) : entries.get(key))
        checkBinaryFields(stored?.value)
        return stored
      }
      const isDue = (stored: StoredResponse): boolean =>
        isRouteKind(kind) && (this.#onDemandSince !== undefined || mayBeTooOld(stored))
      const found = await runDetached(() => responses.get(find, [...tags, ...softTags], isDue))
      // Skip images: one handler instance serves all of them for the life of the process, so `readAt` would grow
      // without limit.
      if (kind !== 'IMAGE') this.readAt.set(key, now())
      if (found === undefined) return null
      const { value, timestamp, lastModified = timestamp, cacheControl } = found.entry
      return found.isStale
        ? { value, lastModified: LONG_AGO, cacheControl: { revalidate: 1 } }
        : { value, lastModified, cacheControl }
    }

    set(key: string, value: any, context: WriteContext = {}): Promise<void> {
      const { tags = [], cacheControl } = context
      const timestamp = this.readAt.get(key) ?? this.#onDemandSince ?? now()
      const kept = isLocal(cache) ? withUnpooledPayloads(value) : value
      const entry = { value: kept, cacheControl, tags, timestamp, lastModified: now() }
      const write = async (): Promise<void> => {
        if (!isRouteKind(value?.kind)) return responses.set(key, entry)
        const build = await identityOf(this.#context)
        await this.#supersede(key, build, timestamp, context)
        await responses.set(keyInBuild(build, key), { ...entry, tags: tagsOfRoute(key, value, tags) })
      }
      return runDetached(() => write().catch(responses.report))
    }

    /**
     * Revalidates the tags for both responses and `'use cache'` results. With a local cache, it may also record them on
     * disk to survive a restart.
     */
    async revalidateTag(names: string | string[], durations?: Durations): Promise<void> {
      const tags = [names].flat()
      await Promise.all([runDetached(() => revalidations.revalidate(tags, durations)), this.#mark(tags)])
    }

    resetRequestCache(): void {}

    /**
     * Looks for a page under this build's key, then under the key without a build ID that older mtaio versions used,
     * and finally in the prerendered files.
     */
    async #findRoute(
      entries: Cache<StoredResponse>,
      key: string,
      context: RouteContext,
    ): Promise<StoredResponse | undefined> {
      const build = await identityOf(this.#context)
      const [own, hasEarlier] = await Promise.all([entries.get(keyInBuild(build, key)), build && entries.has(key)])
      if (own) return own
      const earlier = hasEarlier && (await entries.get(key))
      if (earlier) {
        if (isFromBuild(build!, earlier.value?.html, earlier.timestamp)) return earlier
        // This entry belongs to a different build. Delete it, or every request for the page would fetch and reject it
        // again.
        await entries.delete(key)
      }
      return this.#prerendered(key, build, context)
    }

    async #prerendered(
      key: string,
      build: BuildIdentity | undefined,
      context: RouteContext,
    ): Promise<StoredResponse | undefined> {
      const page = await this.#build?.read(key, context)
      if (page === undefined) return undefined
      const tags = [...tagsOfRoute(key, page.value), tagOfKey(keyInBuild(build, key))]
      if (this.#marksBuild && this.#build?.isMarked(tags)) return undefined
      // A tag shows that a page is meant to be regenerated. Other pages may read files or secrets that only the build
      // had, so rendering them again could cache a 404.
      return { ...page, tags, timestamp: build?.beganAt ?? 0, needsFullHistory: tags.some(isApplicationTag) }
    }

    /**
     * Expires the older versions of a page that has just been rendered. Otherwise, the version from `next build` would
     * reappear if the new entry were evicted. After `res.revalidate()`, this also expires other builds' versions, and
     * earlier renders still in flight on other servers.
     */
    async #supersede(
      key: string,
      build: BuildIdentity | undefined,
      timestamp: number,
      context: RouteContext,
    ): Promise<void> {
      const isPrerendered = await this.#build?.has(key, context)
      if (isPrerendered) await this.#mark([tagOfKey(key)])
      if (this.#onDemandSince !== undefined) await revalidations.expireBefore(tagOfKey(key), timestamp)
      else if (isPrerendered)
        await revalidations.expireBuild(tagOfKey(keyInBuild(build, key)), build?.beganAt ?? 0, timestamp)
    }

    async #mark(tags: readonly string[]): Promise<void> {
      if (this.#marksBuild) await this.#build?.mark(tags)
    }
  }
}

function isRouteKind(kind: string | undefined): boolean {
  return kind !== 'FETCH' && kind !== 'IMAGE'
}

/** Returns whether a page's `revalidate` period may have ended. For a prerendered page, only Next.js may know it. */
function mayBeTooOld({ cacheControl, timestamp, lastModified = timestamp }: StoredResponse): boolean {
  const seconds = cacheControl?.revalidate ?? 0
  return seconds !== false && hasPassed(seconds, lastModified)
}

function hasPassed(seconds: number, since: number): boolean {
  return since + seconds * 1000 <= now()
}

/** Returns a tag that's unique to one page. It can't collide with the built-in Next.js tags, which start with `_N_`. */
function tagOfKey(key: string): string {
  return `_mtaio_${key}`
}

/** Returns whether the application chose this tag, unlike those that Next.js and this handler give to every page. */
function isApplicationTag(tag: string): boolean {
  return tag !== '' && !tag.startsWith('_N_T_') && !tag.startsWith(tagOfKey(''))
}

function tagsOfRoute(key: string, value: CachedResponse['value'], given: readonly string[] = []): string[] {
  const header = value?.headers?.['x-next-cache-tags']
  return [...(typeof header === 'string' ? header.split(',') : given), tagOfKey(key)]
}

/** A handler for the Next.js `cacheHandlers` option. Create one with {@link createUseCacheHandler}. */
export interface UseCacheHandler {
  /** Returns a cached entry, or `undefined` if it's missing, it has expired, or the cache fails. */
  get(key: string, softTags?: string[]): Promise<UseCacheEntry | undefined>
  /** Stores an entry once it's complete. Until then, this handler's reads of the key wait for it. */
  set(key: string, pendingEntry: Promise<UseCacheEntry>): Promise<void>
  /** Does nothing, because revalidations are read directly from the cache. */
  refreshTags(): Promise<void>
  /**
   * Returns the last time that any of the tags expired, in milliseconds since the epoch, or 0 if none has. If the cache
   * fails, returns the current time, which causes a miss.
   */
  getExpiration(tags: string[]): Promise<number>
  /**
   * Marks entries with these tags as stale until `durations.expire` seconds have passed. Without `durations`, they
   * expire immediately.
   */
  updateTags(tags: string[], durations?: Durations): Promise<void>
}

type StoredResult = Provenance & Omit<UseCacheEntry, 'value'> & { value: Uint8Array }

/**
 * Creates a handler for the Next.js `cacheHandlers` option, which stores the results of `'use cache'` and
 * `'use cache: remote'`. Failed reads count as cache misses.
 *
 * @param cache - Use the same instance as for {@link createCacheHandler}, and give a `TTLCache` a `memoryLimit`.
 * @throws `CacheConfigError` if an option is unknown or invalid.
 * @example
 * export default createUseCacheHandler(cache) // use-cache-handler.mjs
 */
export function createUseCacheHandler(cache: Cache, options: NextHandlerOptions = {}): UseCacheHandler {
  const results = new TaggedEntries(cache, NAMESPACES.useCache, options, ({ expire }: StoredResult) => expire)
  const { revalidations } = results
  const writes = new PendingWrites()

  // Keys are hashed because they contain the function's arguments. Those can be long strings, secrets, or objects,
  // whose `{…}` Redis would treat as a hash tag.
  const storedKeyOf = async (key: string): Promise<string> =>
    keyInBuild(await buildMissingFrom(key), await losslessDigestOf(key))

  const read = async (key: string, softTags: string[]): Promise<UseCacheEntry | undefined> => {
    await writes.of(key)
    const find = async (entries: Cache<StoredResult>): Promise<StoredResult | undefined> => {
      const stored = await entries.get(await storedKeyOf(key))
      return stored && { ...stored, value: storedBytes(stored.value) }
    }
    const found = await results.get(find, softTags, ({ timestamp, revalidate }) => hasPassed(revalidate, timestamp))
    if (found === undefined) return undefined
    const { logCreatedAt: _, ...entry } = found.entry
    const value = new Response(new Uint8Array(entry.value)).body!
    return { ...entry, value, revalidate: found.isStale ? -1 : entry.revalidate }
  }

  const write = async (key: string, pendingEntry: Promise<UseCacheEntry>): Promise<void> => {
    // If the cached function fails, Next.js reports the error itself. Store nothing, so that the next request calls it
    // again.
    const entry = await pendingEntry.then(buffered).catch(() => undefined)
    if (entry)
      await storedKeyOf(key)
        .then((stored) => results.set(stored, entry))
        .catch(results.report)
  }

  return {
    get: (key, softTags = []) => runDetached(() => read(key, softTags)),
    set: (key, pendingEntry) =>
      writes.add(
        key,
        runDetached(() => write(key, pendingEntry)),
      ),
    refreshTags: async () => {},
    getExpiration: (tags) => runDetached(() => revalidations.lastExpiry(tags).catch(now)),
    async updateTags(tags, durations) {
      // Skip the edge runtime, which doesn't support `'use cache'` and has a separate cache instance. Nothing is lost,
      // because Next.js also sends the revalidation to the server's `cacheHandler`, which applies it to `'use cache'`
      // entries too.
      if ('EdgeRuntime' in globalThis) return
      await runDetached(() => revalidations.revalidate(tags, durations))
    },
  }
}

async function buffered(entry: UseCacheEntry): Promise<StoredResult> {
  return { ...entry, value: new Uint8Array(await new Response(entry.value).arrayBuffer()) }
}
