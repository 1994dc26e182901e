import { describe, expect, it } from 'vitest'
import type { User } from '../values.js'
import { createDatabase } from './database.js'
import { Instance, type RowCache } from './instance.js'
import { countRowsLeftStale } from './overlap.js'
import { type MixedMeasurement, mixedTable, sumOf } from './results.js'
import { createTraffic, ROWS, type Traffic, WRITE } from './traffic.js'

const CALLS = 2000

/** A cache for one tag per entry. Only with `stopsLoads` does an invalidation keep a load in flight from storing. */
function mapCache({ stopsLoads }: { stopsLoads: boolean }): RowCache {
  const byTag = new Map<string, Map<string, User>>()
  const entriesOf = (tag: string) => byTag.getOrInsertComputed(tag, () => new Map())
  return {
    async getOrSet(key, load, tags) {
      const entries = entriesOf(tags![0])
      if (entries.has(key)) return entries.get(key)!
      const value = await load()
      const target = stopsLoads ? entries : entriesOf(tags![0])
      target.set(key, value)
      return value
    },
    deleteByTag: async (tag) => byTag.delete(tag),
  }
}

const correct = () => mapCache({ stopsLoads: true })
const racy = () => mapCache({ stopsLoads: false })
const shared = (cache: RowCache) => [cache, cache]

function instancesOn(caches: RowCache[]) {
  const database = createDatabase(ROWS)
  return { database, instances: caches.map((cache) => new Instance(cache, database, 'text')) }
}

async function serve(caches: RowCache[], traffic = createTraffic(CALLS, 1), inFlight = 32) {
  const { instances } = instancesOn(caches)
  return sumOf(await Promise.all(instances.map((each) => each.serve(traffic, inFlight))))
}

/** Calls on a single row. */
function trafficOf(actions: number[]): Traffic {
  return { ids: new Uint32Array(actions.length), actions: Uint8Array.from(actions), cursor: new Int32Array(1) }
}

describe('the stale read counter', () => {
  it('finds none with a correct cache, although reads overlap writes', async () => {
    const traffic = createTraffic(CALLS, 1)
    const reads = traffic.actions.filter((action) => action !== WRITE).length
    expect(await serve(shared(correct()), traffic)).toMatchObject({ reads, staleReads: 0, staleOwnReads: 0 })
  })

  it('counts exactly the reads after a write if the cache ignores invalidations', async () => {
    const deaf = { ...correct(), deleteByTag: async () => {} }
    const counts = await serve([deaf], trafficOf([0, 0, WRITE, 0, 0, 0, 1]), 1)
    expect(counts).toEqual({ reads: 6, queries: 2, staleReads: 3, staleOwnReads: 3 })
  })

  it('finds stale reads if a load can store its row after an invalidation', async () => {
    expect((await serve(shared(racy()))).staleReads).toBeGreaterThan(0)
  })

  it("tells the other instance's writes from its own if local tiers don't share invalidations", async () => {
    const counts = await serve([correct(), correct()])
    expect(counts.staleReads).toBeGreaterThan(0)
    expect(counts.staleOwnReads).toBe(0)
  })

  it("doesn't count a read that began while the invalidation was in flight", async () => {
    const invalidating = Promise.withResolvers<void>()
    const finished = Promise.withResolvers<void>()
    const deleteByTag = () => {
      invalidating.resolve()
      return finished.promise
    }
    const [reader, writer] = instancesOn(shared({ ...correct(), deleteByTag })).instances
    await reader.readVersion(0)
    const write = writer.serve(trafficOf([WRITE]), 1)
    await invalidating.promise
    expect(await reader.serve(trafficOf([0]), 1)).toMatchObject({ queries: 0, staleReads: 0 })
    finished.resolve()
    await write
    expect(await reader.serve(trafficOf([0]), 1)).toMatchObject({ queries: 0, staleReads: 1 })
  })

  it('fails if a cache drops the version, instead of finding nothing', async () => {
    const getOrSet: RowCache['getOrSet'] = async (_, load) => ({ ...(await load()), version: undefined })
    await expect(serve([{ ...correct(), getOrSet }])).rejects.toThrow('returned another value')
  })

  it('keeps the newest version if invalidations finish out of order', () => {
    const { invalidated } = createDatabase(1)
    for (const version of [2, 1]) invalidated.raiseTo(0, version)
    expect(invalidated.of(0)).toBe(2)
  })

  it('never shows a single stale read as zero', () => {
    const measurement = { callsPerSecond: 1, reads: 80_000, queries: 1, staleReads: 1, rowsLeftStale: 0 }
    expect(mixedTable({ mtaio: measurement as MixedMeasurement })).toContain('0.0013%')
  })
})

it.each([
  ['no row stale with a correct cache', shared(correct()), 0],
  ['every row stale if a load can store its row after an invalidation', shared(racy()), 5],
  ["every row stale if the reader doesn't receive invalidations", [correct(), correct()], 5],
])('overlapping edits leave %s', async (_, caches, expected) => {
  const { instances, database } = instancesOn(caches)
  const overlaps = { ids: [0, 1, 2, 3, 4], maxLagMs: 2, settleMs: 0 }
  expect(await countRowsLeftStale(instances, database, overlaps)).toBe(expected)
})

it('generates the same skewed traffic for a seed, with 10% writes', () => {
  const { ids, actions } = createTraffic(20_000, 1)
  expect(createTraffic(20_000, 1)).toMatchObject({ ids, actions })
  expect(actions.filter((action) => action === WRITE).length / actions.length).toBeCloseTo(0.1, 1.7)
  expect(ids.filter((id) => id === 0).length / ids.length).toBeCloseTo(0.13, 1.7)
})
