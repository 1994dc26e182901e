/** A write is rejected because one server is full, while the only server with the previous value is unreachable. */
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, until } from '#kit/servers/redis-topologies.js'

type Cache = ReturnType<typeof openCache>

const CUT = { what: 'cut' } as const
const UNRELATED = Array.from({ length: 20 }, (_, i) => `unrelated${i}`)
const WRITES: Record<string, (cache: Cache, key: string) => Promise<unknown>> = {
  set: (cache, key) => expect(cache.set(key, 'new')).rejects.toThrow(),
  setMany: (cache, key) => expect(cache.setMany([[key, 'new']])).rejects.toThrow(),
  'forced load': (cache, key) => cache.getOrSet(key, () => 'new', { force: true }),
}

describe.runIf(requireRedis()).each(Object.entries(WRITES))('after a rejected %s', (_name, write) => {
  it.each(['keeps running', 'exits'])("the previous value doesn't return if the writer %s", async (fate) => {
    const [full, unreachable] = await Promise.all([startRedisServer(), startRedisServer()])
    const proxy = await FaultProxy.open(unreachable.port)
    const open = (): Cache => {
      const cache = openCache([full, proxy], { replicationFactor: 2 })
      cache.on('error', () => undefined)
      return cache
    }
    const writer = open()
    await writer.setMany(['key', ...UNRELATED].map((key) => [key, 'old'] as const))
    await until(async () => (await command(unreachable, 'EXISTS', 'mtaio:key')) === 1)
    await until(async () => (await command(full, 'DEL', 'mtaio:key')) === 1)
    await command(full, 'CONFIG', 'SET', 'maxmemory', '1')
    proxy.begin(CUT)
    // Once the client has noticed the outage, it knows that the write below reaches no server.
    await writer.get('absent')

    await write(writer, 'key')
    await write(writer, 'absent')
    expect(await command(full, 'EXISTS', 'mtaio:absent')).toBe(0)
    if (fate === 'exits') await writer.close()
    await command(full, 'CONFIG', 'SET', 'maxmemory', '0')
    proxy.end(CUT)

    const reader = open()
    // While the writer is running, other clients trust a value younger than `REPLICATION_GRACE` until the deletion is delivered.
    expect(await (fate === 'exits' ? reader : writer).get('key')).toBeUndefined()
    await until(async () => {
      const record = (await command(unreachable, 'GET', 'mtaio:key')) as Uint8Array | null
      return record === null || !Buffer.from(record).includes('old')
    })
    expect(await reader.get('key')).toBeUndefined()
    expect([...(await reader.getMany(UNRELATED)).values()]).toEqual(UNRELATED.map(() => 'old'))
  })
})
