import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { BUFFER, MSGPACK } from '../../../codec/encoded.js'
import { ValueCodec } from '../../../codec/value-codec.js'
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
const kindOfMsgpack = (hex: string) => kindOf(payloadOf(MSGPACK, Buffer.from(hex, 'hex')), true)

describe("detecting a payload's storage format", () => {
  it('never reports a current payload as format 0, unless a MessagePack map is appended', async () => {
    await fc.assert(
      fc.property(value, fc.uint8Array({ maxLength: 300 }), fc.nat(70_000), async (any, bytes, length) => {
        const encoded = codec.encode('key', [any, Buffer.from(bytes), '\u0081'.repeat(length), 0x81, -0x7f7f])
        expect(kindOf(encoded, true)).not.toBe('format-0')
        expect(kindOf((await codec.compress(encoded)) ?? encoded, true)).not.toBe('format-0')
        if (encoded.codec !== MSGPACK) return
        expect(kindOf(payloadOf(MSGPACK, Buffer.concat([encoded.payload, Buffer.of(0x80)])), true)).toBe('format-0')
      }),
    )
  })

  // The contents consist of the byte 0x81, which would start a map if it were mistaken for a token.
  it.each([
    ['positive fixint', '7f', 0],
    ['negative fixint', 'e0', 0],
    ['fixarray', '90', 0],
    ['nil', 'c0', 0],
    ['fixstr', 'a2', 2],
    ['bin 8', 'c402', 2],
    ['bin 16', 'c50002', 2],
    ['float 64', 'cb', 8],
    ['uint 8', 'cc', 1],
    ['int 64', 'd3', 8],
    ['undefined', 'd400', 1],
    ['timestamp 64', 'd7ff', 8],
    ['timestamp 96', 'c70cff', 12],
    ['str 8', 'd902', 2],
    ['str 32', 'db00000002', 2],
    ['array 16', 'dc', 2],
    ['array 32', 'dd', 4],
  ])('finds a map after a MessagePack %s, but not inside it', (_, header, length) => {
    const hex = header + '81'.repeat(length)
    expect([kindOfMsgpack(hex), kindOfMsgpack(`${hex}80`)]).toEqual(['alike', 'format-0'])
  })

  it.each([
    ['large map', 'de0000'],
    ['set', 'd4730090'],
    ['typed array', 'c703740100ff'],
    ['large typed array', 'c801ff74'],
  ])('classifies a MessagePack %s as format 0', (_, hex) => expect(kindOfMsgpack(hex)).toBe('format-0'))

  it.each([
    [5, 'alike'],
    [6, 'format-1'],
    [8, 'format-0'],
    [14, 'format-0'],
    [15, 'alike'],
  ])('classifies codec ID %i as %s', (id, kind) => expect(kindOf(payloadOf(id, Buffer.of()), true)).toBe(kind))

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
