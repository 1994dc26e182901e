/**
 * The sizes of the arrays and hash tables in which 64-bit V8 keeps an object's contents, excluding what they point to.
 *
 * V8's choice depends on how an object was built, which can't be observed afterward. `JSON.parse` stores
 * `{ 37: true, 228: true }` in 200 bytes, but assigning the same two properties takes 2,900. Where there are two such
 * layouts, the estimate is at least `UNSURE` times the larger one, so that real memory stays within twice the limit.
 */

const UNSURE = 0.6
/** Bytes per field of an object, or element of an array. */
const POINTER = 8
/** An object with more named properties than this is always a hash table. */
export const MOST_FIELDS = 128
/** An object that's filled with `object[name] = value` becomes a hash table beyond this many properties. */
const MOST_ASSIGNED_FIELDS = 19
/** Assigning to an index this far past the capacity turns the elements into a hash table (V8's `kMaxGap`). */
const MAX_GAP = 1024
/** Beyond this capacity, V8 also switches to a hash table if the array would be over `MAX_WASTE` times as large. */
const MAX_UNCHECKED_CAPACITY = 5000
const MAX_WASTE = 3
/** `new Array(length)` allocates all of its elements up to this length. */
const MAX_PREALLOCATED = 2 ** 25
/** The first `push`, also inside `filter`, allocates 17 elements, whereas a literal has no spare ones. */
const FEWEST_ELEMENTS = 8
const INDEX = /^(?:0|[1-9]\d{0,9})$/
const MAX_INDEX = 2 ** 32 - 2

/** Returns the integer keys of an object, which the language lists first, in ascending order. */
export function indexesIn(keys: readonly (string | symbol)[]): number[] {
  const indexes: number[] = []
  for (const key of keys) {
    if (typeof key === 'symbol' || !INDEX.test(key) || Number(key) > MAX_INDEX) break
    indexes.push(Number(key))
  }
  return indexes
}

/** Returns the size of the named properties of an object that may have a hidden class. */
export function sizeOfFields(count: number): number {
  return count > MOST_ASSIGNED_FIELDS ? UNSURE * sizeOfDictionary(count) : POINTER * count
}

/** Returns the size of an object's hash table, which has three words per slot, and is at most two-thirds full. */
export function sizeOfDictionary(count: number): number {
  return 56 + 3 * POINTER * powerOfTwo(1.5 * count)
}

/** Returns the size of an object's integer-keyed properties. Unless they're far apart, each gap takes memory too. */
export function sizeOfElements(indexes: readonly number[]): number {
  if (indexes.length === 0) return 0
  const asDictionary = sizeOfDictionary(indexes.length)
  const last = indexes.at(-1)!
  // V8 turns a hash table back into an array once it's dense enough, whatever gaps there were at first.
  const isArray = POINTER * last <= MAX_WASTE * asDictionary || staysArray(indexes, asDictionary)
  return isArray ? UNSURE * POINTER * capacityFor(last) : asDictionary
}

/** Whether assigning to the indexes in ascending order, which leaves the smallest gaps, never creates a hash table. */
function staysArray(indexes: readonly number[], dictionaryBytes: number): boolean {
  const mostCapacity = Math.max(MAX_UNCHECKED_CAPACITY, (MAX_WASTE * dictionaryBytes) / POINTER)
  let capacity = 0
  for (const index of indexes) {
    if (index < capacity) continue
    if (index - capacity >= MAX_GAP || capacityFor(index) > mostCapacity) return false
    capacity = capacityFor(index)
  }
  return true
}

export function sizeOfDenseArray(length: number): number {
  return length === 0 ? 0 : POINTER * Math.max(length, FEWEST_ELEMENTS)
}

export function sizeOfSparseArray(length: number, indexes: readonly number[]): number {
  // An array that grew by assignment ends with an element.
  const isPreallocated = indexes.at(-1) !== length - 1 && length <= MAX_PREALLOCATED
  return isPreallocated ? sizeOfDenseArray(length) : sizeOfElements(indexes)
}

/** Returns the size of a `Map` or `Set`, whose capacity is a power of two. */
export function sizeOfTable(entries: number, bytesPerEntry: number): number {
  return 72 + powerOfTwo(entries) * bytesPerEntry
}

/** Returns the capacity that V8 allocates when an assignment to this index doesn't fit. */
function capacityFor(index: number): number {
  return Math.floor(1.5 * (index + 1)) + 16
}

function powerOfTwo(atLeast: number): number {
  return 2 ** Math.ceil(Math.log2(Math.max(4, atLeast)))
}
