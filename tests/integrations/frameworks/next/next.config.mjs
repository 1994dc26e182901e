import { fileURLToPath } from 'node:url'

const path = (name) => fileURLToPath(new URL(name, import.meta.url))

/** No test reads a source map, and CI never builds twice. */
export const LEAN_BUILD = { turbopackSourceMaps: false, turbopackFileSystemCacheForBuild: !process.env.CI }

export default {
  cacheHandler: path('./cache-handler.mjs'),
  cacheHandlers: { default: path('./use-cache-handler.mjs'), remote: path('./use-cache-handler.mjs') },
  cacheMaxMemorySize: 0,
  images: { customCacheHandler: true },
  // next-edge is minified. Its routes run the bundled cache, whereas those of this application load it from `dist`.
  experimental: { ...LEAN_BUILD, turbopackMinify: false, useCache: true },
  turbopack: {
    root: path('../../../..'),
    // In the workspace, Turbopack would follow the `paths` of core's tsconfig.json into the sources. Published packages have none.
    resolveAlias: { '#runtime': '../../../../packages/core/dist/runtime-edge.js' },
  },
}
