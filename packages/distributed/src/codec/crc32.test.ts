import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { crc32 } from './crc32.js'

/** A reference implementation that computes the CRC bit by bit from the polynomial. */
function slowly(bytes: Uint8Array, seed: number): number {
  let rest = ~seed >>> 0
  for (const byte of bytes) {
    rest ^= byte
    for (let bit = 0; bit < 8; bit++) rest = ((rest >>> 1) ^ (rest & 1 ? 0xedb88320 : 0)) >>> 0
  }
  return ~rest >>> 0
}

describe('crc32', () => {
  it.each<[string, number]>([
    ['', 0],
    ['a', 0xe8b7be43],
    ['123456789', 0xcbf43926],
    ['The quick brown fox jumps over the lazy dog', 0x414fa339],
  ])('matches the published test vector for %j', (text, sum) => {
    expect(crc32(new TextEncoder().encode(text), 0, text.length)).toBe(sum)
  })

  it('keeps the seed of an empty input, and accepts a signed seed', () => {
    expect(crc32(new Uint8Array(new ArrayBuffer(0)), 7, 0)).toBe(7)
    expect(crc32(Uint8Array.of(1), -7, 1)).toBe(slowly(Uint8Array.of(1), -7))
  })

  it('matches a bit-by-bit reference implementation for short and long inputs', async () => {
    await fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 1000, size: 'max' }),
        fc.nat(1000),
        fc.nat(0xffffffff),
        (bytes, less, seed) => {
          const length = Math.max(0, bytes.length - less)
          expect(crc32(bytes, seed, length)).toBe(slowly(bytes.subarray(0, length), seed))
        },
      ),
    )
  })
})
