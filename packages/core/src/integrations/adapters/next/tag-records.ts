/**
 * Reads revalidations in the legacy format, which has one record per tag. These records are no longer written, and
 * expire after a year. They apply only to entries of the same age.
 */
import type { Cache } from '../../../api/cache.js'
import { type History, merge, NEVER, now } from './history.js'

/** A tag's revalidation in the legacy format. Times are in milliseconds since the epoch. */
export interface TagRecord {
  /** When the tag was revalidated. Older entries are regenerated in the background. */
  since: number
  /** When the stale entries expire, or `undefined` if they never do. */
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
