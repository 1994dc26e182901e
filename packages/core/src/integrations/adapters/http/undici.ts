/** A store for undici's cache interceptor. */
import { Buffer } from 'node:buffer'
import { Writable } from 'node:stream'
import type { Cache } from '../../../api/cache.js'
import { namespaceFor } from '../namespace.js'
import { PendingWrites } from '../pending-writes.js'
import { DELETION_TTL, DeletionLog } from './deletion-log.js'
import { GuardedCache } from './guarded-cache.js'
import { type HttpStoreOptions, OPTIONS } from './options.js'
import { credentialsOf, isMarkedAsShared, type SharingDirectives } from './sharing.js'
import { find, type HeaderOf, joined, keyOfUrl, save } from './variants.js'

interface UndiciKey {
  origin: string
  method: string
  path: string
  headers?: Record<string, string | string[]>
}

interface UndiciResponse {
  /** The request's values for the headers that the response lists in `Vary`. */
  vary?: Record<string, string | string[] | null>
  deleteAt: number
  cacheControlDirectives?: SharingDirectives | undefined
}

interface StoredResponse extends UndiciResponse {
  body: Buffer
  /** When undici starts to revalidate the response, in milliseconds since the epoch. */
  staleAt?: number
  /**
   * The random ID of the URL's latest invalidation when the request started. If a different ID is recorded later, this
   * response is outdated. Entries written by older mtaio versions don't have this field.
   */
  lastDeletion?: string | null
  /** Whether the response's key depends on its request's credentials. Older mtaio versions didn't write this field. */
  variesByCredentials?: boolean
}

/** A snapshot taken when a request starts, used to detect whether its URL was invalidated while it was in flight. */
interface RequestStart {
  /** When the request started, in milliseconds since the epoch. */
  at: number
  /** The ID of the URL's latest deletion, or `null` if it hasn't been deleted recently. */
  lastDeletion: string | null
}

/** Stands for all credential headers in a response's `Vary` list. No real header has a colon in its name. */
const CREDENTIALS = ':credentials'
/** The methods that undici can cache. */
const SAFE_METHODS = ['GET', 'HEAD', 'OPTIONS', 'TRACE']

/**
 * A store for undici's cache interceptor. It keeps responses in the cache's `undici` namespace. If the cache fails, the
 * error goes to `onError` and the request continues as a cache miss. Requires at least undici 7.30.2 or 8.12.4.
 *
 * Unless a response has `public` or `s-maxage`, it's only reused for requests with the same credentials. Every header
 * counts as one, except those for content negotiation, caching, transport, and tracing.
 *
 * @example
 * import { Agent, interceptors } from 'undici'
 * const store = new HttpCacheStore(cache)
 * const origins = [new URL('https://api.example.com').origin]
 * // Behind a proxy, use EnvHttpProxyAgent, because Agent bypasses the proxy.
 * const client = new Agent().compose(interceptors.cache({ store, origins }))
 */
export class HttpCacheStore {
  readonly #responses: GuardedCache
  readonly #deletions: DeletionLog
  /**
   * Each request's start time and its URL's latest invalidation at that time, or `undefined` if the cache failed. This
   * relies on undici passing the same key object to `get` and `createWriteStream`.
   */
  readonly #starts = new WeakMap<UndiciKey, RequestStart | undefined>()
  /**
   * Requests that found no fresh response and aren't storing one. If the origin's response is uncacheable or is cut
   * off, undici passes the same key object to `delete`, although nobody has changed the URL. If that discarded the other
   * responses in flight, a busy URL might never be cached.
   */
  readonly #unstored = new WeakSet<UndiciKey>()
  /** In-flight writes and deletions, by URL. undici doesn't await them, so the next read has to. */
  readonly #writes = new PendingWrites()
  /**
   * Deletions scheduled for the next microtask, by URL. After a PUT, undici calls `delete` once per HTTP method, and
   * this merges those calls.
   */
  readonly #dueDeletions = new Map<string, Promise<void>>()

  /**
   * Creates a store that keeps responses in the `undici` namespace of `cache`.
   *
   * @throws `CacheConfigError` if an option is unknown or invalid.
   */
  constructor(cache: Cache, options: HttpStoreOptions = {}) {
    const responses = namespaceFor(cache, 'undici', options, OPTIONS)
    this.#responses = new GuardedCache(() => responses, options)
    this.#deletions = new DeletionLog(cache, 'undici-deletions')
  }

  /** Returns the cached response for a request, or `undefined` on a miss or a cache error. */
  async get(key: UndiciKey): Promise<any> {
    const url = urlOf(key)
    await this.#writes.of(url)
    const [start, matches = []] =
      (await this.#responses.attempt((cache) =>
        Promise.all([this.#startOf(url), find<StoredResponse>(cache, targetOf(key), headerIn(key))]),
      )) ?? []
    this.#starts.set(key, start)
    const current = start?.lastDeletion
    const found = matches.find(
      ([, stored]) => !mayLeak(stored) && (current === null || current === stored.lastDeletion),
    )
    const body = found && this.#responses.bodyOf(found[1].body)
    const needsOrigin = !found || !body || isStale(found[1])
    if (needsOrigin && SAFE_METHODS.includes(key.method)) this.#unstored.add(key)
    else this.#unstored.delete(key)
    if (!found || !body) return undefined
    const [, { lastDeletion: _deletion, variesByCredentials: _varies, ...response }] = found
    // Return the body as an array of chunks. When a 304 refreshes a response in the background, undici would iterate
    // over a bare `Buffer` byte by byte.
    return { ...response, body: body.length > 0 ? [Buffer.from(body.buffer, body.byteOffset, body.length)] : [] }
  }

  /**
   * Returns a stream for the response body. The response is cached when the stream ends, unless the body exceeds
   * `maxEntrySize`, the URL was invalidated during the request, or the request took ten minutes or more.
   */
  createWriteStream(key: UndiciKey, response: UndiciResponse): Writable {
    const { maxSize } = this.#responses
    const url = urlOf(key)
    const starting = this.#starts.has(key) ? this.#starts.get(key) : this.#startAfterWrites(url)
    this.#starts.delete(key)
    this.#unstored.delete(key)
    const chunks: Uint8Array[] = []
    let size = 0
    const store = async (cache: Cache): Promise<void> => {
      const start = await starting
      if (start) await this.#store(cache, key, { ...response, body: joined(chunks) }, start)
    }
    return new Writable({
      write(chunk: Uint8Array, _encoding, done) {
        size += chunk.length
        if (size > maxSize) this.destroy()
        else chunks.push(chunk)
        done()
      },
      final: (done) => void this.#writes.add(url, this.#responses.attempt(store)).then(() => done()),
      destroy: (error, done) => {
        if (error) this.#unstored.add(key)
        done(error)
      },
    })
  }

  /**
   * Deletes every cached response for the URL, across all methods and `Vary` variants. Responses in flight are
   * discarded too. The exception is a `key` object for which `get` found no fresh response, and none has been stored
   * since: that's how undici reports an uncacheable response, so other requests can still store theirs.
   */
  delete(key: UndiciKey): Promise<void> {
    const url = urlOf(key)
    if (this.#unstored.delete(key)) return this.#writes.add(url, this.#abandon(key))
    const due = this.#dueDeletions.get(url)
    if (due) return due
    const deletion = Promise.resolve().then(() => {
      this.#dueDeletions.delete(url)
      return this.#responses.attempt((cache) => this.#delete(cache, key))
    })
    this.#dueDeletions.set(url, deletion)
    return this.#writes.add(url, deletion)
  }

  async #startOf(url: string): Promise<RequestStart> {
    return { at: Date.now(), lastDeletion: await this.#deletions.latest(url) }
  }

  /** Takes the start-of-request snapshot for callers that store a response without calling `get` first. */
  async #startAfterWrites(url: string): Promise<RequestStart | undefined> {
    const earlier = this.#writes.of(url)
    if (earlier) await earlier
    return this.#responses.attempt(() => this.#startOf(url))
  }

  async #store(cache: Cache, key: UndiciKey, response: StoredResponse, start: RequestStart): Promise<void> {
    const url = urlOf(key)
    const isOutdated = async (): Promise<boolean> => {
      const now = await this.#startOf(url)
      // A slower response could have missed an invalidation whose record has expired.
      return now.lastDeletion !== start.lastDeletion || now.at - start.at >= DELETION_TTL
    }
    if (await isOutdated()) return
    const vary = response.vary ?? {}
    const variesByCredentials = !isMarkedAsShared(response.cacheControlDirectives)
    const stored = { ...response, lastDeletion: start.lastDeletion, variesByCredentials }
    const variesBy = variesByCredentials ? [...Object.keys(vary), CREDENTIALS] : Object.keys(vary)
    const ms = response.deleteAt - Date.now()
    const storedKey = await save(cache, targetOf(key), headerIn(key, vary), variesBy, stored, ms, [url])
    // Check again, because the URL may have been invalidated just before the write. Reads would only reject this
    // response until the record of that invalidation expires, so delete it now.
    if (storedKey !== undefined && (await isOutdated())) await cache.delete(storedKey)
  }

  /** Discards this request's response and the URL's stored ones, without recording an invalidation. */
  #abandon(key: UndiciKey): Promise<void> {
    this.#starts.set(key, undefined)
    return this.#responses.attempt(async (cache) => {
      // Check first, because `deleteByTag` would leave a key in a shared cache for every uncacheable URL. If the check
      // fails, delete anyway, so that the cache can retry the deletion after the outage.
      if (await hasResponses(cache, key).catch(() => true)) await cache.deleteByTag(urlOf(key))
    })
  }

  async #delete(cache: Cache, key: UndiciKey): Promise<void> {
    const url = urlOf(key)
    try {
      await this.#deletions.record(url)
    } finally {
      await cache.deleteByTag(url)
    }
  }
}

/** Looks up a request's headers. The values in `vary`, which undici passes with a response, take precedence. */
function headerIn(key: UndiciKey, vary?: UndiciResponse['vary']): HeaderOf {
  const headers = { ...key.headers, ...vary }
  return (name) => (name === CREDENTIALS ? credentialsOf(key.origin, key.headers) : headers[name])
}

/** Returns whether a response may belong to another user, because an older mtaio version stored it for everyone. */
function mayLeak({ variesByCredentials, cacheControlDirectives }: StoredResponse): boolean {
  return !variesByCredentials && !isMarkedAsShared(cacheControlDirectives)
}

function isStale({ staleAt }: StoredResponse): boolean {
  return staleAt !== undefined && staleAt <= Date.now()
}

/** Returns whether the URL has a response for any method. */
async function hasResponses(cache: Cache, key: UndiciKey): Promise<boolean> {
  const found = await Promise.all(SAFE_METHODS.map((method) => cache.has(targetOf({ ...key, method }))))
  return found.includes(true)
}

/** Returns the method-independent key for a URL, which is used to tag all of its responses. */
function urlOf({ origin, path }: UndiciKey): string {
  return keyOfUrl(origin + path)
}

/** Returns the key for a method and URL. `{` is escaped because Redis would treat `{…}` as a hash tag. */
function targetOf({ method, origin, path }: UndiciKey): string {
  return keyOfUrl(`${method} ${origin}${path.replaceAll('{', '%7B')}`)
}
