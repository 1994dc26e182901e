import { runInNewContext } from 'node:vm'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { ClassMarks } from '../names/marks.js'
import { spellArguments } from './argument-key.js'
import { argumentsFrom, tokensOf } from './tokens.js'

const hidden = (object: object, name: PropertyKey) => Object.defineProperty(object, name, { value: 1 })

it('tokens keep everything that the key and signature show', async () => {
  const anything = fc.anything({
    key: fc.constantFrom('a', 'b', '0', '10', '', '__proto__', 'constructor'),
    maxDepth: 3,
    withBigInt: true,
    withDate: true,
    withMap: true,
    withNullPrototype: true,
    withSparseArray: true,
  })
  const classes = new ClassMarks()
  let withTokens = 0
  for (const args of await fc.sample(fc.array(anything, { maxLength: 3 }), { numRuns: 2000 })) {
    const tokens = tokensOf(args)
    if (tokens === undefined) continue
    withTokens++
    expect(spellArguments(argumentsFrom(tokens), classes)).toEqual(spellArguments(args, classes))
    expect(tokensOf(argumentsFrom(tokens))).toEqual(tokens)
  }
  expect(withTokens).toBeGreaterThan(300)
})

const circular: unknown[] = []
circular.push({ circular })

it.each<[string, unknown]>([
  ['-0', -0],
  ['NaN', Number.NaN],
  ['a symbol', Symbol.for('a')],
  ['a function', () => 1],
  ['a class instance', new (class Query {})()],
  ['an array subclass', new (class List extends Array {})()],
  ['an object from another realm', runInNewContext('({})')],
  ['a built-in with a replaced prototype', Object.setPrototypeOf(new Date(), Object.prototype)],
  ['a hidden property', hidden({ a: 1 }, 'b')],
  ['a hidden property before another', Object.assign(hidden({}, 'b'), { a: 1 })],
  ['a symbol property', { [Symbol.for('a')]: 1 }],
  ["an array's hidden property", hidden([1], 'total')],
  ['a hidden element', Object.defineProperty([1, 2], 0, { enumerable: false })],
  ['a hole and an extra property', Object.assign(new Array(1), { total: 1 })],
  ['a proxy that gets its values from elsewhere', new Proxy({}, { get: (_, name) => Reflect.get(new Map(), name) })],
  ['a getter that throws', Object.defineProperty({}, 'a', { get: () => JSON.parse(''), enumerable: true })],
  ['a circular structure', circular],
  ['a long string', 'a'.repeat(513)],
  ['a long name', { ['a'.repeat(513)]: 1 }],
  ['many short strings', Array(60).fill('0123456789')],
  ['many values', Array(100).fill(1)],
])('there are no tokens for %s', (_, value) => {
  expect([tokensOf([value]), tokensOf([{ where: [value] }])]).toEqual([undefined, undefined])
})
