/** Records the events through which a cache reports failures and recovery. */
import type { CacheError } from '@mtaio/exceptions'
import type { ClusterCache } from '../../../packages/distributed/src/redis/cache/distributed-cache.js'

/** Each list grows as the cache emits events. */
export interface RecordedEvents {
  readonly errors: CacheError[]
  /** The `code` of each error. */
  readonly codes: string[]
  /** Changes in the servers' health, such as `n1:1 down` and `n1:1 up`. */
  readonly nodes: string[]
}

export function recordEvents(cache: Pick<ClusterCache, 'on'>): RecordedEvents {
  const events: RecordedEvents = { errors: [], codes: [], nodes: [] }
  cache.on('error', (error) => {
    events.errors.push(error as CacheError)
    events.codes.push((error as CacheError).code)
  })
  cache.on('node-down', (node) => events.nodes.push(`${node} down`))
  cache.on('node-up', (node) => events.nodes.push(`${node} up`))
  return events
}
