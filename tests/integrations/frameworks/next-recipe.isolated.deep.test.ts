/** The Next.js recipes in docs/nextjs.md. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { createCacheHandler } from '@mtaio/core/next'
import { transformSync } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'
import { blockWith } from '../../repository/docs/printed.js'
import { PAGE, page, stateOf } from '../adapters/next-server.js'
import { loadRecipe } from './framework-recipe.js'
import { LEAN_BUILD } from './next/next.config.mjs'
import { startServer } from './server.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const folder = fileURLToPath(new URL('dist/next-recipe', import.meta.url))
const next = fileURLToPath(new URL('node_modules/next/dist/bin/next', import.meta.url))

// Without the alias, Turbopack would follow the `paths` of core's tsconfig.json into the sources.
const turbopack = { root, resolveAlias: { '#runtime': '../../../../../packages/core/dist/runtime-node.js' } }
const moduleWith = (text: string): string => transformSync(blockWith('nextjs.md', text), { loader: 'ts' }).code
const FILES = {
  'printed.config.mjs': moduleWith('cacheMaxMemorySize'),
  'next.config.mjs': `import printed from './printed.config.mjs'
    export default { ...printed, ...${JSON.stringify({ cacheComponents: true, turbopack, experimental: LEAN_BUILD })} }`,
  'handlers.mjs': moduleWith('createCacheHandler'),
  'cache-handler.mjs': "export { CacheHandler as default } from './handlers.mjs'",
  'use-cache-handler.mjs': "export { useCache as default } from './handlers.mjs'",
  'jsconfig.json': '{ "compilerOptions": { "paths": {} } }',
  // The random suffix identifies each load.
  'app/cache.js': moduleWith('globalThis as').replace('"Tea"', '"Tea-" + crypto.randomUUID()'),
  'app/page.js': blockWith('nextjs.md', 'connection()'),
  'app/layout.js': 'export default ({ children }) => <html><body>{children}</body></html>',
  'app/loading.js': 'export default () => null',
  'app/change/route.js': `import { findProduct } from '../cache'
    export const POST = () => findProduct.invalidate('7').then(() => new Response())`,
  'app/me/page.js': `import { cookies } from 'next/headers'
    async function greet(name) {
      'use cache'
      return 'Hello-' + name + '-' + crypto.randomUUID()
    }
    export default async () => greet((await cookies()).get('user')?.value ?? 'anonymous')`,
}

it('a production build keeps users separate, and a route handler invalidates the result that a page cached', async () => {
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const options = {
    cwd: folder,
    env: { ...process.env, NODE_ENV: 'production' as const, NEXT_TELEMETRY_DISABLED: '1' },
  }
  execFileSync(process.execPath, [next, 'build'], { ...options, stdio: 'pipe' })
  const { url, stop, output } = startServer(process.execPath, [next, 'start', '-H', '127.0.0.1', '-p', '0'], options)
  onTestFinished(stop)
  const read = async (path: string, cookie = '') => {
    const response = await fetch((await url) + path, { headers: { cookie } })
    return /(Tea|Hello)-[\w-]+/.exec(await response.text())![0]
  }
  const product = await read('/')
  expect(await read('/')).toBe(product)
  await fetch(`${await url}/change`, { method: 'POST' })
  expect(await read('/')).not.toBe(product)

  for (const name of ['ada', 'grace', undefined]) {
    const cookie = name && `user=${name}`
    const greeting = await read('/me', cookie)
    expect(greeting).toContain(name ?? 'anonymous')
    expect(await read('/me', cookie)).toBe(greeting)
  }
  expect(output()).not.toMatch(/memoize|namespace/)
})

it('the handlers keep at most 100 MB of pages in memory, and revalidate while the cache is full', async () => {
  const { CacheHandler } = loadRecipe<{ CacheHandler: ReturnType<typeof createCacheHandler> }>('createCacheHandler', {
    page: 'nextjs.md',
  })
  const value = { ...page('x'.repeat(2 ** 21), 'products'), rscData: Buffer.alloc(2 ** 21) }
  const paths = Array.from({ length: 40 }, (_, n) => `/products/${n}`)
  for (const path of paths) {
    const handler = new CacheHandler()
    await handler.get(path, PAGE)
    await handler.set(path, value, {})
  }
  const countHits = async () => {
    const found = await Promise.all(paths.map((path) => new CacheHandler().get(path, PAGE)))
    return found.filter((entry) => stateOf(entry) === 'hit').length
  }
  expect(await countHits()).toBe(24)
  await new CacheHandler().revalidateTag('products')
  expect(await countHits()).toBe(0)
})
