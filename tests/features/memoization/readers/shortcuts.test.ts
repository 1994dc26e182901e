/** Compares hits through shortcuts with hits by key. */
import { advise, type LocalCache, memoryLimit, TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { memoize, withCache } from '../../../../packages/decorators/src/index.js'

const hidden = (object: object, value: unknown) => Object.defineProperty(object, 'hidden', { value })

/** Plain arguments come before the unusual ones that could be mistaken for them. */
const ARGUMENTS: (() => unknown[])[] = [
  ...['7', 7, '(7)', 0, -0, Number.NaN, 0.5, '', true, null].map((only) => () => [only]),
  ...[1, 2, 3, 4].map((n) => () => [`${n}@example.com`]),
  ...[0, -0, '0', null, undefined, false, [], {}].map((a) => () => [{ a }]),
  () => [],
  () => [7, undefined],
  () => [{ name: 1, id: -1 }],
  () => [{ id: -1, name: 1 }],
  () => [['a', 0]],
  () => ['a', 0],
  () => [['a'], 0],
  () => [hidden({ a: 0 }, 1)],
  () => [hidden(['a', 0], 1)],
  () => [{ a: 0, [Symbol.for('b')]: 1 }],
  () => [Object.assign(Object.create(null), { a: 0 })],
  () => [{ a: 0, signal: undefined }],
]

const CHANGES = ['invalidate', 'refresh', 'set', 'tag', 'prefix', 'clear', 'expire', 'replace', 'wait'] as const
type Step = readonly [action: 'call' | (typeof CHANGES)[number], functionIndex: number, argumentsIndex: number]

interface Program {
  readonly steps: readonly Step[]
  readonly isNested: boolean
  readonly hasListener: boolean
}

/** Runs a program, and returns everything that the application can observe. */
async function run({ steps, isNested, hasListener }: Program, hasShortcuts: boolean): Promise<unknown[]> {
  const clock = new ManualClock()
  const weighing = hasShortcuts ? {} : { maxWeight: 1000, weigher: () => 1 }
  const root = new TTLCache({ clock, maxSize: 5, defaultTtl: 4, ...weighing })
  const cache = isNested ? root.namespace('nested') : root
  const log: unknown[] = []
  if (hasListener) cache.on('hit', (key) => log.push(key))
  let loads = 0
  const names = ['a', 'b']
  const functions = names.map((namespace) =>
    memoize(cache, async (..._: unknown[]) => ++loads, { namespace, tags: isNested ? [namespace] : undefined }),
  )
  await root.set('other', 1, Number.POSITIVE_INFINITY)
  for (const [action, functionIndex, argumentsIndex] of steps) {
    const [find, name, args] = [functions[functionIndex]!, names[functionIndex]!, ARGUMENTS[argumentsIndex]!]
    const actions = {
      call: async () => [await find(...args()), await find(...args())],
      invalidate: () => find.invalidate(...args()),
      refresh: () => find.refresh(...args()),
      set: () => cache.set(find.keyOf(...args()), -++loads),
      tag: () => cache.deleteByTag(name),
      prefix: () => cache.deleteByPrefix(`${name}:`),
      clear: () => cache.clear(),
      expire: () => cache.expire(find.keyOf(...args())),
      replace: () => cache.getOrSet(find.keyOf(...args()), () => 0, { fingerprint: 'other', force: true }),
      wait: () => clock.advance(1500),
    }
    log.push(await actions[action](), cache.getStats(), [...cache.sync.keys()].sort())
  }
  return log
}

async function expectSameWithoutShortcuts(program: Program): Promise<void> {
  expect(await run(program, true)).toEqual(await run(program, false))
}

/** Counts the lookups by key from now on. */
function spyOnKeys(cache: LocalCache<unknown>) {
  return vi.spyOn(cache.sync as unknown as { fastHit(): unknown }, 'fastHit')
}

describe('shortcuts', () => {
  it("don't change results, statistics, events, or evictions", async () => {
    const action = fc.oneof(fc.constant('call' as const), fc.constant('call' as const), fc.constantFrom(...CHANGES))
    const steps = fc
      .array(fc.nat(ARGUMENTS.length - 1), { minLength: 1, maxLength: 5 })
      .chain((some) => fc.array(fc.tuple(action, fc.nat(1), fc.constantFrom(...some)), { minLength: 40 }))
    const programs = fc.record({ steps, isNested: fc.boolean(), hasListener: fc.boolean() })
    await fc.assert(fc.property(programs, expectSameWithoutShortcuts), { numRuns: 40 })
  })

  it('tell all kinds of arguments apart', async () => {
    for (const one of ARGUMENTS.keys()) {
      for (let other = one; other < ARGUMENTS.length; other++) {
        const steps = [one, other].map((index): Step => ['call', 0, index])
        await expectSameWithoutShortcuts({ steps, isNested: false, hasListener: false })
      }
    }
  })

  it.each([
    ['numbers', (n: number) => n],
    ['fractions', (n: number) => n / 1000],
    ['strings with a common end', (n: number) => `${n}@example.com`],
    ['objects', (n: number) => ({ where: { email: `${n}@example.com` }, order: ['id'] })],
  ])('serve repeated calls with %s', async (_, argumentOf) => {
    const cache = new TTLCache()
    const find = memoize(cache, async (argument: unknown) => argument)
    const all = Array.from({ length: 300 }, (_, n) => argumentOf(n))
    const callAll = async () => expect(await Promise.all(all.map((argument) => find(argument)))).toEqual(all)
    for (let pass = 0; pass < 3; pass++) await callAll()
    const byKey = spyOnKeys(cache)
    await callAll()
    // A full bucket leaves a call without a shortcut.
    expect(byKey.mock.calls.length).toBeLessThan(30)
  })

  it('keep serving all calls after two spellings have met at one key', async () => {
    const cache = new TTLCache()
    const find = memoize(cache, async (id: number | string) => id, { namespace: 'one-conflict' })
    const ids = [1, 2, 7, '7']
    for (let pass = 0; pass < 3; pass++) for (const id of ids) await find(id)
    const byKey = spyOnKeys(cache)
    for (const id of ids) expect(await find(id)).toBe(id)
    expect(byKey).not.toHaveBeenCalled()
  })

  it('follow keyOf when so many conflicts have occurred that every number moves to its exact key', async () => {
    const cache = new TTLCache({ maxSize: 5000 })
    let loads = 0
    const find = memoize(cache, async (_: number | string) => ++loads, { namespace: 'many-conflicts' })
    for (let pass = 0; pass < 3; pass++) await find(0)
    for (let id = 1; id <= 1000; id++) {
      await find(id)
      await find(`${id}`)
      const result = await find(0)
      expect(await cache.get(find.keyOf(0))).toBe(result)
    }
  })

  it("aren't used with memoryLimit, which wouldn't count them", async () => {
    const cache = new TTLCache(memoryLimit('1mb'))
    const find = memoize(cache, async (argument: unknown) => argument)
    const byKey = spyOnKeys(cache)
    for (let pass = 0; pass < 3; pass++) await Promise.all([find(1), find({ id: 1 })])
    expect([byKey.mock.calls.filter((args: unknown[]) => args[1]).length, cache.getStats().hits]).toEqual([6, 4])
  })

  it('count toward the requests that advise samples', async () => {
    const cache = new TTLCache({ maxSize: 10 })
    advise(cache)
    const find = memoize(cache, async (id: number) => id, { namespace: 'users' })
    for (let pass = 0; pass < 5; pass++) await find(1)
    expect(advise(cache).requests).toBe(5)
  })

  it('serve calls outside loaders with inheritTags', async () => {
    const cache = new TTLCache({ inheritTags: true })
    const find = memoize(cache, async (id: number, locale: string) => id + locale)
    for (let pass = 0; pass < 2; pass++) await find(1, 'en')
    const byKey = spyOnKeys(cache)
    expect(await find(1, 'en')).toBe('1en')
    expect(byKey).not.toHaveBeenCalled()
  })

  it("don't hide a hit from the parent entry that inherits its tags", async () => {
    const cache = new TTLCache({ inheritTags: true })
    const find = memoize(cache, async (id: number) => id)
    for (let pass = 0; pass < 3; pass++) await find(1)
    await cache.getOrSet('page', () => find(1))
    await find.invalidate(1)
    expect(await cache.has('page')).toBe(false)
  })

  it('belong to one instance', async () => {
    class Users {
      constructor(readonly tenant: string) {}
      async find(id: number) {
        return `${this.tenant} ${id}`
      }
    }
    const descriptor = Object.getOwnPropertyDescriptor(Users.prototype, 'find')!
    withCache(new TTLCache())(Users.prototype, 'find', descriptor)
    Object.defineProperty(Users.prototype, 'find', descriptor)
    const [acme, globex] = [new Users('acme'), new Users('globex')]
    for (const users of [acme, acme, acme, globex, acme]) expect(await users.find(1)).toBe(`${users.tenant} 1`)
  })

  it.each([undefined, 'users'])('end when their slot gets another entry, with the namespace %s', async (namespace) => {
    const cache = new TTLCache({ maxSize: 1 })
    const find = memoize(cache, async (id: string) => id, { namespace })
    for (const id of ['a', 'a', 'a', 'b', 'a']) expect(await find(id)).toBe(id)
  })

  it('end when a nearly empty cache moves its entries to other slots', async () => {
    const clock = new ManualClock()
    const cache = new TTLCache({ clock, defaultTtl: '1h', cleanupInterval: 1 })
    const find = memoize(cache, async (id: number) => id)
    for (const id of [1, 2, 2, 1]) await find(id)
    for (let index = 0; index < 5000; index++) cache.sync.set(`short${index}`, 0, 1)
    await clock.advance(10_000)
    expect([cache.size, await find(1), await find(2)]).toEqual([2, 1, 2])
  })

  it("aren't added to an entry that a listener has replaced during the hit", async () => {
    const cache = new TTLCache()
    const find = memoize(cache, async (id: number) => id)
    await find(1)
    const stop = cache.on('hit', (key) => cache.sync.set(key, 'foreign'))
    await find(1)
    stop()
    expect(await find(1)).toBe(1)
  })

  it("never lead to another entry because of a getter's changing value", async () => {
    for (let values = 0; values < 16; values++) {
      const find = memoize(new TTLCache(), async (query: { id: number }) => query.id)
      for (const id of [0, 1]) await find({ id })
      let reads = 0
      await find({
        get id() {
          return (values >> reads++) & 1
        },
      })
      expect([await find({ id: 0 }), await find({ id: 1 })]).toEqual([0, 1])
    }
  })
})
