import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { BUFFER, MSGPACK } from '../../codec/encoded.js'
import { ValueCodec } from '../../codec/value-codec.js'
import { format0StaleFor, kindOf } from './format-0-records.js'

const codec = new ValueCodec({ compression: true })
const value = fc.anything({
  withDate: true,
  withBigInt: true,
  withTypedArray: true,
  stringUnit: 'binary',
  size: 'medium',
})
const payloadOf = (number: number, payload: Uint8Array) => ({ codec: number, compressed: false, payload })

describe("detecting a payload's storage format", () => {
  it('never reports a current payload as format 0, unless a MessagePack map is appended', async () => {
    await fc.assert(
      fc.asyncProperty(value, fc.uint8Array({ maxLength: 300 }), fc.nat(70_000), async (any, bytes, length) => {
        const encoded = codec.encode('key', [any, Buffer.from(bytes), '\u0081'.repeat(length), 0x81, -0x7f7f])
        expect(kindOf(encoded, true)).not.toBe('format-0')
        expect(kindOf((await codec.compress(encoded)) ?? encoded, true)).not.toBe('format-0')
        if (encoded.codec !== MSGPACK) return
        expect(kindOf(payloadOf(MSGPACK, Buffer.concat([encoded.payload, Buffer.of(0x80)])), true)).toBe('format-0')
      }),
    )
  })

  it.each([
    ['{"a":1}', 'json-or-buffer'],
    ['true', 'json-or-buffer'],
    ['"a\\ud800"', 'format-0'],
    ['"text"', 'format-1'],
    ['{ "a": 1 }', 'format-1'],
    ['123', 'format-1'],
    ['text', 'format-1'],
    ['', 'format-1'],
  ])('classifies %j with codec ID 3 as %s', (text, kind) => {
    expect(kindOf(payloadOf(BUFFER, Buffer.from(text)), true)).toBe(kind)
  })
})

it.each([
  [0, 0],
  [15, 15],
  [47, 240],
])('decodes the format 0 stale window code %i as %i seconds', (code, seconds) => {
  expect(format0StaleFor(Uint8Array.of(...new Uint8Array(16), code))).toBe(seconds * 1000)
})
