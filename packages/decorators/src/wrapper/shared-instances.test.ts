/** Instances share a method's cached results. mtaio warns about this unless an option shows that it's intended. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { describeConventions } from '../../test-support/compile.js'
import * as decorators from '../index.js'

const { cacheEvict, memoize, withCache } = decorators
let warnings: string[]
let classes = 0

beforeEach(() => {
  warnings = []
  vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)))
})
afterEach(() => void vi.restoreAllMocks())

describeConventions(({ run, isLegacy }) => {
  /**
   * Runs `calls` with `ada` and `bob`, two instances of `Session`, which has these members. The class gets a new name each
   * time, because a process emits each warning once.
   */
  function play(members: string, calls = 'return [await ada.me(), await bob.me()]'): Promise<unknown> {
    const program = `
      class Session {
        constructor(user) { this.user = user }
        ${members}
      }
      const [ada, bob] = [new Session('Ada'), new Session('Bob')]
      return (async () => { ${calls} })()`
    const names = { ...decorators, TTLCache, cache: new TTLCache() }
    return run(program.replaceAll('Session', `Session${++classes}`), names)
  }
  const me = (parameters = 'cache'): string => `@withCache(${parameters}) async me() { return this.user }`

  it("returns the first instance's cached result to other instances, and warns once", async () => {
    const calls = `return [await ada.me(), await bob.me(), await bob.me(), await new Session('Cy').me()]`
    expect(await play(me(), calls)).toEqual(['Ada', 'Ada', 'Ada', 'Ada'])
    expect(warnings).toEqual([
      `instances of Session${classes} share the results of me(): ` +
        'pass `keyThis` to tell them apart, or `keyThis: null` to allow sharing. Any cachePut or cacheEvict needs ' +
        'the same `keyThis`. If instances read the same rows, invalidate by tag instead',
    ])
  })

  it.each<[string, string, string?]>([
    ['with a namespace', me(`cache, { namespace: 'me' }`)],
    ['with a `when` that returns a promise', me('cache, { when: async () => true }')],
    ['with a new handle of one namespace on each call', me(`() => cache.namespace('sessions')`)],
    ['at the same time', me(), 'return Promise.all([ada.me(), bob.me()])'],
    [
      'of a getter',
      '@withCache(cache) get me() { return Promise.resolve(this.user) }',
      'return [await ada.me, await bob.me]',
    ],
    [
      'with an object as its argument',
      '@withCache(cache) async me(query) { return this.user }',
      'return [await ada.me({ a: 1 }), await bob.me({ a: 1 })]',
    ],
    [
      'with a string as its argument',
      '@withCache(cache) async me(id) { return this.user }',
      `return [await ada.me('7'), await bob.me('7')]`,
    ],
    [
      'after a subclass has called in between',
      me(),
      `class Admin extends Session {}
       const first = await ada.me()
       await new Admin('Root').me()
       return [first, await bob.me()]`,
    ],
    [
      'after the first instance has used another cache',
      me('(self) => self.cache ?? cache'),
      `const first = await ada.me()
       ada.cache = new TTLCache()
       await ada.me()
       return [first, await bob.me()]`,
    ],
    [
      'of a wrapped function that is used as a method',
      '',
      `Session.prototype.me = withCache(cache)(async function me() { return this.user })
       return [await ada.me(), await bob.me()]`,
    ],
  ])('warns that two instances share cached results for calls %s', async (_, members, calls) => {
    expect(await play(members, calls)).toEqual(['Ada', 'Ada'])
    expect(warnings).toEqual([expect.stringContaining('share the results of me()')])
  })

  it.each([
    `me = memoize(cache, async () => this.user, { namespace: 'me' })`,
    `async load() { return this.user }; me = memoize(cache, this.load.bind(this), { namespace: 'me' })`,
    'async load() { return this.user }; me = memoize(cache, this.load)',
  ])('warns that instances share the results of the field in `%s`', async (members) => {
    expect(await play(members)).toEqual(['Ada', 'Ada'])
    expect(warnings).toEqual([expect.stringContaining('`keyThis: null`')])
  })

  // Legacy decorators cannot decorate a private method.
  if (!isLegacy) {
    it("warns that two instances share a private method's cached results", async () => {
      const members = `@withCache(cache, { namespace: 'me' }) async #me() { return this.user }
      me() { return this.#me() }`
      expect(await play(members)).toEqual(['Ada', 'Ada'])
      expect(warnings).toEqual([expect.stringContaining('`keyThis: null`')])
    })
  }

  it.each<[string, string, string?]>([
    ['`keyThis`', me('cache, { keyThis: (self) => self.user }')],
    ['`key`', me('cache, { key() { return this.user } }')],
    ['a field with `key`', `me = memoize(cache, async () => this.user, { namespace: 'me', key: () => this.user })`],
    [
      'a field with `keyThis`',
      `me = memoize(cache, async () => this.user, { namespace: 'me', keyThis: () => this.user })`,
    ],
    ['a field without a namespace', 'me = memoize(cache, async () => this.user)'],
    ['a field with its own cache', `me = memoize(new TTLCache(), async () => this.user, { namespace: 'me' })`],
    ['a cache per instance', `cache = new TTLCache(); ${me('(self) => self.cache')}`],
    ['a namespace per instance', me('(self) => cache.namespace(self.user)')],
    ['an instance that `when` keeps from the cache', me(`cache, { when() { return this.user === 'Ada' } }`)],
    ['a subclass', me(), `class Admin extends Session {}; return [await ada.me(), await new Admin('Bob').me()]`],
    [
      'a subclass in a namespace',
      me(`cache, { namespace: 'me' }`),
      `class Admin extends Session {}; return [await ada.me(), await new Admin('Bob').me()]`,
    ],
    [
      'a static method',
      `static user = 'Ada'; @withCache(cache) static async me() { return this.user }`,
      `class Admin extends Session { static user = 'Bob' }; return [await Session.me(), await Admin.me()]`,
    ],
    [
      'instances that only write',
      `${me(`cache, { namespace: 'me' }`)}
       @cacheEvict(cache, { namespace: 'me' }) async logOut() { return this.user }`,
      `await ada.me(); await cachedMethod(bob, 'me').invalidate(); return [await ada.logOut(), await bob.logOut()]`,
    ],
    [
      'a function that ignores its `this`',
      '',
      `ada.find = bob.find = withCache(cache)(async (user) => user)
       return [await ada.find('Ada'), await bob.find('Bob')]`,
    ],
    [
      'an arrow function, whose `this` is not that of the call',
      'find = withCache(cache)(async (user) => this.user && user)',
      `bob.find = ada.find
       return [await ada.find('Ada'), await bob.find('Bob')]`,
    ],
  ])("doesn't warn about shared results for %s", async (_, members, calls) => {
    expect(await play(members, calls)).toEqual(['Ada', 'Bob'])
    expect(warnings).toEqual([])
  })

  const perUser = `{ namespace: 'me', keyThis: (self) => self.user, key: (id) => id }`

  it.each([
    ['the same `keyThis`', `cacheEvict(cache, ${perUser})`, ['Ada 2', 'Bob 1']],
    ['the same `keyThis` in cachePut', `cachePut(cache, ${perUser})`, ['Ada 2', 'Bob 1']],
    ['a tag', `cacheEvict(cache, { tags: () => ['rows'] })`, ['Ada 2', 'Bob 2']],
  ])('keeps a writer working that follows the advice to use %s', async (_, writer, results) => {
    const members = `
      static version = 1
      @withCache(cache, { namespace: 'me', keyThis: (self) => self.user, tags: () => ['rows'] })
      async find(id) { return this.user + ' ' + Session.version }
      @${writer}
      async save(id) { return this.user + ' ' + ++Session.version }`
    const calls = `
      const read = async () => [await ada.find(7), await bob.find(7)]
      await read()
      await ada.save(7)
      return read()`
    expect([await play(members, calls), warnings]).toEqual([results, []])
  })

  it("keeps a field's writers working with the advised `keyThis`", async () => {
    const members = `
      loads = 0
      find = memoize(cache, async (id) => ++this.loads, { namespace: 'me', keyThis: () => this.user })
      save = cacheEvict(cache, { namespace: 'me', keyThis: () => this.user })(async (id) => {})`
    const calls = `
      await bob.find(7)
      await ada.find(7)
      await ada.save(7)
      await ada.find(7)
      await ada.find.invalidate(7)
      return [await ada.find(7), await bob.find(7)]`
    expect([await play(members, calls), warnings]).toEqual([[3, 1], []])
  })

  it("doesn't warn for a single instance, even through a Proxy or a detached method", async () => {
    const calls =
      'const proxy = new Proxy(ada, {}), { me } = ada; return [await proxy.me(), await proxy.me(), await me()]'
    expect(await play(me(), calls)).toEqual(['Ada', 'Ada', 'Ada'])
    expect(warnings).toEqual([])
  })

  it('`keyThis: null` shares results between instances without warning or changing keys', async () => {
    const members = `
      @withCache(cache, { namespace: 'user', keyThis: null }) async find(id) { return this.user }
      @cachePut(cache, { namespace: 'user', keyThis: null, key: (id) => id }) async save(id) { return 'saved' }
      @cacheEvict(cache, { namespace: 'user', keyThis: null }) async remove(id) {}`
    const calls = `
      const seen = [await ada.find('7'), await bob.find('7'), await ada.find({ id: 7 }), await bob.find({ id: 7 })]
      await bob.remove({ id: 7 })
      await bob.save('7')
      return [seen, [...cache.sync.entries()]]`
    expect(await play(members, calls)).toEqual([['Ada', 'Ada', 'Ada', 'Ada'], [['user:7', 'saved']]])
    expect(warnings).toEqual([])
  })
})

it("rejects a `keyThis` that's neither a function nor null", () => {
  expect(() => withCache(new TTLCache(), { keyThis: false as never })).toThrow(CacheConfigError)
})

it('lets the first instance be garbage collected, and still warns about sharing with the second', async () => {
  setFlagsFromString('--expose-gc')
  const collectGarbage: () => void = runInNewContext('gc')
  class Visit {
    async me(): Promise<string> {
      return 'Ada'
    }
  }
  const descriptor = Object.getOwnPropertyDescriptor(Visit.prototype, 'me') as PropertyDescriptor
  withCache(new TTLCache())(Visit.prototype, 'me', descriptor)
  Object.defineProperty(Visit.prototype, 'me', descriptor)
  const visit = async (): Promise<WeakRef<Visit>> => {
    const instance = new Visit()
    await instance.me()
    await instance.me()
    return new WeakRef(instance)
  }
  const first = await visit()
  await nextTurn()
  collectGarbage()
  expect([first.deref(), warnings]).toEqual([undefined, []])
  await visit()
  expect(warnings).toHaveLength(1)
})

describe('two functions with one namespace', () => {
  it('warn once when they use the same key, even if one has had many hits', async () => {
    const cache = new TTLCache()
    const findUser = memoize(cache, async (id: number) => `user ${id}`, { namespace: 'user' })
    const findPosts = memoize(cache, async (id: number) => `posts ${id}`, { namespace: 'user' })
    for (let call = 0; call < 3000; call++) await findUser(1)
    await findPosts(2)
    expect(warnings).toEqual([])
    await Promise.all([findPosts(1), findPosts(1), findUser(2)])
    expect(warnings).toEqual([expect.stringContaining("each other's results in 'user': give each its own `namespace`")])
  })

  it('stay fresh once each has its own namespace, and the writer matches both', async () => {
    const cache = new TTLCache()
    let version = 1
    const readFrom = (users: string, posts: string) => {
      const findName = memoize(cache, async (_id: number) => `name ${version}`, { namespace: users })
      const findTitle = memoize(cache, async (_id: number) => `title ${version}`, { namespace: posts })
      return Promise.all([findName(1), findTitle(1)])
    }
    await readFrom('author', 'author')
    expect(warnings).toEqual([expect.stringContaining('cacheEvict needs to match each function that it affects')])
    await readFrom('names', 'titles')
    const save = async (_id: number) => ++version
    await cacheEvict(cache, { namespace: 'names' })(cacheEvict(cache, { namespace: 'titles' })(save))(1)
    expect(await readFrom('names', 'titles')).toEqual(['name 2', 'title 2'])
  })

  it("retain less than 3 MB for 300 tenants' calls", async () => {
    setFlagsFromString('--expose-gc')
    const collectGarbage: () => void = runInNewContext('gc')
    const heapUsed = (): number => {
      collectGarbage()
      return process.memoryUsage().heapUsed
    }
    const cache = new TTLCache({ maxSize: 10 })
    const finders = Array.from({ length: 300 }, (_, tenant) => {
      memoize(cache, async (id: number) => id, { namespace: `tenant${tenant}` })
      return memoize(cache, async (email: string) => email.length, { namespace: `tenant${tenant}` })
    })
    const before = heapUsed()
    for (const find of finders) for (let user = 0; user < 230; user++) await find(`user${user}@example.com`)
    expect(heapUsed() - before).toBeLessThan(3_000_000)
    expect([await finders[0]!('a'), warnings]).toEqual([1, []])
  }, 60_000)
})
