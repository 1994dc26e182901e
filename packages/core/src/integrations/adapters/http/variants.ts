/**
 * The key layout for cached HTTP responses.
 *
 * A response without a `Vary` header is stored under its URL's key. With `Vary`, that key holds an index instead, which
 * contains the header names and a random salt. Each variant is stored under a hash of the salt and the request's values
 * for those headers. Every new index has a new salt, so variants can't reappear after their index is evicted or
 * replaced.
 *
 * Query strings and header values are hashed because they often contain credentials, and `encryption` doesn't cover
 * keys.
 */
import { Buffer } from 'node:buffer'
import { createHash, randomUUID } from 'node:crypto'
import type { Cache } from '../../../api/cache.js'
import { withFailover } from '../../failover.js'
import { lifetime } from '../namespace.js'

/** Returns a header of the request. */
export type HeaderOf = (name: string) => string | string[] | null | undefined

interface Index {
  /** The header names from the response's `Vary` header, sorted. */
  variesBy: string[]
  /**
   * A random value that's hashed into the key of each of the URL's responses. Older mtaio versions didn't write one.
   */
  salt?: string
  /**
   * Whether an older mtaio version may have cached responses for this URL under keys with unhashed header values. This
   * field is stored in the cache, so don't rename it.
   */
  hasPlainKeys?: boolean
}

/** Returns the cache key for a URL, which can be prefixed with an HTTP method. */
export function keyOfUrl(url: string): string {
  const query = url.indexOf('?')
  return query < 0 ? url : `${url.slice(0, query)} ?${hashOf(url.slice(query))}`
}

/** Returns the responses that match a request, with their keys. */
export async function find<E extends object>(
  cache: Cache,
  urlKey: string,
  headerOf: HeaderOf,
  read: 'get' | 'peek' = 'get',
): Promise<[key: string, response: E][]> {
  const lookUp = (name: string): Promise<any> => (read === 'get' ? cache.get(name) : cache.peek(name))
  const first: E | Index | undefined = await lookUp(urlKey)
  if (!isIndex(first)) return first === undefined ? [] : [[urlKey, first]]
  const { variesBy, salt, hasPlainKeys = salt === undefined } = first
  const values = valuesOf(variesBy, headerOf)
  const keys = [
    ...(hasPlainKeys ? [`${urlKey} ${values}`] : []),
    ...(salt === undefined ? [] : [variantKey(urlKey, salt, values)]),
  ]
  const found = await Promise.all(keys.map(async (variant) => [variant, await lookUp(variant)]))
  return found.filter((pair): pair is [string, E] => pair[1] !== undefined)
}

/**
 * Stores a response for `ms` milliseconds, replacing any that match the request. Returns its key, or `undefined` if it
 * wasn't stored.
 */
export async function save(
  cache: Cache,
  urlKey: string,
  headerOf: HeaderOf,
  variesBy: readonly string[],
  response: object,
  ms: number,
  tags?: readonly string[],
): Promise<string | undefined> {
  const replaced = (await find(cache, urlKey, headerOf, 'peek')).map(([key]) => key)
  let key: string | undefined
  if (ms > 0) {
    const names = [...variesBy].sort()
    const salt = names.length === 0 ? undefined : await saltFor(cache, urlKey, names, ms, tags)
    key = salt === undefined ? urlKey : variantKey(urlKey, salt, valuesOf(names, headerOf))
    await cache.set(key, response, { ...lifetime(ms), tags })
  }
  // If a response was stored, don't delete `urlKey`, which now holds either that response or its `Vary` index.
  await cache.deleteMany(replaced.filter((old) => old !== key && (old !== urlKey || key === undefined)))
  return key
}

/**
 * Creates or extends the entry that lists a URL's `Vary` headers, so that it lasts at least `ms` milliseconds. Returns
 * its random salt, which is needed to compute the keys of the URL's responses.
 */
async function saltFor(
  cache: Cache,
  key: string,
  variesBy: string[],
  ms: number,
  tags: readonly string[] | undefined,
): Promise<string> {
  const salt = randomUUID()
  if (await withFailover(cache).add(key, { variesBy, salt }, { ...lifetime(ms), tags })) return salt
  const { value, ttl = 0 } = (await cache.getEntry<object>(key)) ?? {}
  const same = isIndex(value) && String(value.variesBy) === String(variesBy) ? value : undefined
  if (same?.salt !== undefined) {
    if (ttl * 1000 < ms) await cache.touch(key, lifetime(ms))
    return same.salt
  }
  const index: Index = { variesBy, salt, hasPlainKeys: same !== undefined }
  await cache.set(key, index, { ...lifetime(same ? Math.max(ms, ttl * 1000) : ms), tags })
  return salt
}

/**
 * Concatenates chunks into an unpooled `Buffer`. Caching a small pooled one would keep its whole backing slab in
 * memory.
 */
export function joined(chunks: Uint8Array[]): Buffer<ArrayBuffer> {
  return Buffer.from(new Uint8Array(Buffer.concat(chunks)).buffer)
}

function isIndex(value: object | undefined): value is Index {
  return value !== undefined && 'variesBy' in value
}

function valuesOf(variesBy: readonly string[], headerOf: HeaderOf): string {
  return JSON.stringify(variesBy.map((name) => [name, headerOf(name) ?? null]))
}

function variantKey(resourceKey: string, salt: string, values: string): string {
  return `${resourceKey} ${hashOf(salt + values)}`
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('base64url')
}
