import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { MAX_DEPTH, MSGPACK, MSGPACK_SPECIAL } from '../../../packages/distributed/src/codec/encoded.js'
import { ValueCodec } from '../../../packages/distributed/src/codec/value-codec.js'
import { CacheSerializationError } from '../../../packages/distributed/src/index.js'

const codec = new ValueCodec()
const travel = <T>(value: T): T => codec.decode('k', codec.encode('k', value)) as T
const bare = <T extends object>(properties: T): T => Object.assign(Object.create(null), properties)

it("keeps an array's named properties", () => {
  const page = travel({ page: Object.assign([{ id: 1 }], { total: 40, next: new Date(0) }) }).page
  expect([Array.isArray(page), Object.entries(page)]).toEqual([
    true,
    [
      ['0', { id: 1 }],
      ['total', 40],
      ['next', new Date(0)],
    ],
  ])
  expect(travel(/(?<year>\d+)/.exec('in 2020'))).toMatchObject({ index: 3, groups: { year: '2020' } })
})

it('keeps the properties of an array with as many holes, and names that only look like indexes', () => {
  expect(travel(Object.assign(new Array(1), { total: 1 })).total).toBe(1)
  const odd = Object.assign([1, 2], { '-1': 'a', '01': 'b', '1.5': 'c', 4294967295: 'd' })
  expect(Object.entries(travel(odd))).toEqual(Object.entries(odd))
})

it("doesn't give a prototype to an object that has none, such as the result of Object.groupBy", () => {
  const groups = travel([bare({ admin: [1] }), { admin: [2] }])
  expect(groups.map(Object.getPrototypeOf)).toEqual([null, Object.prototype])
  expect(groups.map((group) => group.admin)).toEqual([[1], [2]])
  expect(Object.entries(travel(bare({ constructor: [1] })))).toEqual([['constructor', [1]]])
})

it('stores other arrays as plain MessagePack', () => {
  for (const array of [[], [1, undefined], new Array(3)]) expect(codec.encode('k', array).codec).toBe(MSGPACK)
})

it('restores any nesting of both kinds', async () => {
  const named = (value: fc.Arbitrary<unknown>) => fc.dictionary(fc.constantFrom('a', 'total', ''), value)
  const { tree } = fc.letrec((tie) => {
    const items = fc.array(tie('tree'), { maxLength: 3 })
    const list = fc.tuple(items, named(tie('tree'))).map(([array, properties]) => Object.assign([...array], properties))
    return { tree: fc.oneof({ maxDepth: 3 }, fc.integer(), items, list, named(tie('tree')).map(bare)) }
  })
  await fc.assert(fc.property(tree, (value) => void expect(travel(value)).toStrictEqual(value)))
})

it.each<[string, (inner: unknown) => unknown, number]>([
  ['objects without a prototype', (inner) => bare({ inner }), MAX_DEPTH],
  ['arrays with properties', (inner) => Object.assign([], { inner }), MAX_DEPTH / 2],
])('can read the deepest %s that it can write', (_, wrap, deepest) => {
  const nested = (depth: number): unknown => Array.from({ length: depth }).reduce(wrap, 1)
  expect(() => travel(nested(deepest))).not.toThrow()
  expect(() => codec.encode('k', nested(deepest + 1))).toThrow(/nested more than/)
})

it("names an array's property that can't be stored", () => {
  expect(() => travel(Object.assign([1], { next: () => 2 }))).toThrow(/value\.next is a function/)
  const cyclic: unknown[] = []
  expect(() => travel(Object.assign(cyclic, { self: cyclic }))).toThrow(/contains itself/)
})

it.each<[string, unknown]>([
  ['list', [[], { length: 2 ** 31 }]],
  ['list', [{}, {}]],
  ['list', [[], 'text']],
  ['bare', [1]],
])('rejects a malformed %s: %j', (kind, content) => {
  const header = [0x81, 0xa0 + kind.length, ...Buffer.from(kind)]
  const payload = Uint8Array.of(...header, ...codec.encode('k', content).payload)
  expect(() => codec.decode('k', { codec: MSGPACK_SPECIAL, compressed: false, payload })).toThrow(
    CacheSerializationError,
  )
})
