/** The throttler counts a request only in its own process if the cache times out, so a flood must not cause timeouts. */
import { NestThrottlerStorage } from '@mtaio/core/rate-limit'
import { expect, it } from 'vitest'
import { onOneServer } from '#kit/simulated/one-server.js'

const MINUTE = 60_000
const LIMIT = 10

it.each([
  ['without encryption', {}],
  ['with encryption', { encryption: new Uint8Array(32).fill(1) }],
])('%s, a client that floods four processes gets only its limit', (_, settings) =>
  onOneServer({ ...settings, operationTimeout: '250ms' }, async ({ testbed, newClient, sleep }) => {
    const caches = Array.from({ length: 4 }, newClient)
    await Promise.all(caches.map((cache) => cache.start()))
    testbed.network.conditions = { ...testbed.network.conditions, latency: 10 }
    const storages = caches.map((cache) => new NestThrottlerStorage(cache))
    const request = async (client: string, i: number) => {
      await sleep(5 * i)
      return storages[i % 4]!.increment(client, MINUTE, LIMIT, MINUTE, 'default')
    }
    const answers = await Promise.all(Array.from({ length: 320 }, (_, i) => request('flooder', i)))
    expect(answers.filter(({ isBlocked }) => !isBlocked).length).toBe(LIMIT)
    expect(await request('visitor', 0)).toMatchObject({ totalHits: 1, isBlocked: false })
  }),
)
