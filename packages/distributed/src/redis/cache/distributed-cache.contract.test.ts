/** The contract with two clients, on the most common servers. `engines.contract.deep.test.ts` has the others. */
import { afterAll, beforeAll, describe } from 'vitest'
import { testContract } from '../../../test-support/contract.js'
import { type RedisServer, requireRedis, startRedisServer } from '../../../test-support/redis-server.js'
import { CacheNode } from '../../embedded/index.js'

describe.runIf(requireRedis())('DistributedCache over Redis keeps the contract on one server', () => {
  let server: RedisServer
  beforeAll(async () => {
    server = await startRedisServer()
  })
  afterAll(() => server.stop())
  testContract(() => ({ nodes: [`127.0.0.1:${server.port}`] }))
})

describe('DistributedCache over a CacheNode keeps the contract, with a near cache', () => {
  const node = new CacheNode({ port: 0 })
  beforeAll(() => node.start())
  afterAll(() => node.stop())
  testContract(() => ({ nodes: [node.address], nearCache: true }))
})
