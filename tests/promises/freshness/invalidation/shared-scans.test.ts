/** Overlapping deletions of one prefix share their scans, and each still removes what was stored before it. */
import { cacheEvict } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster } from '#kit/servers/redis-topologies.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

const PATIENT = { operationTimeout: 20 }
const DEBUG = ['--enable-debug-command', 'yes']
const SERVERS = {
  'one server': () => startRedisServer({ args: ['--save', '', ...DEBUG] }),
  'Redis Cluster': async () => (await startOneShardCluster({ args: DEBUG })).masters[0]!,
}

describe.runIf(requireRedis()).each(Object.entries(SERVERS))('on %s', (_, start) => {
  it('lets twenty overlapping writers share two scans, and keeps the order of their calls', async () => {
    const server = await start()
    await command(server, 'DEBUG', 'POPULATE', 20_000, '{other}')
    const cache = openCache([server], PATIENT)
    const write = cacheEvict(cache, { namespace: 'find', all: true })(async () => undefined)
    const scansOf = async (run: () => Promise<unknown>) => {
      await command(server, 'CONFIG', 'RESETSTAT')
      await run()
      return Number(/cmdstat_scan:calls=(\d+)/.exec(textOf(await command(server, 'INFO', 'commandstats')))![1])
    }
    await cache.set('bystander', 1)
    const alone = await scansOf(write)
    const together = await scansOf(() => Promise.all(Array.from({ length: 20 }, () => write())))
    expect(together).toBeLessThanOrEqual(3 * alone)

    // Each entry is stored while earlier scans are running, so only a later one can remove it.
    const calls = Array.from({ length: 10 }, async (_, i) => {
      await Promise.all([cache.set(`row:${i}`, i), cache.deleteByPrefix('row:')])
      return openCache([server], PATIENT).get(`row:${i}`)
    })
    const [found] = await Promise.all([Promise.all(calls), cache.set('row:last', 'kept')])
    expect(found).toEqual(calls.map(() => undefined))
    expect([await cache.get('row:last'), await cache.get('bystander')]).toEqual(['kept', 1])
  })
})
