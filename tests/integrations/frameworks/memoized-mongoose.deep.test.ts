/**
 * Compares memoized Mongoose queries with uncached ones. The queries, documents, IDs, and sessions are real, and only
 * the driver's `find` is replaced, so the tests need no MongoDB server.
 */
import { createRequire } from 'node:module'
import { memoize } from '@mtaio/decorators'
import type { CreateCacheOptions } from '@mtaio/distributed'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { blockWith, evaluate } from '../../repository/docs/printed.js'
import { runRecipe, spanWith } from '../../repository/docs/run-recipe.js'
import { BACKENDS, missJoinAndHit, openBackend } from './library-backends.js'

const mongoose = createRequire(import.meta.url)('mongoose')
const { Decimal128, ObjectId } = mongoose.Types

type Row = Record<string, any>
type Sort = Record<string, number>

const ROWS: Row[] = [
  { _id: new ObjectId(), name: 'Ada', age: 30, password: 'secret', balance: new Decimal128('9.90') },
  { _id: new ObjectId(), name: 'Bob', age: 40, password: 'secret', joined: new Date(0) },
  { _id: new ObjectId(), name: 'Cy', age: 20, password: 'secret' },
]
ROWS[2].boss = ROWS[0]._id
/** Only queries with a session see this row. */
const UNCOMMITTED: Row = { _id: new ObjectId(), name: 'Eve', age: 50 }
const SORTS: [Sort, string[]][] = [
  [{ name: 1, age: -1 }, ['Ada', 'Bob', 'Cy']],
  [{ age: -1, name: 1 }, ['Bob', 'Ada', 'Cy']],
  [{ name: 1, age: 1 }, ['Ada', 'Bob', 'Cy']],
  [{ age: 1, name: 1 }, ['Cy', 'Ada', 'Bob']],
]

const matches = (value: unknown, condition: any) => (condition.$in ?? [condition]).map(String).includes(String(value))
const find = vi.fn(
  (filter: Row, { sort, projection, session }: { sort?: Sort; projection?: Row; session?: object }) => {
    // No two rows tie, so the first field decides the order.
    const [field, direction] = Object.entries(sort ?? {})[0] ?? ['name', 1]
    const isSelected = (name: string) => projection === undefined || name === '_id' || name in projection
    const rows = (session ? [...ROWS, UNCOMMITTED] : ROWS)
      .filter((row) => Object.keys(filter).every((name) => matches(row[name], filter[name])))
      .sort((a, b) => (a[field] > b[field] ? direction : -direction))
      .map((row) => Object.fromEntries(Object.entries(row).filter(([name]) => isSelected(name))))
    return { toArray: async () => rows }
  },
)
beforeEach(() => void find.mockClear())

const boss = { type: 'ObjectId', ref: 'User' }
const fields = { name: String, age: Number, password: String, balance: 'Decimal128', joined: Date, boss }
const User = mongoose.model('User', new mongoose.Schema(fields, { autoCreate: false, autoIndex: false }))
User.collection.find = find

/** This client never connects, because sessions and cursors are lazy. If it tried, it would find no such socket. */
const client = new mongoose.mongo.MongoClient('mongodb://%2Fdev%2Fnull%2Funused.sock')
const { classes } = await runRecipe(blockWith('values.md', 'mongoose.Types'), { mongoose })

const namesOf = (rows: Row[]): string[] => rows.map(({ name }) => name)

describe.each(BACKENDS)('Mongoose on %s', (backend) => {
  const open = () => openBackend(backend, { classes })

  it('queries once per ObjectId, and returns the same lean rows as the uncached query', async () => {
    const { cache, errors } = await open()
    const findUser = memoize(cache, (_id: object) => User.find({ _id }).lean(), { namespace: 'findUser' })
    for (const { _id } of ROWS) {
      const expected = await findUser.original(_id)
      find.mockClear()
      const results = await missJoinAndHit(() => findUser(new ObjectId(String(_id))))
      expect(results).toStrictEqual(Array(4).fill(expected))
      expect(results.map(([row]) => _id.equals(row._id))).toEqual(Array(4).fill(true))
      expect(find).toHaveBeenCalledOnce()
    }
    expect(errors).toEqual([])
  })

  it('gives each caller its own hydrated documents, and caches none', async () => {
    const { cache } = await open()
    const findUser = memoize(cache, async (name: string) => User.find({ name }), { namespace: 'findUser' })
    for (const [user] of await missJoinAndHit(() => findUser('Ada'))) {
      expect(user).toBeInstanceOf(User)
      expect(user.toObject()).toEqual(ROWS[0])
    }
    expect(find).toHaveBeenCalledTimes(4)
  })

  describe('with a sort object as an argument', () => {
    const list = (filter: Row, sort: Sort): Promise<Row[]> => User.find(filter).sort(sort).lean()
    const start = async () => memoize((await open()).cache, list, { namespace: 'list' })

    it('queries once for each order, and returns its own rows', async () => {
      const cached = await start()
      for (const [sort, names] of SORTS) {
        expect((await missJoinAndHit(() => cached({}, sort))).map(namesOf)).toEqual(Array(4).fill(names))
      }
      expect(find).toHaveBeenCalledTimes(SORTS.length)
    })

    it('keeps concurrent calls with different orders apart', async () => {
      const cached = await start()
      const results = await Promise.all(SORTS.map(([sort]) => cached({}, sort)))
      expect(results.map(namesOf)).toEqual(SORTS.map(([, names]) => names))
    })

    it('invalidates a result when given the other order', async () => {
      const cached = await start()
      await cached({}, { name: 1, age: -1 })
      await cached.invalidate({}, { age: -1, name: 1 })
      await cached({}, { name: 1, age: -1 })
      expect(find).toHaveBeenCalledTimes(2)
    })
  })

  it('rejects a batch loader that returns a cursor', async () => {
    const { cache } = await open()
    const load = () => client.db('test').collection('users').find()
    await expect(cache.getOrSetMany(['1'], load)).rejects.toThrow(/the batch loader's result must be .*cursor/i)
  })

  it('rejects a session argument with the advice to use `when`, as the recipe does', async () => {
    const { cache } = await open()
    const list = memoize(cache, async (_options: object) => User.find().lean(), { namespace: 'list' })
    const session = client.startSession()
    for (const argument of [session, { session }]) await expect(list(argument)).rejects.toThrow('`when')
  })

  describe('with the recipe in docs/values.md', () => {
    async function start(): Promise<(query: object) => Promise<Row[]>> {
      const createCache = async (_url: string, options: CreateCacheOptions) =>
        (await openBackend(backend, options)).cache
      // Starting the backend is asynchronous.
      const code = blockWith('values.md', 'findUsers').replace('createCache(', 'await createCache(')
      return (await runRecipe(code, { classes, User, createCache })).findUsers
    }

    it('keeps an entry for each sort order, without passwords', async () => {
      const findUsers = await start()
      for (const [sort, names] of [...SORTS, ...SORTS]) {
        const rows = await findUsers({ sort })
        expect(namesOf(rows)).toEqual(names)
        expect(Object.keys(rows[0])).toEqual(['_id', 'name', 'age'])
      }
      expect(find).toHaveBeenCalledTimes(SORTS.length)
    })

    it("omits a populated document's password only if it has its own selection", async () => {
      const findUsers = await start()
      const filter = { name: 'Cy' }
      const populate = await evaluate(`return ${spanWith('values.md', "select: '")}`, {})
      const expected = [{ _id: ROWS[2]._id, name: 'Cy', age: 20, boss: { _id: ROWS[0]._id, name: 'Ada' } }]
      expect(await missJoinAndHit(() => findUsers({ filter, populate }))).toEqual(Array(4).fill(expected))
      expect(await User.find(filter).select('name age').populate(populate).lean()).toEqual(expected)
      expect(await findUsers({ filter, populate: 'boss' })).toMatchObject([{ boss: { password: 'secret' } }])
    })

    it('neither stores nor reads cached rows in a session', async () => {
      const findUsers = await start()
      const filter = { name: 'Eve' }
      const session = client.startSession()
      expect(await findUsers({ filter, session })).toEqual([UNCOMMITTED])
      expect(await findUsers({ filter })).toEqual([])
      expect(await findUsers({ filter, session })).toEqual([UNCOMMITTED])
    })
  })

  it.each([
    ['a document', '.lean()', () => User.find().select('name')],
    ['a lean row', 'ObjectId', () => User.find().select('name').lean()],
  ])('caches a query after following the error for %s', async (_, advice, firstAttempt) => {
    const unconfigured = await openBackend(backend, { codec: 'msgpack' })
    const message = await unconfigured.cache.set('users', await firstAttempt()).catch((error) => error.message)
    expect(message).toContain(advice)

    const [, printed] = /`(classes: .*?)`/.exec(message)!
    const options = await evaluate<CreateCacheOptions>(`return { ${printed} }`, { ObjectId })
    const { cache } = await openBackend(backend, options)
    const list = memoize(cache, async () => User.find().select('name').lean(), { namespace: 'list' })
    const expected = await list.original()
    find.mockClear()
    expect(await missJoinAndHit(list)).toStrictEqual(Array(4).fill(expected))
    expect(find).toHaveBeenCalledOnce()
  })
})
