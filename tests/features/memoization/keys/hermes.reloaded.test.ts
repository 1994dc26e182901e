/** Hermes, React Native's engine, doesn't keep the source of functions. These tests print functions as it does. */
import { TTLCache } from '@mtaio/core'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { memoize } from '../../../../packages/decorators/src/reads/memoize.js'
import { cacheEvict } from '../../../../packages/decorators/src/writes/put-and-evict.js'

let warnings: string[]

beforeEach(() => {
  warnings = []
  vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)))
  const sourceOf = Function.prototype.toString
  vi.spyOn(Function.prototype, 'toString').mockImplementation(function (this: () => void) {
    const source = sourceOf.call(this)
    const parameters = Array.from({ length: this.length }, (_, i) => `a${i}`).join(', ')
    return source.includes('[native code]') ? source : `function ${this.name}(${parameters}) { [bytecode] }`
  })
})
afterEach(() => void vi.restoreAllMocks())

it('includes a parameter with a default value in the key', async () => {
  const list = memoize(new TTLCache(), async (id: string, page = 1) => `${id} ${page}`)
  expect([await list('7'), await list('7', 2)]).toEqual(['7 1', '7 2'])
})

it("doesn't store a result under the previous key if `key` reads an instance that changes during the call", async () => {
  type Session = { user: string }
  async function profile(this: Session) {
    await undefined
    return this.user
  }
  function key(this: Session) {
    return this.user
  }
  const session = { user: 'ada', profile: memoize(new TTLCache(), profile, { keyThis: null, key }) }
  const first = session.profile()
  session.user = 'bob'
  await first
  session.user = 'ada'
  expect(await session.profile()).toBe('ada')
})

it('bypasses the cache with a warning if the methods of an argument could read private state', async () => {
  class UserId {
    #value: number
    constructor(value: number) {
      this.#value = value
    }
    get value() {
      return this.#value
    }
  }
  const find = memoize(new TTLCache(), async (id: UserId) => id.value)
  expect([await find(new UserId(1)), await find(new UserId(2))]).toEqual([1, 2])
  expect(warnings).toEqual([expect.stringMatching(/UserId .*pass `key`/)])
})

it("bypasses the cache if an argument that the function may not declare can't be part of a key", async () => {
  let loads = 0
  const load: (...args: unknown[]) => Promise<number> = memoize(new TTLCache(), async (_id: unknown) => ++loads)
  const event = { preventDefault() {} }
  expect([await load('7', event), await load('7', event)]).toEqual([1, 2])
  await expect(load(event)).rejects.toThrow('a function cannot be part of a key')
})

it.each([
  ['a context', { attempt: 1 }],
  ['an event', { preventDefault() {} }],
])('removes a result if a framework also passes %s to the writer', async (_, extra) => {
  const cache = new TTLCache()
  let version = 'old'
  const find = memoize(cache, async (_id: unknown) => version, { namespace: 'user' })
  const remove = cacheEvict(cache, { namespace: 'user' })(async (_id: unknown) => {})
  const findAll = () => Promise.all([find(1), find(2), find(3)])
  await findAll()
  version = 'new'
  await Reflect.apply(remove, undefined, [1, extra])
  await Reflect.apply(find.invalidate, undefined, [2, extra])
  expect(await findAll()).toEqual(['new', 'new', 'old'])
  expect(warnings).toEqual([])
})

it('caches calls with dates, maps, and instances without methods', async () => {
  class Query {
    page = 1
  }
  let loads = 0
  const find = memoize(new TTLCache(), async (..._args: unknown[]) => ++loads)
  const call = () => find(new Date(0), new Map([[1, 2]]), new Query())
  expect([await call(), await call()]).toEqual([1, 1])
})

it('keeps apart the functions of two bundles that have the same name', async () => {
  vi.resetModules()
  const other = await import('../../../../packages/decorators/src/reads/memoize.js')
  const cache = new TTLCache()
  const findUser = memoize(cache, { find: async (id: string) => `user ${id}` }.find)
  const findPost = other.memoize(cache, { find: async (id: string) => `post ${id}` }.find)
  expect([await findUser('7'), await findPost('7')]).toEqual(['user 7', 'post 7'])
})
