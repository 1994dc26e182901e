/** Limits a cache's memory by estimating the size of each entry. See `benchmarks/README.md` for measurements. */
import { type Bytes, parseBytes } from '../amounts.js'
import { sizeOfString } from './leaf-size.js'
import { Shapes } from './shapes.js'
import { sizeOfValue } from './value-size.js'
import { WEIGH_TAGS } from './weigher.js'

/**
 * Returns `maxWeight` and `weigher` options that limit a `TTLCache` to approximately the given amount of memory,
 * including keys, tags, and per-entry overhead. Spread the result into the cache's options.
 *
 * Each write measures everything that its value refers to, so it takes longer for larger values, and entries that share
 * a structure are each charged for all of it. The estimate can't see inside promises, private fields, functions, or an
 * object's own getters. A cache without `maxSize` rejects a function as a value, unless you pass its `weight`.
 *
 * @param limit - A number of bytes, or a string such as `'64mb'`. Units are powers of 1,024.
 * @throws `CacheConfigError` if `limit` isn't a finite size greater than 0.
 * @example
 * const users = new TTLCache<User>({ ...memoryLimit('64mb'), defaultTtl: '10m' })
 */
export function memoryLimit(limit: Bytes): { maxWeight: number; weigher: (value: unknown, key: string) => number } {
  const maxWeight = parseBytes(limit, 'memoryLimit')
  const shapes = new Shapes(maxWeight)
  const weigher = (value: unknown, key: string): number => sizeOf(key, value, shapes)
  return { maxWeight, weigher: Object.assign(weigher, { [WEIGH_TAGS]: sizeOfTags }) }
}

/** Bytes of overhead per entry: its metadata, and its records in the key index and the eviction policy. */
const ENTRY = 80
/** Bytes per tagged entry: its tag array, the object that holds the array, and its offset into the tag index. */
const TAG_LIST = 78
/**
 * Bytes for each tag on an entry: an element of the entry's tag array, and a 20-byte link in the tag index, which grows
 * by doubling.
 */
const TAG_LINK = 42
/** Bytes per distinct tag, excluding its text: its metadata and its position in the tag index's hash table. */
const DISTINCT_TAG = 40

/**
 * Estimates an entry's size in bytes, as a positive integer. It calls getters only to recognize and measure types such
 * as `Blob`, but does trigger `Proxy` traps. Never throws.
 */
export function sizeOf(key: string, value: unknown, shapes = new Shapes(0)): number {
  const total = Math.round(ENTRY + sizeOfString(key) + sizeOfValue(key, value, shapes))
  // The total may be nonsense, because a subclass can override `byteLength`.
  return total > ENTRY && total < 1e15 ? total : ENTRY
}

/**
 * Estimates how many bytes tags add to an entry. Entries with the same tag share the cost of its text and metadata.
 * Charging only the first entry would undercount, because the tag may outlive that entry.
 */
function sizeOfTags(tags: readonly string[], countOthers: (tag: string) => number): number {
  let total = TAG_LIST
  for (const tag of tags) {
    const others = countOthers(tag)
    total += TAG_LINK + (sizeOfString(tag) + DISTINCT_TAG) / (others + 1)
  }
  return Math.round(total)
}
