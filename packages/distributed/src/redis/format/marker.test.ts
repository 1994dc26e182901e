import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { at, entryWith, FOREVER, flipped, markerWith } from '../../../test-support/records.js'
import { encodeRecord } from './envelope.js'
import {
  decodeMarker,
  type Expiration,
  encodeMarker,
  MARKER_BYTES,
  MAX_EXPIRATIONS,
  type Marker,
  withExpiration,
} from './marker.js'

const word = fc.integer({ min: 0, max: 0xffff_ffff })
const number = fc.double({ min: 0, max: FOREVER, noNaN: true })
const markers: fc.Arbitrary<Marker> = fc.record({
  sweep: word,
  stamp: word,
  clientId: word,
  run: word,
  keptUntil: number,
  newest: number,
  invalidated: number,
  deleted: number,
  changed: number,
  sequence: number,
  prefixed: number,
  expirations: fc.array(fc.record({ instant: number, at: number }), { maxLength: MAX_EXPIRATIONS }),
})

describe('a namespace or tag marker', () => {
  it('decodes to its original fields, even from the middle of a larger buffer', async () => {
    await fc.assert(
      fc.property(markers, (marker) => {
        const chunk = Uint8Array.of(0xff, ...encodeMarker(marker), 0xff)
        expect(decodeMarker(chunk.subarray(1, -1))).toEqual(marker)
      }),
      { numRuns: 1000 },
    )
  })

  it("decodes as missing if it's truncated or any bit is flipped", async () => {
    await fc.assert(
      fc.property(markers, (marker) => {
        const bytes = encodeMarker(marker)
        const bits = Array.from({ length: 8 * bytes.length }, (_, bit) => bit)
        expect(bits.filter((bit) => decodeMarker(flipped(bytes, bit)) !== null)).toEqual([])
        expect([...bytes.keys()].filter((length) => decodeMarker(bytes.subarray(0, length)) !== null)).toEqual([])
      }),
      { numRuns: 100 },
    )
  })

  it('decodes as missing if zeros are appended, even though its XOR checksum still matches', () => {
    expect(decodeMarker(Uint8Array.of(...encodeMarker(markerWith()), ...new Uint8Array(16)))).toBeNull()
  })

  it('decodes as missing from null, zeros, text, or a record of the same length', () => {
    const record = encodeRecord(entryWith({ payload: new Uint8Array(37) }), at(0), {
      key: 'k',
      rootLength: 0,
      depth: 1,
    })
    expect(record).toHaveLength(MARKER_BYTES)
    for (const bytes of [null, new Uint8Array(MARKER_BYTES), Buffer.alloc(MARKER_BYTES, 'text'), record]) {
      expect(decodeMarker(bytes)).toBeNull()
    }
  })
})

describe("a marker's bounded list of expireByTag times", () => {
  const listOf = (times: readonly number[], start: readonly Expiration[] = []) =>
    times.reduce((list, at, i) => withExpiration(list, { instant: 100 + i, at }), start)
  const staleSinceOf = (list: readonly Expiration[], i: number) => list.find(({ instant }) => instant >= 100 + i)!.at

  it('never moves a time later when merging items, and keeps the first time exact', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(1_000_000), { minLength: 1, maxLength: 50 }), (numbers) => {
        const times = numbers.map((each) => each + 1).sort((a, b) => a - b)
        const list = listOf(times)
        expect(list.length).toBeLessThan(MAX_EXPIRATIONS)
        expect(times.filter((time, i) => staleSinceOf(list, i) > time)).toEqual([])
        expect(staleSinceOf(list, 0)).toBe(times[0])
      }),
    )
  })

  it('keeps recent times more precisely than old ones', () => {
    const times = Array.from({ length: 1440 }, (_, minute) => 60_000 * (minute + 1))
    const list = listOf(times)
    const [now] = times.slice(-1)
    const ratios = times.slice(0, -1).map((time, i) => (now - staleSinceOf(list, i)) / (now - time))
    expect(Math.max(...ratios)).toBeLessThan(10)
  })

  it('resets its oldest time to 0 when an item is added to a full list', () => {
    const full = Array.from({ length: MAX_EXPIRATIONS }, (_, i) => ({ instant: i + 1, at: 1000 + i }))
    expect(listOf([2000], full)[0].at).toBe(0)
  })
})
