/** The revalidations of releases 1.0 and 1.1, which wrote one record per tag. Records are only read, and expire after a year. */
import type { Cache } from '../../cache.js'
import { type History, merge, NEVER, now } from './history.js'

/** Milliseconds since the epoch. */
export interface TagRecord {
  /** From when on entries are renewed in the background. */
  since: number
  /** When they expire, if at all. */
  until: number | undefined
}

export async function readTagRecords(cache: Cache<TagRecord>, tags: readonly string[]): Promise<History> {
  const records = await cache.getMany(tags.flatMap((tag) => [`expired:${tag}`, `stale:${tag}`]))
  const histories = [...records].flatMap(([key, record]): History[] => {
    if (record === undefined) return []
    const expiredAt = key.startsWith('expired:') ? record.since : 0
    return [{ expiredAt, staleAt: record.since, staleUntil: record.until ?? NEVER }]
  })
  return merge(histories, now())
}
