/** `keys()` lists every entry while a replica of each is reachable, and rejects otherwise. */
import { expect, it } from 'vitest'
import { ALL_BYSTANDERS } from '#kit/simulated/bystanders.js'
import { interceptCommands, recordCommands, rejectCommands } from '#kit/simulated/commands.js'
import { onStandalone, type SimulatedCache } from '#kit/simulated/standalone.js'

/** `onStandalone` stores `key` beside the unrelated entries. */
const ALL_KEYS = ALL_BYSTANDERS.entries + 1

async function countKeys(cache: SimulatedCache): Promise<number> {
  let count = 0
  for await (const _ of cache.keys()) count++
  return count
}

it("tries a failing server once, and skips it while it's marked as down", () =>
  onStandalone({ servers: 2 }, async ({ testbed, cache }) => {
    rejectCommands(testbed.node('n1:1'), /./, 'LOADING Redis is loading the dataset in memory')
    const scans = recordCommands(testbed.node('n1:1'), /^SCAN/)
    expect([await countKeys(cache), await countKeys(cache), scans.length]).toEqual([ALL_KEYS, ALL_KEYS, 1])
  }))

it('waits out a brief outage of a server that holds the only copies', () =>
  onStandalone({ servers: 2, replicationFactor: 1 }, async ({ testbed, cache, first }) => {
    first.goDown()
    await cache.get('key')
    testbed.time.schedule(() => first.comeBack(), 500)
    expect(await countKeys(cache)).toBe(ALL_KEYS)
  }))

it('rejects if as many servers are down as each key has replicas', () =>
  onStandalone({ servers: 3 }, async ({ cache, first, second }) => {
    first.goDown()
    await cache.get('key')
    second.goDown()
    await expect(countKeys(cache)).rejects.toThrow('none of 2 nodes could answer')
  }))

it('rejects with an error that names the server if its reply is malformed', () =>
  onStandalone({ servers: 1 }, async ({ cache, first }) => {
    interceptCommands(first, /^SCAN/, () => 7)
    await expect(countKeys(cache)).rejects.toMatchObject({ name: 'CacheConnectionError', node: first.id })
  }))
