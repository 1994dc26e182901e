import type { Version } from '../format/version.js'
import type { ClusterClock } from './cluster-clock.js'

/**
 * Returns the version of a change that has just failed and is sent later. That version is newer than what was stored before the
 * outage, whatever the clocks of other clients, and older than what they store after it.
 *
 * The result is a function, because the shared time is unknown until a server has answered.
 *
 * @param ahead - how far the version is ahead of the shared time, ms
 */
export function versionOfFailure(time: ClusterClock, ahead = 0): () => Version {
  if (time.isKnown) {
    const version = ahead === 0 ? time.nextVersion() : time.versionAhead(ahead)
    return () => version
  }
  const at = time.clock.now() + ahead
  return () => time.versionAt(at)
}
