/** Runs common Redis clients and tools against a `CacheNode`. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import KeyvRedis from '@keyv/redis'
import { Redis as Ioredis } from 'ioredis'
import { Redis as Iovalkey } from 'iovalkey'
import { Keyv } from 'keyv'
import { createClient } from 'redis'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { requireRedis } from '#kit/servers/redis-server.js'
import { CacheNode } from '../../../packages/distributed/src/embedded/cache-node.js'

const run = promisify(execFile)
const node = new CacheNode({ port: 0, password: 'sesame' })
const url = () => `redis://:sesame@127.0.0.1:${node.port}`

beforeAll(() => node.start())
afterAll(() => node.stop())
beforeEach(async () => {
  const client = new Ioredis(url())
  await client.flushall()
  await client.quit()
})

describe.each([
  ['ioredis', () => new Ioredis(url())],
  ['iovalkey', () => new Iovalkey(url()) as unknown as Ioredis],
] as const)('%s', (_, open) => {
  it('can read, write, pipeline, run MULTI, and scan on a CacheNode', async () => {
    const client = open()
    expect(await client.set('a', '1', 'EX', 100)).toBe('OK')
    expect(await client.incr('a')).toBe(2)
    expect(await client.mget('a', 'none')).toEqual(['2', null])
    expect(await client.ttl('a')).toBeGreaterThan(90)
    const pipeline = await client.pipeline().set('b', 'x').get('b').exec()
    expect(pipeline?.map(([, reply]) => reply)).toEqual(['OK', 'x'])
    const multi = await client.multi().incr('a').del('b').exec()
    expect(multi?.map(([, reply]) => reply)).toEqual([3, 1])
    const found: string[] = []
    for await (const keys of client.scanStream()) found.push(...(keys as string[]))
    expect(found).toEqual(['a'])
    await client.quit()
  })
})

describe('node-redis connected to a CacheNode', () => {
  it('has its RESP3 client-side cache invalidated when another client writes', async () => {
    const near = createClient({ url: url(), RESP: 3, clientSideCache: { ttl: 0, maxEntries: 100 } })
    const other = createClient({ url: url() })
    await Promise.all([near.connect(), other.connect()])
    await other.set('a', '1')
    // Wait for this write's invalidation, because the server reports every change.
    await near.ping()
    expect(await near.get('a')).toBe('1')
    const { hits } = node.getStats()
    expect(await near.get('a')).toBe('1')
    expect(node.getStats().hits).toBe(hits)
    await other.set('a', '2')
    // A local hit resolves before the socket is read.
    while ((await near.get('a')) !== '2') await new Promise(setImmediate)
    expect(await near.multi().set('b', '1').get('b').exec()).toEqual(['OK', '1'])
    await near.close()
    await other.close()
  })

  it('can run the commands that connect-redis uses: SET EX, EXPIRE, MGET, SCAN, and DEL', async () => {
    const client = createClient({ url: url() })
    await client.connect()
    await client.set('sess:1', '{}', { expiration: { type: 'EX', value: 100 } })
    expect(await client.expire('sess:1', 200)).toBe(1)
    expect(await client.ttl('sess:1')).toBeGreaterThan(150)
    const found: string[] = []
    for await (const keys of client.scanIterator({ MATCH: 'sess:*', COUNT: 100 })) found.push(...keys)
    expect(await client.mGet(found)).toEqual(['{}'])
    expect(await client.del(found)).toBe(1)
    await client.close()
  })
})

describe('@keyv/redis', () => {
  it('can set, get, delete, and clear entries on a CacheNode', async () => {
    const keyv = new Keyv(new KeyvRedis(url()), { namespace: 'app' })
    await keyv.set('a', { b: [1] }, 60_000)
    expect(await keyv.get('a')).toEqual({ b: [1] })
    await keyv.setMany([{ key: 'b', value: 1 }])
    expect(await keyv.getMany(['a', 'b'])).toEqual([{ b: [1] }, 1])
    expect(await keyv.delete('a')).toBe(true)
    await keyv.clear()
    expect(await keyv.get('b')).toBeUndefined()
    await keyv.disconnect()
  })
})

describe("rate-limit-redis's scripts", () => {
  // The first script is from versions 4.2.3 to 5, and the second is from version 6.
  const old = `local windowMs = tonumber(ARGV[2])
local resetOnChange = ARGV[1] == "1"
local timeToExpire = redis.call("PTTL", KEYS[1])
if timeToExpire <= 0 then
redis.call("SET", KEYS[1], 1, "PX", windowMs)
return { 1, windowMs }
end
local totalHits = redis.call("INCR", KEYS[1])
if resetOnChange then
redis.call("PEXPIRE", KEYS[1], windowMs)
timeToExpire = windowMs
end
return { totalHits, timeToExpire }`
  const next = `local windowMs = tonumber(ARGV[1])
local timeToExpire = redis.call("PTTL", KEYS[1])
if timeToExpire <= 0 then
redis.call("SET", KEYS[1], 1, "PX", windowMs)
return { 1, windowMs }
end
local totalHits = redis.call("INCR", KEYS[1])${' '.repeat(8)}
return { totalHits, timeToExpire }`

  it.each([
    [old, ['0', '60000']],
    [next, ['60000']],
  ])('count hits on a CacheNode, even though it rejects arbitrary Lua', async (script, args) => {
    const client = new Ioredis(url())
    const digest = (await client.script('LOAD', script)) as string
    expect(await client.evalsha(digest, 1, 'ip', ...args)).toEqual([1, 60_000])
    expect(await client.evalsha(digest, 1, 'ip', ...args)).toEqual([2, expect.any(Number)])
    expect(await client.get('ip')).toBe('2')
    await expect(client.eval('return 1', 0)).rejects.toThrow('this node runs no Lua')
    await client.quit()
  })
})

describe.runIf(requireRedis())('Redis command-line tools', () => {
  it('redis-cli and redis-benchmark work against a CacheNode', async () => {
    const login = ['-p', String(node.port), '-a', 'sesame']
    const cli = async (...words: string[]) => (await run('redis-cli', [...login, ...words])).stdout.trim()
    expect(await cli('SET', 'a', 'x')).toBe('OK')
    expect(await cli('-3', 'GET', 'a')).toBe('x')
    expect(await cli('INFO', 'server')).toMatch(/^redis_version:\d.*^process_id:\d/ms)
    expect(await cli('--scan')).toBe('a')
    const { stdout } = await run('redis-benchmark', [
      ...login,
      '-q',
      '-n',
      '2000',
      '-P',
      '8',
      '-t',
      'ping,set,get,incr,mset',
    ])
    for (const name of ['PING_INLINE', 'PING_MBULK', 'SET', 'GET', 'INCR', 'MSET']) {
      expect(stdout).toMatch(new RegExp(`${name}[^\\n]*: \\d+.* requests per second`))
    }
  })
})
