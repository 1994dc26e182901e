/** What a store does with the deletions and invalidations that are still in its retry queue when the cache closes. */
import { CacheConnectionError } from '@mtaio/exceptions'

/** How long `close` keeps trying to deliver them, in ms. The store may have recovered since the last attempt. */
export const LAST_ATTEMPT = 1000

/**
 * Returns the error to emit for those that remain. `close` doesn't throw it, because it often runs in `finally`.
 *
 * @param count - A lower bound, because a queue that has overflowed merges its items.
 * @param node - The server or file that lacks them.
 */
export function lostRemovalsError(count: number, node: string, cause: unknown): CacheConnectionError {
  const what = count === 1 ? '1 queued deletion or invalidation' : `${count} queued deletions or invalidations`
  const text = `the cache closed before ${node} received at least ${what}, so stale entries can stay until they expire: repeat those calls once it has recovered`
  return new CacheConnectionError(text, { node, code: 'REMOVALS_LOST', cause })
}
