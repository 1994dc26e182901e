/** The built packages in workerd, the runtime of Cloudflare Workers, which npm brings. Needs `npm run build`. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { builtinModules } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { requireRedis, startRedisServer } from '../packages/distributed/test-support/redis-server.js'

const worker = `
  import { TTLCache } from '@mtaio/core'
  const cache = new TTLCache({ maxSize: 100 })
  cache.sync.set('config', 'from module scope', Infinity)
  const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
  const hangs = () => new Promise(() => {})
  const slow = async () => { await pause(5); return 'old' }
  export default {
    async fetch(_request, _env, context) {
      const options = { ttl: 1, staleWhileRevalidate: 60, waitUntil: (refresh) => context.waitUntil(refresh) }
      const loaded = await cache.getOrSet('k', slow, options)
      const timeout = await cache.getOrSet('h', hangs, { timeout: '20ms' }).catch((error) => error.code)
      await cache.namespace('n').set('short', 1, '50ms')
      await pause(1100)
      const stale = await cache.getOrSet('k', async () => 'new', options)
      await pause(20)
      const values = { fresh: await cache.get('k'), short: await cache.namespace('n').get('short', null) }
      return Response.json({ config: await cache.get('config'), loaded, timeout, stale, ...values })
    },
  }`

const run = `
  import { Miniflare } from 'miniflare'
  const miniflare = new Miniflare({ modules: true, scriptPath: 'worker.mjs', compatibilityDate: process.argv[2] })
  console.log(await (await miniflare.dispatchFetch('http://localhost/')).text())
  await miniflare.dispose()`

const folder = mkdtempSync(join(tmpdir(), 'mtaio-worker-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

beforeAll(async () => {
  writeFileSync(join(folder, 'package.json'), '{"private":true}')
  writeFileSync(join(folder, 'run.mjs'), run)
  execFileSync('npm', ['install', '--no-audit', '--no-fund', 'miniflare@4'], { cwd: folder, stdio: 'pipe' })
  await build({
    stdin: { contents: worker, resolveDir: fileURLToPath(new URL('.', import.meta.url)) },
    outfile: join(folder, 'worker.mjs'),
    bundle: true,
    format: 'esm',
    conditions: ['workerd', 'worker', 'browser'],
  })
}, 600_000)

// Before `navigator`, before `WeakRef`, and with both.
it.each(['2021-11-03', '2024-01-01', '2026-04-01'])(
  'a cache at module scope works with compatibility date %s',
  (date) => {
    const printed = execFileSync(process.execPath, ['run.mjs', date], { cwd: folder, encoding: 'utf8' })
    expect(JSON.parse(printed)).toEqual({
      config: 'from module scope',
      loaded: 'old',
      timeout: 'TIMEOUT',
      stale: 'old',
      fresh: 'new',
      short: null,
    })
  },
)

const redisWorker = `
  import { DistributedCache } from '@mtaio/distributed'
  const use = async (cache) => {
    await cache.set('user', { name: 'Ada' })
    const loaded = await cache.getOrSet('page', async () => 'loaded', { tags: ['pages'] })
    return Response.json([await cache.get('user'), loaded, await cache.increment('requests')])
  }
  export class Room {
    constructor(_state, env) { this.cache = new DistributedCache({ nodes: env.REDIS }) }
    fetch() { return use(this.cache) }
  }
  let shared
  export default {
    async fetch(request, env) {
      const { pathname } = new URL(request.url)
      if (pathname === '/room') return env.ROOM.get(env.ROOM.idFromName('one')).fetch(request)
      if (pathname === '/shared') {
        shared ??= new DistributedCache({ nodes: env.REDIS })
        return use(shared).catch((error) => Response.json(error.message))
      }
      const cache = new DistributedCache({ nodes: env.REDIS })
      return use(cache).finally(() => cache.close())
    },
  }`

const runWithRedis = `
  import { Miniflare } from 'miniflare'
  const miniflare = new Miniflare({
    modules: [{ type: 'ESModule', path: 'redis-worker.mjs' }],
    compatibilityDate: '2026-04-01',
    compatibilityFlags: ['nodejs_compat'],
    durableObjects: { ROOM: 'Room' },
    bindings: { REDIS: process.argv[2] },
    cf: false,
  })
  const answers = []
  for (const path of ['own', 'own', 'room', 'room', 'shared', 'shared']) {
    answers.push(await (await miniflare.dispatchFetch('http://localhost/' + path)).json())
  }
  console.log(JSON.stringify(answers))
  await miniflare.dispose()`

it.runIf(requireRedis())(
  'Redis works per request and in a Durable Object, and a shared cache says why not',
  async () => {
    const { port } = await startRedisServer()
    writeFileSync(join(folder, 'run-with-redis.mjs'), runWithRedis)
    await build({
      stdin: { contents: redisWorker, resolveDir: fileURLToPath(new URL('.', import.meta.url)) },
      outfile: join(folder, 'redis-worker.mjs'),
      bundle: true,
      format: 'esm',
      conditions: ['workerd', 'worker', 'browser'],
      // As wrangler does with `nodejs_compat`: the built files import Node's modules with and without the prefix.
      external: ['node:*', ...builtinModules],
      // Without the `paths` of the workspace, which lead to the sources.
      tsconfigRaw: '{}',
    })
    const args = ['run-with-redis.mjs', `redis://127.0.0.1:${port}`]
    expect(JSON.parse(execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }))).toEqual([
      ...[1, 2, 3, 4, 5].map((count) => [{ name: 'Ada' }, 'loaded', count]),
      expect.stringMatching(/create the cache in each request, or keep it in a Durable Object/),
    ])
  },
)
