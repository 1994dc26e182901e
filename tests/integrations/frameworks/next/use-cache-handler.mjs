import { createUseCacheHandler } from '@mtaio/core/next'
import { cache } from './cache.mjs'

export default createUseCacheHandler(cache)
