/** The plugin of docs/frameworks.md in a Nitro server, which Nuxt runs on, too. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { DistributedCache } from '@mtaio/distributed'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { freePort } from '#kit/servers/redis-server.js'
import { listOf } from '../../../packages/core/src/adapters/namespace.js'
import { blockWith } from '../../repository/docs/printed.js'
import { KINDS, sharedCaches } from '../adapters/shared-cache.js'
import { startServer } from './server.js'

const plugin = blockWith('frameworks.md', 'defineNitroPlugin')
const caches = sharedCaches()

const CONFIG = `export default { compatibilityDate: '2026-01-01', runtimeConfig: { app: { buildId: '' } } }`
const ROUTES = {
  'routes/index.ts': `let runs = 0
    export default defineCachedEventHandler(() => \`\${useRuntimeConfig().app.buildId} \${++runs}\`, { maxAge: 60 })`,
  'routes/driver.ts': `export default defineEventHandler(() => useStorage().getMount('cache').driver.name)`,
}

/** Nitro 3 no longer imports these by itself. */
const IMPORTS = `import { defineEventHandler } from 'nitro/h3'
  import { defineCachedEventHandler, defineNitroPlugin, useRuntimeConfig, useStorage } from 'nitro/runtime'\n`

describe.each([
  { major: 2, name: 'nitropack', imports: '' },
  { major: 3, name: 'nitro', imports: IMPORTS },
])('Nitro $major', ({ name, imports }) => {
  const folder = fileURLToPath(new URL(`dist/${name}`, import.meta.url))
  const installed = realpathSync(new URL(`node_modules/${name}`, import.meta.url))
  const nitro = join(installed, 'dist/cli/index.mjs')

  beforeAll(() => {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder, { recursive: true })
    // In development, Nitro 3 imports its own dependencies from the application, where only npm puts them.
    symlinkSync(dirname(installed), join(folder, 'node_modules'))
  })

  function writeApplication(plugin: string): void {
    for (const [path, text] of Object.entries({ ...ROUTES, 'plugins/cache.ts': plugin })) {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), imports + text)
    }
    writeFileSync(join(folder, 'nitro.config.ts'), CONFIG)
  }

  /** Starts a server, and returns a function that reads its cached page. */
  async function start(mode: 'development' | 'production', buildId: string): Promise<() => Promise<string>> {
    // Nitro 3 takes port 0 for its default, and prints no address while `TEST` is set.
    const port = String(await freePort())
    const args =
      mode === 'development' ? [nitro, 'dev', '--port', port, '--host', '127.0.0.1'] : ['.output/server/index.mjs']
    const env = {
      ...process.env,
      TEST: undefined,
      PORT: port,
      HOST: '127.0.0.1',
      NODE_ENV: mode,
      NITRO_APP_BUILD_ID: buildId,
    }
    const { url, stop } = startServer(process.execPath, args, { cwd: folder, env })
    onTestFinished(stop)
    const read = async (path: string) => (await fetch((await url) + path)).text()
    await url
    await expect.poll(() => read('/driver'), { timeout: 60_000 }).toBe('mtaio')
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
})
