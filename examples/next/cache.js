import { memoryLimit, TTLCache } from '@mtaio/core'
import { DistributedCache } from '@mtaio/distributed'

const { NODES } = process.env

/** All builds share this cache. Each has pages of its own, and a revalidation reaches them all. */
export const cache = NODES
  ? new DistributedCache({ nodes: NODES.split(','), namespace: 'mtaio-next' })
  : new TTLCache(memoryLimit('100mb'))
