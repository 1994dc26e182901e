import { fileURLToPath } from 'node:url'

const path = (name) => fileURLToPath(new URL(name, import.meta.url))

export default {
  cacheHandler: path('./cache-handler.mjs'),
  cacheHandlers: { default: path('./use-cache-handler.mjs'), remote: path('./use-cache-handler.mjs') },
  cacheMaxMemorySize: 0,
  images: { customCacheHandler: true },
  experimental: { useCache: true },
  turbopack: {
    root: path('../../../..'),
    // In the workspace, Turbopack would follow the `paths` of core's tsconfig.json into the sources. Published packages have none.
    resolveAlias: { '#runtime': '../../../../packages/core/dist/runtime-edge.js' },
  },
}
