import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareVersions, counterOf, makeVersion, NO_VERSION, timeOf, VERSION_BYTES, writerOf } from './version.js'

const u16 = fc.integer({ min: 0, max: 0xffff })
const u32 = fc.integer({ min: 0, max: 0xffffffff })
const u48 = fc.oneof(fc.integer({ min: 0, max: 2 ** 48 - 1 }), fc.constantFrom(0, 2 ** 32 - 1, 2 ** 32, 2 ** 48 - 1))
type Parts = [time: number, counter: number, writer: number, edition: number]
const parts: fc.Arbitrary<Parts> = fc.tuple(u48, u16, u32, u16)

describe('a version', () => {
  it('gives back the parts it was made of', () => {
    fc.assert(
      fc.property(parts, ([time, counter, writer, edition]) => {
        const version = makeVersion(time, counter, writer, edition)
        expect(version).toHaveLength(VERSION_BYTES)
        expect([timeOf(version), counterOf(version), writerOf(version)]).toEqual([time, counter, writer])
      }),
    )
  })

  it('is ordered by time, counter, writer, edition', () => {
    const near: fc.Arbitrary<Parts> = fc.tuple(
      fc.constantFrom(0, 1, 255, 256, 2 ** 40),
      fc.constantFrom(0, 255, 256),
      fc.constantFrom(0, 2 ** 31, 2 ** 32 - 1),
      fc.constantFrom(0, 1, 0xff00),
    )
    fc.assert(
      fc.property(fc.oneof(parts, near), fc.oneof(parts, near), (a, b) => {
        const differs = a.findIndex((part, i) => part !== b[i])
        const expected = differs < 0 ? 0 : Math.sign(a[differs]! - b[differs]!)
        const [left, right] = [makeVersion(...a), makeVersion(...b)]
        expect(Math.sign(compareVersions(left, right))).toBe(expected)
      }),
      { numRuns: 500 },
    )
  })

  it('is newer than none', () => {
    expect(compareVersions(makeVersion(0, 0, 0, 1), NO_VERSION)).toBeGreaterThan(0)
    expect(compareVersions(NO_VERSION, new Uint8Array(14))).toBe(0)
  })
})
