import { Socket } from 'node:net'
import { runInNewContext } from 'node:vm'
import { CacheValueError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { memoryLimit, TTLCache } from '../../index.js'

const megabyte = new Uint8Array(1_000_000)
const text = 'x'.repeat(1_000_000)

function formWith(file: File): FormData {
  const form = new FormData()
  form.set('upload', file)
  return form
}

it.each([
  ['a Blob', () => new Blob([megabyte])],
  ['a File', () => new File([megabyte], 'photo.jpg')],
  ['a form with a file', () => formWith(new File([megabyte], 'photo.jpg'))],
  ['an object with a Blob', () => ({ status: 200, body: new Blob([megabyte]) })],
  ['a SharedArrayBuffer', () => new SharedArrayBuffer(megabyte.length)],
])('counts the bytes of %s toward the limit', (_, create) => {
  const { sync } = new TTLCache(memoryLimit('5mb'))
  for (let i = 0; i < 10; i++) sync.set(`key ${i}`, create())
  expect(sync.size).toBe(5)
})

it("doesn't mistake a row with a `size` column for a Blob", () => {
  const { weigher } = memoryLimit('5mb')
  expect(weigher({ size: 1_000_000, type: 'image/jpeg' }, 'key')).toBeLessThan(1000)
})

it("counts an array that's frozen or behind a read-only Proxy, without trying to change it", () => {
  const defineProperty = vi.fn(() => expect.unreachable())
  const { weigher } = memoryLimit('5mb')
  for (const array of [Object.freeze([megabyte]), new Proxy([megabyte], { defineProperty })]) {
    expect(weigher(array, 'key')).toBeGreaterThan(megabyte.length)
  }
  expect(defineProperty).not.toHaveBeenCalled()
})

it('counts the contents of a Proxy that throws for unknown properties', () => {
  const strict = new Proxy({ megabyte }, { get: (target, name) => Reflect.get(target, name) ?? expect.unreachable() })
  expect(memoryLimit('5mb').weigher(strict, 'key')).toBeGreaterThan(megabyte.length)
})

const rowWith = (columns: number, at: number, value: unknown) =>
  Object.fromEntries(Array.from({ length: columns }, (_, i) => [`column${i}`, i === at ? value : i]))

it.each<[string, number, (create: () => object) => object, number]>([
  ['a wide row', 60, (create) => create(), 1],
  ['a nested row', 12, (create) => rowWith(20, 0, create()), 1],
  ['each of 50 rows', 100, (create) => Array.from({ length: 50 }, create), 50],
  ['the second of three results', 12, (create) => [rowWith(120, 0, rowWith(120, 0, 0)), create(), 3], 1],
])('counts the one large field of %s, wherever it is', (_, columns, wrap, rows) => {
  const { weigher } = memoryLimit('5mb')
  for (let at = 0; at < columns; at++) {
    const value = wrap(() => rowWith(columns, at, text))
    expect(weigher(value, 'key') / text.length / rows).toBeCloseTo(1, 1)
  }
})

it.each([
  ['Buffer', () => Buffer.alloc(50_000)],
  ['JSON', () => ({ pages: ['x'.repeat(50_000)] })],
])('counts the one large %s column of 50 wide rows, wherever it is', (_, create) => {
  const { weigher } = memoryLimit('5mb')
  for (let at = 0; at < 60; at++) {
    const rows = Array.from({ length: 50 }, () => rowWith(60, at, create()))
    expect(weigher(rows, 'key') / 50 / 50_000).toBeCloseTo(1, 1)
  }
})

it.each([10, 60])('keeps a list of a few hundred rows with %i columns that refer to each other', (columns) => {
  const { sync } = new TTLCache(memoryLimit('16mb'))
  for (let length = 100; length <= 500; length += 20) {
    const rows = Array.from({ length }, (_, id) => rowWith(columns, 0, `product ${id}`))
    for (const [id, row] of rows.entries()) row.related = [1, 32, 63, 94, 125].map((to) => rows[(7 * id + to) % length])
    sync.set('products', rows)
    expect(sync.get('products') === rows, `${length} rows`).toBe(true)
  }
})

it("doesn't charge a row for what its model's class refers to", () => {
  const model = Object.assign(class Post {}, { connection: megabyte })
  expect(memoryLimit('5mb').weigher({ id: 1, model }, 'key')).toBeLessThan(1000)
})

const megabytesOf = (value: unknown) => memoryLimit('5mb').weigher(value, 'key') / 1_000_000

it.each<[string, number, (items: unknown[]) => unknown]>([
  ['an array', 500, (items) => items],
  ['a Map', 50, (items) => new Map(items.entries())],
  ['a dictionary', 200, (items) => ({ ...items })],
  ['a chain of replies', 50, (items) => items.reduce((replies, body) => ({ body, replies }), null)],
])('counts the one large item of %s, wherever it is', (_, length, wrap) => {
  for (let at = 0; at < length; at++) {
    expect(megabytesOf(wrap(Array.from({ length }, (_, i) => (i === at ? text : i))))).toBeCloseTo(1, 1)
  }
})

it('counts the one large Buffer column of rows that share their options', () => {
  const options = { isNewRecord: false }
  for (let at = 0; at < 60; at++) {
    const rows = Array.from({ length: 50 }, () => ({ values: rowWith(60, at, megabyte.subarray()), options }))
    expect(megabytesOf(rows)).toBeCloseTo(50, 0)
  }
})

it('counts the objects that rows share only once', () => {
  const categories = Array.from({ length: 20 }, () => ({ text }))
  const rows = Array.from({ length: 1000 }, (_, id) => ({ category: categories[id % 20] }))
  expect(megabytesOf(rows)).toBeCloseTo(20, 0)
})

it('estimates a very long array from a sample', () => {
  let reads = 0
  const pairs = Array.from({ length: 200_000 }, (_, i) => (i % 2 === 0 ? i : text))
  const counted = new Proxy(pairs, {
    getOwnPropertyDescriptor(target, name) {
      reads++
      return Reflect.getOwnPropertyDescriptor(target, name)
    },
  })
  expect(megabytesOf(counted) / 100_000).toBeCloseTo(1, 1)
  expect(reads).toBeLessThan(20_000)
})

it("doesn't count the holes of a sparse array", () => {
  expect(megabytesOf(Object.assign([], { 4000000000: 'last' }))).toBeLessThan(0.001)
})

it.each([
  ['a socket', () => new Socket()],
  ['a database client', () => Object.create({ query() {}, close() {} })],
])("doesn't charge a value for %s that it refers to", (_, create) => {
  const connection = Object.assign(create(), { megabyte })
  expect(megabytesOf({ text, request: { connection } })).toBeCloseTo(1, 1)
})

it.each([
  ['a device', { connect() {}, disconnect() {} }],
  ['a ticket', { close() {} }],
  ['a search', { query: 'shoes', end: 20 }],
])("doesn't mistake %s for a connection", (_, fields) => {
  expect(megabytesOf([Object.assign(Object.create(fields), { text })])).toBeCloseTo(1, 1)
})

it.each<[string, () => object]>([
  ['a plain object', () => ({})],
  ['an object without a prototype', () => Object.create(null)],
  ['a plain object from another realm', () => runInNewContext('({})')],
])('counts %s, whatever its methods', (_, create) => {
  expect(megabytesOf([Object.assign(create(), { text, query() {}, end() {} })])).toBeCloseTo(1, 1)
})

it("doesn't call a getter that's named like a connection's method", () => {
  class Link {
    text = text
    get query(): never {
      throw new Error('no URL yet')
    }
  }
  expect(megabytesOf([new Link()])).toBeCloseTo(1, 1)
})

it("doesn't charge a session's timer for all other timers", () => {
  const timers = Array.from({ length: 1000 }, () => setTimeout(() => {}, 60_000))
  const size = megabytesOf({ timer: timers[0] })
  for (const timer of timers) clearTimeout(timer)
  expect(size).toBeLessThan(0.001)
})

it('estimates a long list of rows that each refer to one object several times', () => {
  const createRow = (address: object) => ({ billing: address, shipping: address, home: address })
  const rows = Array.from({ length: 50_000 }, () => createRow({ text }))
  expect(megabytesOf(rows) / 50_000).toBeCloseTo(1, 1)
})

it('counts a long linked list', () => {
  const list = Array.from({ length: 300_000 }).reduce((next) => ({ text, next }), null)
  expect(megabytesOf(list) / 300_000).toBeCloseTo(1, 1)
})

it('counts a large attachment that follows a huge table', () => {
  const rows = Array.from({ length: 10_000 }, () => Array(30).fill(0))
  const added = megabytesOf({ rows, email: { attachment: { text } } }) - megabytesOf({ rows })
  expect(added).toBeCloseTo(1, 1)
})

it('counts the one large column of a huge table, wherever it is', () => {
  for (const at of [0, 1, 61]) {
    const rows = Array.from({ length: 9000 }, () =>
      Array(62)
        .fill(0)
        .fill(text, at, at + 1),
    )
    expect(megabytesOf(rows) / 9000).toBeCloseTo(1, 1)
  }
})

it("doesn't multiply the siblings of a huge document that link to each other", () => {
  const createSection = () => {
    const nodes = Array.from({ length: 1000 }, () => ({ text, next: {} }))
    for (const [at, node] of nodes.entries()) node.next = nodes[(at + 1) % nodes.length]!
    return nodes
  }
  const sections = Array.from({ length: 150 }, createSection)
  const appendix = { body: { table: createSection() } }
  expect(megabytesOf({ sections, appendix }) / 151_000).toBeCloseTo(1, 1)
})

it('estimates a million objects in short lists from a sample', () => {
  let reads = 0
  const counting: ProxyHandler<object> = {
    getOwnPropertyDescriptor(target, name) {
      reads++
      return Reflect.getOwnPropertyDescriptor(target, name)
    },
  }
  const createRow = () => Array.from({ length: 1000 }, () => ({ text }))
  const grid = Array.from({ length: 1000 }, () => new Proxy(createRow(), counting))
  expect(megabytesOf(grid) / 1_000_000).toBeCloseTo(1, 1)
  expect(reads).toBeLessThan(500_000)
})

it("doesn't read an array's elements directly", () => {
  const get = vi.fn()
  megabytesOf(Object.defineProperty([], 0, { get, enumerable: true }))
  expect(get).not.toHaveBeenCalled()
})

class Holder {}
const hidden = (owner: object, value: unknown) => Object.defineProperty(owner, 'data', { value })

it.each<[string, () => unknown]>([
  ["an error's cause", () => new Error('failed', { cause: new Error(text) })],
  ["an AggregateError's errors", () => new AggregateError([{ text }])],
  ['a symbol', () => ({ [Symbol('data')]: { text } })],
  ['a non-enumerable field', () => hidden({}, { text })],
  ["a class's internals", () => hidden(new Holder(), Object.assign(new Holder(), { text }))],
  ['a hidden field beside a socket', () => [new Socket(), hidden(new Holder(), { text })]],
  ["an array's property", () => Object.assign([1, 2], { included: text })],
  ['one element of a sparse array', () => Object.assign([], { 7654321: text })],
  ['headers', () => new Headers({ cookie: text })],
  ['query parameters', () => new URLSearchParams({ q: text })],
  ['a URL', () => new URL(`data:,${text}`)],
])('counts the data in %s', (_, create) => {
  // An error's stack trace repeats its message.
  expect(megabytesOf(create())).toSatisfy((size: number) => size > 0.99 && size < 2.1)
})

it("doesn't charge an entity for the ORM that its internals lead to", () => {
  const manager = Object.assign(new Holder(), { metadata: megabyte, driver: { socket: new Socket() } })
  expect(megabytesOf(hidden(Object.assign(new Holder(), { text }), manager))).toBeCloseTo(1, 1)
})

it("doesn't charge a value for global variables", () => {
  const name = Symbol('index')
  Reflect.set(globalThis, name, megabyte)
  const size = megabytesOf({ text, window: globalThis })
  Reflect.deleteProperty(globalThis, name)
  expect(size).toBeCloseTo(1, 1)
})

it.each([50, 5000])('counts the names of %i properties that are URLs, once per value', (length) => {
  const urls = Array.from({ length }, (_, id) => `https://example.com/${id}/`.padEnd(2000, 'x'))
  const createIndex = () => Object.fromEntries(urls.map((url) => [url, 1]))
  expect(megabytesOf([createIndex(), createIndex()]) / (length * 0.002)).toSatisfy((ratio) => ratio > 1 && ratio < 1.2)
})

it('charges only the first key for property names that many entries share, whenever it is written', () => {
  const { weigher } = memoryLimit('5mb')
  const weigh = (key: string) => weigher({ id: 1, name: 'Ada', isActive: true }, key)
  const [first, second] = [weigh('a'), weigh('b')]
  expect(second).toBeLessThan(200)
  expect(first - second).toBeGreaterThan(300)
  expect([weigh('a'), weigh('c')]).toEqual([first, second])
})

it('charges again for property names that have not been used for a long time', () => {
  const { weigher } = memoryLimit('1mb')
  const first = weigher({ x7Kq: 1 }, 'a')
  for (let id = 0; id < 2000; id++) weigher({ [`code${id}`]: 1 }, `key ${id}`)
  expect(weigher({ x7Kq: 1 }, 'b')).toBe(first)
})

it('counts the text that matches were found in only once', () => {
  expect(megabytesOf([...`${'a'.repeat(20)}${text}`.matchAll(/a/g)])).toBeCloseTo(1, 1)
})

it('keeps deep comment threads within the limit', () => {
  const { sync } = new TTLCache(memoryLimit('8mb'))
  const createThread = () =>
    Array.from({ length: 100 }).reduce((reply) => ({ body: 'x'.repeat(10_000), replies: [reply] }), null)
  for (let id = 0; id < 60; id++) sync.set(`thread:${id}`, createThread())
  expect(sync.size).toBe(8)
})

it('rejects a function if memoryLimit is the only bound, and keeps the previous value', async () => {
  const cache = new TTLCache(memoryLimit('5mb'))
  const render = () => text
  await cache.set('key', 'previous')
  expect(() => cache.sync.set('key', render)).toThrow(CacheValueError)
  await expect(cache.set('key', render)).rejects.toThrow(/maxSize.*weight/)
  await expect(cache.setMany([['key', render]])).rejects.toThrow(CacheValueError)
  await expect(cache.namespace('views').add('key', render)).rejects.toThrow(CacheValueError)
  await expect(cache.getOrSet('other', () => render)).rejects.toThrow(CacheValueError)
  expect([...cache.sync.entries()]).toEqual([['key', 'previous']])
})

it.each([
  ['maxSize', { ...memoryLimit('5mb'), maxSize: 10 }, {}],
  ['a weight', memoryLimit('5mb'), { weight: 1000 }],
  ['a custom weigher', { maxWeight: 10, weigher: () => 1 }, {}],
])('stores a function with %s', async (_, limits, options) => {
  const cache = new TTLCache(limits)
  const render = () => text
  await cache.set('key', render, options)
  expect(await cache.get('key')).toBe(render)
})
