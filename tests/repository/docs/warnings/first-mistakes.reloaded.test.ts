/**
 * Checks that a new user's first attempts either work on every kind of cache, or fail with a message that shows the
 * fix.
 */
import { readFileSync } from 'node:fs'
import { type Cache, CacheConfigError, CacheError, type CacheKey, type CacheValue, TTLCache } from '@mtaio/core'
import * as decorators from '@mtaio/decorators'
import { createCache, DistributedCache } from '@mtaio/distributed'
import { transformSync } from 'esbuild'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { BACKENDS } from '#kit/clients/backends.js'

/** The `@example` blocks of a source file, which editors show. */
function examplesIn(path: string): string[] {
  const source = readFileSync(new URL(`../../../../packages/${path}`, import.meta.url), 'utf8')
  return [...source.matchAll(/@example\n((?: +\* .+\n)+)/g)].map(([, lines]) => lines!.replace(/^ +\* /gm, ''))
}

function run(example: string, names: object): Promise<unknown> {
  const { code } = transformSync(`async function example() {\n${example}}`, { loader: 'ts' })
  return new Function(...Object.keys(names), `${code}return example()`)(...Object.values(names))
}

function usersIn(cache: Cache) {
  class Users {
    async find(id: string) {
      return { id }
    }
  }
  const descriptor = Object.getOwnPropertyDescriptor(Users.prototype, 'find')!
  decorators.withCache(cache, { namespace: 'Users.find', keyThis: null })(Users.prototype, 'find', descriptor)
  Object.defineProperty(Users.prototype, 'find', descriptor)
  return new Users()
}

describe.each(BACKENDS)('in %s', (_, urlOf) => {
  async function open(options = {}) {
    const cache = createCache(await urlOf(), { operationTimeout: '30s', ...options })
    onTestFinished(() => cache.close())
    return cache
  }

  it('sliding: true is rejected with an example and the role of ttl', async () => {
    const cache = await open()
    const options = { ttl: '1h', sliding: true } as never
    const fix = /sliding must be a duration such as '20m'.*ttl.*maximum lifetime.*not true/
    await expect(cache.set('k', 1, options)).rejects.toThrow(fix)
    await expect(cache.getOrSet('k', () => 1, options)).rejects.toThrow(fix)
    expect(() => decorators.withCache(cache, options)).toThrow(fix)
  })

  it.each([-42, '-42', '-1s', ' -1.5 hours', -Infinity])('a TTL of %o is rejected as negative', async (given) => {
    const [cache, ttl] = [await open(), given as never]
    const message = /^ttl must be .* is negative$/
    await expect(cache.set('k', 1, ttl)).rejects.toThrow(message)
    await expect(cache.setMany({ k: 1 }, { ttl })).rejects.toThrow(message)
    await expect(cache.getOrSet('k', () => 1, { ttl })).rejects.toThrow(message)
    expect(() => decorators.withCache(cache, { ttl })).toThrow(message)
    await expect(open({ defaultTtl: ttl })).rejects.toThrow(/^defaultTtl must be .* is negative$/)
  })

  it('a function as the ttl of getOrSet is rejected with a pointer to setTtl', async () => {
    await expect((await open()).getOrSet('k', () => 1, { ttl: () => 5 } as never)).rejects.toThrow('context.setTtl')
  })

  it("getOrSetMany rejects a loader's plain array with an error that lists the valid result types", async () => {
    const loading = (await open()).getOrSetMany(['7'], () => [{ id: '7' }] as never)
    await expect(loading).rejects.toThrow(/batch loader's result must be a record, a Map/)
  })

  it('a load interrupted by close() rejects with advice to await in-flight calls first', async () => {
    const cache = await open()
    const load = vi.fn(() => new Promise(() => undefined))
    const failure = cache.getOrSet('k', load).catch((error) => error.message)
    await expect.poll(() => load, { timeout: 30_000 }).toHaveBeenCalled()
    await cache.close()
    expect(await failure).toContain('await in-flight calls before close()')
  })

  it('the TSDoc examples for memoize, withCache, cachePut, and cacheEvict work together', async () => {
    const cache = await open()
    const db = { findUser: vi.fn(async (id) => ({ id })), rename: async (id: number, name: string) => ({ id, name }) }
    const examples = ['reads/memoize.ts', 'reads/with-cache.ts', 'writes/put-and-evict.ts']
      .flatMap((file) => examplesIn(`decorators/src/${file}`))
      // These declare their own reader.
      .filter((example) => !example.includes('entryOf'))
    expect(examples).toHaveLength(5)
    const use = `await saveUser({ id: 7, name: 'Ada' })
      const saved = await findUser(7)
      await renameUser(7, 'Grace')
      return [saved, await findUser(7)]\n`
    const found = await run(examples.join('') + use, { ...decorators, cache, db, users: usersIn(cache) })
    expect(found).toEqual([{ id: 7, name: 'Ada' }, { id: 7 }])
    expect(db.findUser).toHaveBeenCalledTimes(2)
  })

  it.each<[string, () => any]>([
    ['a promise', () => Promise.resolve({ id: 7 })],
    ['a promise', () => Promise.reject(new Error('never awaited'))],
    ['{"id":7}', () => ({ id: 7 })],
    ['[7]', () => [7]],
    ["'Ada'", () => 'Ada'],
    ['0', () => 0],
    ['undefined', () => undefined],
  ])('passing %s as the loader is rejected with a message that asks for a function', async (shown, find) => {
    const cache = await open()
    const message = `load must be a function such as () => find(id), not ${shown}`
    await expect(cache.getOrSet('k', find())).rejects.toThrow(message)
    await expect(cache.getOrSet('k', find(), { ttl: 60 })).rejects.toThrow(message)
    await expect(cache.getOrSetMany(['k'], find())).rejects.toThrow(message)
    if (cache instanceof TTLCache) expect(() => cache.sync.getOrSet('k', find())).toThrow(message)
  })

  it("getOrSet uses the constructor's loader if given only options, but rejects a promise", async () => {
    const cache = await open({ load: () => 'loaded' })
    await expect(cache.getOrSet('k', Promise.resolve(1) as never)).rejects.toThrow('load must be a function')
    await expect(cache.getOrSet('k', { tll: 60 } as never)).rejects.toThrow("did you mean 'ttl'?")
    expect(await cache.getOrSet('a', { ttl: 60 })).toBe('loaded')
    expect(await cache.getOrSet('b', undefined as never, { ttl: 60 })).toBe('loaded')
  })

  it("the TSDoc example for the 'error' event logs the error code", async () => {
    const cache = await open()
    const example = examplesIn('core/src/api/events.ts').find((code) => code.includes("on('error'"))
    const warn = vi.fn()
    await run(example!, { cache, CacheError, console: { warn } })
    const codes: string[] = []
    cache.on('error', (error) => error instanceof CacheError && codes.push(error.code))
    cache.on('set', () => cache.get(''))
    await cache.set('k', 1)
    await expect.poll(() => codes).toEqual(['INVALID_KEY'])
    expect(warn).toHaveBeenCalledWith('INVALID_KEY', expect.any(CacheError))
  })
})

it.each([
  ['ttl', 'defaultTtl'],
  ['nearcache', 'nearCache'],
])('the unknown cache option %s is rejected with a suggestion to use %s', (name, meant) => {
  const error = (what: string) => new CacheConfigError(`${what} has no option '${name}': did you mean '${meant}'?`)
  expect(() => createCache('memory:', { [name]: 1 })).toThrow(error('createCache'))
  expect(() => new DistributedCache({ nodes: '127.0.0.1:1', [name]: 1 })).toThrow(error('DistributedCache'))
})

it('the unknown cache option timeout is rejected with both meanings, one of which limits loads', async () => {
  const advice = "did you mean 'operationTimeout'? Otherwise, write { loading: { timeout: … } }"
  expect(() => createCache('memory:', { timeout: 1 } as never)).toThrow(advice)
  expect(() => new DistributedCache({ nodes: '127.0.0.1:1', timeout: 1 } as never)).toThrow(advice)
  const cache = createCache('memory:', { loading: { timeout: '1ms' } })
  await expect(cache.getOrSet('k', () => new Promise<number>(() => {}))).rejects.toThrow('took over')
})

it('a conflict in a manual transaction names the form that can retry', async () => {
  const cache = new TTLCache<number>()
  const manual = await cache.transaction()
  await manual.set('n', ((await manual.get('n')) ?? 0) + 1)
  await cache.set('n', 10)
  await expect(manual.commit()).rejects.toThrow('cache.transaction(callback, { retries })')

  await cache.transaction(
    async (transaction) => {
      const count = await transaction.get('n')
      if (count === 10) await cache.set('n', 20)
      await transaction.set('n', count! + 1)
    },
    { retries: 1 },
  )
  expect(await cache.get('n')).toBe(21)
})

it.each([{ defaultTtl: 60 }, { url: 'redis://:secret@127.0.0.1:1' }, {}])(
  'createCache(%j) throws an error saying that the address comes first',
  (options) => {
    expect(() => createCache(options as never)).toThrow(
      /^(?!.*secret)createCache takes an address first.*options second/,
    )
  },
)

it.each([
  ['TTLCache', (options: object) => new TTLCache(options), "...memoryLimit('64mb')"],
  ['createCache', (options: object) => createCache('memory:', options), "maxBytes: '64mb'"],
  ['DistributedCache', (options: object) => new DistributedCache({ nodes: '127.0.0.1:1', ...options }), 'maxmemory'],
])('%s rejects a misplaced memoryLimit or loading option, and shows the correct form', (_, open, limit) => {
  expect(() => open({ memoryLimit: '64mb' })).toThrow(limit)
  for (const name of ['staleWhileRevalidate', 'staleIfError', 'jitter']) {
    expect(() => open({ [name]: 0.5 })).toThrow(`write { loading: { ${name}: … } }`)
    expect(() => open({ loading: { [name]: 0.5 } })).not.toThrow()
  }
})

it('the CacheKey and CacheValue types accept a string key and null, but not undefined', async () => {
  const cache = new TTLCache<CacheValue>()
  const key: CacheKey = 'k'
  await cache.set(key, null)
  // @ts-expect-error A cache cannot hold undefined.
  await expect(cache.set(key, undefined)).rejects.toThrow('use null')
})

it('DistributedCache rejects maxSize by listing the valid options, not suggesting maxBatchSize', () => {
  expect(() => new DistributedCache({ nodes: '127.0.0.1:1', maxSize: 1 } as never)).toThrow('the options are')
})

it('a timeout that looks like milliseconds causes one warning for each option', async () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => emitWarning.mockRestore())
  for (const operationTimeout of [2, 30, 60, 120, '500ms', '500s', 3600]) createCache('memory:', { operationTimeout })
  const cache = createCache('memory:', { defaultTtl: 500 })
  expect(emitWarning).not.toHaveBeenCalled()
  for (const operationTimeout of [500, 250]) createCache('memory:', { operationTimeout })
  await cache.getOrSet('k', () => 1, { timeout: '300', softTimeout: 100 })
  expect(emitWarning.mock.calls.map(([text]) => text)).toEqual([
    "operationTimeout: 500 seconds is 8.3 minutes. For milliseconds write '500ms'.",
    expect.stringMatching(/^timeout: 300 seconds/),
    expect.stringMatching(/^softTimeout: 100 seconds/),
  ])
})

it.each([{ maxSize: '64mb' }, { maxSize: '64M' }, { maxSize: '1 GiB' }, { maxBytes: '64mb' }])(
  'TTLCache rejects %j with a pointer to memoryLimit',
  (options) => expect(() => new TTLCache(options as never)).toThrow("...memoryLimit('64mb')"),
)

it.each([
  ['withCache', decorators.withCache],
  ['cachePut', decorators.cachePut],
  ['cacheEvict', decorators.cacheEvict],
])('%s(cache, fn) is rejected with the correct form', (name, decorate) => {
  const wrap = decorate as (...args: unknown[]) => unknown
  expect(() => wrap(new TTLCache(), async () => 1)).toThrow(
    `${name}(cache${name === 'withCache' ? '' : ', { namespace, key }'})(fn)`,
  )
})

it("a `__proto__` property is rejected with a remedy, unless the codec is 'json'", async () => {
  const [, urlOf] = BACKENDS.at(-1)!
  const input = JSON.parse('{"__proto__":{"isAdmin":true}}')
  const [plain, json] = [{}, { codec: 'json' } as const].map(async (options) => {
    const cache = createCache(await urlOf(), { operationTimeout: '30s', ...options })
    onTestFinished(() => cache.close())
    await cache.set('k', input)
    return cache.get('k')
  })
  await expect(plain).rejects.toThrow(/__proto__.*as a JSON string/)
  expect(JSON.stringify(await json)).toBe(JSON.stringify(input))
})

it('cacheEvict with empty options throws an error that suggests both namespace and key', () => {
  expect(() => decorators.cacheEvict(new TTLCache(), {})).toThrow("{ namespace: 'findUser', key: (id) => id }")
})

it.each(['readQuorum', 'writeQuorum'])('%s: 3 with one server is rejected with the reason for the limit', (name) => {
  expect(() => new DistributedCache({ nodes: '127.0.0.1:1', [name]: 3 })).toThrow(
    /at most 1, the number of servers that hold each key, not 3: .*replicationFactor/,
  )
})

it('an instance of an unregistered class is rejected with a pointer to the classes option', async () => {
  class User {}
  const storing = createCache('memory:', { classes: {} }).set('k', new User())
  await expect(storing).rejects.toThrow(/only the fields.*`classes: \{ User \}`/)
})
