/** Tests values at the size limits, which take seconds to build. */
import { CacheSerializationError, CacheValueError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { JSON_TEXT, MAX_BYTES, MAX_CONTAINERS } from '../../../packages/distributed/src/codec/encoded.js'
import { ValueCodec } from '../../../packages/distributed/src/codec/value-codec.js'

const codec = new ValueCodec()
const json = new ValueCodec({ codec: 'json' })
const travel = (value: unknown, by = codec) => by.decode('key', by.encode('key', value))

it('rejects a value that exceeds the maximum encoded size', () => {
  const bytes = new Uint8Array(MAX_BYTES + 1)
  expect(codec.encode('key', bytes.subarray(1)).payload.length).toBe(MAX_BYTES)
  for (const value of [bytes, [bytes.subarray(1)], [bytes, bytes]]) {
    expect(() => codec.encode('key', value)).toThrow(CacheValueError)
  }
  expect(travel({ a: 1 })).toEqual({ a: 1 })
})

it('reports a circular reference even if it hits the size limit before the depth limit', () => {
  const value: Record<string, unknown> = { bytes: new Uint8Array(1_000_000) }
  value.self = value
  expect(() => codec.encode('key', value)).toThrow(/value\.self is an object that contains itself/)
})

it('detects a circular reference through a large Map within a few traversals', () => {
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

it("doesn't mistake a deeply nested object that appears twice for a circular reference", () => {
  const shared = { a: 1 }
  const value = [[[[[[[[[[shared, shared]]]]]]]]]]
  expect(travel(value)).toEqual(value)
})

it('round-trips arrays and objects with more than 65,535 members', () => {
  const entries = Array.from({ length: 70_000 }, (_, i) => [`name${i}`, i])
  const value = [entries, Object.fromEntries(entries)]
  expect(JSON.stringify(travel(value)) === JSON.stringify(value)).toBe(true)
})

it('round-trips a value with the maximum number of objects, and rejects one more', () => {
  const most = new Array(MAX_CONTAINERS - 1).fill([])
  for (const by of [codec, json]) {
    expect((travel(most, by) as unknown[]).length).toBe(most.length)
    expect(() => by.encode('key', [most])).toThrow(CacheSerializationError)
  }
})

it('limits the number of objects when decoding JSON, ignoring brackets inside strings', () => {
  const payload = Buffer.from(`[${'[],'.repeat(MAX_CONTAINERS)}0]`)
  expect(() => codec.decode('key', { codec: JSON_TEXT, compressed: false, payload })).toThrow(/more than 2000000/)
  const text = `\\"${'['.repeat(2 * MAX_CONTAINERS)}`
  expect((travel([text], json) as string[])[0] === text).toBe(true)
})
