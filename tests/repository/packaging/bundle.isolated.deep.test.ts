/** Checks the size and contents of the built core package when it's bundled for browsers. Needs `npm run build`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import vm from 'node:vm'
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'
import { describe, expect, it } from 'vitest'
import { addedBytes } from '../../../scripts/lib/bundle.mjs'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** Bundles and minifies `code` for browsers, and lists its inputs. The `script` format exports a `bundled` global. */
async function bundle(code: string, format: 'esm' | 'script' = 'esm') {
  const { outputFiles, metafile } = await build({
    stdin: { contents: code, resolveDir: root },
    bundle: true,
    minify: true,
    platform: 'browser',
    ...(format === 'esm' ? { format } : { format: 'iife', globalName: 'bundled' }),
    write: false,
    metafile: true,
    // Ignore the workspace's tsconfig.json, which maps the packages to their sources.
    tsconfigRaw: {},
    logLevel: 'silent',
  })
  const inputs = Object.values(metafile.outputs).flatMap(({ inputs }) =>
    Object.entries(inputs).flatMap(([path, { bytesInOutput }]) => (bytesInOutput > 0 ? [path] : [])),
  )
  const { contents, text } = outputFiles[0]!
  return { text, inputs, gzipped: gzipSync(contents, { level: 9 }).length }
}

describe('a bundle of TTLCache alone', () => {
  const alone = bundle(`export { TTLCache } from '@mtaio/core'`)

  it('is less than 36 kB, gzipped', async () => {
    const { gzipped } = await alone
    expect(gzipped).toBeGreaterThan(1000)
    expect(gzipped).toBeLessThan(36_000)
  })

  it.each([
    ['EvictionPolicy', 900],
    ['sieve', 600],
    ['s3Fifo', 1600],
    ['wTinyLfu', 3100],
    ['adaptive', 4000],
    ['memoryLimit', 2850],
    ['dump, restore', 1000],
    ['inspect', 600],
    ['advise', 8700],
  ])('includes %s only when imported, adding at most %i bytes', async (names, most) => {
    const both = await bundle(`export { TTLCache, ${names} } from '@mtaio/core'`)
    const added = both.gzipped - (await alone).gzipped
    expect(added).toBeGreaterThan(0)
    expect(added).toBeLessThanOrEqual(most)
  })

  it('contains only the core, policies, and exceptions packages, without test helpers', async () => {
    const { inputs, text } = await alone
    const packages = new Set(inputs.map((path) => /packages\/([^/]+)\/dist\//.exec(path)?.[1] ?? path))
    packages.delete('<stdin>')
    expect([...packages].sort()).toEqual(['core', 'exceptions', 'policies'])
    expect(inputs.filter((path) => /testing/.test(path))).toEqual([])
    expect(text).not.toContain('ManualClock')
    expect(text).not.toContain('mtaio.changes')
  })

  it('has no node:* imports or Node.js runtime module', async () => {
    const { inputs, text } = await alone
    expect(text).not.toMatch(/["'`]node:/)
    expect(inputs.filter((path) => /runtime-node/.test(path))).toEqual([])
  })

  it('is over four times the size of a tree-shaken bundle of CacheError', async () => {
    const { gzipped } = await bundle(`export { CacheError } from '@mtaio/core'`)
    expect(gzipped).toBeLessThan((await alone).gzipped / 4)
  })

  it('runs with only standard browser globals', async () => {
    const { text } = await bundle(`export { TTLCache } from '@mtaio/core'`, 'script')
    const page = { setTimeout, clearTimeout, queueMicrotask, performance, console, AbortController, crypto }
    const reported = await vm.runInNewContext(
      `${text};(async () => {
        const cache = new bundled.TTLCache({ maxSize: 2, defaultTtl: '1h' })
        for (const key of ['a', 'b', 'c']) await cache.set(key, key)
        const loaded = await cache.getOrSet('d', async () => 'loaded')
        return JSON.stringify([await cache.get('a', 'evicted'), await cache.get('c'), loaded])
      })()`,
      page,
    )
    expect(JSON.parse(reported)).toEqual(['evicted', 'c', 'loaded'])
  })

  it.each(['memoize', 'withCache'])('grows by at most 24.5 kB with `%s`', async (name) => {
    const both = await bundle(`export { TTLCache } from '@mtaio/core'; export { ${name} } from '@mtaio/decorators'`)
    const added = both.gzipped - (await alone).gzipped
    expect(added).toBeGreaterThan(1000)
    expect(added).toBeLessThanOrEqual(24_500)
  })
})

it("`@mtaio/core/postgres` doesn't import any Node.js modules", async () => {
  // A bundle for browsers fails on an import of Node's modules.
  const { text } = await bundle(`export * from '@mtaio/core/postgres'`)
  expect(text).toContain('mtaio.changes')
  expect(text).not.toMatch(/["'`]node:/)
})

describe('the table of adapter bundle sizes', () => {
  const page = readFileSync(join(root, 'packages/core/src/integrations/adapters/README.md'), 'utf8')
  const rows = [...page.matchAll(/^\| (.+?) +\| `(\S+)\.ts` +\| `(.+?)` .*?\| +([\d.]+) kB/gm)]
  it('lists more than five adapters', () => expect(rows.length).toBeGreaterThan(5))
  it.each(rows.map(([, ...cells]) => cells))(
    'is accurate to 0.1 kB for %s',
    async (_library, module, names, kilobytes) => {
      const added = await addedBytes(`@mtaio/core/${module}`, names!)
      expect(Math.abs(added / 1000 - Number(kilobytes))).toBeLessThanOrEqual(0.1)
    },
  )
})
