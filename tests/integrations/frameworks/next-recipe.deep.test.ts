/** The server component of docs/frameworks.md in a Next.js application with `cacheComponents`. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { transformSync } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'
import { blockWith } from '../../repository/docs/printed.js'
import { LEAN_BUILD } from './next/next.config.mjs'
import { startServer } from './server.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const folder = fileURLToPath(new URL('dist/next-recipe', import.meta.url))
const next = fileURLToPath(new URL('node_modules/next/dist/bin/next', import.meta.url))

// Without the alias, Turbopack would follow the `paths` of core's tsconfig.json into the sources.
const turbopack = { root, resolveAlias: { '#runtime': '../../../../../packages/core/dist/runtime-node.js' } }
const FILES = {
  'next.config.mjs': `export default ${JSON.stringify({ cacheComponents: true, turbopack, experimental: LEAN_BUILD })}`,
  'jsconfig.json': '{ "compilerOptions": { "paths": {} } }',
  'app/cache.js': transformSync(blockWith('frameworks.md', 'globalThis as'), { loader: 'ts' }).code,
  'app/page.js': blockWith('frameworks.md', 'connection()'),
  'app/layout.js': 'export default ({ children }) => <html><body>{children}</body></html>',
  'app/loading.js': 'export default () => null',
  'app/change/route.js': `import { cache } from '../cache'
    export const POST = () => cache.set('greeting', 'Welcome').then(() => new Response())`,
}

it('the page builds, and shows what a route in another bundle stores', async () => {
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const options = {
    cwd: folder,
    env: { ...process.env, NODE_ENV: 'production' as const, NEXT_TELEMETRY_DISABLED: '1' },
  }
  execFileSync(process.execPath, [next, 'build'], { ...options, stdio: 'pipe' })
  const { url, stop } = startServer(process.execPath, [next, 'start', '-H', '127.0.0.1', '-p', '0'], options)
  onTestFinished(stop)
  const page = async () => (await fetch(await url)).text()
  expect(await page()).toContain('Hello')
  await fetch(`${await url}/change`, { method: 'POST' })
  expect(await page()).toContain('Welcome')
})
