import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { storeOf } from '#kit/clients/cache-files.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { DistributedCache } from '../../../packages/distributed/src/index.js'
import { storeContract } from '../../../packages/distributed/src/testing/index.js'
import { callTo } from '../../../packages/distributed/src/testing/store-client.js'
import { repeatedCases } from '../../../packages/distributed/test-support/repeated-contract.js'

describe.runIf(requireRedis())('the Redis store satisfies the store contract', () => {
  let server: RedisServer
  beforeAll(async () => {
    server = await startRedisServer()
  })
  afterAll(() => server.stop())

  describe.each([false, true])('with nearCache: %s', (nearCache) => {
    const cases = storeContract({
      nearCache,
      create(clock) {
        const options = { nodes: `127.0.0.1:${server.port}`, namespace: randomUUID(), operationTimeout: 20, clock }
        return { store: storeOf(new DistributedCache(options)), second: storeOf(new DistributedCache(options)) }
      },
    })
    // `engines.contract.deep.test.ts` runs all cases for caches over this store, with and without a near cache. The cases of the
    // store itself do not depend on `nearCache`.
    for (const { name, run } of repeatedCases(cases, nearCache ? ['two clients'] : ['the store'])) it(name, run)
  })

  // Each client estimates the server's time independently, so two clients never agree exactly.
  describe.each(['store', 'second'] as const)("if the `%s` client's clock is a few milliseconds ahead", (ahead) => {
    const cases = storeContract({
      async create(clock) {
        const proxy = await FaultProxy.open(server.port)
        const options = { nodes: `127.0.0.1:${proxy.port}`, namespace: randomUUID(), operationTimeout: 20, clock }
        const stores = { store: storeOf(new DistributedCache(options)), second: storeOf(new DistributedCache(options)) }
        // Delaying only the requests skews the estimate by half of the delay.
        const delay = { what: 'latency', direction: 'requests', ms: 30 } as const
        proxy.begin(delay)
        await stores[ahead].start(callTo(stores[ahead]))
        proxy.end(delay)
        return stores
      },
    }).filter(({ name }) => name.startsWith('the store:'))
    for (const { name, run } of cases) it(name, run)
  })
})
