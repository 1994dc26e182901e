/** With `singleFlight: 'cluster'`, the clients that wait for a lease poll without downloading the previous value. */
import type { Cache, GetOrSetOptions } from '@mtaio/core'
import { describe, expect, it } from 'vitest'
import { deepRepeats } from '#kit/deep-repeats.js'
import { interceptCommands, recordCommands } from '#kit/simulated/commands.js'
import { beginLoad, inScenario, ONE_SERVER, REDIS_CLUSTER, TWO_REPLICAS } from '#kit/simulated/scenario.js'

const PREVIOUS = 'x'.repeat(100_000)
const OPTIONS = { singleFlight: 'cluster', lease: '5m', tags: ['tag'], ttl: '1h' } as const
const STALE = { staleIfError: '1h' }

/** Without a stale window, the record is a miss, but stays on the server for a while. */
const WAYS_TO_END: [string, GetOrSetOptions, (cache: Cache) => unknown][] = [
  ['is stale after its TTL', { ...STALE, ttl: '1s' }, () => undefined],
  ['is stale after expire', STALE, (cache) => cache.expire('key')],
  ['is stale after expireByTag', STALE, (cache) => cache.expireByTag('tag')],
  ['has expired', { ttl: '1s' }, () => undefined],
  ['was deleted by tag', {}, (cache) => cache.deleteByTag('tag')],
]

describe.each([ONE_SERVER, ...deepRepeats(REDIS_CLUSTER, TWO_REPLICAS)])('on $name', (deployment) => {
  describe.each(WAYS_TO_END)('a value that %s', (_, own, end) => {
    const options = { ...OPTIONS, ...own }
    it.each([5, ...deepRepeats(280)])('is downloaded once by a client that waits for %d seconds', (seconds) =>
      inScenario(deployment, async ({ testbed, cache, other }) => {
        await other.getOrSet('key', () => PREVIOUS, options)
        await end(other)
        await testbed.sleep(3000)
        const holder = await beginLoad(other, 'key', options)
        const downloads = testbed.nodes.map(() => 0)
        for (const [i, node] of testbed.nodes.entries()) {
          interceptCommands(node, /^M?GET/, (command, execute) => {
            const reply = execute(command)
            if ([reply].flat().some((part) => part instanceof Uint8Array && part.length > PREVIOUS.length))
              downloads[i]++
            return reply
          })
        }

        const waiter = cache.getOrSet('key', () => 'loaded by the waiter', options)
        await testbed.sleep(1000 * seconds)
        expect(Math.max(...downloads), 'downloads from one server').toBe(1)
        expect([await holder.finish('loaded'), await waiter]).toEqual(['loaded', 'loaded'])
      }),
    )
  })
})

it('a small stale value is polled with one read, because a separate check would cost more', () =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache, other }) => {
    const options = { ...OPTIONS, ...STALE }
    await other.getOrSet('key', () => 'small', options)
    await other.expire('key')
    const holder = await beginLoad(other, 'key', options)
    const waiter = cache.getOrSet('key', () => 'loaded by the waiter', options)
    const headerReads = recordCommands(node, /^GETRANGE mtaio:key/)
    await testbed.sleep(2000)
    expect([await holder.finish('loaded'), await waiter, headerReads]).toEqual(['loaded', 'loaded', []])
  }))
