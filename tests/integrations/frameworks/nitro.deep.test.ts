/** The plugin of docs/frameworks.md in a Nitro server, which Nuxt runs on, too. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { DistributedCache } from '@mtaio/distributed'
import { expect, it, onTestFinished } from 'vitest'
import { listOf } from '../../../packages/core/src/adapters/namespace.js'
import { blockWith } from '../../repository/docs/printed.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import { startServer } from './server.js'

const folder = fileURLToPath(new URL('dist/nitro', import.meta.url))
const nitro = fileURLToPath(new URL('node_modules/nitropack/dist/cli/index.mjs', import.meta.url))
const plugin = blockWith('frameworks.md', 'defineNitroPlugin')
const caches = sharedCaches()

const FILES = {
  'nitro.config.ts': `export default defineNitroConfig({ compatibilityDate: '2026-01-01', runtimeConfig: { app: { buildId: '' } } })`,
  'routes/index.ts': `let runs = 0
    export default defineCachedEventHandler(() => \`\${useRuntimeConfig().app.buildId} \${++runs}\`, { maxAge: 60 })`,
  'routes/driver.ts': `export default defineEventHandler(() => useStorage().getMount('cache').driver.name)`,
}

function writeApplication(plugin: string): void {
  for (const [path, text] of Object.entries({ ...FILES, 'plugins/cache.ts': plugin })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

/** Starts a server, and returns a function that reads its cached page. */
async function start(mode: 'development' | 'production', buildId: string): Promise<() => Promise<string>> {
  const args =
    mode === 'development' ? [nitro, 'dev', '--port', '0', '--host', '127.0.0.1'] : ['.output/server/index.mjs']
  const env = { ...process.env, PORT: '0', HOST: '127.0.0.1', NODE_ENV: mode, NITRO_APP_BUILD_ID: buildId }
  const { url, stop } = startServer(process.execPath, args, { cwd: folder, env })
  onTestFinished(stop)
  const read = async (path: string) => (await fetch((await url) + path)).text()
  await url
  await expect.poll(() => read('/driver')).toBe('mtaio')
  return () => read('/')
}

it('caches routes in development', async () => {
  writeApplication(plugin)
  const read = await start('development', 'monday')
  expect([await read(), await read()]).toEqual(['monday 1', 'monday 1'])
})

it.runIf(KINDS.includes('Redis'))('in production on Redis, each build has its own pages, which expire', async () => {
  const options = { nodes: caches.redis().address, operationTimeout: '20s' }
  const onRedis = plugin.replace(/new TTLCache.*/, `new DistributedCache(${JSON.stringify(options)})`)
  writeApplication(`import { DistributedCache } from '@mtaio/distributed'; ${onRedis}`)
  execFileSync(process.execPath, [nitro, 'build'], { cwd: folder, stdio: 'pipe' })
  const cache = new DistributedCache(options)
  onTestFinished(() => cache.close())
  for (const buildId of ['monday', 'tuesday']) {
    const read = await start('production', buildId)
    expect([await read(), await read()]).toEqual([`${buildId} 1`, `${buildId} 1`])
    const pages = cache.namespace(`unstorage-${buildId}`)
    const [key] = await listOf(pages.keys())
    expect(await pages.ttl(key!)).toBeLessThan(Infinity)
  }
})
