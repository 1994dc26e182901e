/**
 * The key layout for cached HTTP responses.
 *
 * A response without a `Vary` header is stored under its URL's key. With `Vary`, that key holds an index instead, which
 * contains the header names and a random salt. Each variant is stored under a hash of the salt and the request's values
 * for those headers. Every new index has a new salt, so variants can't reappear after their index is evicted or
 * replaced.
 *
 * Query strings and header values are hashed because they often contain credentials, and `encryption` doesn't cover
 * keys. Legacy keys that contain them in plain text are still read and deleted, but never written.
 */
import { Buffer } from 'node:buffer'
import { createHash, randomUUID } from 'node:crypto'
import type { Cache } from '../../../api/cache.js'
import { withFailover } from '../../failover.js'
import { lifetime } from '../namespace.js'

/**
 * The cache keys for a URL. `key` has a hashed query string, and `unhashedKey` is the plain form that older mtaio
 * versions wrote. Without a query string, they're the same.
 */
export interface Resource {
  readonly key: string
  readonly unhashedKey: string
}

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

/** Returns the cache keys for a URL, which can be prefixed with an HTTP method. */
export function resourceOf(unhashedKey: string): Resource {
  const query = unhashedKey.indexOf('?')
  const key = query < 0 ? unhashedKey : `${unhashedKey.slice(0, query)} ?${hashOf(unhashedKey.slice(query))}`
  return { key, unhashedKey }
}

/**
 * Returns the responses that match a request, with their keys. A response that an older mtaio version stored under an
 * unhashed key comes first. `save` deletes those, so one that still exists must be the more recent.
 */
export async function find<E extends object>(
  cache: Cache,
  { key, unhashedKey }: Resource,
  headerOf: HeaderOf,
  read: 'get' | 'peek' = 'get',
): Promise<[key: string, response: E][]> {
  const under = async (resourceKey: string, how: typeof read): Promise<[string, E | undefined][]> => {
    const lookUp = (name: string): Promise<any> => (how === 'get' ? cache.get(name) : cache.peek(name))
    const first: E | Index | undefined = await lookUp(resourceKey)
    if (!isIndex(first)) return [[resourceKey, first]]
    const { variesBy, salt, hasPlainKeys = salt === undefined } = first
    const values = valuesOf(variesBy, headerOf)
    const keys = [
      ...(hasPlainKeys ? [`${resourceKey} ${values}`] : []),
      ...(salt === undefined ? [] : [variantKey(resourceKey, salt, values)]),
    ]
    return Promise.all(keys.map(async (variant) => [variant, await lookUp(variant)]))
  }
  // Only older mtaio versions write the unhashed key, so it's almost always missing. Use `peek` so that this doesn't
  // count as a miss.
  const found = await Promise.all([key === unhashedKey ? [] : under(unhashedKey, 'peek'), under(key, read)])
  return found.flat().filter((pair): pair is [string, E] => pair[1] !== undefined)
}

/**
 * Stores a response for `ms` milliseconds, replacing any that match the request. Returns its key, or `undefined` if it
 * wasn't stored.
 */
export async function save(
  cache: Cache,
  resource: Resource,
  headerOf: HeaderOf,
  variesBy: readonly string[],
  response: object,
  ms: number,
  tags?: readonly string[],
): Promise<string | undefined> {
  const replaced = (await find(cache, resource, headerOf, 'peek')).map(([key]) => key)
  let key: string | undefined
  if (ms > 0) {
    const names = [...variesBy].sort()
    const salt = names.length === 0 ? undefined : await saltFor(cache, resource.key, names, ms, tags)
    key = salt === undefined ? resource.key : variantKey(resource.key, salt, valuesOf(names, headerOf))
    await cache.set(key, response, { ...lifetime(ms), tags })
  }
  // If a response was stored, don't delete `resource.key`, which now holds either that response or its `Vary` index.
  await cache.deleteMany(replaced.filter((old) => old !== key && (old !== resource.key || key === undefined)))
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
