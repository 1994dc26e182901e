import { describe, expect, it } from 'vitest'
import { RecentMap } from './recent-map.js'

const keys = (length: number): string[] => Array.from({ length }, (_, index) => `key ${index}`)

describe('RecentMap', () => {
  it("returns a key's latest value, even if it's false", () => {
    const map = new RecentMap<number | false>(4)
    for (const key of ['a', 'b', 'c']) map.set(key, 1, 1)
    map.set('a', false, 1)
    expect([map.get('a'), map.get('c'), map.get('d')]).toEqual([false, 1, undefined])
  })

  it('keeps only the most recently set keys, up to its limit', () => {
    const map = new RecentMap<number>(10)
    for (const key of keys(100)) map.set(key, 1, 1)
    expect(keys(90).filter((key) => map.get(key))).toEqual([])
    expect(map.get('key 99')).toBe(1)
    expect(map.get('key 90')).toBe(1)
  })

  it("doesn't evict a key that's repeatedly set again", () => {
    const map = new RecentMap<string>(10)
    map.set('used', 'kept', 1)
    for (const key of keys(100)) {
      map.set(key, 'other', 1)
      expect(map.get('used')).toBe('kept')
      map.set('used', 'kept', 1)
    }
  })

  it('counts a key once, however often it is set', () => {
    const map = new RecentMap<number>(4)
    map.set('first', 1, 1)
    for (let count = 0; count < 10; count++) map.set('second', count, 1)
    expect([map.get('first'), map.get('second')]).toEqual([1, 9])
  })

  it('evicts keys when their total weight exceeds the limit', () => {
    const map = new RecentMap<number>(10)
    for (const key of ['aaaaa', 'bbbbb', 'ccccc']) map.set(key, 1, key.length)
    expect([map.get('aaaaa'), map.get('bbbbb')]).toEqual([undefined, 1])
  })
})
