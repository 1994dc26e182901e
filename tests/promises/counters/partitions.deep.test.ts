/** Two clients race on two real Redis servers, while they can't both reach each of them. */
import { DistributedCache } from '@mtaio/distributed'
import { describe, expect, it, onTestFinished } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const KEYS = numbered('key ', 30)

/** Opens a client with its own line to each server. */
async function openClient(servers: readonly { readonly port: number }[]) {
  const lines = await Promise.all(servers.map(({ port }) => FaultProxy.open(port)))
  const nodes = lines.map(({ port }, index) => ({ id: `server ${index}`, host: '127.0.0.1', port }))
  const cache = new DistributedCache({ nodes, operationTimeout: 5 })
  cache.on('error', () => {})
  onTestFinished(() => cache.close())
  await cache.start()
  return { lines, cache: cache.namespace('claims', { originals: true }) }
}

/** Resolves to `undefined` if the call changed nothing because it couldn't be confirmed. */
function unlessUnconfirmed<R>(call: Promise<R>): Promise<R | undefined> {
  return call.catch((error) => (error.code === 'UNCONFIRMED' ? undefined : Promise.reject(error)))
}

describe.runIf(requireRedis())('on two Redis servers', () => {
  it.each([
    ['one client loses a server', false],
    ['the clients reach different servers', true],
  ])(
    'add and take have at most one winner, and no increment is lost, if %s',
    async (_, isSplit) => {
      const servers = await Promise.all([startRedisServer(), startRedisServer()])
      const [one, other] = await Promise.all([openClient(servers), openClient(servers)])
      const caches = [one.cache, other.cache]
      await one.cache.setMany(KEYS.map((key) => [`token ${key}`, 'token']))
      await Promise.all(KEYS.map((key) => other.cache.increment(`count ${key}`, 100)))
      const cut = { what: 'cut' } as const
      one.lines[0]!.begin(cut)
      if (isSplit) other.lines[1]!.begin(cut)
      // A write on a connection that has just been cut would have an unknown outcome.
      await Promise.all(caches.map((cache) => cache.getMany(KEYS).catch(() => undefined)))

      const race = <R>(call: (cache: (typeof caches)[number], key: string) => Promise<R>) =>
        Promise.all(
          KEYS.map(async (key) => {
            const outcomes = await Promise.all(caches.map((cache) => unlessUnconfirmed(call(cache, key))))
            return outcomes.filter(Boolean).length
          }),
        )
      const [adds, takes, increments] = await Promise.all([
        race((cache, key) => cache.add(`job ${key}`, 'claimed')),
        race((cache, key) => cache.take(`token ${key}`)),
        race((cache, key) => cache.increment(`count ${key}`)),
      ])
      expect([Math.max(...adds), Math.max(...takes)]).toEqual([1, 1])

      const { cache } = await openClient(servers)
      const sums = await Promise.all(KEYS.map((key) => cache.increment(`count ${key}`, 0)))
      expect(sums).toEqual(increments.map((count) => 100 + count))
    },
    60_000,
  )
})
