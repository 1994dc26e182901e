import { createCacheHandler } from '@mtaio/core/next'
import { cache } from './cache.mjs'

export default createCacheHandler(cache)
