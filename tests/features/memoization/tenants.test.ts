/** A cache callback such as `() => cache.namespace(tenant)` returns a new handle to the same entries on every call. */
import { type Cache, TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { beforeEach, describe, expect, it } from 'vitest'
import { cachedMethod, cachePut, withCache } from '../../../packages/decorators/src/index.js'

let cache: TTLCache
let tenant: string
let tests = 0
/** Each test has its own key prefix, because a callback's reader is found by that alone. */
let namespace: string

beforeEach(() => {
  cache = new TTLCache({ clock: new ManualClock() })
  tenant = 'acme'
  namespace = `tenant-test-${++tests}`
})

const pick = () => cache.namespace(tenant)
const echo = async (id: string) => id
const key = (id: string) => id
const readerWith = (tag: string, source: () => Cache = pick) =>
  withCache(source, { namespace, keyThis: null, ttl: '1h', tags: () => [tag] })(echo)
const save = (id: string) => cachePut(pick, { namespace, key })(echo)(id)
const entryOf = (id: string) => pick().getEntry(`${namespace}:${id}`)

function decorate(type: { prototype: object }, name: string, decorator: unknown): void {
  const descriptor = Object.getOwnPropertyDescriptor(type.prototype, name)!
  Reflect.apply(decorator as () => void, undefined, [type.prototype, name, descriptor])
  Object.defineProperty(type.prototype, name, descriptor)
}

describe('cachePut', () => {
  it("applies the tags and TTL of a reader that hasn't been called yet", async () => {
    const find = readerWith('users')
    await save('7')
    expect(await entryOf('7')).toMatchObject({ tags: ['users'], ttl: 3600 })
    await find.invalidate('7')
    expect(await entryOf('7')).toBeUndefined()
  })

  it('applies the tags of readers that have only missed for other tenants', async () => {
    const [one, two] = [readerWith('one'), readerWith('two')]
    await two('1')
    tenant = 'globex'
    await one('1')
    await save('7')
    expect(await entryOf('7')).toMatchObject({ tags: ['two', 'one'], ttl: 3600 })
  })

  it('applies the tags if the current tenant changes while the writer runs', async () => {
    const find = readerWith('users')
    const saving = save('7')
    tenant = 'globex'
    await saving
    tenant = 'acme'
    expect(await cache.namespace('acme').getEntry(find.keyOf('7'))).toMatchObject({ tags: ['users'] })
  })

  it('ignores readers whose callback picks another cache or throws', async () => {
    const others = [() => cache.namespace('globex'), () => cache, () => new TTLCache(), () => JSON.parse('')]
    const readers = others.map((source) => readerWith('other', source))
    await Promise.allSettled(readers.map((reader) => reader('1')))
    await save('7')
    expect(await entryOf('7')).toBeUndefined()
  })
})

describe('methods that get their tenant from the instance', () => {
  const ofInstance = (self: { tenant: string }) => cache.namespace(self.tenant)

  /** Returns a class with a `find` method if `reading` is given, and a `save` method. */
  function serviceWith(reading?: { tags: () => string[]; [option: string]: unknown }) {
    class Service {
      constructor(readonly tenant: string) {}

      async find(id: string) {
        return id
      }

      async save(id: string) {
        return id
      }
    }
    if (reading) decorate(Service, 'find', withCache(ofInstance, { namespace, keyThis: null, ...(reading as object) }))
    decorate(Service, 'save', cachePut(ofInstance, { namespace, key }))
    return Service
  }
  const reading = { ttl: '1h', tags: () => ['users'] }

  it("give a written result the tags of the class's own reader, before its first call", async () => {
    await new (serviceWith(reading))('acme').save('7')
    expect(await entryOf('7')).toMatchObject({ tags: ['users'], ttl: 3600 })
  })

  it("remove the result if another class's reader hasn't used the tenant's cache yet", async () => {
    await new (serviceWith(reading))('globex').find('1')
    await pick().set(`${namespace}:7`, 'old')
    await new (serviceWith())('acme').save('7')
    expect(await entryOf('7')).toBeUndefined()
  })

  it("take the TTL of another class's reader that has used the same tenant", async () => {
    await new (serviceWith(reading))('acme').find('1')
    await new (serviceWith())('acme').save('7')
    expect(await entryOf('7')).toMatchObject({ tags: ['users'], ttl: 3600 })
  })

  it("don't guess if the class has its own reader", async () => {
    await new (serviceWith(reading))('globex').find('1')
    await new (serviceWith({ tags: () => ['own'] }))('acme').save('7')
    expect(await entryOf('7')).toMatchObject({ tags: ['own'], ttl: 300 })
  })

  it("don't cache the result of `super`, which would survive invalidation of the override", async () => {
    let row = 'old'
    class Base {
      tenant = 'acme'
      async find(_id: string) {
        return row
      }
    }
    class Derived extends Base {
      override async find(id: string) {
        return super.find(id)
      }
    }
    decorate(Base, 'find', withCache(ofInstance, { namespace: 'base' }))
    decorate(Derived, 'find', withCache(ofInstance, { namespace: 'derived' }))
    const derived = new Derived()
    await derived.find('7')
    row = 'new'
    await cachedMethod(derived, 'find').invalidate('7')
    expect(await derived.find('7')).toBe('new')
  })
})
