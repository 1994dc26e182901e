/**
 * Format 2 must be written exactly as release 1.0.0 wrote it, because caches keep their records through upgrades.
 * A failure here means that the stored bytes would change. Never rerecord the sample.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { decodeMarker, encodeMarker } from '../../../packages/distributed/src/redis/format/marker.js'
import type { StoredKey } from '../recorded.js'
import { EXPECTED, RECORDING, type Recording, record, replay } from './sample.js'

const recorded: Recording = JSON.parse(readFileSync(RECORDING, 'utf8'))
const isMarker = (key: string) => /#\/\/(space|spare|tag)/.test(key)

/** Returns the bytes in hexadecimal, with zeros for those that depend on time, randomness, or the zlib version. */
function fixedPartOf({ key, base64, ttl }: StoredKey): string {
  let bytes = Buffer.from(base64, 'base64')
  if (isMarker(key)) bytes.fill(0)
  else if (key.includes('#//prefixes')) bytes.fill(0, 0, 8)
  else if (bytes[0] !== 2) bytes = Buffer.from(bytes.toString().replace(/\d{13}/, 'time'))
  else {
    const stampsEnd = 31 + 4 * (bytes[29] + bytes[30])
    bytes.fill(0, 2, 16).fill(0, 18, 28).fill(0, 31, stampsEnd)
    if (key.endsWith(':encrypted')) bytes.fill(0, stampsEnd + 8)
    if (key.endsWith(':compressed')) bytes = bytes.subarray(0, stampsEnd)
  }
  return `${key} ${ttl === undefined ? 'stays' : 'expires'} ${bytes.toString('hex')}`
}

/** The cache's state now ends with the layout of its markers, which reveals a move to Redis Cluster. */
function withLayout(stored: StoredKey): StoredKey {
  return stored.key === 'mtaio#//format' ? { ...stored, base64: btoa(`${atob(stored.base64)} single`) } : stored
}

it('the current build reads the format 2 sample that release 1.0.0 wrote', async () => {
  expect(await replay(recorded.keys)).toStrictEqual(EXPECTED)
})

it('the current build writes the same keys and bytes for the format 2 sample as release 1.0.0', async () => {
  const { keys, slotted } = await record()
  // 1.x also noted the time of its last invalidation, for the sake of format 1.
  const expected = recorded.keys.filter(({ key }) => !key.endsWith('#//invalidated')).map(withLayout)
  // The log of running scans is an addition, and it holds nothing that must outlive an upgrade.
  const isScanLog = ({ key }: StoredKey) => key === 'mtaio#//scans'
  expect(keys.filter(isScanLog)).toEqual([expect.objectContaining({ ttl: expect.any(Number) })])
  expect(keys.filter((each) => !isScanLog(each)).map(fixedPartOf)).toEqual(expected.map(fixedPartOf))
  expect(slotted).toEqual(recorded.slotted)
})

it('every marker field has the same byte offset as in release 1.0.0', () => {
  const markers = recorded.keys.filter(({ key }) => isMarker(key))
  expect(markers.length).toBeGreaterThan(8)
  for (const { base64 } of markers) {
    const bytes = Buffer.from(base64, 'base64')
    const marker = decodeMarker(bytes)!
    const { sweep, stamp, clientId, run, keptUntil, newest, invalidated, deleted, changed, sequence, prefixed } = marker
    const expirations = marker.expirations.flatMap(({ instant, at }) => [instant, at])
    const numbers = [keptUntil, newest, invalidated, deleted, changed, sequence, prefixed, ...expirations]
    expect([sweep, stamp, clientId, run]).toEqual([4, 8, 12, 16].map((at) => bytes.readUInt32BE(at)))
    expect(numbers).toEqual(numbers.map((_, i) => bytes.readDoubleBE(20 + 8 * i)))
    expect(Buffer.from(encodeMarker(marker))).toEqual(bytes)
  }
})
