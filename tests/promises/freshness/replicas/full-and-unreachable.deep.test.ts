/** A write is rejected because one server is full, while the only server with the previous value is unreachable. */
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, until } from '#kit/servers/redis-topologies.js'

type Cache = ReturnType<typeof openCache>
type Server = Awaited<ReturnType<typeof startRedisServer>>

interface Outage {
  readonly full: Server
  readonly unreachable: Server
  readonly proxy: FaultProxy
  readonly writer: Cache
  open(): Cache
}

const CUT = { what: 'cut' } as const
const UNRELATED = Array.from({ length: 20 }, (_, i) => `unrelated${i}`)
const WRITES: Record<string, (cache: Cache, key: string) => Promise<unknown>> = {
  set: (cache, key) => expect(cache.set(key, 'new')).rejects.toThrow(),
  setMany: (cache, key) => expect(cache.setMany([[key, 'new']])).rejects.toThrow(),
  'forced load': (cache, key) => cache.getOrSet(key, () => 'new', { force: true }),
}

/** Leaves `key`, the unrelated entries, and the sessions only on the unreachable server. */
async function startOutage(): Promise<Outage> {
  const [full, unreachable] = await Promise.all([startRedisServer(), startRedisServer()])
  const proxy = await FaultProxy.open(unreachable.port)
  const open = (): Cache => {
    const cache = openCache([full, proxy], { replicationFactor: 2 })
    cache.on('error', () => undefined)
    return cache
  }
  const seeder = openCache([full, proxy], { replicationFactor: 2, writeQuorum: 2 })
  await seeder.setMany(['key', ...UNRELATED].map((key) => [key, 'old'] as const))
  await seeder.namespace('sessions', { originals: true }).setMany(UNRELATED.map((key) => [key, 'old'] as const))
  await seeder.close()
  const writer = open()
  await writer.get('absent')
  const keys = ((await command(full, 'KEYS', '*unrelated*')) as Uint8Array[]).map((key) => Buffer.from(key).toString())
  expect(await command(full, 'DEL', ...keys)).toBe(2 * UNRELATED.length)
  await command(full, 'RENAME', 'mtaio:key', 'previous')
  await command(full, 'CONFIG', 'SET', 'maxmemory', '1')
  proxy.begin(CUT)
  // Once the client has noticed the outage, it knows that its writes reach no server.
  await writer.get('absent')
  // The first write spends its timeout waiting for the server, which leaves no time for a cleanup. This one doesn't need any.
  await expect(writer.namespace('sessions', { originals: true }).set('absent', 'new')).rejects.toThrow()
  return { full, unreachable, proxy, writer, open }
}

async function lacksPreviousValue(server: Server): Promise<boolean> {
  const record = (await command(server, 'GET', 'mtaio:key')) as Uint8Array | null
  return record === null || !Buffer.from(record).includes('old')
}

async function expectUnrelatedEntries(cache: Cache): Promise<void> {
  for (const space of [cache, cache.namespace('sessions', { originals: true })]) {
    expect([...(await space.getMany(UNRELATED)).values()]).toEqual(UNRELATED.map(() => 'old'))
  }
}

describe.runIf(requireRedis()).each(Object.entries(WRITES))(
  'after a %s fails because one replica is full and the other is unreachable',
  (_name, write) => {
    it('the previous value is deleted when the unreachable server returns', async () => {
      const { full, unreachable, proxy, writer, open } = await startOutage()
      await write(writer, 'key')
      expect(await command(full, 'EXISTS', 'mtaio:key')).toBe(0)
      proxy.end(CUT)

      expect(await writer.get('key')).toBeUndefined()
      await until(() => lacksPreviousValue(unreachable))
      const reader = open()
      expect(await reader.get('key')).toBeUndefined()
      await expectUnrelatedEntries(reader)
    })

    it('the previous value is also deleted if read repair copied it to the other replica', async () => {
      const { full, unreachable, proxy, writer, open } = await startOutage()
      await write(writer, 'key')
      await command(full, 'CONFIG', 'SET', 'maxmemory', '0')
      // Restoring the record has the same effect as a read repair by a client that reconnects before the writer.
      await command(full, 'RENAME', 'previous', 'mtaio:key')
      proxy.end(CUT)

      await until(() => lacksPreviousValue(unreachable))
      await writer.close()
      expect(await lacksPreviousValue(full)).toBe(true)
      const reader = open()
      expect(await reader.get('key')).toBeUndefined()
      await expectUnrelatedEntries(reader)
    })

    it('no tombstone is added to the full server if the key was new', async () => {
      const { full, unreachable, proxy, writer } = await startOutage()
      await write(writer, 'new-key')
      proxy.end(CUT)

      await until(async () => (await command(unreachable, 'EXISTS', 'mtaio:new-key')) === 1)
      await writer.close()
      expect(await command(full, 'EXISTS', 'mtaio:new-key')).toBe(0)
    })

    it('a value written later survives the retried delete', async () => {
      const { full, unreachable, proxy, writer, open } = await startOutage()
      await write(writer, 'key')
      await command(full, 'CONFIG', 'SET', 'maxmemory', '0')
      await writer.set('key', 'later')
      proxy.end(CUT)

      await until(() => lacksPreviousValue(unreachable))
      await writer.close()
      expect(await open().get('key')).toBe('later')
    })

    it('unrelated entries and sessions survive if the writer exits', async () => {
      const { full, proxy, writer, open } = await startOutage()
      await write(writer, 'absent')
      await writer.close()
      await command(full, 'CONFIG', 'SET', 'maxmemory', '0')
      proxy.end(CUT)

      await expectUnrelatedEntries(open())
    })
  },
)
