import { fileURLToPath } from 'node:url'

const path = (name) => fileURLToPath(new URL(name, import.meta.url))

export default {
  cacheComponents: true,
  partialPrefetching: true,
  cacheHandler: path('cache-handler.js'),
  cacheHandlers: { default: path('use-cache-handler.js'), remote: path('use-cache-handler.js') },
  // Next.js keeps nothing in memory beside the cache.
  cacheMaxMemorySize: 0,
  images: { customCacheHandler: true },
  // Where this example finds the packages of mtaio. An application that has installed them needs no `turbopack` settings.
  turbopack: { root: path('../..'), resolveAlias: { '#runtime': '../../packages/core/dist/runtime-edge.js' } },
}
