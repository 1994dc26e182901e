/**
 * Flattens small, plain arguments into the tokens that an in-memory cache's shortcuts compare. For example,
 * `({ id: 7 }, [true])` becomes `OBJECT, 'id', 7, END, ARRAY, true, END`.
 *
 * Arguments with equal tokens must have the same key and signature. So anything that `encoder.ts` would notice, but that
 * tokens can't show, has no tokens: a class, a symbol, a hidden property, a hole, or `-0`.
 */
import type { Tokens } from '@mtaio/core/engine'
import { isBareArray } from './encoder.js'
import { objectTagOf } from './plain-objects.js'

/** These limit the memory of a shortcut. The first also ends the walk in a circular structure. */
const MAX_TOKENS = 100
const MAX_CHARACTERS = 512

const OBJECT = Symbol('object')
const ARRAY = Symbol('array')
const END = Symbol('end')

/** Returns the tokens of an argument list, or `undefined` if it isn't small and plain. */
export function tokensOf(args: readonly unknown[]): Tokens | undefined {
  const only = args.length === 1 ? args[0] : undefined
  if (typeof only === 'string') return only.length <= MAX_CHARACTERS ? only : undefined
  if (isComparableNumber(only)) return only
  try {
    const list = new TokenList()
    return list.addItems(args) ? list.tokens : undefined
  } catch {
    // A getter or proxy threw, which building the key will report.
    return undefined
  }
}

/** The inverse of `tokensOf`. */
export function argumentsFrom(tokens: Tokens): unknown[] {
  if (typeof tokens !== 'object') return [tokens]
  let position = 0
  const readUntilEnd = <Item>(read: () => Item): Item[] => {
    const items: Item[] = []
    while (position < tokens.length && tokens[position] !== END) items.push(read())
    position++
    return items
  }
  const readValue = (): unknown => {
    const token = tokens[position++]
    if (token === OBJECT) return Object.fromEntries(readUntilEnd(() => [readValue(), readValue()]))
    return token === ARRAY ? readUntilEnd(readValue) : token
  }
  return readUntilEnd(readValue)
}

/** `===` confuses `-0` with `0`, and never matches `NaN`. */
function isComparableNumber(value: unknown): value is number {
  return typeof value === 'number' && !Number.isNaN(value) && !Object.is(value, -0)
}

/** Each method returns whether it could add the whole value. */
class TokenList {
  readonly tokens: unknown[] = []
  #characters = 0

  addItems(items: readonly unknown[]): boolean {
    for (let index = 0; index < items.length; index++) if (!this.#addValue(items[index])) return false
    return true
  }

  #addValue(value: unknown): boolean {
    if (typeof value === 'string') return this.#addString(value)
    if (typeof value === 'object' && value !== null) {
      return Array.isArray(value) ? this.#addArray(value) : this.#addObject(value)
    }
    const isComparable =
      isComparableNumber(value) || typeof value === 'boolean' || value === null || value === undefined
    return isComparable && this.#add(value)
  }

  #addArray(array: readonly unknown[]): boolean {
    if (array.length > MAX_TOKENS || Object.getPrototypeOf(array) !== Array.prototype) return false
    return isBareArray(array) && this.#add(ARRAY) && this.addItems(array) && this.#add(END)
  }

  #addObject(object: object): boolean {
    if (Object.getPrototypeOf(object) !== Object.prototype || objectTagOf(object) !== 'Object') return false
    if (Object.getOwnPropertySymbols(object).length > 0 || !this.#add(OBJECT)) return false
    const ownNames = Object.getOwnPropertyNames(object)
    let count = 0
    // V8 reads properties much faster in a `for…in` loop, but it skips hidden ones and includes inherited ones.
    for (const name in object) {
      if (name !== ownNames[count++] || !this.#addString(name)) return false
      if (!this.#addValue((object as Record<string, unknown>)[name])) return false
    }
    return count === ownNames.length && this.#add(END)
  }

  #addString(text: string): boolean {
    this.#characters += text.length
    return this.#characters <= MAX_CHARACTERS && this.#add(text)
  }

  #add(token: unknown): boolean {
    return this.tokens.push(token) <= MAX_TOKENS
  }
}
