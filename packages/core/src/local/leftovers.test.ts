/** Whatever has happened to a namespace, the store holds nothing of it soon after its entries have left. */
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { answerOf, calls, KEYS } from '../../test-support/cache-calls.js'
import type { Cache } from '../index.js'
import { ManualClock } from '../testing/manual-clock.js'
import { coreOf } from './core-of.js'
import { TTLCache } from './ttl-cache.js'

/** Opens a nested namespace for one call, and then closes all of its handles. */
async function within(cache: Cache, [name, ...rest]: string[], call: (view: Cache) => unknown): Promise<unknown> {
  if (!name) return call(cache)
  await using view = cache.namespace(name)
  return await within(view, rest, call)
}

const PATHS = [['tenant'], ['tenant', 'n'], ['tenant', 'n', 'm']]
const inEach = (paths: string[][], call: (view: Cache) => unknown) => async (cache: Cache) => {
  for (const path of paths) await within(cache, path, call)
}

const WAYS_TO_LEAVE = {
  'clear from the top': inEach(PATHS.slice(0, 1), (view) => view.clear()),
  'clear from the bottom': inEach([...PATHS].reverse(), (view) => view.clear()),
  deleteMany: inEach(PATHS, (view) => view.deleteMany(KEYS)),
  deleteByPrefix: inEach(PATHS, (view) => view.deleteByPrefix('{t}')),
  // The entries leave while no handle is open, so closing one can't free their namespaces.
  async expiry(cache: Cache, clock: ManualClock) {
    await inEach(PATHS, (view) => Promise.all(KEYS.map((key) => view.touch(key, 1))))(cache)
    clock.advance(600_000)
  },
}

// `clear` takes another path if the namespace is a small part of the cache.
const bystanders = fc.constantFrom(1, 300)

it.each(Object.entries(WAYS_TO_LEAVE))('%s leaves no value or namespace behind', (_, leave) => {
  const property = fc.asyncProperty(calls, bystanders, async (steps, count) => {
    const clock = new ManualClock()
    await using cache = new TTLCache({ clock })
    const kept = Array.from({ length: count }, (_, index) => `bystander ${index}`)
    for (const key of kept) cache.sync.set(key, key, Number.POSITIVE_INFINITY)
    for (const [index, { name, args, view }] of steps.entries()) {
      if (name === 'start') clock.advance(args[0] as number)
      await within(cache, ['tenant', ...view.split('/')], (handle) => answerOf(handle, name, args, index))
    }

    await leave(cache, clock)
    clock.advance(60_000)
    const { store } = coreOf(cache)
    const held = new Set(store.pairs.filter((part) => part !== undefined))
    expect(held.size).toBe(count)
    expect([store.namespaces, store.root.children.size]).toEqual([0, 0])
  })
  return fc.assert(property, { numRuns: 100 })
})
