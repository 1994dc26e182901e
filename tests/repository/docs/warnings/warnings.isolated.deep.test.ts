/** Mistakes that would otherwise go unnoticed cause one warning, and the correct programs next to them cause none. */
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { buildSync } from 'esbuild'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'
import { workspaceAlias } from '../../../../scripts/lib/sources.mjs'

type Library = Pick<typeof import('@mtaio/core'), 'TTLCache' | 'aroundTransaction'> &
  Pick<typeof import('@mtaio/distributed'), 'createCache'> &
  typeof import('@mtaio/decorators') &
  typeof import('@mtaio/core/express-session') &
  typeof import('@mtaio/core/keyv') &
  typeof import('@mtaio/core/rate-limit') &
  typeof import('@mtaio/core/unstorage')

const { outputFiles } = buildSync({
  stdin: {
    contents: `
      export { TTLCache, aroundTransaction } from '@mtaio/core'
      export { createCache } from '@mtaio/distributed'
      export * from '@mtaio/decorators'
      export * from '@mtaio/core/express-session'
      export * from '@mtaio/core/keyv'
      export * from '@mtaio/core/rate-limit'
      export * from '@mtaio/core/unstorage'`,
    resolveDir: fileURLToPath(new URL('../../../..', import.meta.url)),
  },
  alias: workspaceAlias,
  define: { 'import.meta.url': JSON.stringify(import.meta.url) },
  bundle: true,
  platform: 'node',
  format: 'cjs',
  write: false,
})
const evaluate = new Function('module', 'require', `${outputFiles[0]!.text}\nreturn module.exports`)

/** Returns a copy of mtaio that hasn't warned yet. Importing the sources again for each test would be much slower. */
function newCopy(): Library {
  return evaluate({}, createRequire(import.meta.url))
}

let mtaio: Library
let warnings: string[]

beforeEach(() => {
  mtaio = newCopy()
  warnings = []
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text, type: unknown) => {
    if (type === 'MTAIOWarning') warnings.push(String(text))
  })
  return () => spy.mockRestore()
})

function expectWarnings(...patterns: RegExp[]): void {
  expect(warnings).toEqual(patterns.map((pattern) => expect.stringMatching(pattern)))
}

const find = async (id: string) => ({ id })
const namespace = 'user'

describe.each(BACKENDS)('in %s', (_, urlOf) => {
  let cache: Cache

  beforeEach(async () => {
    cache = mtaio.createCache(await urlOf(), { operationTimeout: '30s' })
    onTestFinished(() => cache.close())
  })

  describe('an `await using` transaction block', () => {
    async function write(end?: 'commit' | 'rollback' | 'throw'): Promise<void> {
      await using txn = cache.transaction()
      await txn.set('k', 1)
      if (end === 'throw') throw new Error('failed')
      if (end) return txn[end]()
    }

    it('warns once without commit(), even after a callback transaction has committed', async () => {
      await cache.transaction((txn) => txn.set('other', 1))
      await write()
      await write()
      expectWarnings(/without commit\(\).*threw.*rollback\(\).*transaction\(callback\)/)
      expect(await cache.has('k')).toBe(false)
    })

    it('is silent if it only reads, rolls back, commits, or throws after an earlier block has committed', async () => {
      {
        await using txn = cache.transaction()
        await txn.get('k')
      }
      const failing = cache.transaction((txn) => txn.set('k', 1).then(() => Promise.reject(new Error('failed'))))
      await expect(failing).rejects.toThrow('failed')
      await write('rollback')
      await write('commit')
      await expect(write('throw')).rejects.toThrow('failed')
      expectWarnings()
    })
  })

  describe('a four-digit TTL', () => {
    it('warns once per option if it looks like milliseconds, and still warns separately about 60000', async () => {
      await cache.set('k', 1, 2500)
      await cache.set('k', 1, { ttl: 5000 })
      expect(await cache.ttl('k')).toBeGreaterThan(4000)
      await cache.getOrSet('k', () => 1, { ttl: 2000 })
      await cache.set('k', 1, 60_000)
      mtaio.createCache('memory:', { defaultTtl: 1000 })
      expectWarnings(/^ttl: 5000 seconds is .*'5000ms'.*'5000s'/, /^ttl: 60000 /, /^defaultTtl: 1000 /)
    })

    it("doesn't warn if it has a unit, is a whole number of minutes, or is part of a countdown", async () => {
      for (const ttl of ['5000s', '5000ms', 1800, 3000, 3600, 5001, 5000, 4999]) await cache.set('k', 1, ttl)
      expectWarnings()
    })

    it("doesn't warn if an adapter or cachePut computes it, but still warns about a user's TTL", async () => {
      const sessions = new mtaio.SessionStore(cache)
      const limits = new mtaio.RateLimitStore(cache, { prefix: 'rl:' })
      for (const seconds of [5, 5000, 3417]) {
        const ms = seconds * 1000
        const cookie = { originalMaxAge: ms, maxAge: ms, expires: new Date(Date.now() + ms) }
        await promisify(sessions.set.bind(sessions))('id', { cookie } as never)
        await new mtaio.KeyvStore(cache).set('k', 1, ms)
        await mtaio.cacheDriver(cache, { ttl: seconds }).setItem('k', '1', { ttl: seconds })
        limits.init({ windowMs: ms })
        await limits.increment('client')
        await new mtaio.NestThrottlerStorage(cache).increment('client', ms, 0, ms, `${seconds}`)
        await cache.getOrSet('user:7', () => 1, { ttl: `${seconds}s`, staleIfError: `${seconds}s`, force: true })
        await mtaio.cachePut(cache, { namespace, key: (id: string) => id, ttl: `${seconds}s`, tags: [] })(find)('7')
      }
      expectWarnings()
      await cache.getOrSet('other', () => 1, { ttl: 5000, staleIfError: 5000 })
      expectWarnings(/^ttl: 5000/, /^staleIfError: 5000/)
    })
  })

  it.each<[string, (cache: Cache) => unknown]>([
    ['set', (cache) => cache.set('k', 1, 60_000)],
    ['set with options', (cache) => cache.set('k', 1, { ttl: 5000 })],
    ['setMany', (cache) => cache.setMany({ k: 1 }, { ttl: 5000 })],
    ['add', (cache) => cache.add('k', 1, { ttl: 5000 })],
    ['increment', (cache) => cache.increment('k', 1, { ttl: 5000 })],
    ['getOrSet', (cache) => cache.getOrSet('k', () => 1, { ttl: 5000, staleIfError: '1m' })],
    ['getOrSetMany', (cache) => cache.getOrSetMany(['k'], () => ({ k: 1 }), { ttl: 5000 })],
    ['namespace', (cache) => cache.namespace('n', { defaultTtl: 5000 })],
    ['createCache', () => mtaio.createCache('memory:', { loading: { ttl: 5000 } })],
    ['withCache', (cache) => mtaio.withCache(cache, { namespace, staleIfError: 5000 })],
  ])('--trace-warnings shows the line that passed milliseconds to %s', async (_, call) => {
    let stack: string | undefined
    vi.mocked(process.emitWarning).mockImplementation(() => {
      stack = new Error().stack
    })
    const { stackTraceLimit } = Error
    onTestFinished(() => {
      Error.stackTraceLimit = stackTraceLimit
    })
    // This is the default in Node.js, plus the mock's two frames and the frame of `call`.
    Error.stackTraceLimit = 13
    const application = async () => void (await call(cache))
    await application()
    expect(stack).toContain('at application ')
    expect(Error.stackTraceLimit).toBe(13)
  })

  describe('clearing a namespace', () => {
    it("warns once if it's unused and named like a withCache prefix", async () => {
      await mtaio.withCache(cache, { namespace })(find)('7')
      await cache.namespace('user').clear()
      await cache.namespace('user').clear()
      expectWarnings(/namespace\('user'\).*invalidateAll\(fn\).*rename/)
      expect(await cache.has('user:7')).toBe(true)
    })

    it('is silent if the namespace is in use, or has another name or parent', async () => {
      const uses: Record<string, (users: Cache) => unknown> = {
        set: (users) => users.set('k', 1),
        get: (users) => users.get('k'),
        increment: (users) => users.increment('k'),
        transaction: (users) => users.transaction((txn) => txn.set('k', 1)),
        nested: (users) => users.namespace('admins').set('k', 1),
        memoized: (users) => void mtaio.withCache(users, { namespace })(find),
      }
      for (const [name, use] of Object.entries(uses)) {
        await mtaio.withCache(cache, { namespace: name })(find)('7')
        await use(cache.namespace(name))
        await cache.namespace(name).clear()
        await cache.namespace(name).clear()
        await cache.namespace('other').namespace(name).clear()
      }
      await cache.namespace('unrelated').clear()
      await cache.clear()
      expectWarnings()
    })

    it("doesn't warn when an adapter clears its own namespace", async () => {
      for (const name of ['session', 'keyv', 'unstorage', 'rate-limit']) {
        await mtaio.withCache(cache, { namespace: name })(find)('7')
      }
      const sessions = new mtaio.SessionStore(cache)
      await promisify(sessions.clear.bind(sessions))()
      await mtaio.aroundTransaction(cache, () => new mtaio.KeyvStore(cache).clear())
      await mtaio.cacheDriver(cache).clear()
      await new mtaio.RateLimitStore(cache, { prefix: '' }).resetAll()
      expectWarnings()
    })
  })
})

it('a synchronous transaction block warns without commit()', () => {
  {
    using txn = new mtaio.TTLCache().sync.transaction()
    txn.set('k', 1)
  }
  expectWarnings(/without commit\(\)/)
})

it.each([
  ['5000s', 5000],
  ['60000s', 60_000],
  ['2y', 63_072_000],
  [Infinity, Infinity],
])('cachePut applies a reader TTL of %s without warning about it or the stale window', async (ttl, seconds) => {
  const cache = new mtaio.TTLCache({ clock: new ManualClock() })
  mtaio.memoize(cache, find, { namespace, ttl, staleIfError: ttl })
  await mtaio.cachePut(cache, { namespace, key: (id: string) => id })(find)('7')
  expect(await cache.getEntry('user:7')).toMatchObject({ value: { id: '7' }, ttl: seconds })
  expectWarnings()
})

it('the warning about clear() is emitted for at most ten namespaces', async () => {
  const cache = new mtaio.TTLCache()
  const names = Array.from({ length: 30 }, (_, index) => `tenant${index}`)
  for (const name of names) mtaio.withCache(cache, { namespace: name })(find)
  for (const name of names) await cache.namespace(name).clear()
  expectWarnings(...Array(10).fill(/invalidateAll/))
})
