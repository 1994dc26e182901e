import { getEventListeners } from 'node:events'
import { PassThrough, Readable } from 'node:stream'
import { dump, restore, TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { CacheConfigError, CacheKeyError, CacheValueError } from '@mtaio/exceptions'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import { cachePut, withCache } from '../index.js'

let clock: ManualClock
let cache: TTLCache<unknown>
let calls: unknown[][]

beforeEach(() => {
  clock = new ManualClock()
  cache = new TTLCache<unknown>({ clock })
  calls = []
})

const keys = () => [...cache.sync.keys()]

async function find(...args: unknown[]): Promise<unknown> {
  calls.push(args)
  return `${args.join('+')} #${calls.length}`
}

/** Creates one promise per `run` call, for the test to settle. */
function gates<T>() {
  const opened: ReturnType<typeof withResolvers<T>>[] = []
  const gate = (index: number) => (opened[index] ??= withResolvers<T>())
  return {
    run: () => gate(calls.push([]) - 1).promise,
    resolve: (index: number, value: T) => gate(index).resolve(value),
    reject: (index: number, error: unknown) => gate(index).reject(error),
  }
}

function withResolvers<T>() {
  let resolve!: (value: T) => void
  let reject!: (error: unknown) => void
  const promise = new Promise<T>((...settle) => {
    ;[resolve, reject] = settle
  })
  // The test may reject this promise before the function that returns it has run.
  promise.catch(() => undefined)
  return { promise, resolve, reject }
}

/** Lets all pending microtasks run. */
const settle = () => new Promise((resolve) => setImmediate(resolve))

describe('a wrapped function', () => {
  it('runs once for equal arguments, and again for others', async () => {
    const cached = withCache(cache)(find)
    expect(await cached('a', { x: 1, y: 2 })).toBe('a+[object Object] #1')
    expect(await cached('a', { x: 1, y: 2 })).toBe('a+[object Object] #1')
    expect(await cached('a')).toBe('a #2')
    expect(calls).toHaveLength(2)
  })

  it('keeps name, length, `this` and the original', async () => {
    async function sum(this: { base: number }, a: number, _b: number) {
      return this.base + a
    }
    const cached = withCache(cache, { keyThis: null })(sum)
    expect([cached.name, cached.length, cached.original]).toEqual(['sum', 2, sum])
    expect(await cached.call({ base: 10 }, 1, 2)).toBe(11)
  })

  it('preserves own properties, including symbols and non-enumerable getters', async () => {
    const symbol = Symbol('s')
    const carried = Object.assign(async (id: string) => id, { role: 'admin', [symbol]: 1 })
    Object.defineProperty(carried, 'hidden', { get: () => 'h', enumerable: false })
    const cached = withCache(cache)(carried)
    expect([cached.role, cached[symbol], Reflect.get(cached, 'hidden')]).toEqual(['admin', 1, 'h'])
    expect(Object.keys(cached)).toEqual(['role'])
    expect(cached.constructor.name).toBe('AsyncFunction')
  })

  it('can be wrapped again, with a separate key, keyOf, and original for each wrapper', async () => {
    const inner = withCache(cache, { namespace: 'inner' })(find)
    const outer = withCache(cache, { namespace: 'outer' })(inner)
    await outer('a')
    expect(keys().sort()).toEqual(['inner:a', 'outer:a'])
    expect([inner.keyOf('a'), outer.keyOf('a'), outer.original]).toEqual(['inner:a', 'outer:a', inner])
  })

  it('returns a promise for a synchronous function, and rejects if that function throws', async () => {
    const double = withCache(cache)(function double(x: number) {
      calls.push([x])
      if (x < 0) throw new RangeError('no')
      return x * 2
    })
    expect([await double(2), await double(2)]).toEqual([4, 4])
    expect(calls).toHaveLength(1)
    await expect(double(-1)).rejects.toThrow(RangeError)
  })

  it.each([null, 0, '', false, Number.NaN])('caches the result %s', async (result) => {
    const cached = withCache(cache)(async () => {
      calls.push([])
      return result
    })
    expect([await cached(), await cached()]).toEqual([result, result])
    expect(calls).toHaveLength(1)
  })

  it('returns undefined without caching it', async () => {
    const cached = withCache(cache)(async () => void calls.push([]))
    expect([await cached(), await cached()]).toEqual([undefined, undefined])
    expect(calls).toHaveLength(2)
    expect(keys()).toEqual([])
  })

  it('propagates errors without caching them', async () => {
    const failure = new Error('no')
    const cached = withCache(cache)(async () => {
      calls.push([])
      throw failure
    })
    await expect(cached()).rejects.toBe(failure)
    await expect(cached()).rejects.toBe(failure)
    expect(calls).toHaveLength(2)
  })

  it('coalesces concurrent calls, which share one result or error', async () => {
    const { run, resolve, reject } = gates<string>()
    const cached = withCache(cache)((_id: string) => run())
    const first = [cached('a'), cached('a')]
    resolve(0, 'value')
    expect(await Promise.all(first)).toEqual(['value', 'value'])
    const second = Promise.allSettled([cached('b'), cached('b')])
    reject(1, 'no')
    expect(await second).toEqual([
      { status: 'rejected', reason: 'no' },
      { status: 'rejected', reason: 'no' },
    ])
    expect(calls).toHaveLength(2)
  })

  it("doesn't cache the result of a call that was in flight during invalidate", async () => {
    const { run, resolve } = gates<string>()
    const cached = withCache(cache)(() => run())
    const before = cached()
    await settle()
    await cached.invalidate()
    const after = cached()
    resolve(1, 'new')
    resolve(0, 'old')
    expect([await before, await after, await cached()]).toEqual(['old', 'new', 'new'])
    expect(calls).toHaveLength(2)
  })

  it('rejects generators and single-use results, such as iterators and streams', async () => {
    expect(() => withCache(cache)(async function* pages() {})).toThrow(/pages\(\) is a generator.*return an array/)
    expect(() => withCache(cache)(function* pages() {})).toThrow(CacheConfigError)
    const response = () => new Response('text')
    for (const result of [[1].values(), response(), response().body, Readable.from(['a']), (async function* () {})()]) {
      await expect(withCache(cache)(async () => result)()).rejects.toThrow(CacheValueError)
    }
    for (const result of [[1], new Map(), 'text', { next: 'cursor' }, { next: () => 1 }]) {
      expect(await withCache(cache)(async () => result)()).toBe(result)
    }
  })

  const iterable = (members: object) => ({ ...members, async *[Symbol.asyncIterator]() {} })

  it('rejects a stream that follows an unfinished runner', async () => {
    const result = { runner: iterable({ abort() {}, ended: false }), body: Readable.from(['a']) }
    await expect(withCache(cache)(async () => result)()).rejects.toThrow(CacheValueError)
  })

  it.each([
    ['an SDK stream', 3, 1, async () => iterable({ toReadableStream() {} })],
    ['an abortable stream', 3, 1, async () => iterable({ abort() {} })],
    ['an SDK stream in an object', 3, 1, async () => ({ data: iterable({ toReadableStream() {} }) })],
    ['an unfinished runner', 3, 1, async () => iterable({ toReadableStream() {}, ended: false })],
    ['a finished runner', 1, 0, async () => iterable({ toReadableStream() {}, ended: true })],
    ['a replayable iterable', 1, 0, async () => iterable({})],
  ])('that returns %s gives three callers %i of them, with %i warnings', async (_, count, warnings, open) => {
    using warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
    const cached = withCache(cache)(open as () => Promise<object>)
    expect(new Set([...(await Promise.all([cached(), cached()])), await cached()]).size).toBe(count)
    expect(warned).toHaveBeenCalledTimes(warnings)
  })

  it('gives each concurrent caller its own iterator if `unless` excludes it, even with thousands of keys', async () => {
    const cached = withCache(cache, { unless: () => true })(async (id: number) => [id].values())
    const ids = Array.from({ length: 2200 }, (_, index) => index >> 1)
    expect((await Promise.all(ids.map(cached))).flatMap((items) => [...items])).toEqual(ids)
  })

  it('is named after its namespace in errors if it has no name', async () => {
    const cached = withCache(cache, { namespace: 'findUser', key: () => undefined })(async () => 1)
    await expect(cached()).rejects.toThrow("`key` of the 'findUser' function returned undefined")
  })

  it.each([
    ['an instance', new WeakMap()],
    ['a function', () => {}],
  ])("doesn't cache uncommitted rows after following the advice for a session that's %s", async (_, session) => {
    const read = vi.fn(async (_id: number, session?: object) => (session ? 'uncommitted' : 'committed'))
    await expect(withCache(cache)(read)(7, session)).rejects.toThrow('`when: (id, session) => !session`')
    const cached = withCache(cache, { when: (_id, session) => !session })(read)
    expect([await cached(7, session), await cached(7), await cached(7)]).toEqual([
      'uncommitted',
      'committed',
      'committed',
    ])
    expect(read).toHaveBeenCalledTimes(2)
  })

  it("rejects a result that contains a stream, unless it's consumed or belongs to a connection", async () => {
    class StreamableFile {
      readonly stream = Readable.from(['a'])
      getStream = () => this.stream
    }
    const web = () => new Response('text').body
    for (const result of [
      { Body: Readable.from(['a']) },
      { Body: new PassThrough() },
      { body: web() },
      new StreamableFile(),
    ]) {
      await expect(withCache(cache)(async () => result)()).rejects.toThrow(CacheValueError)
    }
    const read = Readable.from(['a'])
    await read.toArray()
    class Client {
      readonly socket = new PassThrough()
    }
    for (const result of [{ read, text: 'a' }, read, { data: 1, response: new Response('1') }, new Client()]) {
      expect(await withCache(cache)(async () => result)()).toBe(result)
    }
  })

  it('stores results in the cache namespace that it was given', async () => {
    const view = cache.namespace('users')
    const cached = withCache(view)(find)
    await cached('a')
    expect([await cache.has(cached.keyOf('a')), await view.has(cached.keyOf('a'))]).toEqual([false, true])
  })

  it("needs only the cache's getOrSet method, even with ttl and tags callbacks", async () => {
    const context = { setTags() {}, setTtl() {}, noStore() {} }
    const down = { getOrSet: (_key: string, load: (given: object) => unknown) => load(context) }
    const options = { namespace: 'echo', ttl: () => 5, tags: () => ['t'] }
    const cached = withCache(
      asShared(new TTLCache<string | undefined>(), down),
      options,
    )(async function echo(id?: string) {
      return id
    })
    expect([await cached('a'), await cached()]).toEqual(['a', undefined])
  })
})

describe('withCache keys', () => {
  it("consist of the function's name and arguments", async () => {
    const cached = withCache(cache)(find)
    expect(cached.keyOf('7')).toBe('find:7')
    expect(cached.keyOf(7)).toBe('find:7')
    expect(cached.keyOf('7', { deep: true })).toBe('find:({}"7",{"deep"="true"})')
    await cached('7')
    expect(keys()).toEqual(['find:7'])
  })

  it("omit extra arguments that the function doesn't declare", async () => {
    const byId = withCache(cache)(async (id: string) => id.toUpperCase())
    const none = withCache(cache)(async () => 1)
    expect(await Promise.all(['a', 'b'].map(byId))).toEqual(['A', 'B'])
    expect(byId.keyOf('a')).toBe(Reflect.apply(byId.keyOf, byId, ['a', 1, ['a', 'b']]))
    expect(none.keyOf()).toBe(Reflect.apply(none.keyOf, none, [() => 1]))
    const twice = withCache(cache)(byId)
    expect(twice.keyOf('a')).toBe(Reflect.apply(twice.keyOf, twice, ['a', 1, ['a', 'b']]))
  })

  it('are the same for an argument that is undefined and one that is left out', async () => {
    const page = withCache(cache)(async (id: string, size = 20, _signal?: AbortSignal) => `${id} ${size}`)
    expect(await page('a', undefined)).toBe('a 20')
    await page.invalidate('a')
    expect(cache.size).toBe(0)
    expect(page.keyOf('a', undefined, new AbortController().signal)).toBe(page.keyOf('a'))
  })

  it('include arguments read through default parameters, rest parameters, or `arguments`', () => {
    const functions: ((...args: never[]) => unknown)[] = [
      async (_id: string, page = 1) => page,
      async (...rest: unknown[]) => rest,
      async ({ id = 1 }: { id?: number }, _page = ')') => id,
      async function all() {
        // biome-ignore lint/complexity/noArguments: that it is seen
        return arguments[1]
      },
      async function bound(_id: string, page = 1) {
        return page
      }.bind(undefined),
    ]
    for (const [index, fn] of functions.entries()) {
      const { keyOf } = withCache(cache, { namespace: 'n', keyThis: null })(fn as (...args: unknown[]) => unknown)
      expect(keyOf({}, 1), `function ${index}`).not.toBe(keyOf({}, 2))
    }
  })

  it('include undeclared arguments after an object pattern with a default, so tenants stay apart', async () => {
    let tenant = ''
    const load: (query: { page?: number }, tenant: string) => Promise<string> = async ({ page = 1 }) =>
      `${tenant} ${page}`
    const list = withCache(cache)(load)
    for (tenant of ['acme', 'globex']) expect(await list({}, tenant)).toBe(`${tenant} 1`)
  })

  it("encode the `key` callback's result as if it were the only argument", async () => {
    const options = { namespace: 'user', key: (user: { id: unknown }) => user.id }
    const cached = withCache(cache, options)(async (user: { id: unknown; old?: unknown }) => user)
    const byId = withCache(cache, { namespace: 'user', keyThis: null })(async (id: unknown) => id)
    expect(cached.keyOf({ id: 'a b', old: () => 1 })).toBe('user:a b')
    for (const id of ['7', 7, 7n, '', '(7)', '#7', ['7'], { id: 7 }, '\ud800', 'x'.repeat(600)]) {
      expect(cached.keyOf({ id })).toBe(byId.keyOf(id))
    }
    await expect(cached({ id: undefined })).rejects.toThrow(/`key` .* returned undefined/)
    await expect(cached({ id: Promise.reject(new Error('mine')) })).rejects.toThrow(CacheKeyError)
  })

  it("can't include a function argument, so the call rejects without running", async () => {
    await expect(withCache(cache)(find)(() => 1)).rejects.toThrow(CacheKeyError)
    expect(calls).toEqual([])
  })

  it("don't collide between anonymous or same-named functions", async () => {
    const [one, two] = [1, 2].map((result) => withCache(cache)(async (_id: string) => result))
    const [three, four] = [3, 4].map((result) =>
      withCache(cache)(async function load(_id: string) {
        return result
      }),
    )
    for (let time = 0; time < 2; time++) {
      expect(await Promise.all([one, two, three, four].map((fn) => fn!('a')))).toEqual([1, 2, 3, 4])
    }
    expect(three!.keyOf('a')).toBe('load:a')
  })

  it("don't collide when a function's name contains the ':' separator", async () => {
    const routes = { users: async (id: string) => `user ${id}`, 'users:list': async (page: string) => `page ${page}` }
    const [users, list] = [withCache(cache)(routes.users), withCache(cache)(routes['users:list'])]
    expect([await users('list:1'), await list('1')]).toEqual(['user list:1', 'page 1'])
  })

  it("don't collide between same-named functions on two handles of one namespace", async () => {
    const [one, two] = [1, 2].map((result) =>
      withCache(cache.namespace('users'))(async function load(_id: string) {
        return result
      }),
    )
    expect([await one!('a'), await two!('a')]).toEqual([1, 2])
  })

  it("for a class instance aren't affected by a same-named class passed to another function", () => {
    const [Query, OtherQuery] = ['page', 'limit'].map((name) => new Function(`return class Query { ${name} = 1 }`)())
    expect(withCache(cache)(async function other(_query: object) {}).keyOf(new OtherQuery())).toBe(
      'other:({}{"limit"="1"})',
    )
    expect(withCache(cache)(find).keyOf(new Query())).toBe('find:({}{"page"="1"})')
  })

  it('of same-named functions are stable across dump and restore, regardless of call order', async () => {
    const functionsOver = (cache: TTLCache) =>
      ['user', 'order'].map((what) =>
        withCache(cache)(async function find(id: string) {
          return `${what} ${id}`
        }),
      )
    for (const find of functionsOver(cache)) await find('7')
    const next = new TTLCache({ clock })
    restore(next, dump(cache))
    expect(await functionsOver(next)[1]!('7')).toBe('order 7')
  })
})

describe('arguments that differ only in nested property order', () => {
  const [byName, byId] = [{ order: { name: 1, id: -1 } }, { order: { id: -1, name: 1 } }]
  const sorted = () => withCache(cache, { namespace: 'n' })(async (query: typeof byId) => Object.keys(query.order)[0])

  it('are cached separately', async () => {
    const first = sorted()
    for (let time = 0; time < 2; time++) expect([await first(byName), await first(byId)]).toEqual(['name', 'id'])
    expect(keys()).toHaveLength(2)
  })
})

describe('a non-enumerable property', () => {
  const hiding = <O extends object>(object: O, name: PropertyKey, value: unknown) =>
    Object.defineProperty(object, name, { value, writable: true })
  const registered = Symbol.for('user')
  class Query {}
  const { signal } = new AbortController()

  it.each<[string, (user: string) => object, (argument: any) => string]>([
    ['of an argument', (user) => hiding({ page: 1 }, 'user', user), (query) => query.user],
    ['deep within', (user) => ({ of: [hiding({}, 'user', { user })] }), (query) => query.of[0].user.user],
    ['with a getter', (user) => Object.defineProperty({}, 'user', { get: () => user }), (query) => query.user],
    ['of an array', (user) => hiding([1], 'user', user), (ids) => ids.user],
    ['of a Date', (user) => hiding(new Date(0), 'user', user), (date) => date.user],
    ['named by a symbol', (user) => hiding(new Query(), registered, user), (query) => query[registered]],
    ['beside a signal', (user) => hiding({ signal }, 'user', user), (options) => options.user],
  ])('%s is part of the key', async (_name, make, read) => {
    const run = vi.fn(async (argument: object) => read(argument))
    const cached = withCache(cache, { namespace: 'n' })(run)
    for (const user of ['ada', 'bob', 'ada', 'bob']) expect(await cached(make(user))).toBe(user)
    expect(run).toHaveBeenCalledTimes(2)
  })

  it('keeps its original value for the function if the caller mutates it mid-call', async () => {
    using _warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
    const cached = withCache(cache)(async (query: any) => settle().then(() => query.user))
    const query: any = hiding({}, 'user', 'ada')
    const first = cached(query)
    query.user = 'bob'
    expect([await first, await cached(query), await cached(hiding({}, 'user', 'ada'))]).toEqual(['ada', 'bob', 'ada'])
    expect(keys()).toHaveLength(2)
  })

  it("makes the call bypass the cache with a warning if it can't be part of a key", async () => {
    using warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
    const cached = withCache(cache)(async (query: any) => query.getUser())
    for (const user of ['ada', 'bob']) expect(await cached(hiding({}, 'getUser', () => user))).toBe(user)
    expect(keys()).toEqual([])
    expect(warned.mock.calls.map(([text]) => text)).toEqual([expect.stringMatching(/'getUser' .* pass `key`/)])
  })
})

describe('when keyThis returns undefined values', () => {
  const tenants = ['north', 'south'].map((name) => ({ name }))
  async function owner(this: { name: string }) {
    return this.name
  }

  it.each([undefined, [undefined], [['north', undefined]], { tenant: undefined }])(
    'calls and writes are refused: %j',
    async (identity) => {
      const cached = withCache(cache, { namespace: 'n', keyThis: () => identity })(owner)
      const write = vi.fn(owner)
      const save = cachePut(cache, { namespace: 'n', key: () => [], keyThis: () => identity })(write)
      for (const call of [cached, save]) await expect(call.call(tenants[0]!)).rejects.toThrow(CacheConfigError)
      expect(write).not.toHaveBeenCalled()
    },
  )

  it('results are still cached if it returns null instead', () => {
    return Promise.all(
      [null, ['north', null]].map(async (identity) => {
        const cached = withCache(cache, { namespace: 'n', keyThis: () => identity })(owner)
        await cached.call(tenants[0])
        expect(await cache.has(cached.keyOf.call(tenants[0]))).toBe(true)
      }),
    )
  })
})

describe('an AbortSignal argument', () => {
  const signalled = () => {
    const signals: (AbortSignal | undefined)[] = []
    const { run, resolve } = gates<string>()
    const cached = withCache(cache)((_id: string, options: { signal?: AbortSignal; deep?: boolean } = {}) => {
      signals.push(options.signal)
      return run()
    })
    return { cached, signals, resolve }
  }

  it('rejects only its own caller on abort, while coalesced callers get the result', async () => {
    const { cached, signals, resolve } = signalled()
    const [first, second] = [new AbortController(), new AbortController()]
    const left = cached('a', { signal: first.signal })
    const stayed = cached('a', { signal: second.signal })
    const without = cached('a')
    await settle()
    first.abort(new Error('gone'))
    await expect(left).rejects.toThrow('gone')
    expect(signals[0]!.aborted).toBe(false)
    resolve(0, 'value')
    expect(await Promise.all([stayed, without])).toEqual(['value', 'value'])
    expect(calls).toHaveLength(1)
  })

  it('is rejected under another name, with the advice to rename it', async () => {
    const [cached, { signal }] = [withCache(cache)(async (_options: object) => 1), new AbortController()]
    for (const options of [
      { abortSignal: signal },
      { request: { signal } },
      { a() {}, abortSignal: signal },
      new AbortController(),
    ]) {
      await expect(cached(options)).rejects.toThrow('`{ signal }`')
    }
  })

  it('reaches the function unchanged under another name with `key`, so that it can stop a stream later', async () => {
    const controller = new AbortController()
    const open = withCache(cache, { key: () => 'prompt' })(async ({ abortSignal }: { abortSignal: AbortSignal }) => ({
      isStopped: () => abortSignal.aborted,
    }))
    const stream = await open({ abortSignal: controller.signal })
    controller.abort()
    expect(stream.isStopped()).toBe(true)
  })

  it("aborts the function's signal once all callers have aborted", async () => {
    const { cached, signals } = signalled()
    const callers = [new AbortController(), new AbortController()]
    const outcomes = Promise.allSettled(callers.map(({ signal }) => cached('a', { signal })))
    await settle()
    for (const caller of callers) caller.abort()
    await outcomes
    expect(signals[0]!.aborted).toBe(true)
  })

  it('can be one of several positional signals, any of which aborts the call', async () => {
    const { run, resolve } = gates<string>()
    const cached = withCache(cache)((_id: string, _one?: AbortSignal, _two?: AbortSignal) => run())
    const [one, two] = [new AbortController(), new AbortController()]
    const stayed = cached('a', one.signal, new AbortController().signal)
    const left = cached('a', one.signal, two.signal)
    two.abort(new Error('gone'))
    await expect(left).rejects.toThrow('gone')
    await expect(cached('a', one.signal, two.signal)).rejects.toThrow('gone')
    resolve(0, 'value')
    expect(await stayed).toBe('value')
    // Node.js warns about a leak when there are more than 10 listeners.
    const others = Array.from({ length: 20 }, () => cached('a', one.signal, new AbortController().signal))
    expect(getEventListeners(one.signal, 'abort').length).toBeLessThan(11)
    await Promise.all(others)
    expect(getEventListeners(one.signal, 'abort')).toHaveLength(0)
  })

  it("isn't part of the cache key", () => {
    const { signal } = new AbortController()
    const { keyOf } = withCache(cache, { namespace: 'n' })(find)
    for (const args of [
      ['a', signal],
      ['a', { signal }],
      ['a', { signal: undefined }],
      ['a', signal, { signal }],
    ]) {
      expect(keyOf(...args)).toBe(keyOf('a'))
    }
    expect(keyOf(signal, 'a')).toBe(keyOf(undefined, 'a'))
    expect(keyOf('a', { signal, deep: true })).toBe(keyOf('a', { deep: true }))
    expect(keyOf('a', { signal: 'green' })).not.toBe(keyOf('a', { signal: 'red' }))
  })

  it("that's aborted doesn't stop caching if it's nested in an argument that `key` leaves out", async () => {
    const load = vi.fn(async (id: string, _context: object) => id)
    const cached = withCache(cache, { key: (id: string, _context: object) => id })(load)
    for (let time = 0; time < 2; time++) await cached('a', { request: { signal: AbortSignal.abort() } })
    expect(load).toHaveBeenCalledOnce()
  })

  it("inside a class instance doesn't cause that instance to be copied", async () => {
    class Request {
      constructor(readonly signal: AbortSignal) {}
    }
    const request = new Request(new AbortController().signal)
    const cached = withCache(cache, { key: () => 'k' })(async (given: Request) => given)
    expect(await cached(request)).toBe(request)
  })
})

describe('ttl', () => {
  it('expires a cached result after the given duration', async () => {
    const cached = withCache(cache, { ttl: '10s' })(find)
    await cached('a')
    clock.advance(9_999)
    await cached('a')
    expect(calls).toHaveLength(1)
    clock.advance(1)
    await cached('a')
    expect(calls).toHaveLength(2)
  })

  it("can be computed from the result, and skips caching when it's 0 or negative", async () => {
    const tokens = new TTLCache({ clock })
    const token = withCache(tokens, { ttl: (token: { expires_in: number }) => token.expires_in - 10 })(
      async (seconds: number) => ({ expires_in: seconds }),
    )
    for (const seconds of [70, 10, 5]) expect(await token(seconds)).toEqual({ expires_in: seconds })
    expect(await tokens.ttl(token.keyOf(70))).toBe(60)
    expect([await tokens.has(token.keyOf(10)), await tokens.has(token.keyOf(5))]).toEqual([false, false])
    await expect(token(Number.NaN)).rejects.toThrow(CacheConfigError)
  })
})

describe('sliding', () => {
  it.each(['a load', 'cachePut'])('extends an entry stored by %s on each read, up to its TTL', async (writer) => {
    const cached = withCache(cache, { namespace: 'n', sliding: 10, ttl: 30 })(async (_id: string) => clock.now())
    const put = cachePut(cache, { namespace: 'n', key: (id: string) => id })(async (_id: string) => clock.now())
    const [read, idle] = await Promise.all(['read', 'idle'].map((id) => (writer === 'a load' ? cached(id) : put(id))))
    for (let step = 0; step < 3; step++) {
      clock.advance(9000)
      expect(await cached('read')).toBe(read)
    }
    expect(await cached('idle')).not.toBe(idle)
    clock.advance(9000)
    expect(await cached('read')).not.toBe(read)
  })
})

it('reloads a cached result that fails the schema, and still allows an undefined result', async () => {
  const validate = (value: unknown) => (typeof value === 'string' ? { value } : { issues: [{ message: 'no string' }] })
  const schema = { '~standard': { version: 1, validate } } as const
  const cached = withCache(cache, { namespace: 'n', schema })(async (id: string) => (id === 'gone' ? undefined : id))
  await cache.set('n:a', { older: 'shape' })
  expect([await cached('a'), await cache.get('n:a'), await cached('gone')]).toEqual(['a', 'a', undefined])
})

describe('tags', () => {
  it('let deleteByTag invalidate only the matching results', async () => {
    const cached = withCache(cache, { tags: (id: unknown) => [`user:${id}`, 'users'] })(find)
    for (const id of [1, 2]) await cached(id)
    await cache.deleteByTag('user:1')
    for (const id of [1, 2]) await cached(id)
    expect(calls).toEqual([[1], [2], [1]])
  })

  it("prevent caching the result when they're invalidated while the function runs", async () => {
    const { run, resolve } = gates<string>()
    const cached = withCache(cache, { tags: () => ['users'] })(() => run())
    const result = cached()
    await settle()
    await cache.deleteByTag('users')
    resolve(0, 'old')
    expect(await result).toBe('old')
    expect(keys()).toEqual([])
  })
})

it("a call made after its tag was invalidated doesn't join an earlier in-flight call", async () => {
  const { run, resolve } = gates<string | undefined>()
  const cached = withCache(cache, { tags: () => ['users'] })(() => run())
  const before = cached()
  await settle()
  await cache.deleteByTag('users')
  const after = cached()
  resolve(0, undefined)
  resolve(1, 'created')
  expect([await before, await after]).toEqual([undefined, 'created'])
})

describe('when and unless', () => {
  it('bypasses the cache if `when` returns false', async () => {
    const cached = withCache(cache, { when: (id: unknown) => id !== 'admin' })(find)
    for (const id of ['admin', 'admin', 'guest', 'guest']) await cached(id)
    expect(calls).toEqual([['admin'], ['admin'], ['guest']])
    expect(keys()).toEqual([cached.keyOf('guest')])
  })

  it("doesn't cache a result for which `unless` returns true", async () => {
    const cached = withCache(cache, { unless: (result) => String(result).startsWith('bad') })(find)
    for (const id of ['bad', 'bad', 'good', 'good']) await cached(id)
    expect(calls).toEqual([['bad'], ['bad'], ['good']])
  })

  it('both may be asynchronous', async () => {
    const cached = withCache(cache, { when: async () => true, unless: async () => false })(find)
    const never = withCache(cache, { namespace: 'never', when: async () => false })(find)
    for (const fn of [cached, cached, never, never]) await fn('a')
    expect(calls).toHaveLength(3)
  })
})

describe('invalidate', () => {
  it('removes one result, and resolves to nothing', async () => {
    const cached = withCache(cache)(find)
    for (const id of ['a', 'b']) await cached(id)
    expect([await cached.invalidate('a'), await cached.invalidate('a')]).toEqual([undefined, undefined])
    for (const id of ['a', 'b']) await cached(id)
    expect(calls).toEqual([['a'], ['b'], ['a']])
  })
})

describe('refresh', () => {
  it('runs the function and stores its result, with ttl and tags', async () => {
    const cached = withCache(cache, { ttl: 10, tags: () => ['t'] })(find)
    expect(await cached.refresh('a')).toBe('a #1')
    clock.advance(9_000)
    expect(await cached.refresh('a')).toBe('a #2')
    expect(await cache.ttl(cached.keyOf('a'))).toBe(10)
    expect(await cached('a')).toBe('a #2')
    await cache.deleteByTag('t')
    expect(await cached('a')).toBe('a #3')
  })

  it("keeps serving the cached result while it's in flight and after it fails", async () => {
    const { run, resolve, reject } = gates<string>()
    const cached = withCache(cache)(() => run())
    resolve(0, 'old')
    await cached()
    const refreshed = cached.refresh()
    await settle()
    expect(await cached()).toBe('old')
    reject(1, new Error('no'))
    await expect(refreshed).rejects.toThrow('no')
    expect(await cached()).toBe('old')
  })

  it("doesn't join an earlier in-flight call, and isn't overwritten by its result", async () => {
    const { run, resolve } = gates<string>()
    const cached = withCache(cache)(() => run())
    const before = cached()
    await settle()
    const refreshed = cached.refresh()
    await settle()
    resolve(1, 'new')
    resolve(0, 'old')
    expect([await before, await refreshed, await cached()]).toEqual(['old', 'new', 'new'])
  })

  it("doesn't cache its result if the key is invalidated while it's in flight", async () => {
    const { run, resolve } = gates<string>()
    const cached = withCache(cache)(() => run())
    resolve(0, 'first')
    await cached()
    const refreshed = cached.refresh()
    await settle()
    await cached.invalidate()
    resolve(1, 'second')
    expect(await refreshed).toBe('second')
    expect(keys()).toEqual([])
  })

  it("deletes the cached result when the new one isn't cacheable", async () => {
    let result: unknown = 'good'
    const cached = withCache(cache, { unless: (value) => value === 'bad' })(async () => result)
    for (result of ['bad', undefined]) {
      await cache.set(cached.keyOf(), 'good')
      expect(await cached.refresh()).toBe(result)
      expect(keys()).toEqual([])
    }
  })

  it('leaves the cache unchanged if `when` returns false', async () => {
    const cached = withCache(cache, { when: () => false })(find)
    await cache.set(cached.keyOf('a'), 'there')
    expect(await cached.refresh('a')).toBe('a #1')
    expect(await cache.get(cached.keyOf('a'))).toBe('there')
  })
})

describe('a stale result', () => {
  it('is no longer served after a background refresh returns undefined', async () => {
    let result: string | undefined = 'there'
    const cached = withCache(cache, { ttl: 10, staleWhileRevalidate: 60 })(async () => result)
    await cached()
    result = undefined
    clock.advance(11_000)
    expect(await cached()).toBe('there')
    await settle()
    expect(await cached()).toBeUndefined()
  })
})

describe('withCache rejects', () => {
  it.each([undefined, null, {}, new Map(), 'cache'])('%s as a cache', (none) => {
    expect(() => withCache(none as never)).toThrow(/withCache needs a cache/)
  })

  it('an unknown option', () => {
    expect(() => withCache(cache, { tll: 5 } as never)).toThrow(/no option 'tll'/)
    expect(() => withCache(cache, { signal: AbortSignal.abort() } as never)).toThrow(/no option 'signal'/)
    expect(() => withCache(cache, 5 as never)).toThrow(CacheConfigError)
  })

  it.each(['ttl', 'timeout', 'staleIfError', 'errorTtl'])('an invalid %s option before any call is made', (name) => {
    for (const value of [-1, Number.NaN, '', '5 parsecs', {}, null]) {
      expect(() => withCache(cache, { [name]: value } as object)).toThrow(CacheConfigError)
      expect(() => withCache(cache, { [name]: value } as object)).toThrow(new RegExp(`^${name} `))
    }
  })

  it.each(['key', 'when', 'unless', 'keyThis'])("a %s option that isn't a function", (name) => {
    expect(() => withCache(cache, { [name]: 'text' } as object)).toThrow(`${name} must be a function, not 'text'`)
  })

  it.each(['', 'a:b', 7, null])('the namespace %j', (namespace) => {
    expect(() => withCache(cache, { namespace: namespace as string })).toThrow(/^namespace must be/)
  })

  it("a target that isn't a function, method, or getter", () => {
    const decorator = withCache(cache) as unknown as (...args: unknown[]) => unknown
    expect(() => decorator(7)).toThrow(
      /wraps functions and decorates methods and getters, not 7: write withCache\(cache, \{ namespace \}\)\(/,
    )
    expect(() => decorator(() => 1, { kind: 'setter', name: 'x' })).toThrow(/'x' is neither/)
    expect(() => decorator({}, 'x', { set: () => 1 })).toThrow(/'x' is neither/)
  })
})
