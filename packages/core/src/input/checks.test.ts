/** Options must be read from any kind of object. */
import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { TTLCache } from '../index.js'

class Settings {
  get ttl() {
    return 7
  }
}

it.each<[string, object]>([
  ['a literal', { ttl: 7 }],
  ['an instance with getters', new Settings()],
  ['an object that inherits them', Object.create({ ttl: 7 })],
  ['an object without a prototype', Object.assign(Object.create(null), { ttl: 7 })],
  ['an object of another realm', runInNewContext('({ ttl: 7 })')],
  ['an object that does not list them', Object.defineProperty({}, 'ttl', { value: 7 })],
  ['a proxy that does not list them', new Proxy({}, { get: (_, name) => (name === 'ttl' ? 7 : undefined) })],
])('set and getOrSet take options from %s', async (_, options) => {
  const cache = new TTLCache({ clock: { now: () => 0 } })
  await cache.set('set', 1, options)
  await cache.getOrSet('loaded', () => 1, options)
  expect([await cache.ttl('set'), await cache.ttl('loaded')]).toEqual([7, 7])
})

it.each(['tll', 'toString', '__proto__', 'constructor'])(
  'rejects an unknown option named %s without changing the default TTL',
  async (name) => {
    const cache = new TTLCache({ clock: { now: () => 0 } })
    const options = { ttl: 7, [name]: 1 }
    await expect(cache.getOrSet('k', () => 1, options)).rejects.toThrow(`has no option '${name}'`)
    await cache.getOrSet('k', () => 1, {})
    expect(await cache.ttl('k')).toBe(300)
  },
)

it('names the class of a tag that JSON would show as a string', async () => {
  class ObjectId {
    toJSON = () => '65f1'
  }
  const tags = ['users', new ObjectId()] as string[]
  const cache = new TTLCache()
  const message = 'each of the tags must be a non-empty string, not an instance of ObjectId'
  await expect(cache.set('k', 1, { tags })).rejects.toThrow(message)
  await expect(cache.deleteByTag(tags)).rejects.toThrow(message)
})

it.each(['keys', 'values', 'entries'] as const)('%s shows how to pass a prefix if it gets a string', (method) => {
  const { sync } = new TTLCache()
  sync.setMany({ 'user:1': 1, 'post:1': 2 })
  expect(() => [...sync[method]('user:' as never)]).toThrow("a key filter must be { prefix: '…' }, not 'user:'")
  expect([...sync[method]({ prefix: 'user:' })]).toHaveLength(1)
})
