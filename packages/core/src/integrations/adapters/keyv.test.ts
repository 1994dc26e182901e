import { TTLCache } from '@mtaio/core'
import { KeyvStore } from '@mtaio/core/keyv'
import { CacheConfigError } from '@mtaio/exceptions'
import { Keyv as Keyv5, type KeyvStoreAdapter } from 'keyv'
import { Keyv as Keyv6 } from 'keyv6'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'

const YEAR = 365 * 86_400_000

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'], now: 1_800_000_000_000 }))
afterEach(() => void vi.useRealTimers())

it("KeyvStore satisfies Keyv 5's KeyvStoreAdapter type", () => {
  const store: KeyvStoreAdapter = new KeyvStore(new TTLCache())
  expect(store.opts).toBeDefined()
})

it("emits 'error' when a delete fails during iteration, but rejects when it fails otherwise", async () => {
  const cache = new TTLCache()
  const errors: unknown[] = []
  const store = new KeyvStore(cache).on('error', (error) => errors.push(error))
  await store.set('a', 1)
  const iterator = store.iterator()
  await iterator.next()
  await cache.close()
  const deleting = store.delete('a')
  await iterator.next().catch(() => undefined)
  expect([await deleting, errors.length]).toEqual([false, 1])
  await expect(store.delete('a')).rejects.toThrow('closed')
})

describe('Keyv 5 instances on one store', () => {
  // This is how cacheable creates its instances.
  const renamed = (store: KeyvStore, namespace: string) => Object.assign(new Keyv5(store), { namespace })

  it('work as one if each is renamed to the same namespace', async () => {
    const store = new KeyvStore(new TTLCache())
    await renamed(store, 'users').set('7', 'Ada')
    const rebuilt = renamed(store, 'users')
    expect(await rebuilt.get('7')).toBe('Ada')
    await rebuilt.clear()
    expect(await rebuilt.get('7')).toBeUndefined()
  })

  it.each<[string, (store: KeyvStore) => Keyv5]>([
    ['its own namespace', (store) => new Keyv5({ store, namespace: 'tokens' })],
    ['the default namespace', (store) => new Keyv5({ store })],
    ['a renamed namespace', (store) => renamed(store, 'tokens')],
  ])("keep their entries apart, and can't clear, if the second has %s", async (_name, create) => {
    const store = new KeyvStore(new TTLCache())
    const first = new Keyv5({ store, namespace: 'users' })
    await first.set('7', 'Ada')
    const second = create(store)
    await Promise.all([second.set('7', 'secret'), first.setMany([{ key: '8', value: 'Grace' }])])
    const errors: unknown[] = []
    for (const keyv of [first, second]) {
      keyv.on('error', (error) => errors.push(error))
      await keyv.clear()
    }
    expect(errors).toEqual([expect.any(CacheConfigError), expect.any(CacheConfigError)])
    expect([await first.get(['7', '8']), await second.get(['7', '8'])]).toEqual([
      ['Ada', 'Grace'],
      ['secret', undefined],
    ])
    await expect(first.iterator!(undefined).next()).rejects.toThrow(CacheConfigError)
    expect((await second.iterator!(undefined).next()).value).toEqual(['7', 'secret'])
  })

  it("get errors instead of each other's entries if their keys have no prefix", async () => {
    const store = new KeyvStore(new TTLCache())
    const first = new Keyv5({ store, namespace: 'users', useKeyPrefix: false })
    await first.set('7', 'Ada')
    const second = new Keyv5({ store, namespace: 'tokens', useKeyPrefix: false })
    const onError = vi.fn()
    second.on('error', onError)
    expect([await second.set('7', 'secret'), await first.get('7')]).toEqual([false, undefined])
    expect(onError).toHaveBeenCalledWith(expect.any(CacheConfigError))
  })
})

it("refuses Keyv 6 on Keyv 5's store, which keeps reading its TTLs as durations", async () => {
  const store = new KeyvStore(new TTLCache())
  const owner = new Keyv5({ store, namespace: 'users' })
  expect(() => new Keyv6({ store, namespace: 'users' })).toThrow(CacheConfigError)
  await owner.set('7', 'Ada', 1000)
  expect(await owner.get('7')).toBe('Ada')
})

describe.each([
  ['5', Keyv5 as unknown as typeof Keyv6],
  ['6', Keyv6],
])('Keyv %s', (version, Keyv) => {
  const open = (cache = new TTLCache<any>(), options = {}) => ({
    cache,
    keyv: new Keyv({ store: new KeyvStore(cache), ...options }),
  })

  it('supports set, get, has, and delete', async () => {
    const { keyv } = open()
    expect(await keyv.set('a', { b: [1, null] })).toBe(true)
    expect(await keyv.get('a')).toEqual({ b: [1, null] })
    expect(await keyv.get('none')).toBeUndefined()
    expect([await keyv.has('a'), await keyv.has('none')]).toEqual([true, false])
    expect([await keyv.delete('a'), await keyv.delete('a')]).toEqual([true, false])
    expect(await keyv.get('a')).toBeUndefined()
  })

  it('supports batch operations with a separate TTL for each key', async () => {
    const { keyv } = open()
    const entries = [
      { key: 'a', value: 1, ttl: 1000 },
      { key: 'b', value: 2 },
    ]
    expect(await keyv.setMany(entries)).toEqual([true, true])
    expect(await keyv.getMany(['a', 'none', 'b'])).toEqual([1, undefined, 2])
    vi.advanceTimersByTime(1001)
    expect(await keyv.getMany(['a', 'b'])).toEqual([undefined, 2])
    expect(await keyv.hasMany(['a', 'b'])).toEqual([false, true])
    expect(await keyv.deleteMany(['b', 'none'])).toEqual(version === '5' ? false : [true, false])
  })

  it('expires entries after their TTL, and never if they have none, ignoring defaultTtl', async () => {
    const { cache, keyv } = open(new TTLCache({ defaultTtl: '1m' }))
    await keyv.set('forever', 1)
    await keyv.set('long', 2, 40 * YEAR)
    await keyv.set('short', 3, 1500)
    vi.advanceTimersByTime(1499)
    expect(await keyv.get('short')).toBe(3)
    vi.advanceTimersByTime(2)
    expect(await keyv.get('short')).toBeUndefined()
    vi.advanceTimersByTime(39 * YEAR)
    expect(await keyv.getMany(['forever', 'long'])).toEqual([1, 2])
    vi.advanceTimersByTime(YEAR)
    expect(await keyv.getMany(['forever', 'long'])).toEqual([1, undefined])
    expect(cache.size).toBeLessThanOrEqual(2)
  })

  it('clears its own namespace only', async () => {
    const cache = new TTLCache<any>()
    await cache.set('mine', 1)
    const { keyv: users } = open(cache, { namespace: 'users' })
    const { keyv: posts } = open(cache, { namespace: 'posts:2026/12' })
    await users.set('a', 'user')
    await posts.set('a', 'post')
    await users.clear()
    expect([await users.get('a'), await posts.get('a'), await cache.get('mine')]).toEqual([undefined, 'post', 1])
  })

  it("doesn't clear other instances when it has no namespace", async () => {
    const cache = new TTLCache<any>()
    const [{ keyv: plain }, { keyv: users }] = [
      open(cache, { namespace: undefined }),
      open(cache, { namespace: 'users' }),
    ]
    await Promise.all([plain.set('a', 1), users.set('a', 2)])
    await plain.clear()
    expect([await plain.get('a'), await users.get('a')]).toEqual([undefined, 2])
  })

  it.each<(string | undefined)[]>([
    ...(version === '6' ? [['users', 'tokens']] : []),
    ['users', undefined],
    [undefined, 'tokens'],
  ])('on a store whose instance has the namespace %s, refuses one with %s', async (first, second) => {
    const store = new KeyvStore(new TTLCache())
    const owner = new Keyv({ store, namespace: first } as never)
    await owner.set('7', 'Ada')
    expect(() => new Keyv({ store, namespace: second } as never)).toThrow(CacheConfigError)
    expect([await owner.get('7'), store.namespace]).toEqual(['Ada', first])
  })

  it('accepts a second instance with the same namespace, but refuses to clear once one is renamed', async () => {
    const store = new KeyvStore(new TTLCache())
    const [first, second] = [new Keyv({ store, namespace: 'users' }), new Keyv({ store, namespace: 'users' })]
    await first.set('7', 'Ada')
    expect(await second.get('7')).toBe('Ada')
    second.namespace = 'tokens'
    await expect(store.clear()).rejects.toThrow(CacheConfigError)
  })

  it('can be renamed after the application adds a listener to its store', async () => {
    const cache = new TTLCache()
    const store = new KeyvStore(cache).on('error', () => {})
    const keyv = new Keyv({ store, namespace: 'users' })
    for (const name of ['people', 'keyv']) {
      store.on('error', () => {})
      keyv.namespace = name
      await keyv.set('7', name)
      expect([await keyv.get('7'), cache.namespace('keyv').namespace(name).size]).toEqual([name, 1])
    }
  })

  it('clears keys when useKeyPrefix is false', async () => {
    const { keyv } = open(undefined, { useKeyPrefix: false })
    await keyv.set('a', 1)
    await keyv.clear()
    expect(await keyv.get('a')).toBeUndefined()
  })

  it('iterates only over the entries in its own namespace', async () => {
    const cache = new TTLCache<any>()
    const { keyv } = open(cache, { namespace: 'users' })
    await open(cache, { namespace: 'posts' }).keyv.set('c', 3)
    await keyv.set('a', 1)
    await keyv.set('b:c', 2)
    const found: unknown[] = []
    for await (const entry of keyv.iterator()) found.push(entry)
    expect(found).toEqual([
      ['a', 1],
      ['b:c', 2],
    ])
  })

  it('leaves the cache open when it is disconnected', async () => {
    const { cache, keyv } = open()
    await keyv.disconnect()
    await cache.set('a', 1)
    expect(await cache.get('a')).toBe(1)
  })

  it("returns misses and emits 'error' when the cache fails", async () => {
    const { cache, keyv } = open()
    const errors: unknown[] = []
    keyv.on('error', (error: unknown) => errors.push(error))
    await keyv.set('a', 1)
    await cache.close()
    expect(await keyv.get('a')).toBeUndefined()
    expect(await keyv.getMany(['a', 'b'])).toEqual([undefined, undefined])
    expect(await keyv.has('a')).toBe(false)
    expect(await keyv.getRaw('a')).toBeUndefined()
    expect(errors).toHaveLength(4)
    expect(await keyv.set('a', 1)).toBe(false)
    expect(await keyv.delete('a')).toBe(false)
    expect(errors).toHaveLength(6)
  })
})
