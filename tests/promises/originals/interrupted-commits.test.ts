import { describe, expect, it } from 'vitest'
import { ALL_BYSTANDERS, countBystanders, storeBystanders } from '#kit/simulated/bystanders.js'
import { carries, interceptSends } from '#kit/simulated/sends.js'
import { inVirtualTime, type SimulatedClient } from '#kit/simulated/virtual-time.js'

/** Each key's version has its own random part, so one commit tries the race this many times. */
const KEYS = Array.from({ length: 12 }, (_, i) => `{cart}${i}`)

function cartsOf({ cache }: SimulatedClient) {
  return cache.namespace('carts', { originals: true })
}

function append(client: SimulatedClient, word: string): Promise<void> {
  return cartsOf(client).transaction(async (txn) => {
    await Promise.all(KEYS.map(async (key) => txn.set(key, `${await txn.get(key)} ${word}`)))
  })
}

describe('on a strict majority, an acknowledged commit beats an earlier one with an unknown outcome', () => {
  // The numbers are positions in the keys' list of replicas, starting at 1.
  it.each([
    { servers: 3, reached: [1], down: [] },
    { servers: 3, reached: [2], down: [] },
    { servers: 5, reached: [2], down: [1] },
  ])('that reached replicas $reached of $servers, with $down already down', ({ servers, reached, down }) =>
    inVirtualTime({ servers }, async (testbed) => {
      const settings = { replicationFactor: servers, readQuorum: (servers + 1) / 2, quorum: 'strict' } as const
      const isolated = testbed.client('isolated', settings)
      const other = testbed.client('other', settings)
      await storeBystanders(other.cache)
      await cartsOf(other).setMany(new Map(KEYS.map((key) => [key, 'first'])))
      const replicas = other.set.routing.routeOf(KEYS[0]!).owners.map(({ id }) => id)
      for (const position of down) testbed.node(replicas[position - 1]!).goDown()

      // The partition begins after the commit has locked a majority, just as it sends its values.
      let isPartitioned = false
      interceptSends(isolated, ({ command, send }) => {
        if (!isPartitioned && carries(command, 'unknown')) {
          isPartitioned = true
          for (const [index, id] of replicas.entries()) {
            testbed.network.cut(reached.includes(index + 1) ? 'other' : 'isolated', id, 'both')
          }
        }
        send()
      })
      await expect(append(isolated, 'unknown')).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' })
      await testbed.sleep(4000)
      await append(other, 'acknowledged')
      testbed.network.heal()
      await testbed.sleep(10_000)

      const reader = testbed.client('reader', settings)
      const carts = await cartsOf(reader).getMany(KEYS)
      expect([...carts.values()]).toEqual(KEYS.map(() => 'first acknowledged'))
      expect(await countBystanders(reader.cache)).toEqual(ALL_BYSTANDERS)
    }),
  )
})

it("doesn't let a commit that skipped the first replica reach only the last, which later commits don't check", () =>
  inVirtualTime({ servers: 3 }, async (testbed) => {
    const settings = { replicationFactor: 3, readQuorum: 2, quorum: 'strict' } as const
    const isolated = testbed.client('isolated', settings)
    const other = testbed.client('other', settings)
    await cartsOf(other).setMany(new Map(KEYS.map((key) => [key, 'first'])))
    const [first, second, last] = other.set.routing.routeOf(KEYS[0]!).owners.map(({ id }) => id)
    testbed.network.cut('isolated', first!, 'both')
    testbed.network.cut('other', last!, 'both')
    interceptSends(isolated, ({ command, send }) => {
      if (carries(command, 'unknown')) testbed.network.cut('isolated', second!, 'both')
      send()
    })

    await expect(append(isolated, 'unknown')).rejects.toMatchObject({ code: 'UNKNOWN_OUTCOME' })
    isolated.process.die()
    await testbed.sleep(4000)
    await append(other, 'acknowledged')
    testbed.network.heal()

    const carts = await cartsOf(testbed.client('reader', { ...settings, readQuorum: 3 })).getMany(KEYS)
    expect([...carts.values()]).toEqual(KEYS.map(() => 'first acknowledged'))
  }))
