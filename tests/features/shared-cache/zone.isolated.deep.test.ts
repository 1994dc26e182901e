/** Angular finishes a server-rendered page only when no timer is pending in its zone, even an unreferenced one. */
import { execFile } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { beforeAll, expect, it } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { workspaceAlias } from '../../../scripts/lib/sources.mjs'

const require = createRequire(import.meta.url)

/** Renders a page in a zone, and prints its data and the timers that are still pending there five seconds later. */
const PROGRAM = `
  import ${JSON.stringify(require.resolve('zone.js/node'))}
  import { withLock } from '@mtaio/core'
  import { createCache } from '@mtaio/distributed'
  import { CacheNode } from '../../../packages/distributed/src/embedded/index.js'

  async function render(url, options) {
    if (url === 'embedded') {
      globalThis.node = new CacheNode({ port: 0 })
      await node.start()
      url = 'redis://127.0.0.1:' + node.port
    }
    const cache = createCache(url || undefined, { namespace: 'pages', ...options })
    const load = () => new Promise((resolve) => setTimeout(resolve, 5, 'post'))
    const read = () => cache.getOrSet('post', load, { ttl: '1h', timeout: '1m', tags: ['posts'] })
    await Promise.all([read(), read()])
    await cache.deleteByTag('posts')
    await withLock(cache, 'post', read)
    return read()
  }

  const timers = new Set()
  const page = Zone.current.fork({
    name: 'page',
    onScheduleTask(delegate, _, target, task) {
      if (task.type === 'macroTask') timers.add(task)
      return delegate.scheduleTask(target, task)
    },
  })
  const pending = () => [...timers].filter(({ state }) => state !== 'notScheduled')

  page.run(render, undefined, [process.argv[2], JSON.parse(process.argv[3])]).then(async (data) => {
    for (let waits = 0; waits < 500 && pending().length > 0; waits++) await new Promise((end) => setTimeout(end, 10))
    const describe = ({ source, data }) => source + ' ' + data?.delay
    console.log(JSON.stringify({ data, sawTimers: timers.size > 0, pending: pending().map(describe) }))
  }).finally(() => globalThis.node?.stop())`

let program: string
beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'mtaio-zone-'))
  program = join(folder, 'program.cjs')
  await build({
    stdin: { contents: PROGRAM, resolveDir: fileURLToPath(new URL('.', import.meta.url)) },
    outfile: program,
    bundle: true,
    platform: 'node',
    alias: workspaceAlias,
    // Angular compiles `await` away too, because zone.js can't follow it.
    supported: { 'async-await': false },
    logLevel: 'error',
  })
  return () => rm(folder, { recursive: true })
})

async function expectStablePage(url: string, options: object = {}): Promise<void> {
  const { stdout } = await promisify(execFile)(process.execPath, [program, url, JSON.stringify(options)])
  expect(JSON.parse(stdout)).toEqual({ data: 'post', sawTimers: true, pending: [] })
}

const OPTIONS = [{}, { nearCache: true, loading: { singleFlight: 'cluster' } }]

it("leaves no timer in a page's zone in memory", () => expectStablePage(''))

it('leaves no timer in the zone of a page that starts an embedded server', () => expectStablePage('embedded'))

it.each(OPTIONS)("leaves no timer in a page's zone on SQLite with %j", (options) =>
  expectStablePage(`file:${tempPath()}`, options),
)

it.runIf(requireRedis()).each(OPTIONS)("leaves no timer in a page's zone on Redis with %j", async (options) => {
  const { port } = await startRedisServer()
  await expectStablePage(`redis://127.0.0.1:${port}`, options)
})
