import { lru } from '@mtaio/policies'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Namespace, Store } from './store.js'

function openStore(maxSize = Infinity): Store<number> {
  return new Store<number>(maxSize, Infinity, () => lru(maxSize), false)
}

function write(store: Store<number>, space: Namespace, key: string, tags?: string[]): void {
  store.set(space, key, 1, Infinity, 0, 1, tags && { tags })
}

/** Reads the index through `tags.of`, as `aroundTransaction` from another release does. */
function keysWith(store: Store<number>, space: Namespace, tag: string): string[] {
  return (space.tags?.of(tag) ?? []).map((slot) => store.keyOf(slot))
}

const manyTags = Array.from({ length: 5000 }, (_, index) => `row:${index}`)

/** Leaves enough free links for the sweep to shrink the index. */
function shrink(store: Store<number>, space: Namespace, key: string): void {
  write(store, space, key, manyTags)
  write(store, space, key)
  store.sweep(0, 1, Infinity)
}

describe('the tag index', () => {
  it('matches a map of sets, including the order of entries', async () => {
    const allTags = ['a', 'b', '7', '#7', 'row:1', 'row:2']
    const step = fc.record({
      action: fc.oneof(
        { arbitrary: fc.constantFrom('set', 'set', 'set', 'delete'), weight: 30 },
        { arbitrary: fc.constantFrom('clear', 'clear', 'sweep', 'shrink'), weight: 3 },
      ),
      name: fc.constantFrom('x', 'y'),
      key: fc.nat(7).map(String),
      tags: fc.option(fc.shuffledSubarray(allTags), { nil: undefined }),
    })
    const property = fc.property(fc.array(step, { maxLength: 120, size: 'max' }), (steps) => {
      const store = openStore(10)
      const models = new Map<Namespace, Map<string, Set<string>>>()
      for (const { action, name, key, tags } of steps) {
        const space = store.openNamespace(store.root, name)
        space.users = 1
        const model = models.get(space) ?? new Map(allTags.map((tag) => [tag, new Set<string>()]))
        models.set(space, model)

        if (action === 'set') write(store, space, key, tags)
        else if (action === 'shrink') shrink(store, space, key)
        else if (action === 'clear') store.clear(space)
        else if (action === 'sweep') store.sweep(0, 1, Infinity)
        else if (space.find(key) !== 0) store.remove(space.find(key), 'deleted')

        if (action !== 'sweep') for (const keys of model.values()) keys.delete(key)
        if (action === 'set') for (const tag of tags ?? []) model.get(tag)!.add(key)
        for (const [each, keysByTag] of models) {
          // The key index determines which entries were evicted or cleared.
          const expected = [...keysByTag.values()].map((keys) => [...keys].filter((kept) => each.find(kept) !== 0))
          expect(allTags.map((tag) => keysWith(store, each, tag))).toEqual(expected)
          expect(allTags.map((tag) => each.tags?.count(tag) ?? 0)).toEqual(expected.map((keys) => keys.length))
        }
      }
    })
    await fc.assert(property, { numRuns: 40 })
  })

  it('reuses the links and tag IDs of evicted and cleared entries', () => {
    const store = openStore(100)
    const cleared = store.openNamespace(store.root, 'cleared')
    write(store, store.root, 'first')
    for (const tag of manyTags.slice(0, 50)) write(store, cleared, tag, [tag])
    store.clear(cleared)
    for (const tag of manyTags) write(store, store.root, tag, [tag, 'rows'])

    const { links } = store.root.tags!
    expect(links.allocated).toBe(200)
    // There are 100 unique tags, one shared tag, and the reserved ID 0.
    expect(links.pairs).toHaveLength(2 * 102)
    expect(keysWith(store, store.root, 'rows')).toEqual(manyTags.slice(-100))
    expect(manyTags.flatMap((tag) => keysWith(store, store.root, tag))).toEqual(manyTags.slice(-100))
  })

  it('shrinks when most tags are gone, even if their entries remain', () => {
    const store = openStore()
    for (const key of ['a', 'b', 'a']) write(store, store.root, key, ['kept'])
    shrink(store, store.root, 'page')
    expect(store.root.tags!.links.allocated).toBe(2)
    expect(keysWith(store, store.root, 'kept')).toEqual(['b', 'a'])
  })

  it('works in an empty namespace after clearing another namespace resets the store', () => {
    const store = openStore()
    write(store, store.root, 'old', ['tag'])
    store.remove(store.root.find('old'), 'deleted')
    store.clear(store.openNamespace(store.root, 'other'))
    write(store, store.root, 'new', ['tag'])
    expect(keysWith(store, store.root, 'tag')).toEqual(['new'])
  })
})
