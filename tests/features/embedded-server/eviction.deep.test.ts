/** A full node evicts entries one by one. If it evicted a marker that is in use, all entries with that marker would miss at once. */
import { POLICIES, type PolicyFactory } from '@mtaio/policies'
import { expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { startNodes } from '#kit/servers/started-nodes.js'

const MAX_SIZE = 100
const BATCH = 25

/** Writes three times as many entries as fit. Returns the keys that hit after each batch. */
async function fill(evictionPolicy: PolicyFactory, tags: string[]) {
  const nodes = await startNodes(1, { maxSize: MAX_SIZE, evictionPolicy })
  const cache = openCache(nodes, { operationTimeout: '30s' }).namespace('users')
  const batches: number[][] = []
  const rounds: unknown[][] = []
  while (batches.length * BATCH < 3 * MAX_SIZE) {
    const batch = Array.from({ length: BATCH }, (_, i) => batches.length * BATCH + i)
    batches.push(batch)
    await cache.setMany(new Map(batch.map((number) => [`${number}`, number])), { tags })
    const hits: unknown[] = []
    for (const earlier of batches) hits.push(...(await cache.getMany(earlier.map(String))).values())
    rounds.push(hits.filter((value) => value !== undefined))
  }
  return rounds.slice(MAX_SIZE / BATCH)
}

it.each(Object.entries(POLICIES))(
  'a full server with %s eviction keeps the namespace and tag markers that its entries need',
  async (_, policy) => {
    for (const hits of await fill(policy, ['all'])) expect(hits.length).toBeGreaterThan(0.8 * MAX_SIZE)
  },
)

it("a server with FIFO eviction evicts the oldest entries, even if they're being read", async () => {
  for (const [round, hits] of (await fill(POLICIES.fifo, [])).entries()) {
    const written = MAX_SIZE + (round + 1) * BATCH
    expect(hits.length).toBeGreaterThan(0.8 * MAX_SIZE)
    expect(hits).toEqual(hits.map((_, i) => written - hits.length + i))
  }
})
