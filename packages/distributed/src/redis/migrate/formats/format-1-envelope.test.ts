import { CacheSerializationError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodeEnvelope, tombstoneOf } from '../../../../test-support/format-1.js'
import { crc32 } from '../../../codec/crc32.js'
import { checksumSeed, hasVersion, VERSION_AT } from '../../format/envelope.js'
import { compareVersions, copyVersion, makeVersion } from '../../format/version.js'
import { decodeEnvelope, type WireRecord } from './format-1-envelope.js'

const versionOf = (bytes: Uint8Array) => (hasVersion(bytes) ? copyVersion(bytes, VERSION_AT) : undefined)

const version = fc.uint8Array({ minLength: 14, maxLength: 14 })
const expiresAt = fc.oneof(fc.constantFrom(0, 1, 2 ** 32 - 1, 2 ** 32, 2 ** 48 - 1), fc.nat(2 ** 48 - 1))
const tag = fc.oneof(
  fc.string({ unit: 'grapheme', maxLength: 12 }),
  fc.constantFrom('', '\ufeffmarked', 'x'.repeat(300)),
)
const valueRecord: fc.Arbitrary<WireRecord> = fc.record({
  version,
  tombstone: fc.constant(false),
  compressed: fc.boolean(),
  encrypted: fc.boolean(),
  codec: fc.integer({ min: 0, max: 15 }),
  expiresAt,
  grace: fc.nat(65_535),
  tags: fc.array(tag, { maxLength: 4 }),
  payload: fc.uint8Array({ maxLength: 60 }),
})
const tombstone = fc.tuple(version, expiresAt).map(([version, expiresAt]) => tombstoneOf(version, expiresAt))
const register = fc
  .tuple(version, fc.uint8Array({ maxLength: 60 }))
  .map(([version, payload]) => ({ ...tombstoneOf(version, 0), payload }))
const record = fc.oneof(
  { weight: 4, arbitrary: valueRecord },
  { weight: 1, arbitrary: tombstone },
  { weight: 1, arbitrary: register },
)

const plain: WireRecord = {
  ...tombstoneOf(makeVersion(0x0102030405, 0x0607, 0x08090a0b, 0x0c0d), 0x1122334455),
  tombstone: false,
  payload: Uint8Array.of(0xaa, 0xbb),
}

/** Returns the error that decoding throws, and fails the test if there isn't one. */
function refusal(bytes: Uint8Array): CacheSerializationError {
  try {
    decodeEnvelope(bytes, 'k', 'host:1')
  } catch (error) {
    expect(error).toBeInstanceOf(CacheSerializationError)
    return error as CacheSerializationError
  }
  throw new Error(`decoded ${bytes.length} bytes that are no envelope`)
}

/** Appends a valid checksum to handcrafted bytes, so that the checksum isn't the reason they're rejected. */
function sealed(...body: number[]): Uint8Array {
  const bytes = Uint8Array.from([...body, 0, 0, 0, 0])
  new DataView(bytes.buffer).setUint32(body.length, crc32(bytes, checksumSeed('k'), body.length))
  return bytes
}

const header = (flags: number) => [1, flags, ...Array<number>(22).fill(0)]

describe('a format 1 record envelope', () => {
  it('matches the documented byte layout', () => {
    const bytes = encodeEnvelope({ ...plain, compressed: true, codec: 9, grace: 0x1303, tags: ['ab', 'é'] }, 'k')
    // biome-ignore format: one line a field
    const body = [
      0x01,
      0x9a,
      0x00, 0x01, 0x02, 0x03, 0x04, 0x05, 0x06, 0x07, 0x08, 0x09, 0x0a, 0x0b, 0x0c, 0x0d,
      0x13, 0x03,
      0x00, 0x11, 0x22, 0x33, 0x44, 0x55,
      0x02, 0x00, 0x02, 0x61, 0x62, 0x00, 0x02, 0xc3, 0xa9,
      0xaa, 0xbb,
    ]
    expect([...bytes]).toEqual([...sealed(...body)])
  })

  it('has 28 bytes of overhead, excluding tags', () => {
    expect(encodeEnvelope(plain, 'k')).toHaveLength(30)
    expect(encodeEnvelope(tombstoneOf(plain.version, 0), 'k')).toHaveLength(28)
  })

  it('decodes to the original record from any offset in a buffer', async () => {
    await fc.assert(
      fc.property(record, fc.nat(5), (record, offset) => {
        const bytes = encodeEnvelope(record, 'k')
        expect(decodeEnvelope(bytes, 'k')).toEqual(record)
        const buffer = new Uint8Array(bytes.length + offset + 3)
        buffer.set(bytes, offset)
        expect(decodeEnvelope(buffer.subarray(offset, offset + bytes.length), 'k')).toEqual(record)
      }),
    )
  })

  it("has the same bytes after it's decoded and encoded again", async () => {
    await fc.assert(
      fc.property(record, (record) => {
        const bytes = encodeEnvelope(record, 'k')
        expect(encodeEnvelope(decodeEnvelope(bytes, 'k'), 'k')).toEqual(bytes)
      }),
    )
  })

  it("decodes from a Buffer to plain Uint8Arrays, with a version that survives the Buffer's reuse", () => {
    const bytes = Buffer.from(encodeEnvelope(plain, 'k'))
    const decoded = decodeEnvelope(bytes, 'k')
    expect(decoded.payload.constructor).toBe(Uint8Array)
    expect(decoded.version.constructor).toBe(Uint8Array)
    const seen = versionOf(bytes)!
    bytes.fill(0)
    expect(decoded.version).toEqual(plain.version)
    expect(seen).toEqual(plain.version)
  })

  it("is rejected if it's truncated to any length", async () => {
    await fc.assert(
      fc.property(record, (record) => {
        const bytes = encodeEnvelope(record, 'k')
        for (let length = 0; length < bytes.length; length++) refusal(bytes.subarray(0, length))
      }),
      { numRuns: 60 },
    )
  })

  it('is rejected if any bit is flipped', async () => {
    await fc.assert(
      fc.property(record, (record) => {
        const bytes = encodeEnvelope(record, 'k')
        for (let bit = 0; bit < bytes.length * 8; bit++) {
          bytes[bit >> 3]! ^= 1 << (bit & 7)
          refusal(bytes)
          bytes[bit >> 3]! ^= 1 << (bit & 7)
        }
      }),
      { numRuns: 30 },
    )
  })

  it('is rejected if bytes are appended', async () => {
    await fc.assert(
      fc.property(record, fc.uint8Array({ minLength: 1, maxLength: 8 }), (record, rest) => {
        refusal(Uint8Array.from([...encodeEnvelope(record, 'k'), ...rest]))
      }),
    )
  })

  it('is rejected under any other key, even one that differs by a single bit', async () => {
    await fc.assert(
      fc.property(
        record,
        fc.string({ minLength: 1, maxLength: 40 }),
        fc.nat(),
        fc.string(),
        (record, key, at, other) => {
          const bytes = encodeEnvelope(record, key)
          expect(decodeEnvelope(bytes, key)).toEqual(record)
          const flipped = Buffer.from(key)
          flipped[at % flipped.length]! ^= 1
          for (const wrong of [flipped.toString(), other, `${key}x`]) {
            if (wrong !== key) expect(() => decodeEnvelope(bytes, wrong)).toThrow(/written under another key/)
          }
        },
      ),
    )
  })

  it("can't be decoded from random bytes", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 80 }), fc.boolean(), (bytes, marked) => {
        if (marked && bytes.length > 0) bytes[0] = 1
        refusal(bytes)
      }),
      { numRuns: 2000 },
    )
  })

  it('has decoding errors that name the key and server and suggest a fix', () => {
    const foreign = refusal(new TextEncoder().encode('{"user":1}'))
    expect(foreign).toMatchObject({ key: 'k', node: 'host:1', code: 'SERIALIZATION' })
    expect(foreign.message).toMatch(/"k" on host:1 is not an entry of this cache.*choose a `namespace`/)
    expect(refusal(encodeEnvelope(plain, 'k').subarray(0, 29)).message).toMatch(/damaged.*delete it/)
    const newer = encodeEnvelope(plain, 'k')
    newer[0] = 3
    expect(refusal(newer).message).toMatch(/format 3, which requires a newer version.*upgrade/)
  })

  it.each<[string, number[]]>([
    ['a tag length over the end', [...header(8), 1, 0]],
    ['a tag over the end', [...header(8), 1, 0, 2, 65]],
    ['fewer tags than it says', [...header(8), 2, 0, 1, 65]],
  ])('is rejected if it has %s, even with a valid checksum', (_what, body) => {
    refusal(sealed(...body))
  })

  it('holds 255 tags of 65535 bytes', () => {
    const record = { ...plain, tags: Array<string>(255).fill('x'.repeat(65535)) }
    expect(decodeEnvelope(encodeEnvelope(record, 'k'), 'k').tags).toEqual(record.tags)
  })
})

describe('versionOf', () => {
  it("reads a record's version from its first 16 bytes, and returns undefined for fewer", async () => {
    await fc.assert(
      fc.property(record, fc.nat(60), (record, length) => {
        const bytes = encodeEnvelope(record, 'k').subarray(0, length)
        const seen = versionOf(bytes)
        if (bytes.length < 16) expect(seen).toBeUndefined()
        else expect(compareVersions(seen!, record.version)).toBe(0)
      }),
    )
  })

  it("returns undefined for another application's data", () => {
    expect(versionOf(new TextEncoder().encode('{"other":"application"}'))).toBeUndefined()
    expect(versionOf(new Uint8Array(40))).toBeUndefined()
  })
})
