/** Tests value encoding end to end, through a cache and a server. */
import { randomBytes } from 'node:crypto'
import { deserialize, serialize } from 'node:v8'
import { CacheSerializationError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { RespClient } from '#kit/clients/resp-client.js'
import { closeAfterTest } from '#kit/servers/redis-server.js'
import {
  CacheNode,
  type DistributedCache,
  type DistributedCacheOptions,
} from '../../../packages/distributed/src/index.js'

async function startNode(): Promise<CacheNode> {
  const node = new CacheNode({ port: 0 })
  await node.start()
  closeAfterTest(() => node.stop())
  return node
}

const page = Array.from({ length: 300 }, (_, id) => ({ id, name: 'a name', image: Buffer.from('abc') }))
const encryption = randomBytes(32)

describe('values stored on a server', () => {
  it.each<[string, Omit<DistributedCacheOptions, 'nodes'>]>([
    ['as they are', {}],
    ['compressed', { compression: true }],
    ['encrypted', { encryption }],
    ['compressed and encrypted', { compression: true, encryption }],
  ])('can be read, touched, loaded, committed, and deleted when stored %s', async (_how, options) => {
    const cache = openCache([await startNode()], options)
    await cache.set('a', page, { ttl: 60, tags: ['t'] })
    expect(await cache.get('a')).toStrictEqual(page)
    expect(await cache.touch('a', '1h')).toBe(true)
    expect(await cache.get('a')).toStrictEqual(page)
    expect(await cache.getOrSet('b', () => page)).toStrictEqual(page)
    expect(await cache.getOrSet('b', () => 1)).toStrictEqual(page)
    await cache.transaction(async (txn) => txn.set('{x}', (await txn.get('{x}')) ?? page))
    expect(await cache.get('{x}')).toStrictEqual(page)
    await cache.deleteByTag('t')
    expect(await cache.get('a')).toBeUndefined()
    expect(await cache.delete('b')).toBe(true)
  })

  it('reflect the later of two writes, even if the earlier one takes longer to compress', async () => {
    const cache = openCache([await startNode()], { compression: true })
    await Promise.all([cache.set('a', page), cache.set('a', 'last')])
    expect(await cache.get('a')).toBe('last')
  })

  it('are compressed by set, add, getOrSet, and transactions', async () => {
    const node = await startNode()
    const cache = openCache([node], { compression: true })
    await cache.set('set', page)
    await cache.add('add', page)
    await cache.getOrSet('load', () => page)
    await cache.transaction((txn) => txn.set('txn', page))
    const client = await RespClient.open(node.port)
    for (const key of ['set', 'add', 'load', 'txn']) {
      expect(((await client.send('GET', `mtaio:${key}`)) as Uint8Array).length, key).toBeLessThan(1500)
    }
    await client.close()
  })

  it('are visible to reads while an unawaited set is still compressing them', async () => {
    const cache = openCache([await startNode()], { compression: true })
    await cache.set('a', 'old')
    const writing = cache.set('a', page)
    expect(await Promise.all([cache.get('a'), cache.has('a'), cache.getMany(['a'])])).toEqual([
      page,
      true,
      new Map([['a', page]]),
    ])
    await writing
  })

  it("can be incremented while their set is queued behind a write that's being compressed", async () => {
    const cache = openCache([await startNode()], { compression: true })
    const writing = [cache.set('a', page), cache.set('a', 1)]
    expect(await cache.increment('a')).toBe(2)
    await Promise.all(writing)
  })

  it("are found by only the first of two deletes issued while they're being compressed", async () => {
    const cache = openCache([await startNode()], { compression: true })
    const calls = [cache.set('a', page), cache.delete('a'), cache.delete('a'), cache.set('a', 1), cache.touch('a')]
    expect(await Promise.all(calls)).toEqual([undefined, true, false, undefined, true])
  })

  it.each<[string, (cache: DistributedCache) => Promise<unknown>]>([
    ['a clear', (cache) => cache.clear()],
    ['the deletion of their tag', (cache) => cache.deleteByTag('t')],
    ['the deletion of their prefix', (cache) => cache.deleteByPrefix('a')],
  ])('are gone after %s, even if they were still being compressed', async (_, remove) => {
    const cache = openCache([await startNode()], { compression: true })
    const writing = cache.set('a', page, { tags: ['t'] })
    await remove(cache)
    await writing
    expect(await cache.get('a')).toBeUndefined()
  })

  it('fail to decrypt if another client copied them to a different key', async () => {
    const node = await startNode()
    const cache = openCache([node], { encryption })
    await cache.set('mine', 'rich')
    const client = await RespClient.open(node.port)
    await client.send('SET', 'mtaio:yours', (await client.send('GET', 'mtaio:mine')) as Uint8Array)
    await client.close()
    await expect(cache.get('yours')).rejects.toThrow(CacheSerializationError)
    await cache.set('yours', 'new')
    expect(await cache.get('yours')).toBe('new')
  })

  it('stay readable during encryption key rotation', async () => {
    const node = await startNode()
    const next = randomBytes(32).toString('base64')
    const [before, during] = [openCache([node], { encryption }), openCache([node], { encryption: [next, encryption] })]
    await before.set('a', 'old')
    expect(await during.get('a')).toBe('old')
    await during.set('a', 'new')
    expect(await openCache([node], { encryption: [encryption, next] }).get('a')).toBe('new')
    await expect(before.get('a')).rejects.toThrow(/`encryption`/)
  })
})

class Price {
  constructor(readonly cents: number) {}
}
const v8 = { encode: serialize, decode: deserialize }

describe.each<[string, Omit<DistributedCacheOptions, 'nodes'>]>([
  ['the built-in codec', {}],
  ['classes', { classes: { Price } }],
  ['json', { codec: 'json' }],
  ['json, encrypted', { codec: 'json', encryption }],
  ['a text codec', { codec: { encode: JSON.stringify, decode: JSON.parse } }],
  ['a codec of bytes', { codec: v8 }],
])('a cache that uses %s', (_name, options) => {
  it('increments and reads tagged, untagged, and new counters', async () => {
    const cache = openCache([await startNode()], options)
    await cache.set('n', 5)
    await cache.set('tagged', 5, { tags: ['t'] })
    expect([await cache.increment('n'), await cache.increment('tagged'), await cache.increment('new')]).toEqual([
      6, 6, 1,
    ])
    expect([...(await cache.getMany(['n', 'tagged', 'new'])).values()]).toEqual([6, 6, 1])
  })

  it('preserves a byte order mark in values, keys, and tags', async () => {
    const cache = openCache([await startNode()], { ...options, compression: true })
    const text = `\ufeff${'x'.repeat(2000)}`
    await cache.set('\ufeffkey', { [text]: text }, { tags: ['\ufefftag'] })
    await cache.set('key', text, { tags: ['tag'] })
    expect([await cache.get('\ufeffkey'), await cache.get('key')]).toEqual([{ [text]: text }, text])
    const keys: string[] = []
    for await (const key of cache.keys()) keys.push(key)
    expect(keys.sort()).toEqual(['key', '\ufeffkey'])
    await cache.deleteByTag('\ufefftag')
    expect([await cache.has('\ufeffkey'), await cache.has('key')]).toEqual([false, true])
  })
})

describe('the JSON codec returns the same value shape on a miss as on a hit', () => {
  const row = { password: 'secret', toJSON: () => ({ at: new Date(0) }) }
  const shown = { at: '1970-01-01T00:00:00.000Z' }

  it('for concurrent getOrSet calls, getOrSetMany, and reads in a transaction', async () => {
    const cache = openCache([await startNode()], { codec: 'json' })
    const misses = await Promise.all([cache.getOrSet('a', () => row), cache.getOrSet('a', () => row)])
    expect([...misses, await cache.get('a')]).toStrictEqual([shown, shown, shown])
    expect((await cache.getOrSetMany(['b'], () => new Map([['b', row]]))).get('b')).toStrictEqual(shown)
    await cache.transaction(async (txn) => {
      await txn.set('c', row)
      expect(await txn.get('c')).toStrictEqual(shown)
    })
  })

  it('even if the loader calls noStore or the server is down', async () => {
    const node = await startNode()
    const cache = openCache([node], { codec: 'json', operationTimeout: '200ms' })
    cache.on('error', () => undefined)
    const unstored = await cache.getOrSet('a', (context) => {
      context.noStore()
      return row
    })
    await node.stop()
    expect([unstored, await cache.getOrSet('a', () => row)]).toStrictEqual([shown, shown])
  })
})

it("get rejects and getOrSet reloads if the client hasn't registered a stored value's class", async () => {
  const node = await startNode()
  const [writer, reader] = [openCache([node], { classes: { Price } }), openCache([node])]
  reader.on('error', () => undefined)
  await writer.set('a', [new Price(5)])
  await expect(reader.get('a')).rejects.toThrow(CacheSerializationError)
  expect(await reader.getOrSet('a', () => 'loaded')).toBe('loaded')
})

it("deletes the previous value if set() can't serialize the new one", async () => {
  const cache = openCache([await startNode()], { operationTimeout: 20 })
  await cache.set('key', 'old')
  await expect(cache.set('key', () => 'new')).rejects.toThrow(CacheSerializationError)
  expect(await cache.get('key')).toBeUndefined()
})
