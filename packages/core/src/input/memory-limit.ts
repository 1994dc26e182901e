/**
 * Limits a cache by memory: `new TTLCache({ ...memoryLimit('64mb') })`. No runtime tells how much memory a value takes, so it is
 * estimated, by the sizes that V8 has on 64 bits.
 *
 * A value is a tree of which most parts are alike, so some speak for the others: about 200 nodes are looked at, each
 * with an allowance of nodes below it. `benchmarks/README.md` has measurements.
 */
import { invalid, numberOf } from './checks.js'
import { FOREVER } from './duration.js'
import { typeTagOf } from './realms.js'
import { WEIGH_TAGS } from './weigher.js'

/** An amount of memory: bytes, or a string with a unit of 1,024: `'512kb'`, `'64 MB'`, `'1.5GiB'`. */
export type Bytes = number | string

const PREFIXES = ['', 'k', 'm', 'g', 't']
const AMOUNT = /^(\d+(?:\.\d+)?(?:e\+?\d+)?|\.\d+(?:e\+?\d+)?)\s*([kmgt]?)(?:i?b?|bytes?)$/i

/**
 * Returns the options that limit a `TTLCache` to about so much memory, keys, tags and the cache's own columns included. Each
 * write then estimates its value's size, which takes a microsecond for a small object. The estimate cannot see behind a promise,
 * so store the awaited value.
 *
 * @throws CacheConfigError unless an amount above 0
 */
export function memoryLimit(limit: Bytes): { maxWeight: number; weigher: (value: unknown, key: string) => number } {
  const weigher = Object.assign((value: unknown, key: string) => sizeOf(key, value), { [WEIGH_TAGS]: sizeOfTags })
  return { maxWeight: parseBytes(limit, 'memoryLimit'), weigher }
}

/** @throws CacheConfigError that names the option, unless an amount above 0 */
export function parseBytes(value: Bytes, name: string): number {
  const bytes = (typeof value === 'string' ? parseAmount(value, 1024) : undefined) ?? numberOf(value)
  if (bytes > 0 && bytes < FOREVER) return bytes
  throw invalid(name, "a number of bytes above 0 or a string such as '64mb'", value)
}

/**
 * Reads `1000`, `5_000`, `5e3`, `64m` or `1.5 GiB`. Returns `undefined` for other text.
 *
 * @param base - what the prefix `k` stands for
 */
export function parseAmount(text: string, base: 1000 | 1024): number | undefined {
  const [, digits, prefix = ''] = AMOUNT.exec(text.trim().replaceAll('_', '')) ?? []
  return digits === undefined ? undefined : Number(digits) * base ** PREFIXES.indexOf(prefix.toLowerCase())
}

/** What an entry takes beside key and value: its columns, its place in the index and in the policy. */
const ENTRY = 80
/** Bytes per tagged entry: its array of tags, the object that holds the array, and its first link's offset. */
const TAG_LIST = 78
/** Bytes per tag of an entry: a word in that array, and a 20-byte link in a column that grows by doubling. */
const TAG_LINK = 42
/** Bytes per distinct tag, excluding its text: its columns and its position in the tag index's hash table. */
const DISTINCT_TAG = 40
/** Nodes that are looked at, roughly; how deep, and how many children of one. */
const ALLOWANCE = 200
const DEEPEST = 16
const MOST_CHILDREN = 32

/** A character beyond Latin-1. For text that is stored with one byte a character, V8 answers without reading it. */
const WIDE = /[^\0-\xff]/

/** Returns the bytes that an entry takes, estimated: a positive integer. Calls no getter, though a Proxy's traps. Never throws. */
export function sizeOf(key: string, value: unknown): number {
  const total = Math.round(ENTRY + sizeOfLeaf(key)! + (sizeOfLeaf(value) ?? sizeOfTree(value as object)))
  // A class may say of its `byteLength` what it likes.
  return total > ENTRY && total < 1e15 ? total : ENTRY
}

/**
 * Returns the bytes that its tags add to an entry, estimated. The entries with a tag share the cost of its text and its columns.
 * The first entry does not pay that for all, because the tag may outlast that entry.
 */
function sizeOfTags(tags: readonly string[], countOthers: (tag: string) => number): number {
  let total = TAG_LIST
  for (const tag of tags) {
    const others = countOthers(tag)
    total += TAG_LINK + (sizeOfLeaf(tag)! + DISTINCT_TAG) / (others + 1)
  }
  return Math.round(total)
}

/** What a value takes beside the word that refers to it; `undefined` for an object. */
function sizeOfLeaf(value: unknown): number | undefined {
  // A header of 16, and what is lost on average by rounding up to words.
  if (typeof value === 'string') return 20 + value.length * (WIDE.test(value) ? 2 : 1)
  if (typeof value === 'number') return Object.is(value, value | 0) ? 0 : 16
  if (typeof value === 'bigint') return 20 + value.toString(16).length / 2
  return Object(value) === value ? undefined : 0
}

function sizeOfTree(root: object): number {
  const seen = new Set<object>()
  let visited = 0

  /** The node, and what is below it as far as `allowance` nodes tell. */
  const visit = (node: object, allowance: number, depth: number): number => {
    if (seen.has(node) || depth > DEEPEST) return 0
    seen.add(node)
    const end = visited++ + allowance
    try {
      const { size, count, children, names } = partsOf(node)
      const known = (names ?? children).length
      const taken = Math.min(known, MOST_CHILDREN, Math.ceil(allowance))
      // Where not all are looked at, they are others in the next node.
      const phase = (visited * 0.618) % 1
      let inside = 0
      for (let i = 0; i < taken; i++) {
        const at = Math.floor(((i + phase) * known) / taken)
        const child = Object.getOwnPropertyDescriptor(children, names?.[at] ?? at)
        // An array's hole takes nothing: it is as likely in the part that is not looked at.
        if (child === undefined) continue
        // An array of numbers has them unboxed.
        const leaf = Array.isArray(node) && typeof child.value === 'number' ? 0 : sizeOfLeaf(child.value)
        if (leaf !== undefined) visited++
        inside += 8 + (leaf ?? visit(child.value, Math.max(1, (end - visited) / (taken - i)), depth + 1))
      }
      return size + (taken && (inside * count) / taken)
    } catch {
      // Its content cannot be read.
      return 64
    }
  }

  return visit(root, ALLOWANCE, 0)
}

/** What a node takes without its children, how many those are, and where the known ones are found. */
function partsOf(node: object): { size: number; count: number; children: any; names?: string[] } {
  if (Array.isArray(node)) return { size: 48, count: node.length, children: node }
  // Only objects of another realm pay for their tag.
  const foreign = node instanceof Object ? undefined : typeTagOf(node)
  if (ArrayBuffer.isView(node) || node instanceof ArrayBuffer || foreign === 'ArrayBuffer')
    return { size: 192 + (node as ArrayBuffer).byteLength, count: 0, children: [] }
  const isMap = node instanceof Map || foreign === 'Map'
  if (isMap || node instanceof Set || foreign === 'Set') {
    const children: unknown[] = []
    // As the runtime has it, whatever a class has made of its iterator.
    for (const element of (isMap ? Map : Set).prototype[Symbol.iterator].call(node as never)) {
      if (children.push(...(isMap ? element : [element])) >= MOST_CHILDREN) break
    }
    const entries = (node as Set<unknown>).size
    const count = entries * (isMap ? 2 : 1)
    // Room for a power of two of entries; the words that refer to keys and values are counted with these.
    return { size: 72 + powerOfTwo(Math.max(4, entries)) * (isMap ? 28 : 20) - 8 * count, count, children }
  }
  const names = Object.keys(node)
  const count = names.length
  // More than 128 make it a hash table, of three words each.
  const table = count > 128 ? 24 * powerOfTwo(1.5 * count) - 8 * count : 0
  const size = table + (node instanceof Error ? 400 : node instanceof Date ? 112 : 24)
  return { size, count, children: node, names }
}

const powerOfTwo = (atLeast: number): number => 2 ** Math.ceil(Math.log2(atLeast))
