import { CacheSerializationError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { at, entryWith, FOREVER, flipped, NOW } from '../../../test-support/records.js'
import type { StoredEntry } from '../../store/cache-store.js'
import {
  DELETION,
  decodeHeader,
  decodeRecord,
  encodeRecord,
  GAP,
  hasVersion,
  isGap,
  isTombstone,
  keptUntil,
  SEAL_BYTES,
  STAMPS_AT,
  stampIn,
  stampsEnd,
} from './envelope.js'
import { NO_VERSION, putWord, VERSION_BYTES } from './version.js'

const MINUTE = 60_000
const PLACE = { key: 'c:k', rootLength: 1, depth: 1 }

const optional = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined, freq: 2 })
const bytesOf = (length: number) => fc.uint8Array({ minLength: length, maxLength: length })
const text = fc.string({ unit: 'binary', minLength: 1, maxLength: 6 })
const time = fc.oneof(fc.integer({ min: 1, max: 2 ** 48 - 1 }), fc.constantFrom(1, 2 ** 32 - 1, 2 ** 32, 2 ** 48 - 1))
const end = fc.oneof(time, fc.constant(FOREVER))
const entries: fc.Arbitrary<StoredEntry> = fc.record({
  codec: fc.nat(15),
  compressed: fc.boolean(),
  payload: fc.uint8Array({ maxLength: 20 }),
  expiresAt: end,
  staleFor: fc.nat(0xffff).map((minutes) => minutes * MINUTE),
  sliding: optional(fc.record({ window: time, limit: end })),
  seal: optional(bytesOf(SEAL_BYTES)),
  tags: fc.array(text, { maxLength: 3 }),
  fingerprint: optional(text),
  loadedTtl: optional(time),
})
const anyRecords = fc
  .record({
    entry: entries,
    version: bytesOf(VERSION_BYTES),
    place: fc.record({ key: text, rootLength: fc.nat(255), depth: fc.integer({ min: 1, max: 4 }) }),
  })
  .map((parts) => ({ ...parts, bytes: encodeRecord(parts.entry, parts.version, parts.place) }))

/** Places the bytes in the middle of a larger buffer, like a real reply. */
const received = (bytes: Uint8Array) =>
  Buffer.concat([Buffer.alloc(5, 0xff), bytes, Buffer.alloc(5, 0xff)]).subarray(5, -5)

function isRefused(bytes: Uint8Array, key: string): boolean {
  try {
    decodeRecord(received(bytes), key)
    return false
  } catch (error) {
    return error instanceof CacheSerializationError
  }
}

describe('an encoded record', () => {
  it('decodes to its original entry, version, and root length', async () => {
    await fc.assert(
      fc.property(anyRecords, ({ entry, version, place, bytes }) => {
        const expected = {
          ...entry,
          version,
          rootLength: place.rootLength,
          format: 2,
          isTombstone: false,
          hasPayload: true,
        }
        expect(decodeRecord(received(bytes), place.key)).toMatchObject(expected)
      }),
      { numRuns: 2000 },
    )
  })

  it('matches the documented byte layout, which later releases must be able to read', () => {
    const entry = entryWith({
      compressed: true,
      expiresAt: NOW + MINUTE,
      staleFor: 2 * MINUTE,
      sliding: { window: 1000, limit: FOREVER },
      seal: new Uint8Array(SEAL_BYTES).fill(0xaa),
      tags: ['é'],
      fingerprint: 'f',
      loadedTtl: 2000,
    })
    const fields = [
      '02 5e 018bcfe56800 0000 00000007 0000',
      '0002 018bcfe65260 b9d07c68',
      '01 01 01 00000000 00000000 0002c3a9',
      '0000000003e8 000000000000 0000000007d0 000166',
      `${'aa'.repeat(SEAL_BYTES)} 1d775834 76616c7565`,
    ]
    expect(Buffer.from(encodeRecord(entry, at(0), PLACE)).toString('hex')).toBe(fields.join('').replaceAll(' ', ''))
  })

  it("is rejected if it's truncated, has an extra byte, or is read under another key", async () => {
    await fc.assert(
      fc.property(anyRecords, fc.nat(255), ({ bytes, place: { key } }, more) => {
        const lengths = [...bytes.keys()]
        expect(lengths.filter((length) => !isRefused(bytes.subarray(0, length), key))).toEqual([])
        expect([isRefused(Uint8Array.of(...bytes, more), key), isRefused(bytes, `${key}x`)]).toEqual([true, true])
      }),
      { numRuns: 100 },
    )
  })

  it('is rejected if any bit is flipped, except in the stamps that the server fills in', async () => {
    await fc.assert(
      fc.property(anyRecords, ({ bytes, place }) => {
        const bits = Array.from({ length: 8 * bytes.length }, (_, bit) => bit)
        const accepted = bits.filter((bit) => !isRefused(flipped(bytes, bit), place.key))
        expect(accepted).toEqual(bits.slice(8 * STAMPS_AT, 8 * stampsEnd(bytes)))
      }),
      { numRuns: 50 },
    )
  })

  it('reserves a zeroed stamp field for each namespace and tag', () => {
    const bytes = encodeRecord(entryWith({ tags: ['a'] }), at(0), { ...PLACE, depth: 2 })
    putWord(bytes, STAMPS_AT + 8, 0xfedc_ba98)
    expect([0, 1, 2].map((index) => stampIn(bytes, index))).toEqual([0, 0, 0xfedc_ba98])
    expect(stampsEnd(bytes)).toBe(STAMPS_AT + 12)
  })

  it.each([
    [1, MINUTE],
    [MINUTE + 1, 2 * MINUTE],
    [FOREVER, 0xffff * MINUTE],
  ])('rounds a stale window of %d ms up to whole minutes, capped at 45 days', (staleFor, kept) => {
    const entry = entryWith({ expiresAt: NOW, staleFor })
    expect(decodeRecord(encodeRecord(entry, at(0), PLACE), PLACE.key).staleFor).toBe(kept)
    expect(keptUntil(entry)).toBe(NOW + kept)
  })

  it('allows up to 1,000 tags and 65,535 bytes per tag or fingerprint, and throws beyond that', () => {
    const tags = Array.from({ length: 1000 }, (_, i) => `t${i}`)
    const longest = `${'é'.repeat(32_767)}x`
    const encode = (fields: Partial<StoredEntry>) => encodeRecord(entryWith(fields), at(0), PLACE)
    for (const fields of [
      ...[255, 256, 262, 263, 1000].map((count) => ({ tags: tags.slice(0, count) })),
      { tags: [longest], fingerprint: longest },
    ]) {
      expect(decodeRecord(encode(fields), PLACE.key)).toMatchObject(fields)
    }
    expect(() => encode({ tags: [...tags, 'more'] })).toThrow(/1001 tags; at most 1000/)
    expect(() => encode({ tags: [`${longest}x`] })).toThrow(/the tag .* at most 65535/)
    expect(() => encode({ fingerprint: `${longest}x` })).toThrow(/the fingerprint .* at most 65535/)
  })

  it("has distinct decoding errors for corruption, another application's data, and a newer format", () => {
    const bytes = encodeRecord(entryWith(), at(0), PLACE)
    const decode = (other: Uint8Array) => () => decodeRecord(other, PLACE.key, 'n1:1')
    expect(decode(bytes.subarray(0, -1))).toThrow(/"c:k" on n1:1 is damaged/)
    expect(decode(Buffer.from('{"of":"another application"}'))).toThrow(/another application uses this key/)
    expect(decode(new Uint8Array(0))).toThrow(/another application uses this key/)
    expect(decode(Uint8Array.of(3, ...bytes.subarray(1)))).toThrow(/format 3, which requires a newer version/)
  })
})

describe("a record's header", () => {
  /** Excludes plain numbers, which are always read in full. */
  const records = anyRecords.filter(({ bytes, entry }) => bytes[1] !== 0x40 || entry.tags.length > 0)

  it('fails to decode if any bit outside the stamps is flipped', async () => {
    await fc.assert(
      fc.property(records, ({ bytes, entry, place }) => {
        const isAccepted = (bit: number) => {
          try {
            return decodeHeader(flipped(bytes, bit), place.key) !== undefined
          } catch (error) {
            if (!(error instanceof CacheSerializationError)) throw error
            return false
          }
        }
        const bits = Array.from({ length: 8 * (bytes.length - entry.payload.length) }, (_, bit) => bit)
        expect(bits.filter(isAccepted)).toEqual(bits.slice(8 * STAMPS_AT, 8 * stampsEnd(bytes)))
      }),
      { numRuns: 50 },
    )
  })

  it('contains every field except the payload, and fails to decode if truncated', async () => {
    await fc.assert(
      fc.property(records, ({ entry, version, place, bytes }) => {
        const headerLength = bytes.length - entry.payload.length
        const headerOf = (length: number) => decodeHeader(received(bytes.subarray(0, length)), place.key)
        expect(
          [...bytes.keys()].filter((length) => (headerOf(length) === undefined) !== length < headerLength),
        ).toEqual([])
        expect(headerOf(headerLength)).toMatchObject({
          ...entry,
          version,
          payload: new Uint8Array(0),
          hasPayload: false,
        })
      }),
      { numRuns: 300 },
    )
  })

  /** Returns the record after a `touch`, which reads only the header. */
  function touched(bytes: Uint8Array, key: string, lifetime: Partial<StoredEntry>, depth: number): Uint8Array {
    const header = decodeHeader(bytes, key)!
    const copy = Uint8Array.from(bytes)
    copy.set(encodeRecord({ ...header, ...lifetime }, at(1), { key, rootLength: header.rootLength, depth }, header))
    return copy
  }

  it('can be replaced without rewriting the payload, even to remove a sliding TTL', async () => {
    await fc.assert(
      fc.property(records, end, ({ entry, place: { key, depth }, bytes }, expiresAt) => {
        const lifetime = { expiresAt, sliding: undefined }
        const record = decodeRecord(touched(bytes, key, lifetime, depth), key)
        expect(record).toMatchObject({ ...entry, ...lifetime, version: at(1) })
      }),
      { numRuns: 1000 },
    )
  })

  it("doesn't hide a corrupted payload when it's replaced", () => {
    const bytes = encodeRecord(entryWith({ tags: ['tag'] }), at(0), PLACE)
    const damaged = flipped(bytes, 8 * (bytes.length - 1))
    expect(isRefused(touched(damaged, PLACE.key, { expiresAt: NOW }, 1), PLACE.key)).toBe(true)
  })
})

describe('a tombstone', () => {
  it('has a version and no stamps', () => {
    const bytes = encodeRecord(DELETION, at(3), { ...PLACE, depth: 3 })
    expect([bytes.length, hasVersion(bytes), isTombstone(bytes)]).toEqual([STAMPS_AT, true, true])
    expect(decodeRecord(bytes, PLACE.key)).toMatchObject({ isTombstone: true, version: at(3) })
  })

  it('is treated as a gap in the history, not a delete, if it marks a missed write or has no version', () => {
    const encoded = [
      encodeRecord(GAP, at(0), PLACE),
      encodeRecord(DELETION, NO_VERSION, PLACE),
      encodeRecord(DELETION, at(0), PLACE),
      encodeRecord({ ...GAP }, at(0), PLACE),
    ]
    expect(encoded.map(isGap)).toEqual([true, true, false, false])
  })
})

it('only bytes that start with a known format and are long enough have a version', () => {
  expect([0, 1, 2, 3].map((format) => hasVersion(new Uint8Array(16).fill(format)))).toEqual([false, true, true, false])
  expect(hasVersion(new Uint8Array(15).fill(2))).toBe(false)
})
