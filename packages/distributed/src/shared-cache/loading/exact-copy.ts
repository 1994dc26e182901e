/**
 * Restores what the codec silently drops from a copy: hidden and symbol-keyed properties, such as the `_request_id` of
 * OpenAI's responses, and the effect of `Object.freeze`. The codec rejects most other things that it can't restore.
 *
 * Immutable parts are shared instead, because callers may compare a marker such as `MISSING` by identity.
 */
import { isPlainObject } from '../../codec/classes.js'
import { Refusal, stepToProperty } from '../../codec/refusal.js'

/** Completes one decoded copy in place, and returns it, or the original to use instead. */
type Repair = (copy: object) => object

type Step = (copy: object) => void

/** Serializes a value now, and returns a function that decodes a copy. */
type Snapshot = (value: unknown) => () => unknown

/**
 * Returns a function that makes copies equal to `value` as it is now.
 *
 * @param decode - Returns a copy without the parts that the codec drops.
 * @param snapshot - Copies the objects in hidden properties.
 * @param holders - The objects whose hidden properties lead to `value`.
 * @throws If no copy would be equal, as with a getter or an array subclass.
 */
export function exactCopierOf(
  value: unknown,
  decode: () => unknown,
  snapshot: Snapshot,
  holders: readonly object[] = [],
): () => unknown {
  const repair = repairOf(value, snapshot, holders)
  if (repair === undefined) return decode
  return () => repair(decode() as object)
}

/** Whether a value is deeply frozen plain data. Freezing doesn't protect a `Date`, a `Map`, or a getter's state. */
export function isImmutable(value: unknown): boolean {
  const parts = new Set([value])
  for (const part of parts) {
    if (Object(part) !== part) continue
    if (!Object.isFrozen(part) || !(isPlainObject(part) || isPlainArray(part))) return false
    for (const name of Reflect.ownKeys(part)) {
      const property = Object.getOwnPropertyDescriptor(part, name)!
      if (!('value' in property)) return false
      parts.add(property.value)
    }
  }
  return true
}

function isPlainArray(value: unknown): value is unknown[] {
  return Array.isArray(value) && value.constructor.name === 'Array'
}

function repairOf(part: unknown, snapshot: Snapshot, holders: readonly object[]): Repair | undefined {
  const isCollection = part instanceof Map || part instanceof Set
  if (!isCollection && !Array.isArray(part) && !isPlainObject(part)) return undefined
  if (Object.isFrozen(part) && isImmutable(part)) return () => part
  const repairs = isCollection ? repairsOfItems(part, snapshot, holders) : repairsOfProperties(part, snapshot, holders)
  if (!Object.isExtensible(part)) repairs.push(Object.preventExtensions)
  if (repairs.length === 0) return undefined
  return (copy) => {
    for (const repair of repairs) repair(copy)
    return copy
  }
}

type Collection = Map<unknown, unknown> | Set<unknown>

function repairsOfItems(collection: Collection, snapshot: Snapshot, holders: readonly object[]): Step[] {
  const repairs = itemsOf(collection).map((item) => repairOf(item, snapshot, holders))
  if (!repairs.some(Boolean)) return []
  const repairItems: Step = (copy) => {
    const items = itemsOf(copy as Collection).map((item, at) => repairs[at]?.(item as object) ?? item)
    refill(copy as Collection, items)
  }
  return [repairItems]
}

/** @param items - In the order of `itemsOf`. */
function refill(collection: Collection, items: readonly unknown[]): void {
  const { size } = collection
  collection.clear()
  for (let at = 0; at < size; at++) {
    if (collection instanceof Map) collection.set(items[at], items[size + at])
    else collection.add(items[at])
  }
}

function itemsOf(collection: Collection): unknown[] {
  return collection instanceof Map ? [...collection.keys(), ...collection.values()] : [...collection]
}

function repairsOfProperties(part: object, snapshot: Snapshot, holders: readonly object[]): Step[] {
  const isArray = Array.isArray(part)
  if (isArray && !isPlainArray(part)) throw new Refusal('it contains a subclass of Array')
  const repairs: Step[] = []
  for (const name of Reflect.ownKeys(part)) {
    const { value, ...attributes } = Object.getOwnPropertyDescriptor(part, name)!
    if (!('writable' in attributes)) throw new Refusal(`it has a getter or setter, ${stepToProperty(String(name))}`)
    if (isArray && name === 'length') {
      if (!attributes.writable) repairs.push((copy) => Object.defineProperty(copy, name, attributes))
    } else if (typeof name === 'symbol' || !attributes.enumerable) {
      if (holders.includes(part)) throw new Refusal('a hidden property leads back to its own object')
      const copyValue =
        Object(value) === value ? exactCopierOf(value, snapshot(value), snapshot, [...holders, part]) : () => value
      repairs.push((copy) => Object.defineProperty(copy, name, { ...attributes, value: copyValue() }))
    } else {
      const repair = repairOf(value, snapshot, holders)
      if (repair) repairs.push((copy) => Reflect.set(copy, name, repair(Reflect.get(copy, name))))
      const isRestricted = !attributes.writable || !attributes.configurable
      if (isRestricted) repairs.push((copy) => Object.defineProperty(copy, name, attributes))
    }
  }
  return repairs
}
