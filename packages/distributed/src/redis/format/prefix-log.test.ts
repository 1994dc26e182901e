import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodePrefix, MAX_PREFIX_ITEMS, PrefixLog } from './prefix-log.js'

/** The log of these calls, which are numbered from `first` on. */
function logOf(prefixes: readonly string[], first = 1): Uint8Array {
  const items = prefixes.map((prefix, i) => {
    const number = Buffer.alloc(8)
    number.writeDoubleBE(first + i)
    return Buffer.concat([number, encodePrefix(prefix)])
  })
  return Buffer.concat(items)
}

describe('the log of prefixes', () => {
  it('law: names the last call whose prefix a key starts with, as a search of the list does', () => {
    const text = (maxLength: number) => fc.string({ unit: fc.constantFrom('a', 'b', ':', '😀'), maxLength })
    fc.assert(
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
  ])('takes every key for deleted by the latest call if it %s', (_, bytes) => {
    expect(new PrefixLog(bytes, 5).lastDeletionOf('key')).toBe(5)
  })

  it('counts calls that are later than the marker that was read', () => {
    const log = new PrefixLog(logOf(['a', 'b']), 1)
    expect(['a1', 'b1', 'c1'].map((name) => log.lastDeletionOf(name))).toEqual([1, 2, 0])
  })

  it('takes every key for deleted by the calls that a full log has dropped', () => {
    const prefixes = Array.from({ length: MAX_PREFIX_ITEMS }, (_, i) => `p${i}:`)
    const log = new PrefixLog(logOf(prefixes, 100), 100 + MAX_PREFIX_ITEMS - 1)
    expect(['other', 'p7:key'].map((name) => log.lastDeletionOf(name))).toEqual([100, 107])
  })
})
