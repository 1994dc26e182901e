/** If a shared load's result can't be copied, each caller runs its own load, so that none sees another's changes. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Cache, TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { type CreateCacheOptions, createCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { onOneServer } from '#kit/simulated/one-server.js'

const VISITORS = 20

/** An ORM's entity, which the cache doesn't know. */
class Post {
  seenBy: number[] = []
}

/** Its first call lasts until every visitor's cache read has ended, so that they all share that load. */
function loaderOf<R>(cache: Cache, create: () => R) {
  return vi.fn(async () => {
    await cache.has('unrelated')
    await sleep(10)
    return create()
  })
}

/** Returns how many visitors each one sees in its result, after all of them have signed theirs. */
async function visit(get: (visitor: number) => Promise<any>): Promise<Set<number>> {
  const results = await Promise.all(Array.from({ length: VISITORS }, (_, visitor) => get(visitor)))
  for (const [visitor, result] of results.entries()) result.seenBy.push(visitor)
  return new Set(results.map(({ seenBy }) => seenBy.length))
}

/** Everything that a program could observe about a value's properties. */
function describeAll(value: any): unknown {
  if (Object(value) !== value) return value
  if (value instanceof Map || value instanceof Set) return [...value].map(describeAll)
  const properties = Reflect.ownKeys(value).map((name) => {
    const { value: child, ...attributes } = Object.getOwnPropertyDescriptor(value, name)!
    return [name, attributes, describeAll(child)]
  })
  return { properties, isExtensible: Object.isExtensible(value) }
}

/** Collects the warnings about repeated loads until the test ends. */
function recordWarnings(): () => string[] {
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  onTestFinished(() => spy.mockRestore())
  return () => spy.mock.calls.map((call) => JSON.stringify(call)).filter((text) => text.includes('MTAIO_REPEATED_LOAD'))
}

const hide = <O extends object>(target: O, name: PropertyKey, value: unknown): O =>
  Object.defineProperty(target, name, { value })

const MISSING = Object.freeze({ notFound: true, tried: Object.freeze(['id']) })

const ONLY_ITSELF = new Set([1])
const EVERYONE = new Set([VISITORS])

describe.each(BACKENDS.filter((backend) => backend !== 'two Redis servers'))('on %s', (backend) => {
  async function open(options?: CreateCacheOptions): Promise<Cache> {
    const cache = (await startBackend(backend, options))()
    cache.on('error', () => {})
    await cache.start()
    return cache
  }

  it.each([{}, { nearCache: true }, { loading: { singleFlight: 'cluster', timeout: '1m' } } as const])(
    'each caller of getOrSet loads once with %j',
    async (options) => {
      const cache = await open(options)
      for (const create of [() => new Post(), () => Object.assign(() => {}, { seenBy: [] })]) {
        const load = loaderOf<object>(cache, create)
        expect(await visit(() => cache.getOrSet('post', load))).toEqual(ONLY_ITSELF)
        expect(load).toHaveBeenCalledTimes(VISITORS)
      }
    },
  )

  it.each([{}, { unless: () => true }])('each caller of a memoized function runs it once: %#', async (options) => {
    const cache = await open()
    const findPost = loaderOf(cache, () => new Post())
    const find = memoize(cache, (_id: number) => findPost(), { namespace: 'find', ...options })
    expect(await visit(() => find(7))).toEqual(ONLY_ITSELF)
    expect(findPost).toHaveBeenCalledTimes(VISITORS)
  })

  it.each<[string, () => object]>([
    ['is frozen', () => Object.freeze({ seenBy: [] })],
    ['has frozen parts', () => ({ seenBy: [], rows: Object.freeze([Object.freeze({ id: 1 }), Object.seal({})]) })],
    ['has a frozen part that can change', () => ({ seenBy: [], row: Object.freeze({ at: new Date(0) }) })],
    ['has a hidden request ID', () => hide({ seenBy: [] }, '_request_id', 'r1')],
    ['has a hidden object', () => hide({ seenBy: [] }, Symbol.for('meta'), hide({ tries: [1] }, 'id', 2))],
    ['has such parts in a Map', () => ({ seenBy: [], map: new Map([[Object.freeze({}), hide([1], 'total', 9)]]) })],
  ])('callers share one load, and get equal copies, of an unstored result that %s', async (_, create) => {
    const cache = await open()
    const warnings = recordWarnings()
    for (const [at, options] of [{ unless: () => true }, { ttl: () => 0 }].entries()) {
      const load = loaderOf(cache, create)
      const find = memoize(cache, () => load(), { namespace: `find${at}`, ...options })
      // The loading caller changes its result before the others get theirs.
      const check = async () => {
        const result: any = await find()
        expect(describeAll(result)).toEqual(describeAll(create()))
        result.seenBy.push('me')
        result[Symbol.for('meta')]?.tries.push(2)
      }
      await Promise.all(Array.from({ length: VISITORS }, check))
      expect(load).toHaveBeenCalledOnce()
    }
    expect(warnings()).toEqual([])
  })

  it.each([{}, { nearCache: true }, { loading: { singleFlight: 'cluster' } } as const])(
    'callers share one load of an unstored marker that is deeply frozen, and get that very object, with %j',
    async (options) => {
      const cache = await open(options)
      const unless = (result: unknown) => result === MISSING
      const paths: ((load: () => Promise<unknown>) => () => Promise<unknown>)[] = [
        (load) => memoize(cache, () => load(), { namespace: 'unless', unless }),
        (load) => memoize(cache, () => load(), { namespace: 'ttl', ttl: () => 0 }),
        (load) => () => cache.getOrSet('noStore', ({ noStore }) => noStore() ?? load()),
        (load) => () =>
          cache
            .getOrSetMany(['many'], async (_keys, batch) => batch.of('many').noStore() ?? { many: await load() })
            .then((found) => found.get('many')),
      ]
      for (const path of paths) {
        const load = loaderOf(cache, () => MISSING)
        const find = path(load)
        expect((await Promise.all([find(), find(), find()])).map(unless)).toEqual([true, true, true])
        expect(load).toHaveBeenCalledOnce()
      }
    },
  )

  it('the copies of an unstored result have the very markers that it contains', async () => {
    const cache = await open()
    const create = () => ({ seenBy: [], rows: [MISSING], byId: new Map([[7, MISSING]]), all: new Set([MISSING]) })
    const load = loaderOf(cache, create)
    const find = memoize(cache, () => load(), { namespace: 'parts', unless: () => true })
    const findAndCheck = async () => {
      const result = await find()
      expect([result.rows[0] === MISSING, result.byId.get(7) === MISSING, result.all.has(MISSING)]).not.toContain(false)
      return result
    }
    expect(await visit(findAndCheck)).toEqual(ONLY_ITSELF)
  })

  it("callers don't share a frozen result whose Date or Map they could change", async () => {
    const cache = await open()
    for (const [at, part] of [new Date(0), Object.freeze(new Map())].entries()) {
      const load = loaderOf(cache, () => Object.freeze({ part }))
      const find = memoize(cache, () => load(), { namespace: `changeable${at}`, unless: () => true })
      expect(new Set((await Promise.all([find(), find(), find()])).map((result) => result.part)).size).toBe(3)
    }
  })

  it('each caller of getOrSetMany loads its keys in one batch', async () => {
    const cache = await open()
    const loadMany = loaderOf(cache, () => ({ a: new Post(), b: new Post(), c: new Post() }))
    const getB = async () => (await cache.getOrSetMany(['a', 'b', 'c'], loadMany)).get('b')
    expect(await visit(getB)).toEqual(ONLY_ITSELF)
    expect(loadMany).toHaveBeenCalledTimes(VISITORS)
  })

  it("callers whose keys were batched together don't share the parts that their results have in common", async () => {
    const loadMany = async (keys: readonly string[]) => {
      const seenBy: number[] = []
      return keys.map((key) => [key, Object.assign(new Post(), { seenBy })] as const)
    }
    const cache = await open({ loadMany })
    expect(await visit((visitor) => cache.getOrSet(`${visitor}`))).toEqual(ONLY_ITSELF)
  })

  it('callers share one load and its result with copyOnRead: false', async () => {
    const cache = await open({ copyOnRead: false })
    const load = loaderOf(cache, () => new Post())
    expect(await visit(() => cache.getOrSet('post', load))).toEqual(EVERYONE)
    expect(load).toHaveBeenCalledOnce()
  })

  it('callers share one load of a registered class', async () => {
    const cache = await open({ classes: { Post } })
    const load = loaderOf(cache, () => new Post())
    expect(await visit(() => cache.getOrSet('post', load))).toEqual(ONLY_ITSELF)
    expect(load).toHaveBeenCalledOnce()
  })

  it("callers load instead of taking a stale value, because the shared load didn't fail", async () => {
    const cache = (await open()).namespace('posts', { originals: true })
    const options = { staleIfError: '1h' }
    await cache.getOrSet('post', () => ({ seenBy: ['stale'] }), options)
    await cache.expire('post')
    const load = loaderOf(cache, () => new Post())
    expect(await visit(() => cache.getOrSet('post', load, options))).toEqual(ONLY_ITSELF)
  })
})

it('callers share one load and its result in a TTLCache', async () => {
  const cache = new TTLCache()
  const load = loaderOf(cache, () => new Post())
  expect(await visit(() => cache.getOrSet('post', load))).toEqual(EVERYONE)
  expect(load).toHaveBeenCalledOnce()
})

it('under steady traffic, each call loads once, and waits for at most two loads', () =>
  onOneServer({}, async ({ cache, sleep, testbed }) => {
    const load = vi.fn(() => sleep(200).then(() => new Post()))
    const call = async (_: unknown, index: number) => {
      await sleep(7 * index)
      const startedAt = testbed.time.now
      return { post: await cache.getOrSet('post', load), waited: testbed.time.now - startedAt }
    }
    const calls = await Promise.all(Array.from({ length: 300 }, call))
    expect(new Set(calls.map(({ post }) => post)).size).toBe(300)
    expect(load).toHaveBeenCalledTimes(300)
    expect(Math.max(...calls.map(({ waited }) => waited))).toBeLessThan(450)
  }))

describe.each([
  ['in memory', 'memory'],
  ['in SQLite', 'sqlite'],
])('the warning about repeated loads %s', (_, name) => {
  async function open(options?: CreateCacheOptions) {
    const cache = createCache(name === 'memory' ? undefined : `file:${tempPath()}`, options)
    onTestFinished(() => cache.close())
    const errors: unknown[] = []
    cache.on('error', (error) => void errors.push(error))
    return { cache, errors, warnings: recordWarnings() }
  }

  it("appears once per function, only if callers overlap, and doesn't show arguments", async () => {
    const { cache, errors, warnings } = await open()
    const load = loaderOf(cache, () => new Post())
    const find = memoize(cache, (_token: string) => load(), { namespace: `${name}Find`, unless: () => true })
    await find('secret')
    expect(warnings()).toEqual([])
    for (const token of ['secret a', 'secret b']) await visit(() => find(token))
    expect(warnings()).toEqual([expect.stringMatching(new RegExp(`${name}Find.*Post.*copyOnRead`))])
    expect([warnings()[0]!.includes('secret'), errors]).toEqual([false, []])
  })

  it("doesn't show a key from an originals namespace", async () => {
    const { cache, warnings } = await open()
    const load = loaderOf(cache, () => Object.defineProperty({ seenBy: [] }, name, { get: () => 1 }))
    const tokens = cache.namespace('tokens', { originals: true })
    await visit(() => tokens.getOrSet('secret', ({ noStore }) => noStore() ?? load()))
    expect(warnings()).toEqual([expect.not.stringContaining('secret')])
  })

  it.each([{}, { classes: { Other: class {} } }])('is left out if an event reports the value: %j', async (options) => {
    const { cache, errors, warnings } = await open(options)
    const load = loaderOf(cache, () => new Post())
    const unless = () => 'classes' in options
    const find = memoize(cache, () => load(), { namespace: `${name}Reported`, unless })
    await visit(() => find())
    expect([errors.length > 0, warnings()]).toEqual([true, []])
  })
})
