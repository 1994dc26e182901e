/**
 * Describes one primitive or object: its size, and the values that it holds. No runtime reports how much memory a value
 * uses, so the sizes are those of 64-bit V8.
 */

import { typeTagOf } from '../realms.js'
import { isClassInternal } from './shared-state.js'

/** Bytes per field of an object, or element of an array. */
const POINTER = 8
/** V8 stores an object with more properties than this, or without a prototype, as a hash table, with three words per slot. */
const MAX_FAST_PROPERTIES = 128
/** Bytes for the hidden class that V8 creates when a smaller object has a property name that no other has. */
const HIDDEN_CLASS = 90
/** Bytes for the offsets of a parsed URL's parts. */
const URL_PARTS = 150
/** Bytes for the record of one header or query parameter, excluding its text. */
const PAIR = 80
/** A property name of at least this length is probably an ID or a URL, unless it consists of words. */
const SHORTEST_ID = 20
const WORDS = /^[a-z_$-]{1,64}$/i
const ARRAY_INDEX = /^\d{1,9}$/

/**
 * Matches characters outside Latin-1, which make a string use two bytes per character. V8 skips the scan for one-byte
 * strings.
 */
const WIDE = /[^\0-\xff]/

export function sizeOfString(text: string): number {
  // A string has a 16-byte header and an average of 4 bytes of padding.
  return 20 + text.length * (WIDE.test(text) ? 2 : 1)
}

/** Returns the size of anything but an object, excluding the pointer to it. */
export function sizeOfLeaf(value: unknown): number {
  if (typeof value === 'string') return sizeOfString(value)
  if (typeof value === 'number') return Object.is(value, value | 0) ? 0 : 16
  if (typeof value === 'bigint') return 20 + value.toString(16).length / 2
  // A function counts as nothing, because an ORM's rows refer to their model's class, which leads to the whole ORM.
  return 0
}

export interface Layout {
  /** The object's own bytes, including the pointers to its children. */
  readonly size: number
  readonly childCount: number
  /** Returns a value that the object holds, or `undefined` if it adds nothing to the size. */
  childAt(index: number): unknown
}

/** What applies to all the objects in one value. */
export interface Measurement {
  /** Whether to omit the children that `isClassInternal` recognizes. */
  readonly skipsInternals: boolean
  /** The shared strings, such as property names, that the value has already been charged for. */
  readonly countedText: Set<string>
}

/** @param mostChildren - How many children the caller will read at most. A longer array's keys aren't listed. */
export function layoutOf(node: object, mostChildren: number, measurement: Measurement): Layout {
  if (Array.isArray(node)) return layoutOfArray(node, mostChildren, measurement)
  // `typeTagOf` is slow, so use it only if `instanceof Object` fails, as it does for objects from another realm.
  const foreign = node instanceof Object ? undefined : typeTagOf(node)
  if (ArrayBuffer.isView(node) || node instanceof ArrayBuffer || foreign === 'ArrayBuffer') {
    return layoutOfList(192 + (node as ArrayBuffer).byteLength, [])
  }
  // Use the built-in iterators, because a subclass may have overridden them.
  if (node instanceof Map || foreign === 'Map') {
    const children = [...Map.prototype.keys.call(node), ...Map.prototype.values.call(node)]
    return layoutOfList(sizeOfTable(children.length / 2, 28), children)
  }
  if (node instanceof Set || foreign === 'Set') {
    const children = [...Set.prototype.values.call(node)]
    return layoutOfList(sizeOfTable(children.length, 20), children)
  }
  const keys = ownKeysOf(node)
  const header = node instanceof Error ? 400 : node instanceof Date ? 112 : 24
  return {
    size: header + sizeOfProperties(node, keys, measurement) + externalBytesOf(node),
    childCount: keys.length,
    childAt: (index) => fieldOf(node, keys[index]!, measurement),
  }
}

/** Returns the same keys as `Reflect.ownKeys`, which takes over twice as long for an ordinary object. */
function ownKeysOf(node: object): (string | symbol)[] {
  const names = Object.getOwnPropertyNames(node)
  const symbols = Object.getOwnPropertySymbols(node)
  return symbols.length === 0 ? names : [...names, ...symbols]
}

function layoutOfList(size: number, children: readonly unknown[]): Layout {
  return { size, childCount: children.length, childAt: (index) => children[index] }
}

function layoutOfArray(array: readonly unknown[], mostChildren: number, measurement: Measurement): Layout {
  // Listing the keys finds named properties and a sparse array's few elements, but it's slow for a long, dense array.
  const isLongAndDense = array.length > mostChildren && Math.floor(array.length / 3) in array
  const keys = isLongAndDense ? undefined : Reflect.ownKeys(array)
  const childCount = keys?.length ?? array.length
  return {
    size: 40 + POINTER * childCount,
    childCount,
    childAt(index) {
      const key = keys?.[index] ?? index
      const child = fieldOf(array, key, measurement)
      // The matches of a regular expression all refer to the text that was searched.
      if (key === 'input' && typeof child === 'string' && !addIfNew(measurement.countedText, child)) return undefined
      // V8 stores an array's numbers in place of the pointers.
      return typeof child === 'number' ? undefined : child
    },
  }
}

/**
 * Reads a property through its descriptor. Reading it directly would call a getter, and once optimized, would make V8
 * box an array's numbers, which triples their memory.
 */
function fieldOf(owner: object, key: PropertyKey, { skipsInternals }: Measurement): unknown {
  const field = Object.getOwnPropertyDescriptor(owner, key)
  if (field === undefined) return undefined
  const isHidden = typeof key === 'symbol' || !field.enumerable
  return skipsInternals && isHidden && isClassInternal(owner, field.value) ? undefined : field.value
}

/** Returns the size of an object's fields, and of their names if those are data. A program's own names are shared. */
function sizeOfProperties(node: object, keys: readonly (string | symbol)[], { countedText }: Measurement): number {
  const isDictionary = keys.length > MAX_FAST_PROPERTIES || Object.getPrototypeOf(node) === null
  let size = isDictionary ? 3 * POINTER * powerOfTwo(1.5 * keys.length) : POINTER * keys.length
  for (const key of keys) {
    if (typeof key === 'symbol') continue
    const isData = isDictionary ? !ARRAY_INDEX.test(key) : key.length >= SHORTEST_ID && !WORDS.test(key)
    if (isData && addIfNew(countedText, key)) size += sizeOfString(key) + (isDictionary ? 0 : HIDDEN_CLASS)
  }
  return size
}

function addIfNew(texts: Set<string>, text: string): boolean {
  if (texts.has(text)) return false
  texts.add(text)
  return true
}

/** Returns the size of a `Map` or `Set`, whose capacity is a power of two. */
function sizeOfTable(entries: number, bytesPerEntry: number): number {
  return 72 + powerOfTwo(Math.max(4, entries)) * bytesPerEntry
}

/**
 * Returns the bytes that a blob, a shared buffer, a URL, or a list of headers or parameters holds outside its
 * properties. They're recognized by their type tag, because the global classes may be missing, or belong to another
 * implementation, as in jsdom.
 */
function externalBytesOf(node: {
  [Symbol.toStringTag]?: string
  size?: number
  byteLength?: number
  href?: string
}): number {
  // Check first, because a `Proxy` may throw when a missing property is read.
  const type = Symbol.toStringTag in node && node[Symbol.toStringTag]
  if (type === 'URL') return URL_PARTS + sizeOfLeaf(node.href)
  if (type === 'Headers' || type === 'URLSearchParams') return sizeOfPairs(node as Iterable<[string, string]>)
  const hasBytes = type === 'Blob' || type === 'File' || type === 'SharedArrayBuffer'
  return hasBytes ? Number(node.size ?? node.byteLength) || 0 : 0
}

function sizeOfPairs(pairs: Iterable<[string, string]>): number {
  let size = 0
  for (const [name, value] of pairs) size += PAIR + sizeOfString(name) + sizeOfString(value)
  return size
}

const powerOfTwo = (atLeast: number): number => 2 ** Math.ceil(Math.log2(atLeast))
