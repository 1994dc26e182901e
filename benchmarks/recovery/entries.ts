/**
 * The data for the recovery benchmark: bystanders, which no client touches during recovery, and entries that are
 * deleted in a retry queue overflow.
 */
import { randomBytes } from 'node:crypto'
import { DistributedCache } from '@mtaio/distributed'
import { MAX_MISSED_WRITES } from '../test-support.js'

export interface Contents {
  readonly entries: number
  readonly values: 'mixed' | 'small'
}

/** An entry gets the size from the first row whose `every` divides its ID. */
const SIZES = [
  { every: 5000, bytes: 500_000 },
  { every: 1000, bytes: 50_000 },
  { every: 20, bytes: 2000 },
]
const SMALL_BYTES = 100
const TEXT = randomBytes(SIZES[0].bytes).toString('base64')
const BATCH = 500

export const FLOOD = Array.from({ length: MAX_MISSED_WRITES + 1000 }, (_, id) => `flood:${id}`)

export function bystanderKey(id: number): string {
  return `entry:${id}`
}

/** @param isFlooded - also stores one `FLOOD` key per ten bystanders, so that missed deletes grow with the cache */
export function fill(nodes: string[], contents: Contents, isFlooded: boolean): Promise<void> {
  return withClient(nodes, async (cache) => {
    for (const ids of batchesOf(contents.entries)) {
      await cache.setMany(ids.map((id) => [bystanderKey(id), bystanderValue(id, contents)] as const))
    }
    if (!isFlooded) return
    for (const ids of batchesOf(Math.min(FLOOD.length, Math.ceil(contents.entries / 10)))) {
      await cache.setMany(ids.map((id) => [FLOOD[id], 'old'] as const))
    }
  })
}

/** Uses a new client to count the intact bystanders and the entries that should have been deleted. */
export function countLeft(nodes: string[], contents: Contents): Promise<{ bystanders: number; undeleted: number }> {
  return withClient(nodes, async (cache) => {
    const left = { bystanders: 0, undeleted: 0 }
    for (const ids of batchesOf(contents.entries)) {
      const found = await cache.getMany(ids.map(bystanderKey))
      left.bystanders += ids.filter((id) => found.get(bystanderKey(id)) === bystanderValue(id, contents)).length
    }
    for (const ids of batchesOf(FLOOD.length)) {
      const found = await cache.getMany(ids.map((id) => FLOOD[id]))
      left.undeleted += [...found.values()].filter((value) => value !== undefined).length
    }
    return left
  })
}

export function* batchesOf(count: number): Generator<number[]> {
  for (let from = 0; from < count; from += BATCH) {
    yield Array.from({ length: Math.min(BATCH, count - from) }, (_, offset) => from + offset)
  }
}

function bystanderValue(id: number, { values }: Contents): string {
  const size = values === 'mixed' ? SIZES.find(({ every }) => id % every === 0) : undefined
  return TEXT.slice(0, size?.bytes ?? SMALL_BYTES)
}

async function withClient<R>(nodes: string[], use: (cache: DistributedCache<string>) => Promise<R>): Promise<R> {
  const cache = new DistributedCache<string>({ nodes, defaultTtl: '1d', operationTimeout: 30 })
  // The final count runs with the second server stopped, which the client reports.
  cache.on('error', () => undefined)
  try {
    return await use(cache)
  } finally {
    await cache.close()
  }
}
