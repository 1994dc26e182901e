/**
 * Runs the contract of every cache over two embedded servers, with the built packages, in the runtime that runs this file.
 * `CASE_NAMES` lists the cases as JSON.
 */
import { env } from 'node:process'
import { cacheContract } from '@mtaio/core/testing'
import { DistributedCache } from '@mtaio/distributed'
import { CacheNode } from '@mtaio/distributed/node'

const servers = [new CacheNode({ port: 0 }), new CacheNode({ port: 0 })]
for (const server of servers) await server.start()
const nodes = servers.map(({ port }) => `127.0.0.1:${port}`)

let held = 0
const cases = cacheContract({
  supports: { exactItems: false, exactTime: false },
  create: async (options) => {
    let ahead = 0
    const clock = { now: () => performance.now() + ahead }
    const cache = new DistributedCache({ ...options, nodes, namespace: `test${held}`, operationTimeout: 10, clock })
    // The cache learns the servers' time before the test moves its own.
    for (let i = 0; i < 4; i++) await cache.peek('time')
    return {
      cache,
      advance: (ms) => {
        ahead += ms
      },
    }
  },
})
const names = JSON.parse(env.CASE_NAMES)
for (const { name, run } of cases.filter(({ name }) => names.includes(name))) {
  try {
    await run()
  } catch (error) {
    throw new Error(name, { cause: error })
  }
  held++
}
for (const server of servers) await server.stop()
console.log(`${held} promises held`)
