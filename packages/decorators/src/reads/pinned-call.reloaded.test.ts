/** Tests callers that mutate their arguments while a call is in flight. */
import { type Cache, TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import * as fc from 'fast-check'
import moment from 'moment'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import { memoize, withCache } from '../index.js'

const tick = () => new Promise((resolve) => setImmediate(resolve))

let local: TTLCache<any>
let warnings: string[]
beforeEach(() => {
  local = new TTLCache()
  warnings = []
  const warned = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)))
  return () => warned.mockRestore()
})
const stored = () => [...local.sync.values()].sort()

/** Calls the loader in a later event loop turn, like a remote cache. */
const remote = () =>
  asShared<any>(local, { getOrSet: (...args: [string, any]) => tick().then(() => local.getOrSet(...args)) })

/** Strips `password`, and counts how often it has been applied to a value. */
const schema = {
  '~standard': {
    version: 1 as const,
    vendor: 'test',
    validate: ({ password: _, parsed = 0, ...rest }: any) => ({ value: { ...rest, parsed: parsed + 1 } }),
  },
}

class Query {
  user = 'ada'
}
const gt = Symbol.for('gt')

/** How to create, mutate, and read each kind of argument. */
const kinds: Record<string, [make: () => any, change: (arg: any) => unknown, read: (arg: any) => string]> = {
  'an object': [() => ({ user: 'ada' }), (q) => Object.assign(q, { user: 'bob' }), (q) => q.user],
  'a nested array': [() => ({ where: { ids: [1] } }), (q) => q.where.ids.push(2), (q) => q.where.ids.join()],
  'an instance': [() => new Query(), (q) => Object.assign(q, { user: 'bob' }), (q) => `${q instanceof Query}${q.user}`],
  'an operator': [() => ({ age: { [gt]: 1 } }), (q) => q.age[gt]++, (q) => `${q.age[gt]}`],
  'a Map': [() => new Map([['ids', [1]]]), (map) => map.get('ids').push(2), (map) => map.get('ids').join()],
  'a Set': [() => new Set([1]), (set) => set.add(2), (set) => [...set].join()],
  'a Date': [() => new Date(0), (date) => date.setTime(1), (date) => date.toISOString()],
  'a moment': [() => moment.utc(0), (day) => day.add(1, 'day'), (day) => day.format()],
  'a URL': [() => new URL('https://example.com/'), (url) => url.searchParams.set('page', '2'), (url) => url.href],
  'a URLSearchParams': [() => new URLSearchParams('page=1'), (query) => query.set('page', '2'), String],
  'a Buffer': [() => Buffer.from('ada'), (bytes) => bytes.write('bob'), (bytes) => bytes.toString()],
}

describe.each([
  ['a local cache', () => local],
  ['a cache that is read later', remote],
])('withCache on %s', (_name, cacheOf) => {
  describe.each(['at once', 'after an await'])('when the function reads its argument %s', (when) => {
    it.each(Object.keys(kinds))(
      'caches the right result for each call if the caller mutates %s between calls',
      async (kind) => {
        const [make, change, read] = kinds[kind]
        for (const options of [{}, { key: read }, { when: async () => true }]) {
          await local.clear()
          const find = withCache(cacheOf(), { namespace: 'n', keyThis: null, ...options })(async (arg: unknown) => {
            if (when === 'after an await') await tick()
            return read(arg)
          })
          const arg = make()
          const [before, first, sharing] = [read(arg), find(arg), find(make())]
          change(arg)
          const [after, second] = [read(arg), find(arg)]
          expect(await Promise.all([first, sharing, second])).toEqual([before, before, after])
          expect([await local.get(find.keyOf(make())), await local.get(find.keyOf(arg))]).toEqual([before, after])
        }
      },
    )
  })

  it('passes unchanged objects to the function by reference instead of copying them', async () => {
    const ADMIN = { name: 'admin' }
    const seen: unknown[] = []
    const find = withCache(cacheOf(), { namespace: 'n' })(async (query: { role: object; page: number }) => {
      seen.push(query)
      return query.role === ADMIN
    })
    const query = { role: ADMIN, page: 1 }
    const first = find(query)
    query.page++
    expect([await first, await find(query)]).toEqual([true, true])
    expect(seen.at(-1)).toBe(query)
  })

  it('runs a function only once even if it assigns defaults to its argument', async () => {
    const run = vi.fn(async (query: { limit?: number }) => Object.assign(query, { limit: 10 }).limit)
    const find = withCache(cacheOf(), { namespace: 'n' })(run)
    expect([await find({}), await find({})]).toEqual([10, 10])
    expect(run).toHaveBeenCalledOnce()
  })

  it('caches a function that mutates its argument after an await, with one extra run on the first miss', async () => {
    const run = vi.fn(async (query: { page: number }) => {
      await tick()
      return ++query.page
    })
    const find = withCache(cacheOf(), { namespace: 'n' })(run)
    for (const page of [1, 1, 5, 5, 9]) expect(await find({ page })).toBe(page + 1)
    expect(run).toHaveBeenCalledTimes(4)
  })

  it("lets a function write to its caller's request", async () => {
    const request = { user: 'ada', locals: {} }
    const greet = async (given: typeof request) => tick().then(() => Object.assign(given.locals, { isSeen: true }))
    await memoize(cacheOf(), greet, { namespace: 'n', key: ({ user }) => user })(request)
    expect(request.locals).toEqual({ isSeen: true })
  })

  it('stops rerunning a function that appends something different to its argument each time', async () => {
    let runs = 0
    const chat = withCache(cacheOf(), { namespace: 'n' })(async (messages: string[]) => {
      await tick()
      messages.push(`reply ${++runs}`)
      return messages.at(-1)
    })
    for (const messages of [['a'], ['a'], ['b']]) expect(await chat(messages)).toBe(messages[1])
    expect(runs).toBe(4)
  })

  it('stops rerunning a tool loop that calls itself with its history', async () => {
    let runs = 0
    const step = async (messages: string[]): Promise<string | undefined> => {
      await tick()
      return messages.push(`reply ${++runs}`) > 5 ? messages.at(-1) : chat(messages)
    }
    const chat = memoize(cacheOf(), step, { namespace: 'n' })
    const runsPerCall: number[] = []
    for (const messages of [['a'], ['b'], ['c']]) {
      const before = runs
      expect(await chat(messages)).toBe(messages.at(-1))
      runsPerCall.push(runs - before)
    }
    expect(runsPerCall).toEqual([8, 5, 5])
  })

  it.each(['hello', 'retry'])('after %j, still replies to the original message of a reused history', async (text) => {
    let runs = 0
    const step = async (messages: string[]): Promise<string | undefined> => {
      await tick().then(tick).then(tick).then(tick)
      const question = messages.at(-1)
      messages.push(`reply ${++runs}`)
      return question === 'retry' ? chat(messages) : question
    }
    const chat = memoize(cacheOf(), step, { namespace: 'n' })
    await chat([text])
    const history = ['one']
    const pending = chat(history)
    await tick().then(tick)
    history.push('two')
    expect(await Promise.all([pending, chat(history)])).toEqual(['one', expect.any(String)])
  })

  it('still returns and caches the right rows if both the caller and the function change the first query', async () => {
    const find = withCache(cacheOf(), { namespace: 'n' })(async (query: { user: string; limit?: number }) => {
      await tick().then(tick)
      query.limit ??= 10
      return query.user
    })
    const query = { user: 'ada' }
    const pending = find(query)
    await tick()
    query.user = 'bob'
    expect([await pending, await find({ user: 'eve' }), stored()]).toEqual(['ada', 'eve', ['eve']])
  })

  it('returns and caches each page if a loop overwrites the property that the function normalizes', async () => {
    const run = vi.fn(async (query: { page: unknown }) => {
      await tick()
      query.page = Number(query.page)
      return query.page
    })
    const [list, query] = [withCache(cacheOf(), { namespace: 'n' })(run), { page: '' }]
    expect(await Promise.all(['1', '2', '3'].map((page) => list(Object.assign(query, { page }))))).toEqual([1, 2, 3])
    run.mockClear()
    expect([await list({ page: '5' }), await list({ page: '5' })]).toEqual([5, 5])
    expect(run).toHaveBeenCalledOnce()
  })

  it('returns each page if a loop with pauses overwrites the property that the function normalizes', async () => {
    const list = withCache(cacheOf(), { namespace: 'n' })(async (query: { page: unknown }) => {
      await tick().then(tick).then(tick).then(tick)
      query.page = Number(query.page)
      return query.page
    })
    for (const first of [1, 11, 21]) {
      const [query, pages, calls] = [{ page: '' }, [first, first + 1, first + 2], [] as unknown[]]
      for (const page of pages) {
        calls.push(list(Object.assign(query, { page: `${page}` })))
        await tick()
      }
      expect(await Promise.all(calls)).toEqual(pages)
    }
  })

  it('still caches a function that sorts its argument after a caller has once overwritten an item', async () => {
    const find = withCache(cacheOf(), { namespace: 'n' })(async (ids: number[]) =>
      tick()
        .then(tick)
        .then(() => ids.sort().join()),
    )
    const ids = [2, 1]
    const pending = find(ids)
    await tick()
    ids[0] = 9
    expect([await pending, await find([4, 3]), stored()]).toEqual(['1,2', '3,4', ['3,4']])
  })

  it('stops rerunning a function that overwrites a property with a new value, after two calls', async () => {
    let runs = 0
    const find = withCache(cacheOf(), { namespace: 'n' })(async (query: object) =>
      tick().then(() => Object.assign(query, { trace: ++runs })),
    )
    for (const id of [1, 2, 3, 4]) await find({ id, trace: 0 })
    expect(runs).toBe(6)
  })

  it('replies to the original message if the caller appends another during the first call', async () => {
    const chat = withCache(cacheOf(), { namespace: 'n' })(async (messages: string[]) => {
      await tick().then(tick)
      messages.push(`re: ${messages.at(-1)}`)
      return messages.at(-1)
    })
    const history = ['one']
    const pending = chat(history)
    await tick()
    history.push('two')
    expect(await pending).toBe('re: one')
  })

  it("still reruns a call whose caller changes another property than the function's varying one", async () => {
    let runs = 0
    const find = withCache(cacheOf(), { namespace: 'n' })(async (query: { user: string; trace?: number }) => {
      await tick().then(tick)
      query.trace = ++runs
      return query.user
    })
    for (const user of ['a', 'b', 'c']) await find({ user })
    expect(runs).toBe(4)
    const query = { user: 'ada' }
    const pending = find(query)
    await tick()
    query.user = 'bob'
    expect(await pending).toBe('ada')
  })

  it("doesn't store Bob's result under Ada's key if the function starts to get copies during her call", async () => {
    let release = () => {}
    const released = new Promise<void>((resolve) => (release = resolve))
    const find = withCache(cacheOf(), { namespace: 'n' })(async (query: { user: string; limit?: number }) => {
      await (query.user === 'ada' ? released : tick())
      query.limit ??= 10
      return query.user
    })
    const query = { user: 'ada' }
    const pending = find(query)
    await find({ user: 'eve' })
    query.user = 'bob'
    release()
    expect([await pending, stored()]).toEqual(['ada', ['ada', 'eve']])
  })

  it("runs a function that returns undefined once, while another function's result is withheld", async () => {
    let replies = 0
    const chat = withCache(cacheOf(), { namespace: 'chat' })(async (log: number[]) =>
      tick().then(() => log.push(++replies)),
    )
    const chatting = chat([])
    const run = vi.fn(async (_id: number) => void (await chatting))
    const find = withCache(cacheOf(), { namespace: 'find' })(run)
    expect(await Promise.all([find(1), find(1)])).toEqual([undefined, undefined])
    expect(run).toHaveBeenCalledOnce()
  })

  it('stores and shares only parsed results of the same arguments, and reruns only calls whose arguments change', async () => {
    const step = fc.record({
      user: fc.nat(2),
      pause: fc.nat(4),
      duration: fc.integer({ min: 1, max: 6 }),
      callerChanges: fc.array(fc.tuple(fc.nat(9), fc.constantFrom('where', 'page')), { maxLength: 2 }),
      functionChangesAt: fc.option(fc.nat(6), { freq: 3 }),
    })
    const ticks = async (count: number) => {
      for (let done = 0; done < count; done++) await tick()
    }
    const queryOf = (user: number) => ({ where: { id: user }, page: { id: 0 }, log: [] as number[] })
    type Search = ReturnType<typeof queryOf>
    // User 2 doesn't exist.
    const rowsOf = ({ where, page }: Search) => (where.id === 2 ? undefined : `${where.id} ${page.id}`)
    const steps = fc.array(step, { minLength: 2, maxLength: 10 })
    const habit = fc.constantFrom('reads', 'appends the same', 'appends a new reply', 'appends one of two replies')

    const law = fc.property(steps, habit, fc.boolean(), async (steps, habit, hasKey) => {
      local = new TTLCache()
      let replies = 0
      const reply = () =>
        habit === 'appends the same' ? 0 : habit === 'appends a new reply' ? ++replies : ++replies & 2
      const callers = steps.map((each) => ({ ...each, runs: 0, isChanged: false }))
      async function search(this: (typeof callers)[0], query: Search) {
        this.runs++
        for (let at = 0; at < this.duration; at++) {
          if (habit !== 'reads' && at === this.functionChangesAt) {
            query.log.push(reply())
            this.isChanged = true
          }
          await tick()
        }
        const rows = rowsOf(query)
        return rows === undefined ? undefined : { rows, password: 'secret' }
      }
      const key = hasKey ? (query: Search) => JSON.stringify(query) : undefined
      const find = withCache(cacheOf(), { namespace: 'n', schema, key, keyThis: null })(search)
      const calls = []
      for (const caller of callers) {
        const query = queryOf(caller.user)
        calls.push(find.call(caller, query))
        for (const [after, part] of caller.callerChanges) void ticks(after).then(() => query[part].id++)
        await ticks(caller.pause)
      }
      const results = await Promise.all(calls)
      callers.forEach(({ user, runs, isChanged, callerChanges }, index) => {
        const result = results[index]
        const isReused = callerChanges.length > 0
        expect(runs).toBeLessThanOrEqual(isChanged || isReused ? 2 : 1)
        if (result !== undefined) expect(result).toEqual({ rows: expect.any(String), parsed: 1 })
        // A call's own run may see its caller's changes, as it would without a cache.
        if (runs === 0 || !isReused) expect(result?.rows).toBe(rowsOf(queryOf(user)))
      })
      for (const query of [0, 1, 2].map(queryOf)) {
        expect([undefined, rowsOf(query)]).toContain((await local.get(find.keyOf(query)))?.rows)
      }
    })
    await fc.assert(law, { numRuns: 1000 })
  }, 120_000)

  function tenantOf(this: { tenant: string }) {
    return this.tenant
  }

  it.each(['keyThis', 'key'])(
    "doesn't cache or share a result when the instance's key changes mid-call: %s",
    async (name) => {
      const options = { namespace: 'n', keyThis: null, [name]: tenantOf }
      const find = withCache(
        cacheOf(),
        options,
      )(async function find(this: { tenant: string }) {
        await tick()
        return this.tenant
      })
      const reused = { tenant: 'north' }
      const calls = [find.call(reused), find.call({ tenant: 'north' })]
      reused.tenant = 'south'
      expect(await Promise.all(calls)).toEqual(['south', 'north'])
      expect(stored()).not.toContain('south')
    },
  )

  it("doesn't cache the result when the caller mutates an argument that can't be copied", async () => {
    const find = withCache(cacheOf(), { namespace: 'n', key: (headers: Headers) => headers.get('user') })(
      async (headers: Headers) => tick().then(() => headers.get('user')),
    )
    const headers = new Headers({ user: 'ada' })
    const first = find(headers)
    headers.set('user', 'bob')
    await first
    expect(stored()).toEqual([])
  })
})

it('computes tags from the original arguments when the caller mutates them mid-call', async () => {
  const find = withCache(remote(), { namespace: 'n', tags: ({ user }: Query) => [user] })(
    async ({ user }: Query) => user,
  )
  const query = new Query()
  const first = find(query)
  query.user = 'bob'
  await first
  expect((await local.getEntry(find.keyOf(new Query())))?.tags).toEqual(['ada'])
})

it('a background refresh uses the original argument even if the caller mutates it afterward', async () => {
  const options = { namespace: 'n', ttl: 10, staleWhileRevalidate: 10 }
  const clock = new ManualClock()
  const cache = new TTLCache({ clock })
  const find = withCache(cache, options)(async (query: Query) => tick().then(() => `${query.user} ${clock.now()}`))
  const query = new Query()
  await find(query)
  clock.advance(11_000)
  await find(query)
  query.user = 'bob'
  await vi.waitFor(async () => expect(await cache.get(find.keyOf(new Query()))).toBe(`ada ${clock.now()}`), 20_000)
})

it("with `key`, withCache doesn't run argument getters or copy objects that have methods", async () => {
  class Connection {
    queries = 0
    query() {}
  }
  const [connection, getter] = [new Connection(), vi.fn()]
  const request = Object.defineProperty({}, 'body', { get: getter, enumerable: true })
  const find = withCache(remote(), { namespace: 'n', key: (query: Query) => query.user })(
    async (query: Query, given: Connection, _request: object) => [query.user, given === connection],
  )
  const query = new Query()
  const first = find(query, connection, request)
  query.user = 'bob'
  connection.queries++
  expect(await first).toEqual(['ada', true])
  expect(getter).not.toHaveBeenCalled()
})

it("accepts arguments that can't form a key when an async `when` bypasses the cache", async () => {
  const run = withCache(local, { when: async (_task: () => number, isUsed: boolean) => isUsed })(
    async (task: () => number, _isUsed: boolean) => task(),
  )
  expect(await run(() => 1, false)).toBe(1)
  await expect(run(() => 1, true)).rejects.toThrow(/a function cannot be part of a key/)
})

it.each([() => new Uint8Array(8), () => Buffer.alloc(8)])('caches a function that transfers %s', async (make) => {
  const measure = withCache(local)(async (bytes: Uint8Array) => {
    return structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] }).buffer.byteLength
  })
  expect(await measure(make())).toBe(8)
  expect(stored()).toEqual([8])
})

describe('a function that transfers its argument', () => {
  const transfer = (data: any) => structuredClone(data, { transfer: [data.buffer ?? data] }).byteLength

  it.each([() => new Uint8Array(8), () => new ArrayBuffer(8)])('runs once for %s', async (make) => {
    const run = vi.fn(async (data: unknown) => transfer(data))
    const measure = memoize(local, run)
    expect([await measure(make()), await measure(make()), warnings]).toEqual([8, 8, []])
    expect(run).toHaveBeenCalledOnce()
  })

  it.each([
    () => new Float32Array(2),
    () => Buffer.alloc(8),
    () => new ArrayBuffer(8),
    () => new DataView(new ArrayBuffer(8)),
  ])('returns its result if it first waits for a worker: %s', async (make) => {
    const measure = memoize(local, async (data: unknown) => tick().then(() => transfer(data)))
    expect([await measure(make()), await measure(make())]).toEqual([8, 8])
  })
})

it('explains why a schema rejects the result of a call that bypasses the cache, even if it is null', async () => {
  const strict = { '~standard': { ...schema['~standard'], validate: () => ({ issues: [{ message: 'no user' }] }) } }
  const find = memoize(local, async (_id: string) => null, { namespace: 'n', schema: strict, when: Boolean })
  await expect(find('')).rejects.toThrow(/no user.*not cached.*allow it in the schema/)
  await expect(find('7')).rejects.toThrow(/no user$/)
})

describe.each([
  ['the function', () => [local, { schema }] as const],
  ['the namespace', () => [local.namespace('n', { schema }) as Cache<any>, {}] as const],
])('the schema of %s', (_, setUp) => {
  const ada = { name: 'Ada', password: 'secret' }
  const parsedAda = { name: 'Ada', parsed: 1 }

  it('applies to a withheld result, and to the callers that waited for it', async () => {
    const [cache, options] = setUp()
    let items = 0
    const find = withCache(cache, options)(async (log: number[]) => tick().then(() => log.push(++items) && ada))
    expect(await Promise.all([find([]), find([])])).toEqual([parsedAda, parsedAda])
  })

  it.each([
    ['`when`', { when: () => false }, 7],
    ['an async `when`', { when: async () => false }, 7],
    ['hidden state', {}, Object.defineProperty({}, 'hidden', { value: tick })],
  ])('applies to a call that bypasses the cache because of %s', async (_, bypass, argument) => {
    const [cache, options] = setUp()
    expect(await withCache(cache, { ...options, ...bypass })(async (_id: unknown) => ada)(argument)).toEqual(parsedAda)
  })
})

describe('the warning about a second run', () => {
  it("isn't caused by a global Promise that runs its callbacks in a later turn", async () => {
    const find = memoize(local, async (query: { id: number }) => query.id, { namespace: 'find' })
    const late = vi.spyOn(Promise, 'resolve').mockImplementation((value?: unknown) => tick().then(() => value))
    expect([await find({ id: 7 }).finally(() => late.mockRestore()), warnings]).toEqual([7, []])
  })

  it("blames a tool loop once, and says that its results aren't stored", async () => {
    let replies = 0
    const chat = memoize(local, async (messages: number[]) => tick().then(() => messages.push(++replies)), {
      namespace: 'chat',
    })
    for (const first of [7, 8, 9]) await chat([first])
    expect(warnings).toEqual([
      expect.stringMatching(/^the 'chat' function ran twice, because it changes.*not stored.*a copy/),
    ])
  })

  it('says once that a function gets copies, if two replies match', async () => {
    const agree = async (messages: string[]) => tick().then(() => messages.push('yes'))
    const chat = memoize(local, agree)
    for (const first of ['a', 'b', 'c']) await chat([first])
    expect(warnings).toEqual([expect.stringMatching(/^agree\(\) ran twice.*gets copies.*To avoid both.*a copy/)])
  })

  it('is avoided by changing a copy, which also caches the result', async () => {
    let replies = 0
    const chat = memoize(local, async (messages: number[]) => tick().then(() => [...messages, ++replies]))
    expect([await chat([7]), await chat([7]), warnings]).toEqual([[7, 1], [7, 1], []])
  })

  it('tells a caller that reuses its query to give each call its own', async () => {
    const listPage = async (query: { page: number }) => tick().then(() => query.page)
    const [list, query] = [memoize(local, listPage), { page: 0 }]
    expect(await Promise.all([1, 2, 3].map((page) => list(Object.assign(query, { page }))))).toEqual([1, 2, 3])
    expect(warnings).toEqual([expect.stringMatching(/^listPage\(\) ran twice.*give each call its own objects/)])
  })
})
