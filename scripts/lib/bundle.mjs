/** Measures how much an import adds to a bundle's size. Needs `npm run build`. */
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'
import { root } from './run.mjs'

/** Returns how many bytes, minified and gzipped, a bundle with `TTLCache` grows by these exports of a module. */
export async function addedBytes(module, names) {
  const alone = `export { TTLCache } from '@mtaio/core'`
  return (await sizeOf(`${alone}; export { ${names} } from '${module}'`)) - (await sizeOf(alone))
}

async function sizeOf(contents) {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: root },
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'esm',
    // The library that the adapter is for is there already.
    external: ['express-session'],
    write: false,
    // The workspace's own maps the packages to their sources.
    tsconfigRaw: {},
    logLevel: 'silent',
  })
  return gzipSync(outputFiles[0].contents, { level: 9 }).length
}
