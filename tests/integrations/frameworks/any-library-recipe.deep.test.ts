/** The adapter for any library in docs/adapters.md, called the way libraries with a get/set interface call it. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { plain, RespClient } from '#kit/clients/resp-client.js'
import { blockWith, evaluate } from '../../repository/docs/printed.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import { KINDS } from '../adapters/shared-cache.js'
import { type Deployment, deploy, expectByteLimit } from './deployment.js'

const HOUR = 3_600_000

const open = (app: Deployment, namespace = 'library') =>
  app.run(`${blockWith('adapters.md', 'createAdapter')}return createAdapter(namespace)`, { namespace })

describe.each(KINDS)('the adapter for any library, on %s', (kind) => {
  async function start() {
    const app = await deploy(kind)
    const adapter = await open(app)
    return { app, adapter, cache: app.caches[0]! }
  }

  it('shares entries between servers, and clears only its own', async () => {
    const app = await deploy(kind)
    const [other, first, replica] = [await open(app, 'other'), await open(app), await open(app)]
    const expectUnrelatedEntries = await app.addUnrelatedEntries()
    await Promise.all([first.set('a', 1), first.set('b', 2), other.set('a', 3)])
    await first.delete('b')
    expect([await replica.get('a'), await replica.get('b')]).toEqual([1, null])
    await first.clear()
    expect([await replica.get('a'), await other.get('a')]).toEqual([null, 3])
    await expectUnrelatedEntries()
  })

  it('accepts an empty key and falsy values', async () => {
    const { app, adapter } = await start()
    for (const value of [0, '', false]) {
      await adapter.set('', value, HOUR)
      expect(await adapter.get('')).toBe(value)
    }
    expect(app.errors()).toBe('')
  })

  it('returns a JSON copy of a class instance, or of input that has a __proto__ property', async () => {
    const { adapter } = await start()
    const user = new (class User {
      roles = ['reader']
    })()
    await adapter.set('user', user)
    user.roles.push('writer')
    ;(await adapter.get('user')).roles.push('admin')
    expect(await adapter.get('user')).toStrictEqual({ roles: ['reader'] })
    await adapter.set('input', JSON.parse('{"__proto__":1}'))
    expect(JSON.stringify(await adapter.get('input'))).toBe('{"__proto__":1}')
  })

  it('translates TTLs from milliseconds', async () => {
    const { app, adapter, cache } = await start()
    const minutes: number[] = []
    for (const ms of [HOUR, HOUR + 0.5, 9600 * HOUR, Number.MAX_SAFE_INTEGER, Infinity, undefined, null]) {
      await adapter.set('k', 'value', ms)
      minutes.push(Math.ceil((await cache.ttl('key:k'))! / 60 - 0.01))
    }
    expect([minutes, app.errors()]).toEqual([[60, 60, 576_000, Infinity, Infinity, 5, 5], ''])
  })

  it.each([
    ['a TTL of zero', 'new', 0, /^$/],
    ['a negative TTL', 'new', -1, /^$/],
    ['a TTL that is NaN', 'new', Number.NaN, /^$/],
    ['undefined', undefined, HOUR, /^$/],
    ["a value that JSON can't serialize", { id: 1n }, HOUR, /CacheSerializationError/],
  ])('removes the previous value when it gets %s', async (_name, value, ms, logged) => {
    const { app, adapter } = await start()
    await adapter.set('k', 'old', HOUR)
    await adapter.set('k', value, ms)
    expect(await adapter.get('k')).toBeNull()
    expect(app.errors()).toMatch(logged)
  })

  it('deletes by prefix, whereas a tag with a wildcard matches only itself', async () => {
    const { adapter, cache } = await start()
    await Promise.all([cache.set('key:users.7', 'Ada', { tags: ['users.7'] }), adapter.set('posts.7', 'Notes')])
    await cache.deleteByTag('users.*')
    expect(await adapter.get('users.7')).toBe('Ada')
    await evaluate(`await ${spanWith('adapters.md', 'deleteByPrefix')}`, {
      cache,
      keyOf: (key: string) => `key:${key}`,
    })
    expect([await adapter.get('users.7'), await adapter.get('posts.7')]).toEqual([null, 'Notes'])
  })

  it('logs errors instead of rejecting, during an outage or after it is closed', async () => {
    const { app, adapter } = await start()
    await (app.redis ? app.redis.stop() : adapter.close())
    const calls = [adapter.get('k'), adapter.set('k', 1), adapter.set('k', 1, 0), adapter.delete('k'), adapter.clear()]
    expect(await Promise.all(calls)).toEqual([null, undefined, undefined, undefined, undefined])
    expect(app.errors().match(/Cache\w+Error/g)).toHaveLength(calls.length)
  })
})

it('the adapter for any library keeps at most 100 MiB of values in memory', async () => {
  const adapter = await open(await deploy('TTLCache'))
  await expectByteLimit(adapter.set, adapter.get)
})

it.runIf(KINDS.includes('Redis'))(
  'the adapter for any library adds only one bounded log to a full Redis server',
  async () => {
    const app = await deploy('Redis')
    const adapter = await open(app)
    const server = await RespClient.open(app.redis!.port)
    onTestFinished(() => server.close())
    await adapter.set('unrelated', 'kept')
    const keys = async () => (plain(await server.send('KEYS', '*')) as { bytes: string }[]).map(({ bytes }) => bytes)
    const before = await keys()
    await server.send('CONFIG', 'SET', 'maxmemory', '1')

    for (let id = 0; id < 20; id++) await adapter.set(`user:${id}`, 'Ada')
    expect(await adapter.get('unrelated')).toBe('kept')
    await adapter.close() // waits for deletions that the adapter didn't await
    expect(app.errors().match(/Cache\w+Error/g)).toHaveLength(20)
    expect((await keys()).filter((key) => !before.includes(key))).toEqual(['library#//prefixes'])
  },
)
