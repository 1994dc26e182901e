import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodePrefix, MAX_PREFIX_ITEMS, PrefixLog } from './prefix-log.js'

/** Builds the log for these `deleteByPrefix` calls, numbered starting at `first`. */
function logOf(prefixes: readonly string[], first = 1): Uint8Array {
  const items = prefixes.map((prefix, i) => {
    const number = Buffer.alloc(8)
    number.writeDoubleBE(first + i)
    return Buffer.concat([number, encodePrefix(prefix)])
  })
  return Buffer.concat(items)
}

describe('the deleteByPrefix log', () => {
  it('finds the latest call whose prefix matches a key', async () => {
    const text = (maxLength: number) => fc.string({ unit: fc.constantFrom('a', 'b', ':', '😀'), maxLength })
    await fc.assert(
      fc.property(fc.array(text(3), { maxLength: 20 }), text(5), (prefixes, name) => {
        const last = Math.max(0, ...prefixes.map((prefix, i) => (name.startsWith(prefix) ? i + 1 : 0)))
        expect(new PrefixLog(logOf(prefixes), prefixes.length).lastDeletionOf(name)).toBe(last)
      }),
      { numRuns: 2000 },
    )
  })

  it.each([
    ['is lost', new Uint8Array(0)],
    ['lacks the latest call', logOf(['x'], 4)],
    ['is cut off within the latest call', logOf(['x', 'y'], 4).subarray(0, -1)],
    ['was replaced by other bytes', Buffer.alloc(32, 'text')],
  ])('treats every key as deleted by the latest call if the log %s', (_, bytes) => {
    expect(new PrefixLog(bytes, 5).lastDeletionOf('key')).toBe(5)
  })

  it('includes calls that were logged after the namespace marker was read', () => {
    const log = new PrefixLog(logOf(['a', 'b']), 1)
    expect(['a1', 'b1', 'c1'].map((name) => log.lastDeletionOf(name))).toEqual([1, 2, 0])
  })

  it('assumes that calls dropped from a full log deleted every key', () => {
    const prefixes = Array.from({ length: MAX_PREFIX_ITEMS }, (_, i) => `p${i}:`)
    const log = new PrefixLog(logOf(prefixes, 100), 100 + MAX_PREFIX_ITEMS - 1)
    expect(['other', 'p7:key'].map((name) => log.lastDeletionOf(name))).toEqual([100, 107])
  })
})
