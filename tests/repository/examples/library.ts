/** Exports that a library might have, whose type declarations the compiler has to generate. */
import { TTLCache } from '@mtaio/core'
import { createCacheHandler } from '@mtaio/core/next'
import { memoize, withCache } from '@mtaio/decorators'
import { DistributedCache } from '@mtaio/distributed'

export const cache = new TTLCache()
export const users = new TTLCache<{ name: string }>().namespace('users')
export const counters = users.namespace('counters').sync
export const cluster = new DistributedCache({ nodes: ['127.0.0.1:1'] }).namespace('users')
export const findUser = withCache(cache)(async (id: string) => ({ id }))
export const findOrder = memoize(cache, async (id: string) => ({ id }), { key: (id) => id })
export const CacheHandler = createCacheHandler(cache)
