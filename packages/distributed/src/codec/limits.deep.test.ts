/** Values at the limits of size, which take seconds to make. */
import { CacheSerializationError, CacheValueError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { JSON_TEXT, MAX_BYTES, MAX_CONTAINERS } from './encoded.js'
import { ValueCodec } from './value-codec.js'

const codec = new ValueCodec()
const json = new ValueCodec({ codec: 'json' })
const travel = (value: unknown, by = codec) => by.decode('key', by.encode('key', value))

it('refuses what is larger than a value may be', () => {
  const bytes = new Uint8Array(MAX_BYTES + 1)
  expect(codec.encode('key', bytes.subarray(1)).payload.length).toBe(MAX_BYTES)
  for (const value of [bytes, [bytes.subarray(1)], [bytes, bytes]]) {
    expect(() => codec.encode('key', value)).toThrow(CacheValueError)
  }
  expect(travel({ a: 1 })).toEqual({ a: 1 })
})

it('names the cycle of a value that becomes too large before it becomes too deep', () => {
  const value: Record<string, unknown> = { bytes: new Uint8Array(1_000_000) }
  value.self = value
  expect(() => codec.encode('key', value)).toThrow(/value\.self is an object that contains itself/)
})

it('refuses a cycle through a large Map after a few rounds', () => {
  let reads = 0
  const map = new Map<number, unknown>()
  const row = {
    get map() {
      reads++
      return map
    },
  }
  for (let i = 0; i < 20_000; i++) map.set(i, row)
  expect(() => codec.encode('key', map)).toThrow(/value\.get\(0\)\.map is an object that contains itself/)
  expect(reads).toBeLessThan(5)
})

it('stores an object that occurs twice deep inside a value', () => {
  const shared = { a: 1 }
  const value = [[[[[[[[[[shared, shared]]]]]]]]]]
  expect(travel(value)).toEqual(value)
})

it('brings back arrays and objects with more than 65,535 members', () => {
  const entries = Array.from({ length: 70_000 }, (_, i) => [`name${i}`, i])
  const value = [entries, Object.fromEntries(entries)]
  expect(JSON.stringify(travel(value)) === JSON.stringify(value)).toBe(true)
})

it('reads as many objects as it stores', () => {
  const most = new Array(MAX_CONTAINERS - 1).fill([])
  for (const by of [codec, json]) {
    expect((travel(most, by) as unknown[]).length).toBe(most.length)
    expect(() => by.encode('key', [most])).toThrow(CacheSerializationError)
  }
})

it('counts the objects of JSON before it parses them, but not brackets in strings', () => {
  const payload = Buffer.from(`[${'[],'.repeat(MAX_CONTAINERS)}0]`)
  expect(() => codec.decode('key', { codec: JSON_TEXT, compressed: false, payload })).toThrow(/more than 2000000/)
  const text = `\\"${'['.repeat(2 * MAX_CONTAINERS)}`
  expect((travel([text], json) as string[])[0] === text).toBe(true)
})
