/** Routers and GraphQL pass objects without a prototype, which have other keys than the literals that writers pass. */
import { aroundTransaction, TTLCache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { cacheEvict, memoize } from '../../../../packages/decorators/src/index.js'

const bare = (fields: object): object => Object.assign(Object.create(null), fields)
/** Fastify's parameters and queries inherit from an empty object. */
const ofFastify = (fields: object): object => Object.assign(Object.create(Object.create(null)), fields)
const echo = async (query: object) => query
const namespace = 'find'
const long = 'x'.repeat(600)

describe.each(['invalidate', 'cacheEvict'])('%s', (name) => {
  /** Returns a reader whose result is the number of its loads, and a writer for it. */
  function setUp(cache = new TTLCache(), options: { keyThis?: () => unknown } = {}) {
    let loads = 0
    const find = memoize(cache, async (_query: object) => ++loads, { namespace, ...options })
    const write: (query: object) => Promise<unknown> =
      name === 'invalidate' ? find.invalidate : cacheEvict(cache, { namespace, ...options })(echo)
    return { cache, find, write }
  }

  it.each([
    ["Express's parameters", bare({ id: '7' }), { id: '7' }],
    ["Fastify's parameters", ofFastify({ id: '7' }), { id: '7' }],
    ['a literal', { id: '7' }, bare({ id: '7' })],
    ['nested objects', bare({ where: bare({ id: '7' }) }), { where: { id: '7' } }],
    ["GraphQL's inline input objects", { where: bare({ id: '7' }) }, { where: { id: '7' } }],
    ['nested literals', { where: { id: '7' } }, { where: bare({ id: '7' }) }],
    ['a list', [bare({ id: '7' })], [{ id: '7' }]],
    ['a hashed query', bare({ long }), { long }],
  ])('removes only the result for %s, given the other kind of plain object', async (_, read, written) => {
    const { find, write } = setUp()
    await find(bare({ id: '8' }))
    await find(read)
    await write(written)
    expect([await find(bare({ id: '8' })), await find(read)]).toEqual([1, 3])
  })

  it('removes the result if `keyThis` returns a literal', async () => {
    const { find, write } = setUp(new TTLCache(), { keyThis: () => ({ tenant: 'acme' }) })
    await find(bare({ id: '7' }))
    await write({ id: '7' })
    expect(await find(bare({ id: '7' }))).toBe(2)
  })

  it("removes the result's parents", async () => {
    const { cache, find, write } = setUp(new TTLCache({ inheritTags: true }))
    const page = () => cache.getOrSet('page', () => find(bare({ id: '7' })))
    await page()
    await write({ id: '7' })
    expect(await page()).toBe(2)
  })

  it('removes the result when a transaction ends', async () => {
    const { cache, find, write } = setUp()
    await find(bare({ id: '7' }))
    await aroundTransaction(cache, () => write({ id: '7' }))
    expect(await find(bare({ id: '7' }))).toBe(2)
  })

  it('keeps an in-flight load from caching its result', async () => {
    const { cache, write } = setUp()
    const find = memoize(cache, (_query: object) => write({ id: '7' }).then(() => 'old'), { namespace, keyThis: null })
    await find(bare({ id: '7' }))
    expect([...cache.sync.keys()]).toEqual([])
  })
})

it.each(['invalidate', 'cacheEvict'])("%s removes a result for a router's object beside a literal", async (name) => {
  const cache = new TTLCache()
  const query = async (_tenant: string, _one: object, _other: object) => 'row'
  const find = memoize(cache, query, { namespace })
  const write = name === 'invalidate' ? find.invalidate : cacheEvict(cache, { namespace })(query)
  await find('acme', bare({ id: '7' }), { full: true })
  await find('acme', { id: '7' }, bare({ full: true }))
  await find('acme', bare({ id: '8' }), { full: true })
  await write('acme', { id: '7' }, { full: true })
  expect([...cache.sync.keys()]).toEqual([find.keyOf('acme', bare({ id: '8' }), { full: true })])
})
