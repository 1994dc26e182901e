import fc from 'fast-check'
import { expect, it } from 'vitest'
import { ClassNames, Encoder } from './argument-key.js'
import { type Copy, encodeLiterals } from './literal-key.js'

const generalText = (values: unknown[]) => values.map(new Encoder(new ClassNames(), {}).encode).join()

const text = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 4 }),
  fc.constantFrom('', 'a', 'B', 'ab', '"', '\\', '\n', '\x7f', '\u2028', '\ud800', '\udfff', '😀', '{', '2', '10'),
  fc.constantFrom('__proto__', 'constructor', 'toJSON', 'length'),
)
const primitive = fc.oneof(text, fc.double(), fc.integer(), fc.constantFrom(-0, true, false, null, undefined))

/** Generates trees of arrays and object literals. `change` can transform each node. */
function trees(change: fc.Arbitrary<(value: any) => unknown>) {
  const { value } = fc.letrec<{ value: unknown }>((tie) => {
    const object = fc.array(fc.tuple(text, tie('value')), { maxLength: 4 }).map(Object.fromEntries)
    const container = fc.oneof(object, fc.array(tie('value'), { maxLength: 4 }))
    const changed = fc.tuple(container, change).map(([made, apply]) => apply(made))
    return { value: fc.oneof({ maxDepth: 2 }, primitive, changed) }
  })
  return fc.array(value, { maxLength: 3 })
}

const unchanged = fc.constant((value: unknown) => value)
const nearlyLiteral = fc.constantFrom<(value: any) => unknown>(
  (value) => Object.defineProperty(value, 'hidden', { value: 1 }),
  (value) => Object.defineProperty(value, 0, { value: 1, enumerable: false }),
  (value) => Object.defineProperty(value, Symbol.for('hidden'), { value: 1 }),
  (value) => Object.defineProperty(value, 'getter', { get: () => 1, enumerable: true }),
  (value) => Object.assign(value, { [Symbol.for('a')]: 1 }),
  (value) => Object.assign(value, { further: 1 }),
  (value) => Reflect.deleteProperty(value, 0) && Object.assign(value, { further: 1 }),
  (value) => Object.setPrototypeOf(value, null),
  (value) => Object.setPrototypeOf(value, Object.prototype),
  (value) => [value, value],
  (value) => new Set([value]),
  () => Object.setPrototypeOf(new Date(), Object.prototype),
  () => 1n,
)

it('the key fast path encodes any plain data exactly like the general encoder', () => {
  fc.assert(
    fc.property(trees(unchanged), (values) => {
      expect(encodeLiterals(values, [])).toBe(generalText(values))
      expect(encodeLiterals(values)).toBe(generalText(values))
    }),
    { numRuns: 1000 },
  )
})

it('the key fast path either declines unusual objects or matches the general encoder', () => {
  fc.assert(
    fc.property(trees(fc.oneof(unchanged, nearlyLiteral)), (values) => {
      const fast = encodeLiterals(values, [])
      expect(encodeLiterals(values)).toBe(fast)
      if (fast !== undefined) expect(fast).toBe(generalText(values))
    }),
    { numRuns: 2000 },
  )
})

it('the key fast path declines circular structures', () => {
  const list: unknown[] = []
  list.push({ list })
  expect(encodeLiterals([list], [])).toBeUndefined()
  expect(encodeLiterals([list])).toBeUndefined()
})

it('encodeLiterals takes a shallow snapshot of each object that it encodes', () => {
  const query = { page: 1, ids: [1] }
  const copies: Copy[] = []
  encodeLiterals([query], copies)
  query.page++
  query.ids.push(2)
  expect(copies.map(([, copy]) => copy)).toEqual([{ page: 1, ids: query.ids }, [1]])
})
