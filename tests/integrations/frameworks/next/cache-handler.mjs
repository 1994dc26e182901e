import { createCacheHandler } from '@mtaio/core/next'
import { cache } from './cache.mjs'

export default class extends createCacheHandler(cache) {
  revalidateTag(...args) {
    const revalidation = super.revalidateTag(...args)
    // For pages/api/revalidated.js.
    globalThis.revalidations = Promise.allSettled([globalThis.revalidations, revalidation]).then(() => {})
    return revalidation
  }
}
