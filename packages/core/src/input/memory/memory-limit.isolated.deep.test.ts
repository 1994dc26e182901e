/** Compares `memoryLimit` with the memory that a full cache really uses, in a separate process. */
import { expect, it } from 'vitest'
import { runWithCoreFor } from '../../../test-support/core-process.js'
import { memoryLimit } from '../../index.js'

const HELPERS = `
  let seed = 1
  const random = (below) => (seed = (seed * 48271) % 2147483647) % below
  const code = () => random(36 ** 5).toString(36)
  const times = (length, create) => Array.from({ length }, (_, at) => create(at))
  const assign = (target, count, keyAt) => {
    for (let at = 0; at < count; at++) target[keyAt(at)] = true
    return target
  }
  const withFields = (target, count, text, fieldsOf = () => target) => {
    for (let at = 0; at < count; at++) fieldsOf(target).set('field' + at, text())
    return target
  }
  const titleIn = (id) => Buffer.from(('<title>The page number ' + id + '</title>').padEnd(20_000)).toString().match(/>(.*)</)[1]
  const spliced = (array, ...args) => (array.splice(...args), array)
  const read = (url) => (url.searchParams.get('a1'), url)
  const used = (formatter, ...args) => (formatter.format(...args), formatter)
`

/**
 * Stores values until the cache evicts, and returns its memory as a multiple of the limit. Evicted values would leave
 * memory that the allocator doesn't return, so it stops at the first.
 */
async function memoryPerLimit(
  create: string,
  megabytes: number,
  measure: string,
  key = "'key ' + id",
): Promise<number> {
  const program = `
    ${HELPERS}
    const measure = () => {
      gc()
      gc()
      const { rss, heapTotal, heapUsed, arrayBuffers } = process.memoryUsage()
      return ${measure}
    }
    const create = (id) => ${create}
    const limit = ${megabytes} * 2 ** 20
    const { sync } = new TTLCache(mtaio.memoryLimit(limit))
    for (let id = 0; id < 20; id++) create(id)
    const before = measure()
    for (let id = 0; sync.size === id && id < 50_000; id++) sync.set(${key}, create(id))
    console.log((measure() - before) / limit, sync.getStats().evictions)
  `
  const { code, stdout, stderr } = await runWithCoreFor(120_000, program, '--expose-gc', '--max-semi-space-size=1')
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  const [ratio, evictions] = stdout.split(' ').map(Number)
  expect(evictions).toBeGreaterThan(0)
  return ratio!
}

const isWithinTwofold = (ratio: number): boolean => ratio > 0.5 && ratio < 2

it.each([
  ['two integer keys', 'assign({}, 2, (at) => [37, 228][at])'],
  ['five integer keys below 1,000', 'assign({}, 5, () => random(1000))'],
  ['three large integer keys', 'assign({}, 3, () => random(1e9))'],
  ['300 consecutive integer keys', 'assign({}, 300, (at) => at)'],
  ['1,000 integer keys that start far from 0', 'assign({}, 1000, (at) => 2000 + 11 * at)'],
  ['a sparse array', 'assign([], 2, () => random(1000))'],
  ['a mostly empty array', 'assign(new Array(5000), 2, () => random(1000))'],
  ['short lists built with push', 'times(30, (at) => [1, 2].filter((each) => each > at % 2))'],
  ['ten short codes as keys', 'assign({}, 10, code)'],
  ['100 short codes as keys, parsed', 'JSON.parse(JSON.stringify(assign({}, 100, code)))'],
  ['the same 50 codes as keys', "assign({}, 50, (at) => 'c' + at)"],
  ['a URL whose query was built', 'withFields(new URL("https://example.com/s"), 6, code, (url) => url.searchParams)'],
  [
    'a URL whose query was read',
    "read(new URL('https://example.com/?' + times(20, (at) => 'a' + at + '=' + code()).join('&')))",
  ],
  ['a URL without a query', "new URL('https://example.com/posts/' + code())"],
  ['a form with short fields', 'withFields(new FormData(), 10, code)'],
  ['a form with a long field', 'withFields(new FormData(), 1, () => times(300, code).join())'],
  ['a title matched in a large page', 'titleIn(id)'],
  [
    'such titles in a frozen row',
    "Object.freeze({ title: titleIn(id) + ' | Shop', seen: Object.freeze([titleIn(-id)]) })",
  ],
  ['the first ten of 2,000 items', 'spliced(new Array(2000).fill(id), 10)'],
  [
    'the last ten of 2,000 items, in a frozen row',
    'Object.freeze({ ids: spliced(new Array(2000).fill(id), 0, 1990) })',
  ],
  ['a row', "JSON.parse(JSON.stringify({ id, name: 'user ' + code() + code(), isActive: true }))"],
])('a full cache is within a factor of two of its limit, with %s in each value', async (_, create) => {
  expect(await memoryPerLimit(create, 4, 'heapUsed + arrayBuffers')).toSatisfy(isWithinTwofold)
})

it('a full cache is within a factor of two of its limit, with keys that were cut from large pages', async () => {
  expect(await memoryPerLimit('id', 4, 'heapUsed', 'titleIn(id)')).toSatisfy(isWithinTwofold)
})

it.each([
  ['Temporal objects', "times(20, (at) => Temporal.Instant.fromEpochMilliseconds(id + at).toZonedDateTimeISO('UTC'))"],
  ['a date formatter', "used(new Intl.DateTimeFormat('de', { dateStyle: 'full', timeStyle: 'long' }), id)"],
  ['a number formatter', "used(new Intl.NumberFormat('de', { style: 'currency', currency: 'EUR' }), id)"],
])('a full cache uses less than twice its limit, also outside the heap, with %s in each value', async (_, create) => {
  expect(await memoryPerLimit(create, 24, 'rss - heapTotal + heapUsed')).toBeLessThan(2)
})

it('stops measuring a Proxy that invents children forever', () => {
  let visited = 0
  const endless: ProxyHandler<object> = {
    // Give up eventually, so that a failure doesn't exhaust the heap.
    ownKeys: () => (visited < 2_000_000 ? ['next'] : []),
    getOwnPropertyDescriptor() {
      visited++
      return { value: new Proxy({}, endless), enumerable: true, configurable: true }
    },
  }
  memoryLimit('5mb').weigher(new Proxy({}, endless), 'key')
  expect(visited).toBeLessThan(2_000_000)
})
