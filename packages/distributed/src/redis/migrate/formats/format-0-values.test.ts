import { CacheSerializationError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { expectCleanRejection } from '../../../../test-support/reader-errors.js'
import { COMPRESSIBLE, payloadsOfFormat, sampleValues } from '../../../../test-support/sample-values.js'
import { decodeFormat0Value } from './format-0-values.js'

const written = payloadsOfFormat(0)
const id = [0xd6, 0x69, 0, 0, 0, 1]
const pointer = [0xd6, 0x70, 0, 0, 0, 1]
const utf8 = (text: string) => new TextEncoder().encode(text)

/** Decodes a recorded value, then overwrites its payload, as happens when a network buffer is reused. */
function read(name: string): any {
  const payload = Buffer.from(written[name].payload)
  const found = decodeFormat0Value('key', { ...written[name], payload })
  payload.fill(0)
  return found.kind === 'value' ? found.value : found
}

describe('decoding values stored in format 0', () => {
  it.each(Object.entries(sampleValues()))('restores the recorded value: %s', (name, value) => {
    expect(read(name)).toStrictEqual(value)
  })

  it('restores a JSON value', () => {
    expect(read('json')).toStrictEqual({ at: '1970-01-01T00:00:00.000Z', text: '\ufeffé' })
  })

  it.each(['deflate msgpack', 'deflate json', 'brotli msgpack', 'brotli json'])(
    'restores a compressed value: %s',
    (name) => {
      expect(written[name].compressed).toBe(true)
      expect(read(name)).toStrictEqual(COMPRESSIBLE)
    },
  )

  it('returns the raw bytes of a value that a custom codec wrote', () => {
    expect(read('custom')).toStrictEqual({ kind: 'custom', codecId: 9, bytes: utf8('{"a":1}') })
    for (const name of ['deflate custom', 'brotli custom']) {
      expect(read(name)).toStrictEqual({ kind: 'custom', codecId: 15, bytes: utf8(JSON.stringify(COMPRESSIBLE)) })
    }
  })

  it('returns Buffers as Uint8Arrays, instances as plain objects, and custom errors as named Errors', () => {
    const notFound = Object.assign(new Error('gone'), { name: 'NotFound' })
    expect(read('converted')).toStrictEqual([new Uint8Array([97]), { cents: 5 }, notFound, 2n ** 100n])
  })

  it.each([
    ['array 16', [0xdc, 0, 1]],
    ['array 32', [0xdd, 0, 0, 0, 1]],
    ['map 16', [0xde, 0, 1, 0]],
    ['map 32', [0xdf, 0, 0, 0, 1, 0]],
  ])('restores a MessagePack %s that contains itself', (_, start) => {
    const payload = Uint8Array.of(...id, ...start, ...pointer)
    const { value } = decodeFormat0Value('key', { codec: 2, compressed: false, payload }) as { value: unknown[] }
    expect([...value.values()][0]).toBe(value)
  })

  it('restores circular references', () => {
    const value = read('cycles')
    expect(value.self).toBe(value)
    expect(value.list[0]).toBe(value.list)
    expect(value.map.get('self')).toBe(value.map)
    expect(value.set.has(value.set)).toBe(true)
  })
})

describe('decoding malformed format 0 payloads', () => {
  const deflated = [...written['deflate json'].payload.subarray(5)]

  it.each<[string, number, boolean, number[], RegExp]>([
    ['an unknown codec', 6, false, [], /no codec 6/],
    ['a short number', 4, false, [1], /8 bytes/],
    ['an unknown compression', 1, true, [3, 0, 0, 0, 1, 0], /no compression 3/],
    ['a length of gigabytes', 1, true, [1, 0xff, 0, 0, 0, ...deflated], /at most/],
    ['a stream that is longer than it says', 1, true, [1, 0, 0, 0, 9, ...deflated], /larger/],
    ['a stream that is shorter than it says', 1, true, [1, 0, 1, 0, 0, ...deflated], /not as long/],
    ['a reference to nothing', 2, false, pointer, /leads nowhere/],
    ['a compressed value without a length', 1, true, [1, 0], /cut short/],
    ['a set without members', 2, false, [0xd4, 0x73, 0, 1], /array is missing/],
    ['an unknown extension', 2, false, [0xd4, 0x01, 0, 0x92, 0xa0, 0xa0], /extension/],
    ['an unknown typed array', 2, false, [0xd4, 0x74, 99], /unknown typed array/],
    ['an error without a message', 2, false, [0xd4, 0x65, 0, 0x91, 0xa0], /no name or message/],
    [
      'an error that is its own cause',
      2,
      false,
      [...id, 0xd4, 0x65, 0, 0x93, 0xa0, 0xa0, ...pointer],
      /contains itself/,
    ],
    ['a regular expression without flags', 2, false, [0xd4, 0x78, 0, 0x91, 0xa0], /no source or flags/],
    ['property names that refer to nothing', 2, false, [0xd4, 0x72, 0x40, ...pointer], /leads nowhere/],
    ['sets without end', 2, false, new Array(10_000).fill([0xd4, 0x73, 0]).flat(), /deep/],
    ['ids without end', 2, false, new Array(10_000).fill(id).flat(), /deep/],
    ['a map of four billions', 2, false, [0xdf, 0xff, 0xff, 0xff, 0xff], /cut short/],
  ])('rejects %s', (_name, codec, compressed, bytes, message) => {
    const decoding = () => decodeFormat0Value('key', { codec, compressed, payload: Uint8Array.from(bytes) })
    expect(decoding).toThrow(CacheSerializationError)
    expect(decoding).toThrow(message)
  })

  it('throws only CacheSerializationError for random corruption, and never pollutes Object.prototype', async () => {
    const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 1, maxLength: 4 })
    let rejectedByReader = 0
    await fc.assert(
      fc.property(fc.constantFrom(...Object.values(written)), changes, (encoded, changed) => {
        const payload = Uint8Array.from(encoded.payload)
        for (const [at, to] of changed) payload[at % payload.length] = to
        try {
          decodeFormat0Value('key', { ...encoded, payload })
        } catch (error) {
          if (expectCleanRejection(error)) rejectedByReader++
        }
        expect(Object.keys(Object.prototype)).toEqual([])
      }),
      { numRuns: 500 },
    )
    expect(rejectedByReader).toBeGreaterThan(0)
  })
})
