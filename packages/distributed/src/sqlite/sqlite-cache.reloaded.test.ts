import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { promisify } from 'node:util'
import { SessionStore } from '@mtaio/core/express-session'
import { ManualClock } from '@mtaio/core/testing'
import { CacheConfigError, CacheTimeoutError } from '@mtaio/exceptions'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { numbered, openFile, openRaw, passSeconds, tempFolder, tempPath } from '#kit/clients/cache-files.js'
import { deferred } from '../../../core/src/testing/contract/assert.js'
import { Database } from './file/database.js'
import { SqliteCache } from './index.js'

it("keeps entries, tags, and counters across a restart, even if their writes weren't awaited", async () => {
  const path = tempPath()
  const first = openFile(path)
  void first.set('user', { born: new Date(0) }, { tags: ['users'] })
  void first.namespace('hits').increment('home', 3)
  await first.close()
  const second = openFile(path)
  expect([await second.get('user'), await second.namespace('hits').get('home')]).toEqual([{ born: new Date(0) }, 3])
  await second.deleteByTag('users')
  expect(await second.has('user')).toBe(false)
})

it("doesn't create the SQLite file and its directories until the first operation", async () => {
  const path = join(tempFolder(), 'a', 'b', 'cache.db')
  await openFile(path).close()
  expect(existsSync(dirname(path))).toBe(false)
  await openFile(path).set('k', 1)
  expect(openRaw(path).prepare('PRAGMA journal_mode').get()).toEqual(['wal'])
})

it('creates the SQLite file and its directories with owner-only permissions', async ({ skip }) => {
  skip(process.platform === 'win32', 'Windows has no POSIX file modes')
  const path = join(tempFolder(), 'a', 'cache.db')
  await openFile(path).set('k', 1)
  const modes = [dirname(path), path, `${path}-wal`, `${path}-shm`].map((each) => statSync(each).mode & 0o777)
  expect(modes).toEqual([0o700, 0o600, 0o600, 0o600])
})

it('with mustExist, rejects instead of creating the file, and opens it once it exists', async () => {
  const path = tempPath()
  const cache = openFile(path, { mustExist: true })
  await expect(cache.start()).rejects.toMatchObject({ code: 'FILE_NOT_FOUND', node: path })
  expect(readdirSync(dirname(path))).toEqual([])
  await openFile(path).set('k', 1)
  expect(await cache.get('k')).toBe(1)
})

it("doesn't leak a SQLite connection if recording WAL ownership fails during startup", async () => {
  const path = tempPath()
  const guard = openRaw(`${path}-guard`)
  guard.exec('CREATE TABLE owner (file TEXT, wal TEXT, shm TEXT, CONSTRAINT refused CHECK (0))')
  guard.close()
  const cache = openFile(path)
  await expect(cache.start()).rejects.toThrow('refused')
  await cache.close()
  // SQLite removes the WAL files when the last connection closes.
  expect([existsSync(path), existsSync(`${path}-wal`)]).toEqual([true, false])
})

it('isolates caches with different namespaces in the same SQLite file', async () => {
  const path = tempPath()
  const caches = ['app', 'app:', 'app2'].map((namespace) => openFile(path, { namespace }))
  await Promise.all(caches.map((cache, index) => cache.set('k', index, { tags: ['t'] })))
  await caches[0]!.clear()
  await caches[0]!.deleteByTag('t')
  expect(await Promise.all(caches.map((cache) => cache.get('k')))).toEqual([undefined, 1, 2])
})

function recordWarnings(): () => unknown[] {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => emitWarning.mockRestore())
  return () => emitWarning.mock.calls.map((call: unknown[]) => call[2])
}

it('warns if caches in one SQLite file have different limits', async () => {
  const [path, warnings] = [tempPath(), recordWarnings()]
  await openFile(path, { maxBytes: '8mb' }).set('a', 1)
  await openFile(path, { maxBytes: '8mb' }).set('b', 1)
  expect(warnings()).toEqual([])
  await openFile(path, { maxBytes: '4mb' }).set('c', 1)
  expect(warnings()).toEqual(['MTAIO_SQLITE_LIMIT'])
})

it('warns if close() cancels a background refresh, which leaves the old value', async () => {
  const [path, warnings] = [tempPath(), recordWarnings()]
  const options = { staleWhileRevalidate: '1h' }
  const cache = openFile(path)
  await cache.getOrSet('k', () => 'old', options)
  await cache.expire('k')
  const load = vi.fn(() => new Promise<string>(() => {}))
  await cache.getOrSet('k', load, options)
  await vi.waitFor(() => expect(load).toHaveBeenCalled(), 20_000)
  await cache.close()
  expect(warnings()).toEqual(['MTAIO_CANCELED_REFRESH'])
  expect(await openFile(path).getOrSet('k', () => 'new', options)).toBe('old')
})

it('matches lone surrogates exactly in deleteByTag and deleteByPrefix', async () => {
  const cache = openFile(tempPath())
  await cache.setMany([
    ['a', 1, { tags: ['\ud800'] }],
    ['b', 2, { tags: ['\ud801'] }],
    ['😀', 3],
  ])
  await cache.deleteByTag('\ud800')
  await cache.deleteByPrefix('😀'.slice(0, 1))
  expect([...(await cache.getMany(['a', 'b', '😀'])).values()]).toEqual([undefined, 2, undefined])
})

it('compresses and encrypts values, and commits a transaction whose keys share no hash tag', async () => {
  const path = tempPath()
  const cache = openFile(path, { compression: true, encryption: randomBytes(32) })
  const text = 'a secret '.repeat(100_000)
  await cache.transaction((txn) => txn.setMany({ long: text, short: 'a secret', count: 1 }))
  await cache.touch('long', 1000)
  expect([await cache.get('long'), await cache.increment('count')]).toEqual([text, 2])
  await cache.close()
  expect(statSync(path).size).toBeLessThan(100_000)
  expect(readFileSync(path).includes('secret')).toBe(false)
})

it('keeps the value from the forced load that started later, whichever load finishes first', async () => {
  const [path, clock] = [tempPath(), new ManualClock()]
  const caches = [openFile(path, { clock }), openFile(path, { clock })]
  for (const order of [
    [0, 1],
    [1, 0],
  ]) {
    const loads = []
    for (const [index, cache] of caches.entries()) {
      const source = deferred()
      loads.push({ done: cache.getOrSet('k', source.load, { force: true }), end: () => source.resolve(index) })
      await source.started
      await clock.advance(10)
    }
    for (const index of order) {
      loads[index]!.end()
      await loads[index]!.done
    }
    expect(await caches[0]!.get('k')).toBe(1)
  }
})

it.each([
  ['the file', randomBytes(2 ** 20), 'CacheValueError'],
  ['the codec', { method: () => 1 }, 'CacheSerializationError'],
])('a background refresh removes the stale value if %s rejects the new one', async (_, refused, name) => {
  const cache = openFile(tempPath(), { maxBytes: 2 ** 20 })
  const refreshes: Promise<unknown>[] = []
  const options = {
    staleWhileRevalidate: '1h',
    waitUntil: (refresh: Promise<unknown>) => void refreshes.push(refresh),
  } as const
  await cache.set('bystander', 'kept')
  await cache.getOrSet('k', () => 'old', options)
  await cache.expire('k')
  expect(await cache.getOrSet('k', () => refused, options)).toBe('old')
  await Promise.all(refreshes)
  expect(cache.errors).toMatchObject([{ name }])
  expect([await cache.getOrSet('k', () => 'new', options), await cache.get('bystander')]).toEqual(['new', 'kept'])
})

it('batches writes from the same tick into a few SQLite commits', async () => {
  const cache = openFile(tempPath())
  await cache.start()
  const commits = vi.spyOn(Database.prototype, 'write')
  onTestFinished(() => commits.mockRestore())
  await Promise.all(numbered('k', 64).map((key) => cache.set(key, key)))
  // A commit is limited to 10 ms, which a busy machine can spend on just a few writes.
  expect(commits.mock.calls.length).toBeLessThan(16)
})

it("a read loop doesn't starve the event loop, and writes complete under fake timers", async () => {
  const cache = openFile(tempPath())
  void setImmediate().then(() => cache.set('flag', true))
  while (!(await cache.get('flag')));
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  await cache.set('k', 1, 10)
  vi.advanceTimersByTime(11_000)
  expect(await cache.get('k')).toBeUndefined()
})

it('iterating over large values decodes only a few megabytes at a time, and finds every key', async () => {
  const decode = vi.fn((text: string) => text)
  const cache = openFile(tempPath(), { codec: { encode: String, decode } })
  const keys = [...numbered('large ', 12), ...numbered('small ', 300)]
  await cache.setMany(keys.map((key) => [key, key.startsWith('large') ? 'x'.repeat(2 ** 20) : 'x'] as const))
  const found: string[] = []
  for await (const [key] of cache.entries()) {
    if (found.push(key) === 1) expect(decode.mock.calls.length).toBeLessThanOrEqual(4)
  }
  expect(found).toEqual(keys.sort())
})

it('iteration ends even if the loop adds a key for each one, and still finds overwritten keys', async () => {
  const cache = openFile(tempPath())
  const keys = numbered('k', 300).sort()
  await cache.setMany(keys.map((key) => [key, 1] as const))
  const found: string[] = []
  for await (const key of cache.keys()) {
    if (found.push(key) > keys.length) break
    await cache.setMany({ [`v2:${key}`]: 1, [keys.at(-1)!]: 2 })
  }
  expect(found).toEqual(keys)
})

it('iteration ends and finds every original key if the loop adds keys that sort before one of them', async () => {
  const cache = openFile(tempPath())
  const keys = [...numbered('user:', 300).sort(), 'zone']
  await cache.setMany(keys.map((key) => [key, 1] as const))
  const found: string[] = []
  for await (const key of cache.keys()) {
    if (found.push(key) > 10 * keys.length) break
    await cache.setMany({ [`v2:${key}`]: 1, zone: 2 })
  }
  expect(found.filter((key) => !key.startsWith('v2:'))).toEqual(keys)
})

it('iteration finds keys that are deleted and stored again during the loop', async () => {
  const cache = openFile(tempPath())
  const keys = numbered('k', 1200).sort()
  const fill = () => cache.setMany(keys.map((key) => [key, 1] as const))
  await fill()
  const found: string[] = []
  for await (const key of cache.keys()) {
    if (found.push(key) === 1) await cache.clear().then(fill)
  }
  expect(found).toEqual(keys)
})

it('a loop that deletes each key finds those that are reloaded meanwhile', async () => {
  const cache = openFile(tempPath())
  const keys = numbered('k', 1200).sort()
  const fill = () => cache.setMany(keys.map((key) => [key, 1] as const))
  await fill()
  const found: string[] = []
  for await (const key of cache.keys()) {
    if (found.push(key) === 1) await cache.clear().then(fill)
    await cache.delete(key)
  }
  expect(found).toEqual(keys)
})

it("a SQLite near cache serves hits from memory, and picks up other clients' changes automatically", async () => {
  const [path, clock] = [tempPath(), new ManualClock()]
  const [near, other] = [openFile(path, { clock, nearCache: true }), openFile(path, { clock })]
  await other.setMany({ 'a:1': 1, 'b:1': 2, 'c:1': 3 })
  await near.start()
  const values = async () => [...(await near.getMany(['a:1', 'b:1', 'c:1'])).values()]
  await values()
  await other.deleteByPrefix('a:')
  await other.set('b:1', 4)
  await clock.advance(25)
  await setImmediate()
  expect([await values(), near.getStats().near!.hits]).toEqual([[undefined, 4, 3], 1])
})

describe('while another process holds the SQLite write lock', () => {
  const SESSION = { cookie: { originalMaxAge: null }, user: 'ada' }

  function sessionsIn(cache: SqliteCache) {
    const store: any = new SessionStore(cache)
    return { get: promisify(store.get.bind(store)), set: promisify(store.set.bind(store)) }
  }

  async function locked(prepare?: (cache: SqliteCache) => Promise<unknown>) {
    const [path, clock] = [tempPath(), new ManualClock()]
    const cache = openFile(path, { clock, operationTimeout: 2 })
    await cache.setMany({ k: 'old', other: 'kept', tagged: 1 }, { tags: ['all'] })
    await cache.set('tagged', 1, { tags: ['t'] })
    await prepare?.(cache)
    const raw = openRaw(path)
    raw.exec('BEGIN IMMEDIATE')
    return { path, clock, cache, unlock: () => raw.exec('COMMIT') }
  }

  it('writes wait without blocking the event loop or reads of other keys', async () => {
    const { cache, unlock } = await locked()
    const calls = Promise.all([cache.set('k', 'new'), cache.get('k')])
    for (let read = 0; read < 600; read++) expect(await cache.get('other')).toBe('kept')
    unlock()
    expect(await calls).toEqual([undefined, 'new'])
  })

  it('a timed-out write invalidates the old value locally right away, and for others after the unlock', async () => {
    const { path, clock, cache, unlock } = await locked()
    const calls = Promise.allSettled([cache.set('k', 'new'), cache.deleteByTag('t'), cache.increment('n')])
    await setImmediate()
    await clock.advance(2000)
    for (const result of await calls) {
      expect(result).toMatchObject({ reason: expect.any(CacheTimeoutError) })
      expect(result).toMatchObject({ reason: { message: expect.stringContaining(path) } })
    }
    const keys = ['k', 'tagged', 'n', 'other']
    const left = [undefined, undefined, undefined, 'kept']
    expect([...(await cache.getMany(keys)).values()]).toEqual(left)
    unlock()
    const second = openFile(path, { clock })
    await vi.waitFor(async () => {
      await passSeconds(clock, 1)
      expect([...(await second.getMany(keys)).values()]).toEqual(left)
    }, 20_000)
    await cache.set('k', 'newer')
    expect(await cache.get('k')).toBe('newer')
  })

  /** Advances the clock until the calls have timed out. */
  async function timeOut(clock: ManualClock, calls: Promise<unknown>[]): Promise<void> {
    let results: unknown[] | undefined
    void Promise.allSettled(calls).then((all) => (results = all))
    await vi.waitFor(
      async () => {
        await passSeconds(clock, 1)
        expect(results).toBeDefined()
      },
      { timeout: 20_000, interval: 5 },
    )
    for (const result of results!) expect(result).toMatchObject({ reason: expect.any(CacheTimeoutError) })
  }

  it('a transaction, a take, and a session save time out without changing anything', async () => {
    const { path, clock, cache, unlock } = await locked(async (cache) => {
      await cache.setMany({ alice: 100, bob: 0, token: 'once' })
      await sessionsIn(cache).set('id', SESSION)
    })
    const transfer = cache.transaction(async (txn) => {
      await txn.set('alice', (await txn.get('alice', 0)) - 30)
      await txn.set('bob', (await txn.get('bob', 0)) + 30)
    })
    await timeOut(clock, [transfer, cache.take('token'), sessionsIn(cache).set('id', { ...SESSION, cart: 1 })])
    const held = async (each: SqliteCache) => [
      ...(await each.getMany(['alice', 'bob', 'token'])).values(),
      await sessionsIn(each).get('id'),
    ]
    expect(await held(cache)).toEqual([100, 0, 'once', SESSION])
    unlock()
    // This write would flush any queued deletions.
    await cache.set('later', 1)
    expect(await held(openFile(path, { clock }))).toEqual([100, 0, 'once', SESSION])
  })

  it("pending and timed-out deletions don't block reads of unrelated keys", async () => {
    const { clock, cache } = await locked((cache) => cache.setMany({ 'p:1': 1, plain: 'kept' }))
    const calls = [cache.delete('k'), cache.deleteByTag('t'), cache.deleteByPrefix('p:'), cache.namespace('n').clear()]
    const others = () => Promise.all([cache.get('other'), cache.getOrSet('plain', () => 'loaded')])
    // The clock is frozen, so a read that waited for the deletions would never finish.
    expect(await others()).toEqual(['kept', 'kept'])
    await timeOut(clock, calls)
    expect(await others()).toEqual(['kept', 'kept'])
    expect([...(await cache.getMany(['k', 'tagged', 'p:1'])).values()]).toEqual([undefined, undefined, undefined])
  })
})

it.each([
  [undefined, /options of SqliteCache/],
  ['cache.db', /new SqliteCache\({ path }\)/],
  [{}, /path must be a string/],
  [{ path: '' }, /path must name a file/],
  [{ path: 'folder/' }, /path must name a file/],
  [{ path: 'redis://localhost' }, /path must name a file/],
  [{ path: ':memory:' }, /TTLCache/],
  [{ path: 'a.db', maxBytes: 0 }, /maxBytes must be/],
  [{ path: 'a.db', maxBytes: 'much' }, /maxBytes must be/],
  [{ path: 'a.db', maxSize: 1 }, /no option 'maxSize'/],
])('SqliteCache rejects the options %j', (options, message) => {
  expect(() => new SqliteCache(options as never)).toThrow(CacheConfigError)
  expect(() => new SqliteCache(options as never)).toThrow(message)
})
