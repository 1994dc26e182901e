/** Non-enumerable properties are one more spelling of a call, so every write reaches it with or without them. */
import { TTLCache } from '@mtaio/core'
import { observable } from 'mobx'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { cacheEvict, cachePut, entryOf, invalidateAll, memoize } from '../../../../packages/decorators/src/index.js'

beforeEach(() => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
  return () => emitWarning.mockRestore()
})

const hiding = (object: object, value: unknown = 'ada'): object => Object.defineProperty(object, 'user', { value })
const circular = (object: object): object => hiding(object, object)

function setUp(cache = new TTLCache(), options: { keyThis?: () => unknown; when?: () => Promise<boolean> } = {}) {
  const db = { row: 'old' }
  const find = memoize(cache, async (_query: unknown) => db.row, { namespace: 'find', ...options })
  return { cache, db, find, save: async (_query: unknown) => db.row }
}

const WRITES: [string, (program: ReturnType<typeof setUp>, query: unknown) => Promise<unknown>][] = [
  ['invalidate', ({ find }, query) => find.invalidate(query)],
  ['refresh', ({ find }, query) => find.refresh(query)],
  ['cacheEvict', ({ cache, save }, query) => cacheEvict(cache, { namespace: 'find' })(save)(query)],
  ['cachePut', ({ cache, save }, query) => cachePut(cache, { namespace: 'find', key: () => query ?? [] })(save)(query)],
  ['cacheEvict with entryOf', ({ find, save }, query) => cacheEvict(() => entryOf(find, query))(save)(query)],
  ['cachePut with entryOf', ({ find, save }, query) => cachePut(() => entryOf(find, query))(save)(query)],
]

describe.each<[string, unknown, unknown]>([
  ['a MobX object', { id: 1 }, observable({ id: 1 })],
  ['a MobX array', [1, 2], observable([1, 2])],
  ['nested MobX values', { where: { ids: [1] }, take: 5 }, observable({ where: { ids: [1] }, take: 5 })],
  ['an empty MobX object', undefined, observable({})],
  [
    'a MobX object with a computed property',
    { id: 1 },
    observable({
      id: 1,
      get next() {
        return this.id + 1
      },
    }),
  ],
  ['an object with a hidden string', { id: 1 }, hiding({ id: 1 })],
  ['an object with a hidden function', { id: 1 }, hiding({ id: 1 }, () => 'ada')],
  ['a hidden cycle before other values', [{ id: 1 }, { id: 2 }], [circular({ id: 1 }), { id: 2 }]],
  ['an array with a hidden string', [1, 2], hiding([1, 2])],
  ['a Date with a hidden string', new Date(0), hiding(new Date(0))],
  ['a Map with a hidden string', new Map([[1, 2]]), hiding(new Map([[1, 2]]))],
])('%s', (_, plain, hidden) => {
  it.each(WRITES)('and its plain spelling reach each other with %s, and leave other results', async (_, write) => {
    for (const written of [hidden, plain]) {
      const program = setUp()
      const readAll = async () => [await program.find(plain), await program.find(hidden), await program.find({ id: 9 })]
      await readAll()
      program.db.row = 'new'
      await write(program, written)
      expect(await readAll()).toEqual(['new', 'new', 'old'])
    }
  })
})

it.each(WRITES)("%s with a MobX object reaches a second key, and doesn't store a result for it", async (_, write) => {
  const program = setUp()
  const readAll = async () => [await program.find({ id: 1 }), await program.find({ id: '1' })]
  await readAll()
  program.db.row = 'of the observable'
  await write(program, observable({ id: 1 }))
  program.db.row = 'new'
  expect(await readAll()).toEqual(['new', 'new'])
})

it('refresh with a MobX object reaches the plain spelling if `when` is async', async () => {
  const { db, find } = setUp(new TTLCache(), { when: async () => true })
  await find({ id: 1 })
  db.row = 'new'
  await find.refresh(observable({ id: 1 }))
  expect(await find({ id: 1 })).toBe('new')
})

it('gives a MobX object the key of its plain spelling', () => {
  const { find } = setUp()
  expect(find.keyOf(observable({ id: 1 }))).toBe(find.keyOf({ id: 1 }))
})

it('invalidates a parent that read a MobX object, although that call bypassed the cache', async () => {
  const { cache, db, find } = setUp(new TTLCache({ inheritTags: true }))
  const page = () => cache.getOrSet('page', () => find(observable({ id: 1 })))
  await page()
  db.row = 'new'
  await find.invalidate({ id: 1 })
  expect(await page()).toBe('new')
})

it.each<[string, (find: ReturnType<typeof setUp>['find']) => Promise<unknown>]>([
  ['invalidate', (find) => find.invalidate(7)],
  ['invalidateAll', (find) => invalidateAll(find)],
])('%s reaches a result if `keyThis` returns a MobX object', async (_, write) => {
  let identity = { tenant: 'acme' }
  const { db, find } = setUp(new TTLCache(), { keyThis: () => identity })
  await find(7)
  db.row = 'new'
  identity = observable({ tenant: 'acme' })
  await write(find)
  identity = { tenant: 'acme' }
  expect(await find(7)).toBe('new')
})

it("keeps a hidden property's value out of keys", async () => {
  const { cache, find } = setUp()
  for (const secret of ['secret-1', 'secret-2']) await find(hiding({ id: 1 }, secret))
  const keys = [...cache.sync.keys()]
  expect(keys).toHaveLength(2)
  expect(keys.join()).not.toContain('secret')
})
