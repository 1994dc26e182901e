/**
 * How HTTP responses are laid out in a cache.
 *
 * A response without `vary` is stored under the key of its resource. With `vary`, that key holds an index: the names of
 * the request headers, and a random salt. Each variant is stored under a hash of the salt and the values of those headers.
 * A new index has a new salt, so the variants of an index that was evicted or replaced never come back.
 *
 * Queries and header values often hold credentials, and `encryption` does not cover keys. So both are hashed. Earlier
 * releases wrote them as plain text; such keys are still read and deleted, and never written.
 */
import { Buffer } from 'node:buffer'
import { createHash, randomUUID } from 'node:crypto'
import type { Cache } from '../../cache.js'
import { lifetime } from '../namespace.js'

/** The names of a URL in the cache. They are equal if it has no query. */
export interface Resource {
  readonly key: string
  readonly unhashedKey: string
}

/** Returns a header of the request. */
export type HeaderOf = (name: string) => string | string[] | null | undefined

interface Index {
  /** Sorted. */
  variesBy: string[]
  /** Absent in the index of an earlier release. */
  salt?: string
  /** Whether it took the place of such an index, whose variants may still exist under unhashed keys. The name is stored. */
  hasPlainKeys?: boolean
}

/** @param unhashedKey - a URL, after the method where that counts */
export function resourceOf(unhashedKey: string): Resource {
  const query = unhashedKey.indexOf('?')
  const key = query < 0 ? unhashedKey : `${unhashedKey.slice(0, query)} ?${hashOf(unhashedKey.slice(query))}`
  return { key, unhashedKey }
}

/**
 * Returns the responses that match a request, with their keys. There are two only if an earlier release has stored one
 * after this release; that one comes first.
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
  // The unhashed key is nearly always absent, which must not count as a miss.
  const found = await Promise.all([key === unhashedKey ? [] : under(unhashedKey, 'peek'), under(key, read)])
  return found.flat().filter((pair): pair is [string, E] => pair[1] !== undefined)
}

/** Stores a response for `ms`, in place of those that match the request. Returns its key, if it was stored. */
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
  // The key of the resource holds the index now, if not this response.
  await cache.deleteMany(replaced.filter((old) => old !== key && (old !== resource.key || key === undefined)))
  return key
}

/** Makes sure that an index of these headers lasts at least `ms`, and returns its salt. */
async function saltFor(
  cache: Cache,
  key: string,
  variesBy: string[],
  ms: number,
  tags: readonly string[] | undefined,
): Promise<string> {
  const salt = randomUUID()
  if (await cache.add(key, { variesBy, salt }, { ...lifetime(ms), tags })) return salt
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

/** Returns a body in memory of its own: a small `Buffer` is part of a larger one, which it would keep alive. */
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
