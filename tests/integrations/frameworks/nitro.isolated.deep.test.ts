/** The plugin of docs/frameworks.md in a Nitro server, which Nuxt runs on, too. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { DistributedCache } from '@mtaio/distributed'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { freePort } from '#kit/servers/redis-server.js'
import { listOf } from '../../../packages/core/src/integrations/adapters/namespace.js'
import { blockWith } from '../../repository/docs/printed.js'
import { spanWith } from '../../repository/docs/run-recipe.js'
import { KINDS, startDistantRedis } from '../adapters/shared-cache.js'
import { keepBusy, startServer } from './server.js'

const plugin = blockWith('frameworks.md', 'defineNitroPlugin')

const CONFIG = `compatibilityDate: '2026-01-01', runtimeConfig: { app: { buildId: '' } }`
const ROUTES = {
  'routes/index.ts': `let runs = 0
    export default defineCachedEventHandler(() => \`\${useRuntimeConfig().app.buildId} \${++runs}\`, { maxAge: 600 })`,
  'routes/me.ts': `export default defineEventHandler((event) => getCookie(event, 'user') ?? 'anonymous')`,
  'routes/fill.ts': `export default defineEventHandler(async () => {
      const storage = useStorage('cache:large')
      for (let page = 0; page < 30; page++) await storage.setItem(String(page), 'x'.repeat(4 * 2 ** 20))
      return String((await storage.getKeys()).length)
    })`,
  'routes/purge.ts': `export default defineEventHandler(async () => {
      const storage = useStorage('cache')
      for (const key of await storage.getKeys()) await storage.removeItem(key)
      return 'purged'
    })`,
  'routes/driver.ts': `export default defineEventHandler(() => useStorage().getMount('cache').driver.name)`,
}

/** Nitro 3 doesn't import these automatically. */
const H3 = `import { defineEventHandler, getCookie } from 'nitro/h3'\n`
const FIRST_RELEASE = {
  imports: `${H3}import { defineCachedEventHandler, defineNitroPlugin, useRuntimeConfig, useStorage } from 'nitro/runtime'\n`,
  config: '',
}
const LATEST = {
  imports: `${H3}import { defineCachedHandler as defineCachedEventHandler } from 'nitro/cache'
    ${blockWith('tools.md', 'nitro/storage')}`,
  config: `serverDir: '.', ${spanWith('tools.md', 'cache: { driver')}`,
}

/** In development, Nitro 3 imports its own dependencies from the application, where only npm puts them. */
const link = (dependency: string) => (folder: string) => {
  const installed = realpathSync(new URL(`node_modules/${dependency}`, import.meta.url))
  symlinkSync(dirname(installed), join(folder, 'node_modules'))
}

/** After 3.0.0, Nitro expects the application to install unstorage and a bundler. */
function linkLatest(folder: string): void {
  const packages = { nitro: 'nitro', unstorage: 'unstorage-2', rolldown: '.pnpm/node_modules/rolldown' }
  mkdirSync(join(folder, 'node_modules'))
  for (const [alias, path] of Object.entries(packages)) {
    symlinkSync(realpathSync(new URL(`node_modules/${path}`, import.meta.url)), join(folder, 'node_modules', alias))
  }
}

const VERSIONS = [
  { version: '2', name: 'nitropack', install: link('nitropack'), imports: '', config: '' },
  { version: '3.0.0', name: 'nitro', install: link('nitro-3.0.0'), ...FIRST_RELEASE },
  { version: '3', name: 'nitro', install: linkLatest, ...LATEST },
]

describe.each(VERSIONS)('Nitro $version', ({ version, name, install, imports, config }) => {
  const folder = fileURLToPath(new URL(`dist/nitro-${version}`, import.meta.url))
  const nitro = join(folder, 'node_modules', name, 'dist/cli/index.mjs')

  beforeAll(() => {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder, { recursive: true })
    install(folder)
  })

  function writeApplication(plugin: string): void {
    for (const [path, text] of Object.entries({ ...ROUTES, 'plugins/cache.ts': plugin })) {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), imports + text)
    }
    writeFileSync(join(folder, 'nitro.config.ts'), `export default { ${CONFIG}, ${config} }`)
  }

  /** Starts a server, and waits until the plugin has mounted the cache. */
  async function start(mode: 'development' | 'production', buildId: string, port: string) {
    const args =
      mode === 'development' ? [nitro, 'dev', '--port', port, '--host', '127.0.0.1'] : ['.output/server/index.mjs']
    const env = {
      ...process.env,
      // Nitro 3 prints no address while `TEST` is set.
      TEST: undefined,
      // Nitro 3 skips its graceful shutdown in CI.
      CI: undefined,
      PORT: port,
      HOST: '127.0.0.1',
      NODE_ENV: mode,
      NITRO_APP_BUILD_ID: buildId,
    }
    const { url, stop, terminate } = startServer(process.execPath, args, { cwd: folder, env })
    onTestFinished(stop)
    const read = async (path = '/', cookie = '') => (await fetch((await url) + path, { headers: { cookie } })).text()
    await url
    await expect.poll(() => read('/driver'), { timeout: 60_000 }).toBe('mtaio')
    return { url: await url, read, terminate }
  }

  it('in development, caches only the cached routes, and at most 100 MB', async () => {
    writeApplication(plugin)
    const { read } = await start('development', 'monday', String(await freePort()))
    expect([await read(), await read()]).toEqual(['monday 1', 'monday 1'])
    expect([await read('/me', 'user=ada'), await read('/me', 'user=grace'), await read('/me')]).toEqual([
      'ada',
      'grace',
      'anonymous',
    ])
    expect(await read('/fill')).toBe('24')
  })

  it.runIf(KINDS.includes('Redis'))(
    'on Redis, serves each build its own pages with a TTL, shares invalidations, and responds during an outage',
    async () => {
      const redis = await startDistantRedis()
      onTestFinished(() => redis.stop())
      const options = { nodes: redis.address, operationTimeout: '20s' }
      const onRedis = plugin.replace(/new TTLCache.*/, `new DistributedCache(${JSON.stringify(options)})`)
      writeApplication(`import { DistributedCache } from '@mtaio/distributed'; ${onRedis}`)
      execFileSync(process.execPath, [nitro, 'build'], { cwd: folder, stdio: 'pipe' })
      const cache = new DistributedCache(options)
      onTestFinished(() => cache.close())
      // The release candidate's keys include the host and port, so every deployment uses the same ones.
      const port = String(await freePort())
      for (const buildId of ['monday', 'tuesday']) {
        const { url, read, terminate } = await start('production', buildId, port)
        expect([await read(), await read()]).toEqual([`${buildId} 1`, `${buildId} 1`])
        const pages = cache.namespace('unstorage-nitro')
        const [key] = await listOf(pages.keys())
        expect(await pages.ttl(key!)).toBeLessThan(Infinity)
        await keepBusy(url)
        await terminate()
      }
      const { read } = await start('production', 'tuesday', port)
      expect(await read()).toBe('tuesday 1')
      // This process hasn't rendered the page yet, so it takes two renders to get a new response.
      const previous = await start('production', 'monday', String(await freePort()))
      for (const expected of ['tuesday 1', 'tuesday 2']) {
        expect(await previous.read('/purge')).toBe('purged')
        expect([await read(), await read()]).toEqual([expected, expected])
      }
      await redis.stop()
      // The release candidate reuses a result while it's still trying to store it.
      await expect.poll(() => read(), { timeout: 60_000 }).toBe('tuesday 3')
      await expect.poll(() => read(), { timeout: 60_000 }).toBe('tuesday 4')
    },
  )
})
