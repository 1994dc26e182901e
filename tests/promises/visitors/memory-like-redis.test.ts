/** Each program runs on `createCache()` in memory and on Redis, and must see the same values, events, and errors. */
import { setImmediate } from 'node:timers/promises'
import { aroundTransaction, type Cache, dump, type LoadContext, restore, type TTLCache } from '@mtaio/core'
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

class User {
  name = 'Ada'
}

const post = () => ({ title: 'Hello', tags: ['a'], at: new Date(0) })
const edit = (value: { tags: string[] }) => void value.tags.push('edited')
const slowly = <T>(value: T) => setImmediate(value)
const codeOf = (call: Promise<unknown>) =>
  call.then(
    () => 'resolved',
    (error) => error.name,
  )

function eventsOf(cache: Cache, ...names: ('hit' | 'set' | 'load' | 'error')[]): unknown[][] {
  const events: unknown[][] = []
  for (const name of names) {
    cache.on(name, (...args: unknown[]) => events.push(name === 'error' ? [(args[0] as Error).name] : [name, args[1]]))
  }
  return events
}

describe.each(requireRedis() ? ['memory', 'Redis'] : ['memory'])('in %s', (backend) => {
  async function open(options: CreateCacheOptions = {}): Promise<Cache> {
    const url = backend === 'memory' ? undefined : `redis://127.0.0.1:${(await startRedisServer()).port}`
    const cache = createCache(url, { operationTimeout: '30s', ...options })
    onTestFinished(() => cache.close())
    return cache
  }

  it("a writer's and a reader's changes reach nobody else", async () => {
    const cache = (await open()).namespace<any>('posts')
    const writes: ((value: object) => Promise<unknown>)[] = [
      (value) => cache.set('k', value),
      (value) => cache.add('k', value),
      (value) => cache.setMany({ k: value }),
      (value) => cache.getOrSet('k', () => value),
      (value) => cache.getOrSetMany(['k'], () => ({ k: value })),
      (value) => cache.transaction((txn) => txn.set('k', value)),
    ]
    const reads = [
      () => cache.get('k'),
      () => cache.peek('k'),
      () => cache.getOrThrow('k'),
      () => cache.getOrSet('k', () => 'not called'),
      () => cache.transaction((txn) => txn.get('k')),
      async () => (await cache.getEntry('k'))!.value,
      async () => (await cache.getMany(['k'])).get('k'),
      async () => (await cache.getOrSetMany(['k'], () => ({}))).get('k'),
      async () => (await cache.values().next()).value,
      () => cache.take('k'),
    ]
    for (const write of writes) {
      const given = post()
      await write(given)
      edit(given)
      for (const read of reads) {
        const value = await read()
        expect(value).toStrictEqual(post())
        edit(value)
      }
    }
  })

  it.each(['stored', 'not stored'])('callers that share a load that is %s get their own copies', async (how) => {
    const cache = await open()
    const own = post()
    const load = vi.fn(({ noStore }: LoadContext<unknown>) => {
      if (how === 'not stored') noStore()
      return slowly(own)
    })
    const visit = async () => {
      const value = await cache.getOrSet('k', load)
      expect(value).toStrictEqual(post())
      edit(value)
      return value === own
    }
    expect([await Promise.all([visit(), visit(), visit()]), load.mock.calls.length]).toEqual([[true, false, false], 1])
  })

  it.each([{ staleIfError: '1h' }, { staleWhileRevalidate: '1h' }])(
    'a loader and its callers each get a copy of a stale value with %j',
    async (options) => {
      const cache = await open()
      cache.on('error', () => {})
      await cache.getOrSet('k', post, options)
      await cache.expire('k')
      const seen: unknown[] = []
      const failing = async ({ stale }: LoadContext<any>) => {
        seen.push(structuredClone(stale))
        edit(stale)
        throw new Error('down')
      }
      for (let visit = 0; visit < 2; visit++) {
        const value = await cache.getOrSet('k', failing, options)
        expect(value).toStrictEqual(post())
        edit(value)
      }
      expect(seen[0]).toStrictEqual(post())
    },
  )

  it("listeners get whole values, and can't change the stored one", async () => {
    const cache = await open()
    const events = eventsOf(cache, 'set', 'load', 'hit')
    await cache.getOrSet('k', post)
    await cache.get('k')
    await vi.waitFor(() => expect(events).toHaveLength(3), 20_000)
    expect(events.toSorted()).toEqual(['hit', 'load', 'set'].map((name) => [name, post()]))
    for (const [, value] of events) edit(value as never)
    expect(await cache.peek('k')).toStrictEqual(post())
  })

  it("a result that can't be stored is returned and reported, and removes the outdated value", async () => {
    const cache = await open()
    const errors = eventsOf(cache, 'error')
    const users = cache.namespace('users')
    await users.set('k', 'old')
    const user = new User()
    expect(await users.getOrSet('k', () => user, { force: true })).toBe(user)
    const calls = [users.getOrSet('k', () => slowly(user)), users.getOrSet('k', () => slowly(new User()))]
    expect((await Promise.all(calls)).map((each) => each === user)).toEqual([true, false])
    expect([await users.has('k'), errors[0]]).toEqual([false, ['CacheSerializationError']])
    expect(users.getStats()).toMatchObject({ loads: 3, loadFailures: 0, sets: 1 })
  })

  it("a result that can't be stored causes no error if it isn't meant to be", async () => {
    const cache = await open()
    const errors = eventsOf(cache, 'error')
    const load = ({ noStore }: LoadContext<unknown>) => noStore() ?? new User()
    expect([await cache.getOrSet('k', load), errors]).toEqual([new User(), []])
    const disabled = await open({ enabled: false })
    disabled.on('error', () => {})
    expect(await disabled.getOrSet('k', () => new User())).toBeInstanceOf(User)
  })

  it('a rejected set deletes the old value, unlike add, a transaction, and an originals namespace', async () => {
    const cache = await open()
    const sessions = cache.namespace('sessions', { originals: true })
    await cache.setMany({ set: 1, many: 1, beside: 1, add: 1, txn: 1, unrelated: 1 })
    await sessions.set('secret', 1)
    const refusal = await sessions.set('secret', new User()).catch((error) => error)
    const codes = [
      await codeOf(cache.set('set', new User())),
      await codeOf(cache.setMany({ beside: 2, many: () => {} })),
      await codeOf(cache.add('add', new User())),
      await codeOf(cache.transaction((txn) => txn.set('txn', new User()))),
    ]
    expect([...codes, refusal.name]).toEqual(Array(5).fill('CacheSerializationError'))
    expect(refusal.message).not.toContain('secret')
    const left = await cache.getMany(['set', 'many', 'beside', 'add', 'txn', 'unrelated'], 'gone')
    expect([...left.values(), await sessions.get('secret')]).toEqual(['gone', 'gone', 'gone', 1, 1, 1, 1])
  })

  it('a rejected set inside a database transaction deletes the old value when that ends', async () => {
    const cache = await open()
    await cache.set('k', 1)
    await aroundTransaction(cache, () => codeOf(cache.set('k', new User())))
    expect(await cache.has('k')).toBe(false)
  })

  it.each([{}, { codec: 'json' } as const])('counters and primitives are unchanged with %j', async (options) => {
    const cache = await open(options)
    await cache.setMany({ n: 5, text: 'ü€', nothing: null, flag: false, row: { n: 1 } })
    expect([await cache.increment('n', 0.5), await codeOf(cache.increment('row'))]).toEqual([5.5, 'CacheValueError'])
    const values = await cache.getMany(['n', 'text', 'nothing', 'flag', 'row'])
    expect([...values.values()]).toEqual([5.5, 'ü€', null, false, { n: 1 }])
  })

  it('binary data, arrays with properties, and objects without a prototype come back whole', async () => {
    const cache = await open()
    const bytes = Uint8Array.from({ length: 256 }, (_, byte) => byte)
    for (const value of [bytes, Buffer.from(bytes), Object.assign([bytes], { total: 9 }), Object.create(null)]) {
      await cache.set('k', value)
      expect(await cache.get('k')).toStrictEqual(value)
    }
  })

  it.each<[string, (cache: Cache, entries: Record<string, unknown>, change: () => void) => Promise<unknown>]>([
    ['setMany', (cache, entries, change) => Promise.all([cache.setMany(entries), change()])],
    [
      "a transaction's setMany",
      (cache, entries, change) => cache.transaction((txn) => Promise.all([txn.setMany(entries), change()])),
    ],
  ])('%s copies every value before an asynchronous schema has accepted the first', async (_, write) => {
    const validate = (value: unknown) => slowly(value === 'bad' ? { issues: [{ message: 'bad' }] } : { value })
    const posts = (await open()).namespace<any>('posts', {
      schema: { '~standard': { version: 1, validate } },
    })
    const second = post()
    await write(posts, { first: post(), second }, () => edit(second))
    expect(await posts.get('second')).toStrictEqual(post())
    // The first value's rejection must not go unhandled when the second one throws.
    const refused = write(posts, { invalid: 'bad', unstorable: new User() }, () => {})
    expect(await codeOf(refused)).toBe('CacheSerializationError')
    await slowly(undefined)
  })

  it('a value that the schema would reject after serialization is refused', async () => {
    const validate = (value: any) => (value.at instanceof Date ? { value } : { issues: [{ message: 'no date' }] })
    const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const
    const posts = (await open({ codec: 'json' })).namespace('posts', { schema })
    const codes = [await codeOf(posts.set('k', post())), await codeOf(posts.getOrSet('k', post))]
    expect([...codes, await posts.has('k')]).toEqual(['CacheSerializationError', 'CacheSerializationError', false])
  })
})

it('maxBytes counts only the bytes, and eviction listeners get whole values', async () => {
  const cache = createCache('memory:', { maxBytes: '100kb' })
  const evicted: unknown[] = []
  cache.on('evict', (_key, value) => evicted.push(value))
  const row = { text: 'v'.repeat(5000) }
  for (let index = 0; index < 30; index++) await cache.set(`${index}`, row)
  expect([cache.getStats().items, evicted]).toEqual([19, Array(11).fill(row)])
})

it('dump and restore exchange values, not bytes or shared objects', async () => {
  const [from, to] = [createCache(), createCache()] as [TTLCache, TTLCache]
  await from.set('k', post())
  const dumped = dump(from)
  expect(dumped.entries[0]!.value).toStrictEqual(post())
  restore(to, dumped)
  edit(dumped.entries[0]!.value)
  expect([await from.get('k'), await to.get('k')]).toStrictEqual([post(), post()])
})
