/** With `singleFlight: 'cluster'`, the clients that wait for a lease poll without downloading the stale value. */
import type { Cache } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { deepRepeats } from '#kit/deep-repeats.js'
import { interceptCommands } from '#kit/simulated/commands.js'
import { beginLoad, inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

const STALE = 'x'.repeat(100_000)
const OPTIONS = { singleFlight: 'cluster', lease: '5m', staleIfError: '1h', tags: ['tag'], ttl: '1s' } as const

const WAYS_TO_EXPIRE: [string, (cache: Cache) => unknown][] = [
  ['its TTL', () => undefined],
  ['expire', (cache) => cache.expire('key')],
  ['expireByTag', (cache) => cache.expireByTag('tag')],
]

describe.each([ONE_SERVER, ...deepRepeats(REDIS_CLUSTER, TWO_REPLICAS)])('on $name', (deployment) => {
  describe.each(WAYS_TO_EXPIRE)('a value that is stale through %s', (_, expire) => {
    it.each([5, ...deepRepeats(280)])('is downloaded once by a client that waits for %d seconds', (seconds) =>
      inScenario(deployment, async ({ testbed, cache, other }) => {
        await other.getOrSet('key', () => STALE, OPTIONS)
        await expire(other)
        await testbed.sleep(3000)
        const holder = await beginLoad(other, 'key', OPTIONS)
        const downloads = testbed.nodes.map(() => 0)
        for (const [i, node] of testbed.nodes.entries()) {
          interceptCommands(node, /^M?GET/, (command, execute) => {
            const reply = execute(command)
            if ([reply].flat().some((part) => part instanceof Uint8Array && part.length > STALE.length)) downloads[i]++
            return reply
          })
        }

        const waiter = cache.getOrSet('key', () => 'loaded by the waiter', OPTIONS)
        await testbed.sleep(1000 * seconds)
        expect(Math.max(...downloads), 'downloads from one server').toBe(1)
        expect([await holder.finish('loaded'), await waiter]).toEqual(['loaded', 'loaded'])
      }),
    )
  })
})
