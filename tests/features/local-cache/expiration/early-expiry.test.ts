import { lru } from '@mtaio/policies'
import { describe, expect, it } from 'vitest'
import { Store } from '../../../../packages/core/src/local/store.js'

function storeWith(...keys: string[]): Store<number> {
  const store = new Store<number>(Infinity, Infinity, () => lru(Infinity), false)
  for (const key of keys) store.set(store.root, key, 1, 100, 0, 1, { tags: ['tag'], staleFor: 50 })
  return store
}

describe('expiring an entry early', () => {
  it("doesn't index its tags again", () => {
    const store = storeWith('a', 'b')
    store.expireNow(store.root.find('a'), 10)
    expect(store.root.tags!.of('tag').map((each) => store.keyOf(each))).toEqual(['a', 'b'])
  })

  it('keeps it until its original stale window ends, which a later write forgets', () => {
    const store = storeWith('a')
    for (const now of [10, 20]) store.expireNow(store.root.find('a'), now)
    expect(store.staleUntil(store.root.find('a'))).toBe(150)

    store.set(store.root, 'a', 2, 40, 30, 1, { tags: ['tag'] })
    expect(store.staleUntil(store.root.find('a'))).toBe(40)
  })
})
