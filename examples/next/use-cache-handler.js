import { createUseCacheHandler } from '@mtaio/core/next'
import { cache } from './cache.js'

/** Keeps what functions with 'use cache' and 'use cache: remote' return. */
export default createUseCacheHandler(cache)
