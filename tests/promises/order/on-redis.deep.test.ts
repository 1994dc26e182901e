/** Tests call order in cases where Redis wouldn't preserve it: resent scripts, and scans over many keys. */
import { type AddressInfo, createServer } from 'node:net'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { RespClient } from '#kit/clients/resp-client.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

async function setUp() {
  const server = await startRedisServer()
  const proxy = await FaultProxy.open(server.port)
  proxy.delay = 3
  const redis = await RespClient.open(server.port)
  closeAfterTest(() => redis.close())
  return { redis, cache: openCache([proxy], { operationTimeout: 20 }), other: openCache([server]) }
}

describe.runIf(requireRedis())('calls that are not awaited', () => {
  it("are applied in call order even if the server hasn't cached the Lua scripts", async () => {
    const { cache, redis } = await setUp()
    for (let round = 0; round < 2; round++) {
      const calls = [cache.set('n', 10), cache.increment('n'), cache.set('n', 20), cache.increment('n'), cache.get('n')]
      expect(await Promise.all(calls)).toEqual([undefined, 11, undefined, 21, 21])
      await redis.send('SCRIPT', 'FLUSH')
    }
  })

  it('all succeed in order in a burst of 1,500 sets, prefix deletes, commits, increments, and touches', async () => {
    const { cache, other } = await setUp()
    const calls = Array.from({ length: 300 }, (_, i) => [
      cache.deleteByPrefix('p'),
      cache.set('p', i),
      cache.transaction((txn) => txn.set('commit', i)),
      cache.increment('n'),
      cache.touch('n', 600),
    ])
    await Promise.all(calls.flat())
    expect([...(await other.getMany(['p', 'commit', 'n'])).values()]).toEqual([299, 299, 300])
  })

  it('see the effect of an earlier deleteByPrefix without waiting for its scan to finish', async () => {
    const { cache, other, redis } = await setUp()
    const keys = Array.from({ length: 60 }, (_, i) => `k${i}`)
    await cache.setMany(keys.map((key) => [key, 5] as const))
    await redis.send('EVAL', "for i = 1, 100000 do redis.call('SET', 'foreign' .. i, '') end", '0')
    let isScanning = true
    const scan = cache.deleteByPrefix('k').finally(() => {
      isScanning = false
    })
    const [set, incremented, read] = [keys.slice(0, 15), keys.slice(15, 30), keys.slice(30, 45)]
    const answers = await Promise.all([
      ...set.map((key) => cache.set(key, 1).then(() => 1)),
      ...incremented.map((key) => cache.increment(key)),
      ...read.map((key) => cache.get(key, 1)),
    ])
    expect([isScanning, new Set(answers)]).toEqual([true, new Set([1])])
    await scan
    expect([...(await other.getMany(keys)).values()]).toEqual(keys.map((_, i) => (i < 30 ? 1 : undefined)))
    expect(cache.getStats().deletes).toBe(60)
  })
})

it("errors from a new client's first writes name the unresponsive server, even for queued writes", async () => {
  const silent = createServer((socket) => void socket.on('error', () => {}).resume())
  await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve))
  closeAfterTest(() => void silent.close())
  const { port } = silent.address() as AddressInfo
  const cache = openCache([{ port }], { operationTimeout: '200ms' })
  cache.on('error', () => {})
  const calls = [cache.set('a', 1), cache.delete('b'), cache.increment('c'), cache.increment('c'), cache.take('d')]
  const messages = await Promise.all(calls.map((call) => call.catch((error) => error.message)))
  expect(messages).toEqual(calls.map(() => expect.stringContaining(`127.0.0.1:${port}`)))
})
