/** Memoized functions that call each other, with and without `inheritTags`. */
import type { Cache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { cacheEvict, cachePut, entriesTagged, entryOf, invalidateAll, memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { closeAfterTest } from '#kit/servers/redis-server.js'

const warnings = vi.hoisted((): string[] => [])
// The real function emits each kind of warning only once in a process.
vi.mock('../../../packages/core/src/input/warn.js', () => ({ warn: (_: string, text: string) => warnings.push(text) }))
afterEach(() => void warnings.splice(0))

describe.each([
  { name: 'memory', url: () => 'memory:' },
  { name: 'SQLite', url: tempPath },
])('in $name', ({ url }) => {
  function openCache(options: object = {}) {
    const clock = new ManualClock()
    const cache: Cache = createCache(url(), { clock, ...options })
    closeAfterTest(() => cache.close())
    return { cache, clock }
  }

  async function open(options: object = {}, ofParent: object = {}) {
    const { cache, clock } = openCache(options)
    const db = { price: 1 }
    const price = memoize(cache, async (_id: number) => db.price, { namespace: 'price', tags: ['prices'] })
    const total = memoize(cache, async (id: number) => price(id), { namespace: 'total', ...ofParent })
    await total(7)
    db.price = 2
    const warningsLater = async () => {
      await clock.advance(1000)
      return warnings
    }
    return { cache, clock, price, total, warningsLater }
  }

  type Shop = Awaited<ReturnType<typeof open>>
  const WRITES: [string, (shop: Shop) => Promise<unknown>][] = [
    ['invalidate', ({ price }) => price.invalidate(7)],
    ['refresh', ({ price }) => price.refresh(7)],
    ['invalidateAll', ({ price }) => invalidateAll(price)],
    ['cachePut', ({ price }) => cachePut(() => entryOf(price, 7))(async () => 2)()],
    ['entriesTagged', ({ cache }) => cacheEvict(() => entriesTagged(cache, 'prices'))(async () => 2)()],
    [
      'a cacheEvict that names another function first',
      ({ cache, price }) => {
        const other = memoize(cache, async () => 0, { namespace: 'other' })
        return cacheEvict(() => [entryOf(other), entryOf(price, 7)])(async () => 2)()
      },
    ],
  ]

  it.each(WRITES)('warns about the parent that %s leaves cached', async (_, write) => {
    const shop = await open()
    await write(shop)
    expect(await shop.total(7)).toBe(1)
    expect(await shop.warningsLater()).toEqual([expect.stringMatching(/'price'.*'total'.*inheritTags: true/)])
  })

  it.each(WRITES)('removes the parent after %s with inheritTags, and stays silent', async (_, write) => {
    const shop = await open({ inheritTags: true })
    await write(shop)
    expect([await shop.total(7), await shop.warningsLater()]).toEqual([2, []])
  })

  it.each([
    ['inheritTags is false', { inheritTags: false }, {}],
    ['the parent has tags', {}, { tags: ['totals'] }],
    ['the parent has resultTags', {}, { resultTags: () => ['totals'] }],
    ['the cache has default tags', { loading: { tags: ['all'] } }, {}],
  ])('stays silent if %s', async (_, options, ofParent) => {
    const { price, warningsLater } = await open(options, ofParent)
    await price.invalidate(7)
    expect(await warningsLater()).toEqual([])
  })

  it.each(['before', 'after'])('stays silent if the parent is invalidated %s its child', async (when) => {
    const { clock, price, total, warningsLater } = await open()
    for (const each of when === 'before' ? [total, price] : [price, total]) {
      await each.invalidate(7)
      await clock.advance(500)
    }
    expect(await warningsLater()).toEqual([])
  })

  it("warns about a second parent that the write doesn't name", async () => {
    const { cache, price, total, warningsLater } = await open()
    const tax = memoize(cache, async (id: number) => price(id), { namespace: 'tax' })
    await tax(8)
    await Promise.all([price.invalidate(7), tax.invalidate(8)])
    expect(await warningsLater()).toEqual([expect.stringContaining("'total'")])
    expect(await total(7)).toBe(1)
  })

  it('stays silent for recursion, and for a token in another cache', async () => {
    const { cache, clock } = openCache()
    const tokens = openCache({ clock }).cache
    const token = memoize(tokens, async () => 1, { namespace: 'token' })
    const sum = memoize(cache, async (n: number): Promise<number> => (n === 0 ? token() : sum(n - 1)), {
      namespace: 'sum',
    })
    await sum(3)
    await Promise.all([sum.invalidate(1), token.invalidate()])
    await clock.advance(1000)
    expect(warnings).toEqual([])
  })

  describe('with inheritTags, cachePut in originals', () => {
    function openCarts() {
      const carts = openCache({ inheritTags: true }).cache.namespace('carts', { originals: true })
      return { carts, cartOf: memoize(carts, async (_user: string) => 'empty', { namespace: 'cart' }) }
    }
    const BY_KEY = { namespace: 'cart', key: (user: string) => user }

    it('stores a new result without a `tags` option', async () => {
      const { carts, cartOf } = openCarts()
      await cachePut(carts, BY_KEY)(async (_user: string) => 'full')('ada')
      expect(await cartOf('ada')).toBe('full')
    })

    it('replaces a result that has other tags, and keeps those', async () => {
      const { carts, cartOf } = openCarts()
      await carts.set(cartOf.keyOf('ada'), 'old', { tags: ['sale'] })
      await cachePut(carts, BY_KEY)(async (_user: string) => 'full')('ada')
      expect(await carts.getEntry(cartOf.keyOf('ada'))).toMatchObject({ value: 'full', tags: ['sale'] })
    })

    it('stores each result, however many tags the earlier ones had', async () => {
      const { carts, cartOf } = openCarts()
      const tags = (_user: string, item: string) => [item]
      const add = cachePut(carts, { ...BY_KEY, tags })(async (_user: string, item: string) => item)
      for (let item = 0; item < 70; item++) await add('ada', `item ${item}`)
      expect(await cartOf('ada')).toBe('item 69')
    })
  })
})
