import { describe, expect, it } from 'vitest'
import { LARGE_PAYLOAD_BYTES, withRoomForHeader } from './headroom.js'
import { ValueCodec } from './value-codec.js'

const codec = new ValueCodec()
const PAGE = 'é'.repeat(LARGE_PAYLOAD_BYTES)

describe.each<[string, unknown]>([
  ['large text', PAGE],
  ['large object', { page: PAGE }],
  ['small object', { page: 'x'.repeat(600) }],
])('a %s', (_kind, value) => {
  it("isn't copied into its first record", () => {
    const encoded = codec.encode('key', value)
    const record = withRoomForHeader(40, encoded.payload).fill(1, 0, 40)

    expect(record.buffer === encoded.payload.buffer).toBe(true)
    expect(codec.decode('key', { ...encoded, payload: record.subarray(40) })).toEqual(value)
  })

  it("keeps its first record's header when a retry builds another", () => {
    const encoded = codec.encode('key', value)
    const first = withRoomForHeader(40, encoded.payload).fill(1, 0, 40)
    const second = withRoomForHeader(40, encoded.payload).fill(2, 0, 40)

    expect(first.subarray(0, 40)).toEqual(Buffer.alloc(40, 1))
    expect(codec.decode('key', { ...encoded, payload: second.subarray(40) })).toEqual(value)
  })

  it.each([0, 96, 97, 512, 513, 70_000])('follows a header of %i bytes', (headerBytes) => {
    const encoded = codec.encode('key', value)
    const record = withRoomForHeader(headerBytes, encoded.payload).fill(1, 0, headerBytes)

    expect(codec.decode('key', { ...encoded, payload: record.subarray(headerBytes) })).toEqual(value)
  })
})

it("small payloads that share a block of memory don't overwrite each other with their headers", () => {
  const values = [96, 97, 0, 200].map((headerBytes) => ({ headerBytes, page: 'x'.repeat(600) }))
  const records = values.map((value) => {
    const encoded = codec.encode('key', value)
    const record = withRoomForHeader(value.headerBytes, encoded.payload).fill(1, 0, value.headerBytes)
    return { ...encoded, payload: record.subarray(value.headerBytes) }
  })

  expect(records.map((record) => codec.decode('key', record))).toEqual(values)
})

it("doesn't overwrite the bytes in front of a payload that was read from a server", () => {
  const reply = Buffer.alloc(2 * LARGE_PAYLOAD_BYTES, 7)
  withRoomForHeader(40, reply.subarray(512)).fill(1, 0, 40)

  expect(reply.every((byte) => byte === 7)).toBe(true)
})
