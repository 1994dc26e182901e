/** `ids.map(find)` also passes an index and the array, which are in the key if the function may read them. */
import { aroundTransaction, type Cache } from '@mtaio/core'
import { cacheEvict, cachePut, entryOf, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { startBackend } from '#kit/clients/every-backend.js'

type Read = (id: number, ...others: any[]) => Promise<string>
const namespace = 'find'

const FORMS: Record<string, (read: Read) => Read> = {
  bound: (read) => read.bind(null),
  wrapped:
    (read) =>
    (...args) =>
      read(...args),
  'with a default value':
    (read) =>
    (id, _options = {}) =>
      read(id),
  'with a second parameter': (read) => (id, _options) => read(id),
}

function shopOn(cache: Cache, form = FORMS.bound!, options: object = {}) {
  const names = new Map<number, string>()
  const queries: number[] = []
  const read = async (id: number) => {
    queries.push(id)
    return names.get(id) ?? 'old'
  }
  const find = memoize(cache, form(read), { namespace, ...options })
  const rename = async (id: number) => names.set(id, 'new').get(id)!
  return { find, rename, queries, list: () => Promise.all([7, 8].map(find)) }
}
type Shop = ReturnType<typeof shopOn>

const WRITES: Record<string, (shop: Shop, cache: Cache) => Promise<unknown>> = {
  invalidate: ({ find, rename }) => rename(7).then(() => find.invalidate(7)),
  refresh: ({ find, rename }) => rename(7).then(() => find.refresh(7)),
  'a mapped invalidate': ({ find, rename }) => rename(7).then(() => Promise.all([7].map(find.invalidate))),
  'a mapped refresh': ({ find, rename }) => rename(7).then(() => Promise.all([7].map(find.refresh))),
  cacheEvict: ({ find, rename }) => cacheEvict((_, id: number) => entryOf(find, id))(rename)(7),
  cachePut: ({ find, rename }) => cachePut((_, id: number) => entryOf(find, id))(rename)(7),
  'cacheEvict with a key': ({ rename }, cache) => cacheEvict(cache, { namespace, key: (id: number) => id })(rename)(7),
  aroundTransaction: (shop, cache) => aroundTransaction(cache, () => WRITES.invalidate!(shop, cache)),
}

describe.each(['memory', 'SQLite'])('on %s', (backend) => {
  it.each(Object.keys(FORMS))('every write of an ID reaches the mapped calls of a function %s', async (form) => {
    const root = (await startBackend(backend))()
    for (const [name, write] of Object.entries(WRITES)) {
      const cache = root.namespace(name)
      const shop = shopOn(cache, FORMS[form])
      await Promise.all([shop.list(), shop.find(7)])
      shop.queries.length = 0
      await write(shop, cache)
      expect([...(await shop.list()), await shop.find(7)], name).toEqual(['new', 'old', 'new'])
      expect(shop.queries, name).not.toContain(8)
    }
  })

  it("a writer's own mapped calls see its change", async () => {
    const { find, rename, list } = shopOn((await startBackend(backend))())
    await list()
    const renameAndList = cacheEvict((_, id: number) => entryOf(find, id))((id: number) => rename(id).then(list))
    expect(await renameAndList(7)).toEqual(['new', 'old'])
  })

  it.each([true, false])('with inheritTags and `when` returning %s, the write reaches a parent', async (isUsed) => {
    const cache = (await startBackend(backend, { inheritTags: true }))()
    const { find, rename, list } = shopOn(cache, FORMS.bound, { when: () => isUsed })
    await cache.getOrSet('page', list)
    await rename(7)
    await find.invalidate(7)
    expect(await cache.getOrSet('page', list)).toEqual(['new', 'old'])
  })

  it('the write reaches a call whose array was emptied while `when` decided', async () => {
    const { find, rename, list } = shopOn((await startBackend(backend))(), FORMS.bound, { when: async () => true })
    const ids = [7, 8]
    const calls = ids.map(find)
    ids.length = 0
    await Promise.all(calls)
    await rename(7)
    await find.invalidate(7)
    expect(await list()).toEqual(['new', 'old'])
  })
})
