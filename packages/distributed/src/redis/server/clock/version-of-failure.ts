import type { Version } from '../../format/version.js'
import type { ClusterClock } from './cluster-clock.js'

/**
 * Reserves a version for a change that just failed and will be retried. Versions that this client generates later are
 * newer.
 *
 * The result is a function because the servers' time is unknown until one of them responds.
 *
 * @param ahead - how far the version is ahead of the servers' time, in ms
 */
export function versionOfFailure(time: ClusterClock, ahead: number): () => Version {
  if (!time.isKnown) return time.versionAheadOnceKnown(ahead)
  const version = time.versionAhead(ahead)
  return () => version
}
