/**
 * A store for the cache interceptor of undici.
 *
 * 1. A GET reads version 1 at the server. 2. A PUT writes version 2, and undici deletes the URL here. 3. The response of
 * the GET ends and is stored. To keep version 1 out, each deletion leaves a random ID under the URL for a while. A response
 * counts only if that ID is the one that was there when its request began.
 */
import type { Buffer } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import { Writable } from 'node:stream'
import type { Cache } from '../../cache.js'
import { bookkeepingFor } from '../bookkeeping.js'
import { lifetime, namespaceFor } from '../namespace.js'
import { PendingWrites } from '../pending-writes.js'
import { GuardedCache, type HttpStoreOptions, OPTIONS } from './options.js'
import { find, joined, type Resource, resourceOf, save } from './variants.js'

interface UndiciKey {
  origin: string
  method: string
  path: string
  headers?: Record<string, string | string[]>
}

interface UndiciResponse {
  /** The request headers that chose this variant. */
  vary?: Record<string, string | string[] | null>
  deleteAt: number
}

interface StoredResponse extends UndiciResponse {
  body: Buffer
  /** See {@link RequestStart}. Absent in the entries of earlier releases. */
  lastDeletion?: string | null
}

/** What held when a request began. */
interface RequestStart {
  /** Milliseconds since the epoch. */
  at: number
  /** The ID of the latest deletion of its URL; `null` if there was none lately. */
  lastDeletion: string | null
}

/** How long the ID of a deletion is kept, ms. Responses that take longer are not stored. Twice undici's `headersTimeout`. */
const DELETION_TTL = 600_000
/** The methods that undici can cache. */
const SAFE_METHODS = ['GET', 'HEAD', 'OPTIONS', 'TRACE']

/**
 * Keeps the responses of undici's cache interceptor in the namespace `undici` of a cache.
 *
 * @example
 * const client = new Agent().compose(interceptors.cache({ store: new HttpCacheStore(cache) }))
 */
export class HttpCacheStore {
  readonly #responses: GuardedCache
  readonly #deletionIds: Cache<string>
  /** undici passes one key object to `get` and `createWriteStream`. `undefined`: the cache has failed. */
  readonly #starts = new WeakMap<UndiciKey, RequestStart | undefined>()
  /** undici awaits neither a deletion nor the end of a stream. By URL. */
  readonly #writes = new PendingWrites()
  /** Deletions that begin after this turn, by URL: for one PUT, undici deletes each method by a call of its own. */
  readonly #dueDeletions = new Map<string, Promise<void>>()

  constructor(cache: Cache, options: HttpStoreOptions = {}) {
    const responses = namespaceFor(cache, 'undici', options, OPTIONS)
    this.#responses = new GuardedCache(() => responses, options)
    this.#deletionIds = bookkeepingFor(cache, 'undici-deletions')
  }

  async get(key: UndiciKey): Promise<any> {
    const url = urlOf(key)
    await this.#writes.of(url.key)
    const [start, matches = []] =
      (await this.#responses.attempt((cache) =>
        Promise.all([this.#startOf(url), find<StoredResponse>(cache, targetOf(key), (name) => key.headers?.[name])]),
      )) ?? []
    this.#starts.set(key, start)
    const current = start?.lastDeletion
    const found = matches.find(([, { lastDeletion }]) => current === null || current === lastDeletion)
    if (found === undefined) return undefined
    const [, { body, lastDeletion: _, ...response }] = found
    // As chunks: where a 304 renews a response in the background, undici would take a `Buffer` for a list of numbers.
    return { ...response, body: body.length > 0 ? [body] : [] }
  }

  createWriteStream(key: UndiciKey, response: UndiciResponse): Writable {
    const { maxSize } = this.#responses
    const url = urlOf(key)
    const starting = this.#starts.has(key) ? this.#starts.get(key) : this.#startAfterWrites(url)
    this.#starts.delete(key)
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
      final: (done) => void this.#writes.add(url.key, this.#responses.attempt(store)).then(() => done()),
    })
  }

  /** Removes the responses to all methods, in all variants. */
  delete(key: UndiciKey): Promise<void> {
    const url = urlOf(key)
    const due = this.#dueDeletions.get(url.key)
    if (due) return due
    const deletion = Promise.resolve().then(() => {
      this.#dueDeletions.delete(url.key)
      return this.#responses.attempt((cache) => this.#delete(cache, key))
    })
    this.#dueDeletions.set(url.key, deletion)
    return this.#writes.add(url.key, deletion)
  }

  async #startOf(url: Resource): Promise<RequestStart> {
    return { at: Date.now(), lastDeletion: (await this.#deletionIds.peek(url.key)) ?? null }
  }

  /** For a caller that stores a response without a `get` before it. */
  async #startAfterWrites(url: Resource): Promise<RequestStart | undefined> {
    const earlier = this.#writes.of(url.key)
    if (earlier) await earlier
    return this.#responses.attempt(() => this.#startOf(url))
  }

  async #store(cache: Cache, key: UndiciKey, response: StoredResponse, start: RequestStart): Promise<void> {
    const url = urlOf(key)
    const isOutdated = async (): Promise<boolean> => {
      const now = await this.#startOf(url)
      return now.lastDeletion !== start.lastDeletion || now.at - start.at >= DELETION_TTL
    }
    if (await isOutdated()) return
    const { vary = {}, deleteAt } = response
    const headers = { ...key.headers, ...vary }
    const stored = { ...response, lastDeletion: start.lastDeletion }
    const variesBy = Object.keys(vary ?? {})
    const ms = deleteAt - Date.now()
    const storedKey = await save(cache, targetOf(key), (name) => headers[name], variesBy, stored, ms, [url.key])
    // A deletion since the first check may have come too early to remove it, and its ID will expire.
    if (storedKey !== undefined && (await isOutdated())) await cache.delete(storedKey)
  }

  async #delete(cache: Cache, key: UndiciKey): Promise<void> {
    const url = urlOf(key)
    try {
      // The ID comes first: a response that is stored too late for `deleteByTag` then sees it.
      await this.#deletionIds.set(url.key, randomUUID(), lifetime(DELETION_TTL))
    } finally {
      await cache.deleteByTag(url.key)
    }
    if (url.unhashedKey === url.key) return
    // A tag may be readable on the server, so the query is used as one only where an earlier release has done so.
    const unhashed = await Promise.all(
      SAFE_METHODS.map((method) => cache.has(targetOf({ ...key, method }).unhashedKey)),
    )
    if (unhashed.includes(true)) await cache.deleteByTag(url.unhashedKey)
  }
}

/** Names the URL, for all methods. It is the tag of their responses. */
function urlOf({ origin, path }: UndiciKey): Resource {
  return resourceOf(origin + path)
}

/** Names the responses to one method. A `{…}` in a path would be a hash tag on Redis. */
function targetOf({ method, origin, path }: UndiciKey): Resource {
  return resourceOf(`${method} ${origin}${path.replaceAll('{', '%7B')}`)
}
