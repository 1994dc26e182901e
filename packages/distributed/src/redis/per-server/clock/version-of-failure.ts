import type { Version } from '../../format/version.js'
import type { SharedClock } from './shared-clock.js'

/**
 * Reserves a version for a deletion or invalidation that just failed and will be retried. This client's later writes
 * get newer versions, so the retry can't undo them.
 *
 * The result is a function because versions use the servers' time, which is unknown until one of them responds.
 *
 * @param ahead - how far the version's timestamp is ahead of the servers' time, in ms
 */
export function versionOfFailure(time: SharedClock, ahead: number): () => Version {
  if (!time.isKnown) return time.versionAheadOnceKnown(ahead)
  const version = time.versionAhead(ahead)
  return () => version
}
