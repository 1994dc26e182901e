/** Decorated methods and getters, under each convention and compiler. */
import { type Cache, TTLCache } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { beforeEach, describe, expect, it } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import * as decorators from '../../../packages/decorators/src/index.js'
import { cachedMethod, withCache } from '../../../packages/decorators/src/index.js'
import { conventions, describeConventions } from '../../../packages/decorators/test-support/compile.js'

type Method = (...args: unknown[]) => Promise<unknown>
type Instance = Record<string, Method>
type Class = new (...args: unknown[]) => Instance

/** The static methods of a class. */
const staticOf = (Class: Class) => Class as unknown as Instance

let cache: TTLCache<unknown>
let calls: unknown[]

beforeEach(() => {
  cache = new TTLCache<unknown>()
  calls = []
})

const keys = () => [...cache.sync.keys()].sort()
/** A cache that `withCache` treats as shared with other processes when it derives names. */
const shared = () => asShared(cache)

describeConventions(({ run, isLegacy }) => {
  const load = <R extends Record<string, Class>>(source: string, names = {}) =>
    run<R>(source, { ...decorators, cache, calls, ...names })

  const inherited = (names = {}) =>
    load<Record<'Repo' | 'Users' | 'Orders', Class>>(
      `class Repo {
         @withCache(cache, { keyThis: null }) async find(id) { calls.push(id); return this.constructor.name + id }
         @withCache(cache, { namespace: 'named' }) async named(id) { return this.constructor.name + id }
         @withCache(cache, { keyThis: null }) static async count() { return this.name }
         @withCache(cache, { keyThis: null }) get all() { return Promise.resolve(this.constructor.name) }
       }
       class Users extends Repo {}
       class Orders extends Repo {}
       return { Repo, Users, Orders }`,
      names,
    )

  it("prefixes keys with Class.method, or with the namespace option if it's set", async () => {
    const { Repo } = inherited()
    const repo = new Repo()
    expect([await repo.find!('7'), await repo.find!('7'), await repo.named!('7')]).toEqual(['Repo7', 'Repo7', 'Repo7'])
    expect(calls).toEqual(['7'])
    expect(keys()).toEqual(['Repo.find:7', 'named:7'])
  })

  it('caches inherited methods, static methods, and getters separately for each subclass', async () => {
    const { Repo, Users, Orders } = inherited()
    for (let time = 0; time < 2; time++) {
      for (const Class of [Users, Repo, Orders]) {
        const instance = new Class()
        expect(await instance.find!(7)).toBe(`${Class.name}7`)
        expect(await instance.named!(7)).toBe(`${Class.name}7`)
        expect(await instance.all).toBe(Class.name)
        expect(await staticOf(Class).count!()).toBe(Class.name)
      }
    }
    expect(calls).toHaveLength(3)
    expect(await new Orders().find!('8')).toBe('Orders8')
    expect(keys()).toContain('Repo.find:8')
  })

  it('caches results separately for same-named and anonymous classes', async () => {
    const { Repo } = inherited()
    const unrelated = load<{ User: Class }>(
      'class User { @withCache(cache, { keyThis: null }) async find(id) { calls.push(id); return 1 } } return { User }',
    )
    const named = [1, 2].map(() => ({ User: class User extends Repo {} }).User)
    const anonymous = [1, 2].map(() => class extends Repo {})
    for (const Class of [unrelated.User, ...named, ...anonymous]) {
      calls.length = 0
      for (let time = 0; time < 2; time++) await new Class().find!(7)
      expect(calls).toEqual([7])
    }
  })

  it('rejects same-named subclasses in a shared cache', async () => {
    const { Repo } = load<{ Repo: Class }>(
      `class Repo { @withCache(cache, { namespace: 'n', keyThis: null }) async find(id) { return id } } return { Repo }`,
      { cache: shared() },
    )
    const [one, two] = [1, 2].map(() => new ({ User: class User extends Repo {} }).User())
    expect(await one!.find!(7)).toBe(7)
    expect(await two!.find!(7)).toBe(7)
    await expect(one!.find!(7)).rejects.toThrow(/two classes named 'User'/)
  })

  it("caches an override's result, but not the result of its super call", async () => {
    const { Admins, Users } = load<Record<'Admins' | 'Users', Class>>(
      `class Users { @withCache(cache, { keyThis: null }) async find(id) { return 'user ' + id } }
       class Admins extends Users { @withCache(cache, { keyThis: null }) async find(id) { return 'admin ' + await super.find(id) } }
       class Owners extends Admins {}
       return { Users, Admins, Owners }`,
    )
    for (let time = 0; time < 2; time++) {
      expect(await new Admins().find!('7')).toBe('admin user 7')
      expect(await new Users().find!('7')).toBe('user 7')
    }
    expect(keys()).toHaveLength(2)
  })

  it('caches a super call only for instances whose override uses a different cache', async () => {
    const { Admins } = load<{ Admins: Class }>(
      `class Users { @withCache(cache, { keyThis: null }) async find(id) { return 'user ' + id } }
       class Admins extends Users {
         constructor(own) { super(); this.own = own }
         @withCache((self) => self.own) async find(id) { return 'admin ' + await super.find(id) }
       }
       return { Admins }`,
    )
    await new Admins(new TTLCache()).find!('1')
    const before = cache.size
    await new Admins(cache).find!('2')
    expect([before, cache.size]).toEqual([1, 2])
  })

  it('caches overrides separately when all classes in the hierarchy have the same name', async () => {
    const classes = load<Record<string, Class>>(
      `let A, B, C
       {
         class Same { static name() {} @withCache(cache, { keyThis: null }) async find(id) { return 'a' + id } }
         A = Same
       }
       {
         class Same extends A { @withCache(cache, { keyThis: null }) async find(id) { return 'b' + await super.find(id) } }
         B = Same
       }
       {
         class Same extends B { @withCache(cache, { keyThis: null }) async find(id) { return 'c' + await super.find(id) } }
         C = Same
       }
       return { C, B, A }`,
    )
    for (let time = 0; time < 2; time++) {
      const found = []
      for (const Same of Object.values(classes)) found.push(await new Same().find!('7'))
      expect(found).toEqual(['cba7', 'ba7', 'a7'])
    }
    expect(keys()).toHaveLength(3)
  })

  it("shares results among instances that keyThis doesn't distinguish", async () => {
    const { Shop } = load<{ Shop: Class }>(
      `class Shop {
         constructor(tenant) { this.tenant = tenant }
         @withCache(cache, { keyThis: null }) async shared(id) { return this.tenant + id }
         @withCache(cache, { keyThis: (self) => self.tenant }) async own(id) { return this.tenant + id }
       }
       return { Shop }`,
    )
    const [north, south] = [new Shop('north'), new Shop('south')] as const
    expect([await north.shared!('7'), await south.shared!('7')]).toEqual(['north7', 'north7'])
    for (let time = 0; time < 2; time++) {
      expect([await north.own!('7'), await south.own!('7')]).toEqual(['north7', 'south7'])
    }
    expect(keys()).toEqual(['Shop.own:("north")7', 'Shop.own:("south")7', 'Shop.shared:7'])
  })

  it('uses the cache that a callback returns for each instance', async () => {
    const { Service } = load<{ Service: Class }>(
      `class Service {
         constructor(cache) { this.cache = cache }
         @withCache((self) => self.cache, { keyThis: null }) async find(id) { calls.push(id); return id }
       }
       return { Service }`,
    )
    const other = new TTLCache<unknown>()
    for (const own of [cache, cache, other]) await new Service(own).find!('7')
    expect(calls).toEqual(['7', '7'])
    expect([keys(), [...other.sync.keys()]]).toEqual([['Service.find:7'], ['Service.find:7']])
    await expect(new Service().find!('7')).rejects.toThrow(/the cache callback for find\(\) did not return a cache/)
  })

  it('uses the same key when a method is detached from its instance or rebound', async () => {
    const { Repo } = load<{ Repo: Class }>(
      `class Repo { @withCache(cache, { keyThis: null }) async find(id) { return id } } return { Repo }`,
    )
    const { find } = new Repo()
    expect([await find!('7'), await find!.call({}, '7')]).toEqual(['7', '7'])
    expect(keys()).toEqual(['Repo.find:7'])
    const bound = new Repo()
    bound.find = bound.find!.bind(bound)
    await bound.find('7')
    expect(keys()).toEqual(['Repo.find:7'])
  })

  it('works on an instance that was made without its constructor', async () => {
    const { User } = load<{ User: Class }>(
      `class User { @withCache(cache, { namespace: 'user', keyThis: null }) async posts(id) { return id } } return { User }`,
    )
    expect(await Object.create(User.prototype).posts('7')).toBe('7')
    await new User().posts!('7')
    expect(keys()).toEqual(['user:7'])
  })

  it("supports cachedMethod for a method that's bound in the constructor", async () => {
    const { Repo } = load<{ Repo: Class }>(
      `class Repo {
         constructor() { this.find = this.find.bind(this) }
         @withCache(cache, { keyThis: null }) async find(id) { return id }
       }
       return { Repo }`,
    )
    const repo = new Repo()
    await repo.find!('7')
    expect(keys()).toHaveLength(1)
    await cachedMethod(repo, 'find').invalidate('7')
    expect(keys()).toEqual([])
  })

  it("exposes a member's invalidate and keyOf through cachedMethod, scoped to the instance", async () => {
    const { Shop } = load<{ Shop: Class }>(
      `class Shop {
         constructor(tenant) { this.tenant = tenant }
         @withCache(cache, { keyThis: (self) => self.tenant }) async find(id) { calls.push(this.tenant); return id }
         @withCache(cache, { keyThis: (self) => self.tenant }) get all() { calls.push(this.tenant); return Promise.resolve(1) }
         @withCache(cache, { keyThis: null }) static async total() { return calls.length }
         async plain() {}
       }
       return { Shop }`,
    )
    const [north, south] = [new Shop('north'), new Shop('south')] as const
    for (const shop of [north, south]) await Promise.all([shop.find!('7'), shop.all])
    await cachedMethod(north, 'find').invalidate('7')
    expect(keys()).toHaveLength(3)
    await cachedMethod(north, north.find!).invalidate('7')
    await cachedMethod(north, 'all').invalidate()
    expect(keys()).toEqual(['Shop.all:("south")()', 'Shop.find:("south")7'])
    expect(cachedMethod(staticOf(Shop), 'total').keyOf()).toBe('Shop.total:()')
    expect(calls).toHaveLength(4)
    expect(() => cachedMethod(north, 'plain')).toThrow(/'plain' is not decorated by withCache/)
    const { find } = north as unknown as { find: decorators.Cached<Method> }
    expect(() => find.keyOf('7')).toThrow(`cachedMethod(instance, 'find')`)
  })

  it('caches results when applied above or below another decorator', async () => {
    const log = isLegacy
      ? `function log(target, name, descriptor) {
           const method = descriptor.value
           descriptor.value = function (...args) { calls.push(args); return method.apply(this, args) }
         }`
      : 'function log(method) { return function (...args) { calls.push(args); return method.apply(this, args) } }'
    const { Users, Admins } = load<Record<'Users' | 'Admins', Class>>(
      `${log}
       class Users {
         @log @withCache(cache, { keyThis: null }) async above(id) { return id }
         @withCache(cache, { keyThis: null }) @log async below(id) { return id }
       }
       class Admins extends Users {}
       return { Users, Admins }`,
    )
    for (const instance of [new Users(), new Admins()]) {
      calls.length = 0
      for (let time = 0; time < 3; time++) await instance.above!('1')
      expect(calls).toHaveLength(3)
      for (let time = 0; time < 3; time++) await instance.below!('1')
      expect(calls).toHaveLength(4)
    }
    expect(keys()).toHaveLength(4)
  })

  it('rejects fields, setters, and private methods that have no namespace', () => {
    const attempt = (member: string) => () => load(`class Users { ${member} }; return {}`)
    expect(attempt('@withCache(cache, { keyThis: null }) set all(value) {}')).toThrow(
      /public methods and getters, and 'all' is neither/,
    )
    expect(attempt('@withCache(cache, { keyThis: null }) all = 1')).toThrow(CacheConfigError)
    if (!isLegacy) {
      expect(attempt('@withCache(cache, { keyThis: null }) accessor all = 1')).toThrow(CacheConfigError)
      expect(attempt('@withCache(cache, { keyThis: null }) async #all() {}')).toThrow(CacheConfigError)
    }
  })

  // Legacy decorators can't decorate a private method.
  if (!isLegacy)
    it('caches a private method that has a namespace', async () => {
      const { Shop } = load<{ Shop: Class }>(
        `class Shop {
         @withCache(cache, { namespace: 'Shop.#rate' }) async #rate() { return calls.push(1) }
         rate() { return this.#rate() }
         forget() { return cachedMethod(this, this.#rate).invalidate() }
       }
       return { Shop }`,
      )
      const shop = new Shop()
      expect([await shop.rate!(), await shop.rate!(), await shop.forget!(), await shop.rate!()]).toEqual([
        1,
        1,
        undefined,
        2,
      ])
    })

  it("cachePut inherits withCache's tags and TTL when both get their cache from the instance", async () => {
    const { Users } = load<{ Users: Class }>(
      `class Users {
         cache = cache
         @withCache((self) => self.cache, { namespace: 'user', ttl: 10, tags: (id) => ['user:' + id] }) async find(id) {}
         @cachePut((self) => self.cache, { namespace: 'user', key: (id) => id }) async save(id, name) { return name }
       }
       return { Users }`,
    )
    await new Users().save!('7', 'Ada')
    expect(await cache.getEntry('user:7')).toEqual({ value: 'Ada', tags: ['user:7'], ttl: expect.closeTo(10, -1) })
  })

  it('caches methods separately when their names are symbols with the same description', async () => {
    const { Users, one, two } = load<{ Users: Class; one: never; two: never }>(
      `const one = Symbol('s'), two = Symbol('s')
       class Users { @withCache(cache, { keyThis: null }) async [one]() { return 1 }  @withCache(cache, { keyThis: null }) async [two]() { return 2 } }
       return { Users, one, two }`,
    )
    const users = new Users() as Record<symbol, Method>
    for (let time = 0; time < 2; time++) expect([await users[one]!(), await users[two]!()]).toEqual([1, 2])
  })

  it("uses the outer decorator's TTL when withCache is applied twice with the same cache", async () => {
    const { Users } = load<{ Users: Class }>(
      `class Users {
         @withCache(cache, { ttl: '1h', keyThis: null }) @withCache(cache, { ttl: '1m', keyThis: null }) async find(id) { calls.push(id); return id }
       }
       return { Users }`,
    )
    for (let time = 0; time < 2; time++) expect(await new Users().find!('7')).toBe('7')
    expect([calls, keys(), await cache.ttl('Users.find:7')]).toEqual([['7'], ['Users.find:7'], expect.closeTo(3600, 0)])
  })

  it('falls back to the inner cache when withCache is stacked with two caches, even on overrides', async () => {
    const { Admins } = load<{ Admins: Class }>(
      `class Users { @withCache(cache, { keyThis: null }) @withCache(far, { keyThis: null }) async find(id) { calls.push(id); return 'user ' + id } }
       class Admins extends Users {
         @withCache(cache, { keyThis: null }) @withCache(far, { keyThis: null }) async find(id) { return 'admin ' + await super.find(id) }
       }
       return { Admins }`,
      { far: new TTLCache() },
    )
    for (let time = 0; time < 3; time++) {
      expect(await new Admins().find!('7')).toBe('admin user 7')
      await cache.clear()
    }
    expect(calls).toEqual(['7'])
  })

  it('applies cachePut and cacheEvict to cached methods declared in a base class or subclass', async () => {
    const { Users, Orders } = load<Record<'Users' | 'Orders', Class>>(
      `const options = { namespace: 'row', keyThis: null, key: (id) => id }
       class Repo {
         @withCache(cache, options) async find(id) { calls.push(id); return this.constructor.name + calls.length }
         @cacheEvict(cache, options) async remove(id) {}
       }
       class Users extends Repo {
         @cachePut(cache, options) async save(id, name) { return name }
         @cacheEvict(cache, options) async drop(id) {}
       }
       class Orders extends Repo {
         @withCache(cache, options) async find(id) { return 'own ' + await super.find(id) }
       }
       return { Users, Orders }`,
    )
    const [users, orders] = [new Users(), new Orders()]
    expect([await users.find!('7'), await orders.find!('7')]).toEqual(['Users1', 'own Orders2'])
    await users.save!('7', 'Ada')
    expect(await users.find!('7')).toBe('Ada')
    await users.drop!('7')
    await orders.remove!('7')
    expect([await users.find!('7'), await orders.find!('7')]).toEqual(['Users3', 'own Orders4'])
  })

  it.each(['save', 'remove', 'wipe'])(
    'invalidates a function outside the class with the inherited %s',
    async (name) => {
      const { Audited } = load<{ Audited: Class }>(
        `class Commands {
         @cachePut(cache, { namespace: 'user', key: (id) => id }) async save(id) { return 'saved' }
         @cacheEvict(cache, { namespace: 'user' }) async remove(id) {}
         @cacheEvict(cache, { namespace: 'user', all: true }) async wipe() {}
       }
       class Audited extends Commands {}
       return { Audited }`,
      )
      const find = withCache(cache, { namespace: 'user' })(async (id: string) => `loaded ${calls.push(id)}`)
      await find('7')
      await new Audited()[name]!('7')
      expect(await find('7')).toBe('loaded 2')
    },
  )

  it("updates its own class's result, and removes the others, if an instance writes what a static method reads", async () => {
    const { Model, User } = load<Record<'Model' | 'User', Class>>(
      `class Model {
         @withCache(cache, { namespace: 'row' }) static async find(id) { return 'loaded ' + calls.push(id) }
         @cachePut(cache, { namespace: 'row', key: (id) => id }) async save(id) { return 'saved' }
       }
       class User extends Model {}
       return { Model, User }`,
    )
    const findBoth = async () => [await staticOf(Model).find!('7'), await staticOf(User).find!('7')]
    await findBoth()
    await new User().save!('7')
    expect(await findBoth()).toEqual(['loaded 3', 'saved'])
  })

  it("cacheEvict with all: true also deletes subclasses' results in the namespace", async () => {
    const { Repo, Users } = load<Record<'Repo' | 'Users', Class>>(
      `class Repo { @withCache(cache, { namespace: 'row' }) async find(id) { return id } }
       class Users extends Repo {}
       return { Repo, Users }`,
    )
    for (const Class of [Repo, Users]) await new Class().find!('7')
    expect(keys()).toHaveLength(2)
    await decorators.cacheEvict(cache, { namespace: 'row', all: true })(async () => 1)()
    expect(keys()).toEqual([])
  })

  it('gives a cachePut result the tags and TTL of a method without a namespace, before its first call', async () => {
    const { Users } = load<{ Users: Class }>(
      `class Users {
         @withCache(cache, { tags: ['users'], ttl: '10s' }) async find(id) { return 'loaded' }
         @cachePut(cache, { namespace: 'Users.find', key: (id) => id }) async save(id) { return 'saved' }
       }
       return { Users }`,
    )
    await new Users().save!('7')
    expect(await cache.getEntry('Users.find:7')).toMatchObject({ tags: ['users'], ttl: expect.closeTo(10, -1) })
  })

  it("updates a cached method's result with cachePut, and deletes it with cacheEvict", async () => {
    const { Users } = load<{ Users: Class }>(
      `class Repo {
         stored = new Map([['7', 'Ada']])
         @withCache(cache, { namespace: 'user', key: (id) => id }) async find(id) { return this.stored.get(id) }
         @cachePut(cache, { namespace: 'user', key: (id) => id })
         async save(id, name) { this.stored.set(id, name); return name }
         @cacheEvict(cache, { namespace: 'user', key: (id) => id }) async remove(id) { this.stored.delete(id) }
       }
       class Users extends Repo {}
       return { Users }`,
    )
    const users = new Users()
    expect(await users.find!('7')).toBe('Ada')
    await users.save!('7', 'Grace')
    expect(await users.find!('7')).toBe('Grace')
    await users.remove!('7')
    expect(await users.find!('7')).toBeUndefined()
  })
})

it('caches results separately for each subclass when a wrapped function is used as a method', async () => {
  class Repo {
    static count = withCache(cache)(async function count(this: typeof Repo) {
      return this.name
    })
    declare find: (id: string) => Promise<string>
  }
  Repo.prototype.find = withCache(cache, { keyThis: null })(async function find(this: Repo, id: string) {
    return this.constructor.name + id
  })
  class Users extends Repo {}
  class Orders extends Repo {}
  for (const Class of [Repo, Users, Orders, Users]) {
    expect([await new Class().find('7'), await Class.count()]).toEqual([`${Class.name}7`, Class.name])
  }
  expect(keys()).toHaveLength(6)
})

describe('a cached method and its override that are both wrapped by another standard decorator', () => {
  const load = (cache: Cache<unknown>) =>
    conventions
      .find(({ isLegacy }) => !isLegacy)!
      .run<Record<'Users' | 'Admins', Class>>(
        `function log(method) { return function (...args) { return method.apply(this, args) } }
         class Users { @log @withCache(cache, { keyThis: null }) async find(id) { return 'user ' + id } }
         class Admins extends Users { @log @withCache(cache, { keyThis: null }) async find(id) { return 'admin ' + await super.find(id) } }
         return { Users, Admins }`,
        { ...decorators, cache },
      )

  it('are cached separately', async () => {
    const { Users, Admins } = load(cache)
    for (let time = 0; time < 2; time++) {
      expect(await new Admins().find!('7')).toBe('admin user 7')
      expect(await new Users().find!('7')).toBe('user 7')
    }
  })

  it('are rejected in a shared cache', async () => {
    expect(() => load(shared())).toThrow(/needs a `namespace`/)
  })
})
