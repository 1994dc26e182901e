import { TTLCache } from '@mtaio/core'
import { DistributedCache } from '@mtaio/distributed'

const { NODES } = process.env

/** The cache for Next.js pages and data. It's distributed if `NODES` is set. */
export const cache = NODES ? new DistributedCache({ nodes: NODES.split(',') }) : new TTLCache()
cache.on('error', () => {})
// For pages/api/evict.js, whose bundle would have a copy of this module.
globalThis.testedCache = cache
