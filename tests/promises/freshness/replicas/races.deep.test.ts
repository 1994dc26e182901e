/** Races between two clients of real replicas that a single server doesn't have. */
import { describe, expect, it } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

type Server = { readonly port: number }
type Cache = ReturnType<typeof openCacheWithFixedIds>

function open(servers: readonly Server[]): Cache {
  const cache = openCacheWithFixedIds(servers, { operationTimeout: 20 })
  cache.on('error', () => undefined)
  return cache
}

describe.runIf(requireRedis())('on two replicas', { timeout: 60_000 }, () => {
  it("a load doesn't undo a set whose tag was invalidated and swept", async () => {
    const servers = await Promise.all([startRedisServer(), startRedisServer()])
    const [loader, writer] = [open(servers), open(servers)]
    await writer.set('bystander', 'value')
    // A sweep removes this record at once, because a `clear` stops loads without it.
    await writer.namespace('cleared').set('key', 'value', { ttl: Number.POSITIVE_INFINITY })
    const [started, row] = [Promise.withResolvers<void>(), Promise.withResolvers<string>()]
    const loading = loader.getOrSet('key', () => {
      started.resolve()
      return row.promise
    })
    await started.promise
    await writer.set('key', 'new', { tags: ['tag'], ttl: Number.POSITIVE_INFINITY })
    await writer.deleteByTag('tag')
    // Sweeps run one at a time, so the tag's sweep is over when this one is.
    await writer.namespace('cleared').clear()
    const copies = () => Promise.all(servers.map((server) => command(server, 'EXISTS', 'mtaio/cleared:key')))
    await expect.poll(copies, { timeout: 20_000 }).toEqual([0, 0])
    row.resolve('old')
    await loading
    expect([await writer.get('key'), await writer.get('bystander')]).toEqual([undefined, 'value'])
  })

  it.each<[string, string[], (cache: Cache, key: string) => Promise<unknown>]>([
    ['delete', [], (cache, key) => cache.delete(key)],
    ['delete of a tagged counter', ['tag'], (cache, key) => cache.delete(key)],
    ['set', [], (cache, key) => cache.set(key, 0)],
  ])("a running client's increment sees a %s that missed the first replica", async (_, tags, reset) => {
    const [first, second] = await Promise.all([startRedisServer(), startRedisServer()])
    const link = await FaultProxy.open(first.port)
    const [resetter, counter] = [open([link, second]), open([first, second])]
    // With this many keys, each server is the first replica of some.
    const [keys, bystanders] = [numbered('counter ', 20), numbered('bystander ', 20)]
    await resetter.setMany(new Map([...keys, ...bystanders].map((key) => [key, 5])), { tags })
    await counter.get('any key')
    link.begin({ what: 'cut' })
    const resetAndCount = (key: string) => reset(resetter, key).then(() => counter.increment(key))
    expect(await Promise.all(keys.map(resetAndCount))).toEqual(keys.map(() => 1))
    expect(await Promise.all(bystanders.map((key) => counter.increment(key)))).toEqual(bystanders.map(() => 6))
  })
})
