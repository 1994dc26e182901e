/** The data that cache operations store: invalidations, namespaces, counters, memoized results, and replicas. */
import { CENTURY, type Load, type StoredCase } from './case.js'

/** Returns the entries among `keys` that the cache has. */
async function found(cache: any, keys: readonly string[]): Promise<Record<string, unknown>> {
  const entries = [...(await cache.getMany(keys))]
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
}

async function keysOf(cache: any): Promise<string[]> {
  const keys: string[] = []
  for await (const key of cache.keys()) keys.push(key)
  return keys.sort()
}

const ARGUMENTS = [
  [],
  ['user:7'],
  ['(looks like a list)'],
  [7, 'a', null, true, 10n],
  [{ page: 2, filter: { tags: ['a', 'b'] } }],
  [new Date(0), new Map([['a', 1]]), new Set([1]), Uint8Array.of(1, 2), new URL('https://example.org/a')],
  ['a key that is replaced by its digest '.repeat(20)],
]

/** Calls memoized functions whose bodies return `prefix` and the number of the call. */
async function callMemoized(cache: any, load: Load, prefix: string): Promise<string[]> {
  const { withCache } = await load('@mtaio/decorators')
  const results: string[] = []
  const next = (): string => `${prefix} ${results.length}`

  const search = withCache(cache, { namespace: 'search' })(async (..._args: unknown[]) => next())
  const byId = withCache(cache, { namespace: 'by-id', key: (user: { id: number }) => user.id, tags: () => ['users'] })(
    async (_user: unknown) => next(),
  )
  // Recordings before 2.0 got the next two namespaces by default, from the functions' names.
  const named = withCache(cache, { namespace: 'findPost' })(async (_id: string) => next())
  class Users {
    tenant = 'acme'
    async find(_id: string): Promise<string> {
      return next()
    }
  }
  const find = Object.getOwnPropertyDescriptor(Users.prototype, 'find')!
  const decorate = withCache(cache, { namespace: 'Users.find', keyThis: (self: { tenant: string }) => self.tenant })
  Object.defineProperty(Users.prototype, 'find', decorate(Users.prototype, 'find', find) ?? find)

  for (const args of ARGUMENTS) results.push(await search(...args))
  for (const call of [() => byId({ id: 7 }), () => named('1'), () => new Users().find('7')]) results.push(await call())
  return results
}

/** Returns what `callMemoized` reads if `isHit` says which of its calls find a recorded result. */
function resultsWithHits(isHit: (call: number) => boolean): string[] {
  return Array.from(
    { length: ARGUMENTS.length + 3 },
    (_, call) => `${isHit(call) ? 'recorded' : 'computed again'} ${call}`,
  )
}

/** Calls a memoized function that returns `name`, and is tagged by its result. */
async function findTagged(cache: any, load: Load, name: string): Promise<string> {
  const { memoize } = await load('@mtaio/decorators')
  return memoize(cache, async () => name, {
    namespace: 'tagged',
    keyThis: null,
    resultTags: (found: string) => [`name:${found}`],
  })()
}

/** Returns two versions of one memoized function. Each returns `name` and its version. */
async function twoVersions(cache: any, load: Load, name: string): Promise<any[]> {
  const { memoize } = await load('@mtaio/decorators')
  return [1, 2].map((version) =>
    memoize(cache, async (_id: number) => `${name} ${version}`, { namespace: 'versioned', keyThis: null, version }),
  )
}

const SPREAD = Object.fromEntries(Array.from({ length: 12 }, (_, n) => [n < 9 ? `key:${n}` : `{cart}:${n}`, n]))

export const CACHE_CASES: Record<string, StoredCase> = {
  'tagged entries, which a later deleteByTag removes': {
    async write(cache) {
      await cache.set('post', 'text', { tags: ['author:7', 'größe'] })
      await cache.set('other', 'stays', { tags: ['author:8'] })
    },
    async read(cache) {
      const { value, tags } = await cache.getEntry('post')
      await cache.deleteByTag('größe')
      return [value, tags, await found(cache, ['post', 'other'])]
    },
    expected: ['text', ['author:7', 'größe'], { other: 'stays' }],
  },
  'entries before and after deleteByTag': {
    async write(cache) {
      await cache.set('before', 1, { tags: ['kept', 'gone'] })
      await cache.set('unrelated', 2, { tags: ['kept'] })
      await cache.deleteByTag('gone')
      await cache.set('after', 3, { tags: ['gone'] })
    },
    read: async (cache) => [await found(cache, ['before', 'unrelated', 'after']), await keysOf(cache)],
    expected: [{ unrelated: 2, after: 3 }, ['after', 'unrelated']],
  },
  'entries before and after expireByTag': {
    async write(cache) {
      await cache.getOrSet('before', () => 1, { tags: ['old'], staleIfError: '1h' })
      await cache.expireByTag('old')
      await cache.set('after', 2, { tags: ['old'] })
    },
    read: async (cache) => [await found(cache, ['before', 'after']), await cache.getOrSet('before', () => 'loaded')],
    expected: [{ after: 2 }, 'loaded'],
  },
  'entries before and after clear': {
    async write(cache) {
      await cache.set('before', 1)
      await cache.namespace('inner').set('before', 2)
      await cache.clear()
      await cache.set('after', 3)
    },
    read: async (cache) => [await found(cache, ['before', 'after']), await found(cache.namespace('inner'), ['before'])],
    expected: [{ after: 3 }, {}],
  },
  'deleted entries': {
    async write(cache) {
      await cache.setMany({ deleted: 1, again: 2, 'draft:1': 3, kept: 4 })
      await cache.deleteMany(['deleted', 'again'])
      await cache.deleteByPrefix('draft:')
      await cache.set('again', 5)
    },
    read: async (cache) => [await found(cache, ['deleted', 'again', 'draft:1', 'kept']), await cache.add('deleted', 6)],
    expected: [{ again: 5, kept: 4 }, true],
  },
  namespaces: {
    options: { namespace: 'shop' },
    async write(cache) {
      await cache.set('key', 'root')
      await cache.namespace('users').set('key', 'users')
      await cache.namespace('users').namespace('admins').set('key', 'admins')
      await cache.namespace('carts').set('key', 'carts')
      await cache.namespace('carts').clear()
    },
    async read(cache) {
      const users = cache.namespace('users')
      const all = [cache, users, users.namespace('admins'), cache.namespace('carts')]
      const before = await Promise.all(all.map((each) => each.get('key')))
      await users.clear()
      return [before, await Promise.all(all.map((each) => each.get('key')))]
    },
    expected: [
      ['root', 'users', 'admins', undefined],
      ['root', undefined, undefined, undefined],
    ],
  },
  'counters, which go on counting': {
    async write(cache) {
      await cache.increment('visits', 40)
      await cache.increment('visits')
      await cache.increment('balance', -1.5, { ttl: Number.POSITIVE_INFINITY })
      await cache.namespace('cleared').increment('visits', 9)
      await cache.namespace('cleared').clear()
    },
    read: async (cache) => [
      await cache.get('visits'),
      await cache.increment('visits'),
      await cache.increment('balance', 0.25),
      await cache.namespace('cleared').increment('visits'),
    ],
    expected: [41, 42, -1.25, 1],
  },
  'entries of a transaction, of a load and of touch': {
    async write(cache) {
      await cache.transaction((txn: any) => txn.setMany({ '{account}:a': 30, '{account}:b': 70 }))
      await cache.getOrSet('loaded', () => 'from the database', { singleFlight: 'cluster' })
      await cache.set('touched', 'longer', '1h')
      await cache.touch('touched', Number.POSITIVE_INFINITY)
    },
    read: async (cache) => [
      await cache.transaction(async (txn: any) => {
        await txn.set('{account}:a', (await txn.get('{account}:a')) + (await txn.get('{account}:b')))
        return txn.get('{account}:a')
      }),
      await cache.getOrSet('loaded', () => 'loaded again'),
      await cache.get('touched'),
    ],
    expected: [100, 'from the database', 'longer'],
  },
  'memoized results': {
    write: async (cache, load) => void (await callMemoized(cache, load, 'recorded')),
    read: (cache, load) => callMemoized(cache, load, 'computed again'),
    expected: resultsWithHits(() => true),
    expectedOfRelease(version) {
      if (Number.parseInt(version, 10) >= 2) return undefined
      // Only calls whose arguments are all strings have kept their keys. The others are misses, never another call's
      // result. So are the last two from 1.1.0 on, which have a fingerprint of their function's source code.
      const hits = ['0.2', '1.0.0'].includes(version) ? [0, 1, 2, 6, 8, 9] : [0, 1, 2, 6]
      return resultsWithHits((call) => hits.includes(call))
    },
  },
  'a memoized result with `resultTags`': {
    write: async (cache, load) => void (await findTagged(cache, load, 'recorded')),
    async read(cache, load) {
      const before = await findTagged(cache, load, 'computed again')
      await cache.deleteByTag('name:recorded')
      return [before, await findTagged(cache, load, 'computed again')]
    },
    expected: ['recorded', 'computed again'],
  },
  "two versions of a memoized result, which one version's invalidate removes": {
    async write(cache, load) {
      for (const find of await twoVersions(cache, load, 'recorded')) await find(7)
    },
    async read(cache, load) {
      const [first, second] = await twoVersions(cache, load, 'computed again')
      const before = [await first(7), await second(7)]
      await first.invalidate(7)
      return [...before, await second(7)]
    },
    expected: ['recorded 1', 'recorded 2', 'computed again 2'],
  },
  'keys that are spread over three servers': {
    servers: 3,
    options: { replicationFactor: 1 },
    write: (cache) => cache.setMany(SPREAD),
    read: (cache) => found(cache, Object.keys(SPREAD)),
    expected: SPREAD,
  },
  'copies and invalidations on three servers': {
    servers: 3,
    options: { replicationFactor: 2, writeQuorum: 2 },
    async write(cache) {
      await cache.setMany({ a: 1, b: 2, c: 3 }, { tags: ['gone'] })
      await cache.setMany({ d: 4, e: 5, f: 6 }, { tags: ['kept'] })
      await cache.deleteByTag('gone')
    },
    read: (cache) => found(cache, [...'abcdef']),
    expected: { d: 4, e: 5, f: 6 },
  },
  'a lock that is held, and one that was freed': {
    async write(cache, load) {
      const { withLock } = await load('@mtaio/core')
      await withLock(cache, 'freed', () => undefined, { ttl: CENTURY })
      await new Promise((onHeld, reject) => {
        withLock(cache, 'held', () => new Promise(() => onHeld(undefined)), { ttl: CENTURY }).catch(reject)
      })
    },
    async read(cache, load) {
      const { withLock } = await load('@mtaio/core')
      const attempt = (key: string) =>
        withLock(cache, key, () => 'ran', { timeout: 0 }).catch((error: { code: string }) => error.code)
      return [await attempt('held'), await attempt('freed')]
    },
    expected: ['LOCKED', 'ran'],
  },
}
