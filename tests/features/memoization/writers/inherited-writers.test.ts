/** `cachePut` and `cacheEvict` in class hierarchies. */
import { TTLCache } from '@mtaio/core'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import * as decorators from '../../../../packages/decorators/src/index.js'
import { describeConventions } from '../../../../packages/decorators/test-support/compile.js'

type Methods = Record<'find' | 'save' | 'remove' | 'wipe', (id?: unknown) => Promise<unknown>>

/** `reader.find` reads what `writer` changes. The results of `bystander.find` belong to someone else. */
interface Program {
  readonly reader: Methods
  readonly writer: Methods
  readonly bystander?: Methods
}

const find = (options = "namespace: 'user', keyThis: null", modifier = '') =>
  `@withCache(cache, { ${options} }) ${modifier} async find(id) { return load() }`
const writers = (options = "namespace: 'user'", modifier = '') => `
  @cachePut(cache, { ${options}, key: (id) => id }) ${modifier} async save(id) { return load() }
  @cacheEvict(cache, { ${options} }) ${modifier} async remove(id) {}
  @cacheEvict(cache, { ${options}, all: true }) ${modifier} async wipe() {}`
const outside = (namespace = 'user') => `{ find: memoize(cache, async (id) => load(), { namespace: '${namespace}' }) }`
const BY_TENANT = "namespace: 'user', keyThis: (self) => self.tenant"

const PROGRAMS: Record<string, string> = {
  'a function, from three levels down': `
    class Base { ${writers()} }
    class Middle extends Base {}
    class Leaf extends Middle {}
    return { reader: ${outside()}, writer: new Leaf(), bystander: ${outside('users')} }`,
  'a function, from a static writer': `
    class Base { ${writers(undefined, 'static')} }
    class Leaf extends Base {}
    return { reader: ${outside()}, writer: Leaf }`,
  'a function, from an anonymous class with a mixin': `
    const Writable = (Base) => { class Mixin extends Base { ${writers()} }; return Mixin }
    return { reader: ${outside()}, writer: new (class extends Writable(Object) {})() }`,
  'a function, if the names have # and :': `
    class Base { ${writers("namespace: '#user#'")} }
    class Leaf extends Base { static name = 'a:#b' }
    return { reader: ${outside('#user#')}, writer: new Leaf() }`,
  "another class's method, for one tenant": `
    class Queries { constructor(tenant) { this.tenant = tenant }; ${find(BY_TENANT)} }
    class Base { tenant = 'a'; ${writers(BY_TENANT)} }
    class Leaf extends Base {}
    return { reader: new Queries('a'), writer: new Leaf(), bystander: new Queries('b') }`,
  "a subclass's overriding reader": `
    class Base { ${find()} ${writers()} }
    class Leaf extends Base { ${find()} }
    return { reader: new Leaf(), writer: new Leaf() }`,
  "a subclass's own reader": `
    class Base { ${writers()} }
    class Leaf extends Base { ${find()} }
    class Sibling extends Base { ${find()} }
    return { reader: new Leaf(), writer: new Leaf() }`,
  'an inherited static reader, from an inherited writer': `
    class Model { ${find(undefined, 'static')} ${writers()} }
    class User extends Model {}
    return { reader: User, writer: new User() }`,
  "a subclass's static reader, from an inherited writer": `
    class Model { ${writers()} }
    class User extends Model { ${find(undefined, 'static')} }
    return { reader: User, writer: new User() }`,
  "an inherited static reader, from a subclass's writer": `
    class Model { ${find(undefined, 'static')} }
    class User extends Model { ${writers()} }
    return { reader: User, writer: new User() }`,
  "a subclass's reader, from an inherited static writer": `
    class Model { ${writers(undefined, 'static')} }
    class User extends Model { ${find()} }
    return { reader: new User(), writer: User }`,
  'an inherited reader with the default namespace': `
    class Users { ${find('')} ${writers("namespace: 'Users.find'")} }
    class Admins extends Users {}
    return { reader: new Admins(), writer: new Admins() }`,
}

/** An ID that's used as is, one that looks like a subclass's name, and one that's long enough to be hashed. */
const IDS = ['7', '#Leaf:7', 'long:'.repeat(400)]

let cache: TTLCache<unknown>

beforeEach(() => {
  cache = new TTLCache<unknown>({ inheritTags: true })
})

describeConventions(({ run }) => {
  const start = (source: string, names = {}): Program => {
    let loads = 0
    return run(source, { ...decorators, cache, load: () => ++loads, ...names })
  }

  describe.each(Object.entries(PROGRAMS))('%s', (_name, source) => {
    it('gets a new result and a new parent entry after each kind of write', async () => {
      const { reader, writer, bystander } = start(source)
      const stale: string[] = []
      for (const write of ['save', 'remove', 'wipe'] as const) {
        for (const id of IDS) {
          const readParent = () => cache.getOrSet(`page ${IDS.indexOf(id)}`, () => reader.find(id))
          const [before, unrelated] = [await readParent(), await bystander?.find(id)]
          await writer[write](id)
          if ((await reader.find(id)) === before) stale.push(`the result after ${write}`)
          if ((await readParent()) === before) stale.push(`the parent after ${write}`)
          expect(await bystander?.find(id)).toBe(unrelated)
        }
      }
      expect(stale).toEqual([])
    })
  })

  it('scans the cache once for an inherited cacheEvict with all: true', async () => {
    const { writer } = start(PROGRAMS['a function, from three levels down']!)
    const deleteByPrefix = vi.spyOn(cache, 'deleteByPrefix')
    await writer.wipe()
    expect(deleteByPrefix.mock.calls).toEqual([['user:']])
  })

  it("still writes if the class's static reader can't use a shared cache, because the class has no name", async () => {
    const shared = asShared(cache)
    const { writer } = start(
      `class Model { ${find(undefined, 'static')} }
       class User extends Model { ${writers()} }
       return { writer: new (Object.defineProperty(User, 'name', { value: '' }))() }`,
      { cache: shared },
    )
    await cache.set('user:7', 'stale')
    await writer.remove('7')
    expect(await cache.has('user:7')).toBe(false)
  })

  it('gives a cachePut result the tags and TTL of an uncalled static method without a namespace', async () => {
    cache = new TTLCache()
    const { writer } = start(
      `class User { ${find("tags: ['users'], ttl: '10s'", 'static')} ${writers("namespace: 'User.find'")} }
       return { writer: new User() }`,
    )
    await writer.save('7')
    expect(await cache.getEntry('User.find:7')).toMatchObject({ tags: ['users'], ttl: expect.closeTo(10, -1) })
  })
})
