import { expect, it } from 'vitest'
import { delayCommands } from '#kit/simulated/commands.js'
import { inScenario, REDIS_CLUSTER } from '#kit/simulated/scenario.js'

it.each([
  ['the root namespace', []],
  ['a nested namespace', ['shop', 'eu']],
])('the network records an unanswered read of a tag or of the deleted prefixes in %s', (_, names) =>
  inScenario(REDIS_CLUSTER, async ({ testbed, node, cache }) => {
    const namespace = names.reduce((parent, name) => parent.namespace(name), cache.with({}))
    await namespace.set('{t}tagged', 'stored', { tags: ['red'] })
    await namespace.deleteByPrefix('{t}other')
    delayCommands(node, /^MGET \S*(\}tag|\/\/prefixes)/, Number.POSITIVE_INFINITY)
    for (const key of ['{t}missing', '{t}tagged']) await namespace.getOrSet(key, () => 'loaded')
    expect([...new Set(testbed.network.failedCommands.map(({ of }) => of))]).toEqual(
      expect.arrayContaining(['prefixes', 'tag']),
    )
  }),
)
