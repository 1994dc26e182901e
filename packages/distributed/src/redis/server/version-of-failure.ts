import type { Version } from '../format/version.js'
import { type ClusterClock, MAX_LEAD } from './cluster-clock.js'

/**
 * Returns the version of a change that has just failed and is sent later. Nobody can retry it with a newer version then, so it has to
 * be newer than all that was stored before the failure. Any client's versions can be ahead by `MAX_LEAD`, and so this one is. It
 * also removes what other clients write within that time after the failure, which costs a miss.
 *
 * The result is a function, because the shared time is unknown until a server has answered.
 *
 * @param ahead - how far the version is ahead of the shared time at least, ms
 */
export function versionOfFailure(time: ClusterClock, ahead = 0): () => Version {
  // One more ms passes every counter.
  const lead = Math.max(ahead, MAX_LEAD + 1)
  if (!time.isKnown) return time.versionAheadOnceKnown(lead)
  const version = time.versionAhead(lead)
  return () => version
}
