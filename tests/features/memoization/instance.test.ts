/** A decorated method's option callbacks receive the instance as `this`. */
import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import * as decorators from '../../../packages/decorators/src/index.js'
import { describeConventions } from '../../../packages/decorators/test-support/compile.js'

const CLASSES = `
  class Users {
    #prefix = 'row:'
    cache = cache
    seconds = 60
    isOn = true
    loads = 0
    tagsOf(id) { return [this.#prefix + id] }
    idOf(user) { return user.id ?? user }

    @withCache(function () { return this.cache }, {
      namespace: 'user',
      key(id) { return this.idOf(id) },
      keyThis() { return this.seconds },
      tags(id) { return this.tagsOf(id) },
      when() { return this.isOn },
      ttl() { return this.seconds },
      unless(user) { return this.idOf(user) === 0 },
    })
    async find(id) { this.loads++; return { id } }

    @cachePut(cache, {
      namespace: 'user',
      key(user) { return this.idOf(user) },
      keyThis() { return this.seconds },
      tags() { return this.tagsOf('saved') },
      when() { return this.isOn },
    })
    async save(user) { return user }

    @cacheEvict(cache, { tags(id) { return this.tagsOf(id) }, when() { return this.isOn } })
    async remove(id) {}

    @withCache(cache, { namespace: 'tagged', keyThis: null, tags() { return [String(this.seconds)] } })
    async tagged(id) { return { id } }

    @withCache(cache, { namespace: 'timed', keyThis: null, ttl() { return this.seconds } })
    async timed(id) { return { id } }
  }
  class Admin {
    seconds = 1
    @cachePut(cache, { namespace: 'tagged', key: (user) => user.id }) async tagged(user) { return user }
    @cachePut(cache, { namespace: 'timed', key: (user) => user.id }) async timed(user) { return user }
  }
  return { users: new Users(), admin: new Admin() }`

describeConventions(({ run }) => {
  function open(options = {}) {
    const cache = new TTLCache<unknown>(options)
    const { users, admin } = run<any>(CLASSES, { ...decorators, cache })
    return { cache, users, admin, keyOf: decorators.cachedMethod(users, users.find).keyOf }
  }

  it('binds `this` to the instance in withCache and cacheEvict option callbacks', async () => {
    const { cache, users, keyOf } = open()
    for (const id of [7, 7, 0, 0]) await users.find(id)
    const entry = await cache.getEntry(keyOf(7))
    expect([users.loads, entry?.tags, entry!.ttl <= 60]).toEqual([3, ['row:7'], true])
    await users.remove(7)
    expect([...cache.sync.keys()]).toEqual([])
  })

  it("passes a method's tags to the parent entry even when `when` bypasses the cache", async () => {
    const { cache, users } = open({ inheritTags: true })
    users.isOn = false
    await cache.getOrSet('page', () => users.find(7))
    expect((await cache.getEntry('page'))?.tags).toContain('row:7')
  })

  it("cachePut binds `this` in its own callbacks and those of the class's withCache method", async () => {
    const { cache, users, keyOf } = open()
    await users.save({ id: 7, name: 'Ada' })
    const entry = await cache.getEntry(keyOf(7))
    expect([entry?.tags, entry!.ttl <= 60]).toEqual([['row:saved', 'row:7'], true])
    expect([await users.find(7), users.loads]).toEqual([{ id: 7, name: 'Ada' }, 0])
  })

  it("cachePut in another class leaves no stale or untagged entry when withCache's options need `this`", async () => {
    const { cache, users, admin } = open()
    await Promise.all([users.tagged(7), users.timed(7)])
    await Promise.all([admin.tagged({ id: 7, name: 'Ada' }), admin.tagged({ id: 8 }), admin.timed({ id: 7 })])
    expect([...cache.sync.keys()]).toEqual(['tagged:7'])
    expect(await cache.getEntry('tagged:7')).toMatchObject({ value: { name: 'Ada' }, tags: ['60'] })
  })
})
