/** `getMany` handles each shard's keys as they arrive. */
import { CacheBatchError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { delayCommands } from '#kit/simulated/commands.js'
import { errorOf } from '#kit/simulated/one-server.js'
import { inScenario, REDIS_CLUSTER } from '#kit/simulated/scenario.js'
import { shardOf } from '#kit/simulated/tag-shard.js'

it("renews the healthy shards' sliding entries while getMany waits for a shard that hangs", () =>
  inScenario(REDIS_CLUSTER, async ({ testbed, node, cache, other }) => {
    const hung = '{a}'
    const healthy = Array.from({ length: 20 }, (_, i) => `{key${i}}`).filter((key) => shardOf(key) !== shardOf(hung))
    for (const key of [hung, ...healthy]) await cache.set(key, 'value', { sliding: 10 })
    await testbed.sleep(9200)

    const isForHungShard = (command: readonly unknown[]) => command.some((word) => String(word).endsWith(hung))
    delayCommands(node, isForHungShard, Number.POSITIVE_INFINITY)
    const error = await errorOf(cache.getMany([hung, ...healthy]))

    expect(error).toBeInstanceOf(CacheBatchError)
    expect((error as CacheBatchError).succeeded).toEqual(healthy)
    expect([...(await other.getMany(healthy)).values()]).toEqual(healthy.map(() => 'value'))
  }))
