import { expect, it } from 'vitest'
import { differences } from './differences.js'

class Money {
  readonly #cents: number
  constructor(cents: number) {
    this.#cents = cents
  }
  toJSON(): number {
    return this.#cents
  }
}

function withCycle(n: number): object {
  const value = { n, self: {} }
  value.self = value
  return value
}

const VALUES: [what: string, make: (n: number) => unknown, path: string][] = [
  ['a number', (n) => n, ''],
  ['a nested field', (n) => ({ same: Number.NaN, items: [{ price: n }] }), 'items.0.price'],
  ['a longer array', (n) => Array(n).fill(0), '1'],
  ['a Date', (n) => ({ at: new Date(n) }), 'at'],
  ['bytes', (n) => ({ bytes: Uint8Array.of(0, n) }), 'bytes'],
  ['a Map, whose keys stay hidden', (n) => ({ map: new Map([['secret', { a: n, b: n }]]) }), 'map'],
  ['a Set', (n) => ({ set: new Set([n]) }), 'set'],
  ['a URL', (n) => ({ url: new URL(`https://example.com/${n}`) }), 'url'],
  ['private fields behind toJSON', (n) => ({ price: new Money(n) }), 'price'],
  ['a value that refers to itself', withCycle, 'n'],
  ['another kind of object', (n) => ({ list: n === 1 ? [] : {} }), 'list'],
]

it.each(VALUES)('for %s, reports no difference from a copy, and the path of a changed value', (_what, make, path) => {
  expect(differences(make(1), make(1))).toEqual([])
  expect(differences(make(1), make(2)).map((names) => names.join('.'))).toEqual([path])
})
