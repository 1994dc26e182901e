/** A series of calls of every kind, in which each result depends on what the earlier calls have stored or removed. */
import { type Cache, withLock } from '@mtaio/core'
import { invalidateAll, withCache } from '@mtaio/decorators'

type Call = readonly [title: string, run: (cache: Cache) => Promise<unknown>, expected?: unknown]

const SECONDS_PER_HOUR = 3600
const TAGGED = { ttl: '1h', tags: ['team'], staleIfError: '1h' } as const

const users = (cache: Cache) => cache.namespace('users')
const sessions = (cache: Cache) => cache.namespace('sessions', { originals: true })
const memoized = (cache: Cache, result: string) =>
  withCache(cache, { namespace: 'find', keyThis: null, ttl: '1h' })(async (id: number) => `${result} ${id}`)
const inHours = (seconds: number | undefined) => seconds && Math.round(seconds / SECONDS_PER_HOUR)
const failToLoad = () => Promise.reject(new Error('the source is down'))
const loadEach = (value: string) => (keys: readonly string[]) => new Map(keys.map((key) => [key, value]))
const valuesOf = async (found: Promise<Map<string, unknown>>) => [...(await found).values()]

async function sorted<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = []
  for await (const item of items) all.push(item)
  return all.sort()
}

function swapAAndB(cache: Cache): Promise<void> {
  return cache.transaction(async (txn) => {
    const [a, b] = [await txn.get('{pair}a'), await txn.get('{pair}b')]
    await txn.setMany(Object.entries({ '{pair}a': b, '{pair}b': a }), '1h')
  })
}

export const CALLS: readonly Call[] = [
  ['set, as the first call ever', (cache) => cache.set('{pair}a', 'first', '1h')],
  ['set in an originals namespace', (cache) => sessions(cache).set('ada', 'logged in', '1h')],
  ['add of an existing key', (cache) => cache.add('{pair}a', 'second'), false],
  ['add of a new key', (cache) => cache.add('{pair}b', 'added', '1h'), true],
  ['transaction', swapAAndB],
  ['get', (cache) => cache.get('{pair}a'), 'added'],
  ['touch', (cache) => cache.touch('{pair}a', '5h'), true],
  ['ttl', async (cache) => inHours(await cache.ttl('{pair}a')), 5],
  ['take', (cache) => cache.take('{pair}b'), 'first'],
  ['has after take', (cache) => cache.has('{pair}b'), false],
  ['delete', (cache) => cache.delete('{pair}a'), true],
  ['peek after delete', (cache) => cache.peek('{pair}a'), undefined],

  ['increment of a new counter', (cache) => cache.increment('visits', 2, { ttl: '1h' }), 2],
  ['increment of an existing counter', (cache) => cache.increment('visits', 3), 5],

  ['getOrSet that misses', (cache) => cache.getOrSet('page', () => 'one', TAGGED), 'one'],
  ['getOrSet that hits', (cache) => cache.getOrSet('page', () => 'unused', TAGGED), 'one'],
  ['expire', (cache) => cache.expire('page'), true],
  ['getOrSet that serves a stale value', (cache) => cache.getOrSet('page', failToLoad, TAGGED), 'one'],
  ['getOrSet after a failed load', (cache) => cache.getOrSet('page', () => 'two', TAGGED), 'two'],
  ['expireByTag', (cache) => cache.expireByTag('team')],
  ['getOrSet after expireByTag', (cache) => cache.getOrSet('page', () => 'three', TAGGED), 'three'],
  ['getEntry', async (cache) => (await cache.getEntry('page'))?.value, 'three'],
  ['deleteByTag', (cache) => cache.deleteByTag('team')],
  ['getOrThrow after deleteByTag', (cache) => cache.getOrThrow('page').catch((error) => error.name), 'CacheKeyError'],

  ['setMany', (cache) => users(cache).setMany(Object.entries({ 'eu:1': 1, 'eu:2': 2, 'us:1': 3, 'us:2': 4 }), '1h')],
  ['deleteMany', (cache) => users(cache).deleteMany(['us:2', 'us:3']), 1],
  ['keys', (cache) => sorted(users(cache).keys()), ['eu:1', 'eu:2', 'us:1']],
  ['deleteByPrefix', (cache) => users(cache).deleteByPrefix('eu:')],
  ['getOrSetMany', (cache) => valuesOf(users(cache).getOrSetMany(['eu:1', 'us:1'], loadEach('new'))), ['new', 3]],
  ['entries', (cache) => sorted(users(cache).entries()), Object.entries({ 'eu:1': 'new', 'us:1': 3 })],
  ['clear of a namespace', (cache) => users(cache).clear()],
  ['set after clear', (cache) => users(cache).set('eu:2', 'later', '1h')],
  ['values after clear', (cache) => sorted(users(cache).values()), ['later']],

  ['withLock', (cache) => withLock(cache, 'job', () => 'ran', { ttl: '1h' }), 'ran'],
  ['withLock after a release', (cache) => withLock(cache, 'job', () => 'ran again', { timeout: 0 }), 'ran again'],

  ['a memoized call that misses', (cache) => memoized(cache, 'one')(7), 'one 7'],
  ['a memoized call that hits', (cache) => memoized(cache, 'unused')(7), 'one 7'],
  ['invalidate', async (cache) => void (await memoized(cache, 'unused').invalidate(7))],
  ['a memoized call after invalidate', (cache) => memoized(cache, 'two')(7), 'two 7'],
  ['invalidateAll', (cache) => invalidateAll(memoized(cache, 'unused'))],
  ['a memoized call after invalidateAll', (cache) => memoized(cache, 'three')(7), 'three 7'],

  ['get of an unrelated session', (cache) => sessions(cache).get('ada'), 'logged in'],
  ['getMany of an unrelated counter', (cache) => valuesOf(cache.getMany(['visits', '{pair}a'], null)), [5, null]],
  ['clear', (cache) => cache.clear()],
  ['increment after clear', (cache) => cache.increment('visits'), 1],
]
