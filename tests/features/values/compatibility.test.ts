/** `migrate` keeps the payloads of format 1 records as they are, so today's codecs must read them. */
import * as fc from 'fast-check'
import { Packr } from 'msgpackr'
import { describe, expect, it } from 'vitest'
import { ValueCodec } from '../../../packages/distributed/src/codec/value-codec.js'
import {
  COMPRESSIBLE,
  laterSampleValues,
  payloadsOfFormat,
  sampleValues,
} from '../../../packages/distributed/test-support/sample-values.js'

const codec = new ValueCodec()
const written = payloadsOfFormat(1)
const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex')

describe('compatibility with values stored in format 1', () => {
  const samples = Object.entries({ ...sampleValues(), ...laterSampleValues() })

  it.each(samples)('decodes the recorded value: %s', (name, value) => {
    expect(codec.decode('key', written[name])).toStrictEqual(value)
  })

  it.each(samples)('encodes a value to exactly the recorded bytes: %s', (name, value) => {
    const encoded = codec.encode('key', value)
    expect([encoded.codec, hex(encoded.payload)]).toEqual([written[name].codec, hex(written[name].payload)])
  })

  it('decodes a compressed value', async () => {
    expect(await codec.decode('key', written.compressed)).toStrictEqual(COMPRESSIBLE)
  })

  it('decodes a number that a custom codec wrote', () => {
    const own = new ValueCodec({ codec: { encode: () => '', decode: (bytes) => JSON.parse(`${Buffer.from(bytes)}`) } })
    expect(own.decode('key', written['custom number'])).toBe(5)
  })
})

it('encodes any plain value to the same bytes as msgpackr', async () => {
  const packr = new Packr({ mapsAsObjects: false })
  const plain = fc.anything({
    withDate: true,
    key: fc.string({ unit: 'grapheme' }).filter((key) => key !== '__proto__'),
    values: [
      fc.string({ unit: 'grapheme', maxLength: 100, size: 'max' }),
      fc.string({ maxLength: 300, size: 'max' }),
      fc.maxSafeInteger(),
      fc.integer({ min: -70_000, max: 70_000 }),
      fc.double({ noNaN: true }).filter((number) => !Object.is(number, -0)),
      fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n),
      fc.constantFrom(null, undefined, true, false),
    ],
  })
  await fc.assert(
    fc.property(plain, (value) => {
      expect(hex(codec.encode('key', [value]).payload)).toBe(hex(packr.pack([value])))
    }),
  )
})
