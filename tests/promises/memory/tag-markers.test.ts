/** An entry without a TTL keeps its tag's marker alive, so whatever replaces that entry must let the marker expire. */

import type { Cache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { inScenario, ONE_SERVER } from '#kit/simulated/scenario.js'

it.each<[string, (cache: Cache) => Promise<unknown>]>([
  ['take', (cache) => cache.take('key')],
  ['a forced load', (cache) => cache.getOrSet('key', () => 2, { force: true })],
  [
    'a commit',
    (cache) => cache.transaction(async (txn) => txn.set('key', await txn.get('key'), { ttl: 60, tags: [] })),
  ],
])("a tag's marker gets a TTL after %s replaces its only entry", (_, replace) =>
  inScenario(ONE_SERVER, async ({ testbed, node, cache }) => {
    const markerTtl = () => node.engine.execute(['PTTL', 'mtaio#//tag:tag'])
    await cache.set('key', 1, { ttl: Number.POSITIVE_INFINITY, tags: ['tag'] })
    expect(markerTtl()).toBe(-1)
    await replace(cache)
    await testbed.sleep(60_000)
    expect(markerTtl()).toBeGreaterThan(0)
  }),
)
