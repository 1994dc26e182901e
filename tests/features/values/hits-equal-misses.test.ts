/** Tests the parts of a value that a simple copy would lose. Each must be either stored or refused. */
import { sensitiveHeaders } from 'node:http2'
import { inspect } from 'node:util'
import vm from 'node:vm'
import { CacheSerializationError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import type { Classes } from '../../../packages/distributed/src/codec/classes.js'
import { MAX_DEPTH, MSGPACK_SPECIAL } from '../../../packages/distributed/src/codec/encoded.js'
import { ValueCodec } from '../../../packages/distributed/src/codec/value-codec.js'

function travel<T>(value: T, classes: Classes = {}): T {
  const codec = new ValueCodec({ classes })
  return codec.decode('k', codec.encode('k', value)) as T
}

const hiding = <T extends object>(object: T, name: PropertyKey, value: unknown): T =>
  Object.defineProperty(object, name, { value })
/** Sequelize's `Op.or`. */
const OR = Symbol.for('or')
/** Does what CASL's `subject` does. */
const subject = <T extends object>(row: T): T => hiding(row, '__caslSubjectType__', 'Post')

describe.each(BACKENDS)('on %s', (backend) => {
  it.each([
    ['a filter with a symbol key', () => ({ where: { [OR]: [{ id: 1 }] } }), /value\.where is .*Symbol\(or\)/],
    ['a CASL subject', () => ({ rows: [subject({ id: 1 })] }), /value\.rows\[0\] is a CASL subject/],
  ])('getOrSet returns %s without storing it, and set rejects', async (_, load, message) => {
    const cache = (await startBackend(backend))()
    const onError = vi.fn()
    cache.on('error', onError)
    const value = load()
    expect(await cache.getOrSet('key', () => value)).toBe(value)
    expect(await cache.has('key')).toBe(false)
    expect(onError).toHaveBeenCalledOnce()
    await expect(cache.set('key', value)).rejects.toThrow(message)
  })

  it("a hit's set still has the member that's also in its list", async () => {
    const connect = await startBackend(backend)
    const [ada, bob] = [{ name: 'ada' }, { name: 'bob' }]
    await connect().set('key', { users: [ada, bob], banned: new Set([ada]) })
    const { users, banned } = (await connect().get('key')) as { users: object[]; banned: Set<object> }
    expect(users.map((user) => banned.has(user))).toEqual([true, false])
  })
})

describe('hidden properties', () => {
  it.each<[string, object]>([
    ["OpenAI's request ID", hiding({ id: 1 }, '_request_id', 'req_1')],
    ["Stripe's response", hiding({ id: 1 }, 'lastResponse', { headers: {} })],
    ["the inspect hook of Prisma's extended rows", { id: 1, [inspect.custom]: () => 'row' }],
    ["a library's non-enumerable symbol", hiding({ id: 1 }, Symbol('administration'), {})],
    ["HTTP/2's sensitive headers", { id: 1, [sensitiveHeaders]: [] }],
  ])('are dropped if they are only bookkeeping, such as %s', (_, row) => {
    expect(travel(row)).toStrictEqual({ id: 1 })
  })

  it("don't prevent storing a driver's array", () => {
    class Result extends Array {}
    expect(travel(Object.assign(Result.of(1), { [Symbol('state')]: {} }))).toStrictEqual([1])
  })

  it.each<[string, object]>([
    ['an object without a prototype', Object.assign(Object.create(null), { [OR]: [] })],
    ['an object from another realm', vm.runInNewContext("({ [Symbol.for('or')]: [] })")],
    ['a Map', Object.assign(new Map(), { [OR]: [] })],
    ['a Set', Object.assign(new Set(), { [OR]: [] })],
  ])('are refused if they are symbol keys of %s', (_, value) => {
    expect(() => travel(value)).toThrow(/Symbol\(or\)/)
  })

  it("are refused if they are CASL's, even on an instance with a codec", () => {
    class Post {}
    const classes = { Post: { class: Post, encode: () => 1, decode: () => new Post() } }
    expect(() => travel(subject(new Post()), classes)).toThrow(/CASL/)
  })
})

describe('added properties', () => {
  it.each([new Map([[1, 2]]), new Set([1]), new Date(0), /a/, new URL('https://example.com/'), new ArrayBuffer(1)])(
    'are stored with %o',
    (value) => {
      const copy = travel(Object.assign(value, { page: { total: 40 } }))
      expect([inspect(copy), copy.page]).toEqual([inspect(value), { total: 40 }])
    },
  )

  it("are refused, by name, if they can't be stored", () => {
    expect(() => travel(Object.assign(new Map(), { next: () => 2 }))).toThrow(/value\.next is a function/)
    const cyclic = new Map()
    expect(() => travel(Object.assign(cyclic, { self: cyclic }))).toThrow(/contains itself/)
  })

  it('exclude the methods with which Immer freezes a collection', () => {
    const guard = () => {}
    const frozen = Object.freeze(Object.assign(new Set([1]), { set: guard, add: guard, clear: guard, delete: guard }))
    expect(travel(frozen)).toStrictEqual(new Set([1]))
  })
})

describe('the identity of members and keys', () => {
  it('is kept wherever an object occurs, and equal objects stay distinct', async () => {
    const picks = fc.array(fc.nat(5), { maxLength: 4 })
    const part = fc.tuple(fc.constantFrom('list', 'set', 'map'), picks)
    await fc.assert(
      fc.property(fc.array(part, { maxLength: 5 }), (parts) => {
        const date = new Date(0)
        const pool = [{ id: 1 }, { id: 1 }, date, [date], new Set([date]), Buffer.of(1)]
        const value = parts.map(([kind, indexes]) => {
          const items = indexes.map((index) => pool[index])
          return kind === 'list' ? items : kind === 'set' ? new Set(items) : new Map(items.map((item) => [item, item]))
        })
        const lookups = (all: typeof value) => {
          const items = all.flatMap((each) => [...each.values()])
          return all.map((each) => (Array.isArray(each) ? [] : items.map((item) => each.has(item))))
        }
        const copy = travel(value)
        expect(copy).toEqual(value)
        expect(lookups(copy)).toEqual(lookups(value))
      }),
    )
  })

  it('is kept for an instance of a registered class', () => {
    class Id {
      value = 7
    }
    const id = new Id()
    const copy = travel({ totals: new Map([[id, 5]]), id }, { Id })
    expect([copy.id instanceof Id, copy.totals.get(copy.id)]).toEqual([true, 5])
  })

  it("doesn't carry over to the next value, even after a refusal", () => {
    const codec = new ValueCodec()
    const user = { id: 1 }
    const before = codec.encode('k', [user, user])
    codec.encode('k', [user, new Set([user])])
    expect(() => codec.encode('k', [new Set([user]), () => 1])).toThrow(CacheSerializationError)
    expect(codec.encode('k', [user, user])).toEqual(before)
  })

  it("doesn't allow a cycle", () => {
    const user = { friends: new Set<object>() }
    user.friends.add(user)
    expect(() => travel(user)).toThrow(/contains itself/)
  })

  it('can be read at any depth at which it can be written', () => {
    const user = { id: 1 }
    const nested = (depth: number): unknown =>
      Array.from({ length: depth }).reduce((inner) => new Set([inner]), [user, new Set([user])])
    const deepest = Math.floor(MAX_DEPTH / 3) - 1
    expect(() => travel(nested(deepest))).not.toThrow()
    expect(() => travel(nested(deepest + 1))).toThrow(/cannot store.*nested more than/)
  })
})

it('raw JSON stays raw, and an object with the same property stays an object', () => {
  const raw = vm.runInThisContext("JSON.rawJSON('12345678901234567890')")
  const lookalike = Object.assign(Object.create(null), { rawJSON: '1' })
  expect(JSON.stringify(travel([raw, lookalike]))).toBe('[12345678901234567890,{"rawJSON":"1"}]')
})

it('stores the groups of a URLPattern, but not an object that inherits data through an empty prototype', () => {
  const match = vm.runInThisContext("new URLPattern({ pathname: '/:id' }).exec('https://example.com/7')")
  expect(travel(match).pathname.groups).toStrictEqual({ id: '7' })
  expect(() => travel(Object.create(Object.create({ tenant: 1 })))).toThrow(/inherited properties/)
})

it.each(['AggregateError', 'TypeError', 'DOMException', 'URL'])("refuses a library's own class named %s", (name) => {
  const value = vm.runInThisContext(`((Base) => new (class ${name} extends Base {})('a:b'))(${name})`)
  expect(() => travel(value)).toThrow(`an instance of ${name}`)
})

it("stores Node.js's own errors, whose classes extend the built-in ones", async () => {
  const error = await Promise.resolve()
    .then(() => Buffer.alloc(-1))
    .catch((cause: unknown) => cause)
  expect(travel(error)).toMatchObject({ name: 'RangeError', code: 'ERR_OUT_OF_RANGE' })
})

it.each<[string, unknown]>([
  ['same', [0]],
  ['extended', [[], { length: 2 ** 31 }]],
  ['extended', [1, {}]],
  ['temporal', ['Now']],
  ['temporal', ['PlainDate', 2030, 13, 1]],
  ['error', ['Function', []]],
  ['json', ['{}']],
  ['url', ['no scheme']],
])('rejects a malformed %s: %j', (kind, content) => {
  const codec = new ValueCodec()
  const payload = Uint8Array.of(0x81, 0xa0 + kind.length, ...Buffer.from(kind), ...codec.encode('k', content).payload)
  const decode = () => codec.decode('k', { codec: MSGPACK_SPECIAL, compressed: false, payload })
  expect(decode).toThrow(CacheSerializationError)
})
