/** The web's `CacheStorage` and `Cache` over a cache. */
import type { Buffer } from 'node:buffer'
import type { Cache } from '../../cache.js'
import { lifetime, listOf, namespaceFor } from '../namespace.js'
import { GuardedCache, type HttpStoreOptions, OPTIONS } from './options.js'
import { find, joined, resourceOf, save } from './variants.js'

interface WebResponse {
  url: string
  varies: [name: string, value: string | null][]
  status: number
  statusText: string
  headers: [name: string, value: string][]
  body: Buffer<ArrayBuffer> | null
}

type Input = Request | URL | string

export interface MatchOptions {
  ignoreSearch?: boolean
  ignoreMethod?: boolean
  ignoreVary?: boolean
}

/** One of the caches of {@link WebCacheStorage}, as the web's `Cache`. */
export class WebCache {
  readonly #responses: GuardedCache
  readonly #list: () => Promise<unknown>

  /** @param list - adds the name to those of the storage */
  constructor(cacheOf: () => Cache, options: HttpStoreOptions, list: () => Promise<unknown>) {
    this.#responses = new GuardedCache(cacheOf, options)
    this.#list = list
  }

  async match(request: Input, options?: MatchOptions): Promise<Response | undefined> {
    return (await this.matchAll(request, options))[0]
  }

  async matchAll(request?: Input, options?: MatchOptions): Promise<Response[]> {
    const found = await this.#matches(request, options)
    return found.map(([, response]) => new Response(response.body, response))
  }

  async keys(request?: Input, options?: MatchOptions): Promise<Request[]> {
    const found = await this.#matches(request, options)
    const isSent = (header: [string, string | null]): header is [string, string] => header[1] !== null
    return found.map(([, { url, varies }]) => new Request(url, { headers: varies.filter(isSent) }))
  }

  async delete(request: Input, options?: MatchOptions): Promise<boolean> {
    const keys = (await this.#matches(request, options)).map(([key]) => key)
    return !!(await this.#responses.attempt((cache) => cache.deleteMany(keys)))
  }

  /**
   * Stores a response for its `s-maxage` or `max-age` less its `Age`, else until its `Expires`, else forever.
   *
   * @throws TypeError for a request other than GET, a body that was read, status 206, `vary: *` and `Response.error()`
   */
  async put(request: Input, response: Response): Promise<void> {
    const { url, method, headers } = requestOf(request)
    const vary = response.headers.get('vary')?.toLowerCase() ?? ''
    const variesBy = vary.split(/[\s,]+/).filter(Boolean)
    const isPartial = response.bodyUsed || [0, 206].includes(response.status)
    if (method !== 'GET' || !url.startsWith('http') || isPartial || variesBy.includes('*')) {
      throw new TypeError(`only complete responses to GET can be stored, and none with 'vary: *': ${method} ${url}`)
    }
    const body = response.body && (await bytesOf(response.body, this.#responses.maxSize))
    if (body === undefined) return void (await this.delete(request))
    const ms = freshnessOf(response.headers)
    const { status, statusText } = response
    const varies = variesBy.sort().map((name): [string, string | null] => [name, headers.get(name)])
    const entry = { url: urlOf(url), varies, status, statusText, headers: [...response.headers], body }
    const headerOf = (name: string): string | null => headers.get(name)
    await this.#responses.attempt((cache) => save(cache, resourceOf(entry.url), headerOf, variesBy, entry, ms))
    // The name may have been evicted, or deleted by another process.
    await this.#list()
  }

  add(request: Input): Promise<void> {
    return this.addAll([request])
  }

  async addAll(requests: Iterable<Input>): Promise<void> {
    const all = [...requests]
    const responses = await Promise.all(all.map((request) => fetch(requestOf(request))))
    const failed = responses.find(({ ok }) => !ok)
    if (failed) throw new TypeError(`${failed.url} returned status ${failed.status}`)
    await Promise.all(all.map((request, index) => this.put(request, responses[index]!)))
  }

  /** Reads one entry where the request says which; `ignoreSearch` and `ignoreVary` walk over all entries. */
  async #matches(input?: Input, options: MatchOptions = {}): Promise<[key: string, response: WebResponse][]> {
    const { ignoreSearch, ignoreMethod, ignoreVary } = options
    const request = input === undefined ? undefined : requestOf(input)
    if (request && request.method !== 'GET' && !ignoreMethod) return []
    const url = request ? urlOf(request.url, ignoreSearch) : ''
    const headerOf = (name: string) => request?.headers.get(name) ?? null
    if (request && !ignoreSearch && !ignoreVary) {
      return (await this.#responses.attempt((cache) => find<WebResponse>(cache, resourceOf(url), headerOf))) ?? []
    }
    const matching: [string, WebResponse][] = []
    await this.#responses.attempt(async (cache) => {
      for await (const [key, response] of cache.entries({ prefix: url && urlOf(url, true) })) {
        if (response.variesBy || (request && urlOf(response.url, ignoreSearch) !== url)) continue
        const isVariant = response.varies.every(([name, value]: [string, string | null]) => headerOf(name) === value)
        if ((!request || ignoreVary || isVariant) && (await isReachable(cache, key, response)))
          matching.push([key, response])
      }
    })
    return matching
  }
}

/**
 * The web's `CacheStorage` over a cache, in its namespace `caches`.
 *
 * @example
 * Object.assign(globalThis, { caches: new WebCacheStorage(cache) })
 */
export class WebCacheStorage {
  /** Holds the names; the responses are in namespaces of their own. */
  readonly #names: GuardedCache
  readonly #options: HttpStoreOptions
  readonly #opened = new Set<string>()

  constructor(cache: Cache, options: HttpStoreOptions = {}) {
    const names = namespaceFor(cache, 'caches', options, OPTIONS)
    this.#names = new GuardedCache(() => names, options)
    this.#options = options
  }

  async open(name: string): Promise<WebCache> {
    // Where the cache failed, the next call adds the name.
    if (!this.#opened.has(name) && (await this.#list(name)) !== undefined) this.#opened.add(name)
    return this.#cacheOf(name)
  }

  async has(name: string): Promise<boolean> {
    return (await this.#names.attempt((names) => names.has(`=${name}`))) ?? false
  }

  async keys(): Promise<string[]> {
    const keys = await this.#names.attempt((names) => listOf(names.keys()))
    return (keys ?? []).map((key) => key.slice(1))
  }

  async delete(name: string): Promise<boolean> {
    this.#opened.delete(name)
    const deleted = await this.#names.attempt(async (names) => {
      await names.namespace(namespaceOf(name)).clear()
      return names.delete(`=${name}`)
    })
    return deleted ?? false
  }

  /** Returns the first match of all caches, or of `cacheName`. */
  async match(request: Input, options: MatchOptions & { cacheName?: string } = {}): Promise<Response | undefined> {
    for (const name of options.cacheName === undefined ? await this.keys() : [options.cacheName]) {
      const found = await this.#cacheOf(name).match(request, options)
      if (found) return found
    }
    return undefined
  }

  #cacheOf(name: string): WebCache {
    const responses = () => this.#names.cacheOf().namespace(namespaceOf(name))
    return new WebCache(responses, this.#options, () => this.#list(name))
  }

  #list(name: string): Promise<boolean | undefined> {
    return this.#names.attempt((names) => names.add(`=${name}`, true, lifetime(undefined)))
  }
}

/** For how long a response may be served, ms. The order of the headers is that of RFC 9111, section 4.2.1. */
function freshnessOf(headers: Headers): number {
  const control = headers.get('cache-control') ?? ''
  const seconds = /\bs-maxage="?(-?\d+)/i.exec(control) ?? /\bmax-age="?(-?\d+)/i.exec(control)
  // `Age` is the time that the response has already spent in other caches, such as a CDN.
  const age = Number(/^\d+/.exec(headers.get('age') ?? '')?.[0] ?? 0)
  if (seconds) return (Number(seconds[1]) - age) * 1000 || 0
  // A lifetime that cannot be read makes a response stale.
  if (/\b(s-maxage|max-age)\b/i.test(control)) return 0
  const expires = headers.get('expires')
  if (expires === null) return Number.POSITIVE_INFINITY
  // What is no date, such as `0` or `3600`, stands for the past (section 5.3). `Date.parse` would take it for a year.
  return /\d:\d/.test(expires) ? Date.parse(expires) - Date.now() || 0 : 0
}

/** A variant that has lost its index may have been replaced or deleted since: those calls could not find it. */
async function isReachable(cache: Cache, key: string, { url, varies }: WebResponse): Promise<boolean> {
  if (varies.length === 0) return true
  const headers = new Map(varies)
  const found = await find(cache, resourceOf(url), (name) => headers.get(name), 'peek')
  return found.some(([foundKey]) => foundKey === key)
}

/** The name of a cache may be empty and hold any character, that of a namespace may not. */
const namespaceOf = (name: string) => `=${encodeURIComponent(name)}`

/** Copies what counts: a request may come from another implementation of `fetch`, which the constructor takes for a URL. */
function requestOf(input: Input): Request {
  if (typeof input === 'string' || input instanceof URL) return new Request(input)
  return new Request(input.url, { method: input.method, headers: [...input.headers] })
}

/** Returns a URL without its fragment, and without its query if `ignoreSearch`. */
function urlOf(text: string, ignoreSearch?: boolean): string {
  const url = new URL(text)
  url.hash = ''
  if (ignoreSearch) url.search = ''
  return url.href
}

async function bytesOf(body: ReadableStream<Uint8Array>, maxSize: number) {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of body.values({ preventCancel: true })) {
    size += chunk.length
    if (size > maxSize) break
    chunks.push(chunk)
  }
  if (size <= maxSize) return joined(chunks)
  // Not awaited: for a cloned response, this ends when the other one has been read.
  body.cancel().catch(() => {})
  return undefined
}
