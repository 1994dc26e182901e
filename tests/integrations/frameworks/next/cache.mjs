import { TTLCache } from '@mtaio/core'
import { DistributedCache } from '@mtaio/distributed'

const { NODES } = process.env

/** What Next.js keeps its pages and data in: a cluster, if there is one. */
export const cache = NODES ? new DistributedCache({ nodes: NODES.split(',') }) : new TTLCache()
cache.on('error', () => {})
// For pages/api/evict.js, whose bundle would have a copy of this module.
globalThis.testedCache = cache
