/** Each of two clients reaches another server for longer than a note trusts recent records, and then both reach both. */
import type { Cache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { numbered } from '#kit/clients/cache-files.js'
import { onStandalone } from '#kit/simulated/standalone.js'

const KEYS = numbered('key ', 6)

it.each([0, 300, 5000])('counters and claims from a partition still hold %i ms after it has healed', (ms) =>
  onStandalone({ servers: 2 }, async ({ testbed, cache, first, second, open }) => {
    const clients = [cache, open()].map((each) => (each as Cache).namespace('claims', { originals: true }))
    const [sums, wins] = [KEYS.map(() => 0), KEYS.map(() => 0)]
    const ignoreUnconfirmed = (error: { code: string }) => expect(error.code).toBe('UNCONFIRMED')
    const round = () =>
      Promise.all(
        KEYS.flatMap((key, i) =>
          clients.flatMap((client) => [
            client.increment(`count ${key}`).then(() => sums[i]!++, ignoreUnconfirmed),
            client.add(`job ${key}`, 'claimed').then((isAdded) => isAdded && wins[i]!++, ignoreUnconfirmed),
          ]),
        ),
      )
    testbed.network.cut('main', first.id, 'both')
    testbed.network.cut('other', second.id, 'both')
    await Promise.allSettled([...clients.map((client) => client.getMany(KEYS)), testbed.sleep(3000)])
    for (let i = 0; i < 4; i++) await Promise.all([round(), testbed.sleep(10_000)])
    testbed.network.heal()
    await testbed.sleep(ms)
    for (let i = 0; i < 10; i++) await Promise.all([round(), testbed.sleep(200)])

    await testbed.sleep(5000)
    expect(await Promise.all(KEYS.map((key) => clients[0]!.get(`count ${key}`)))).toEqual(sums)
    expect(wins).toEqual(KEYS.map(() => 1))
  }),
)
