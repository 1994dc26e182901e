/** The manual's production advice: catching `sync()` errors, and alerting on lag. */
import { readFileSync } from 'node:fs'
import { DistributedCache } from '@mtaio/distributed'
import { CacheConnectionError } from '@mtaio/exceptions'
import { transform } from 'esbuild'
import { Gauge, register } from 'prom-client'
import { describe, expect, it, onTestFinished } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { snippetsOf } from '../../repository/docs/snippets.js'
import { eventually, HAS_POSTGRES, readName, usePostgres } from './database.js'

const postgres = usePostgres()
const read = (page: string) => readFileSync(new URL(`../../../docs/${page}`, import.meta.url), 'utf8')

/** Runs the page's snippet that contains `text`. `names` also replaces its imports. */
async function runSnippet(page: string, text: string, names: Record<string, unknown>): Promise<void> {
  const snippet = snippetsOf(page, read(page)).find(({ code }) => code.includes(text))!
  const { code } = await transform(snippet.code.replace(/^import .*/gm, ''), { loader: 'ts' })
  await new Function(...Object.keys(names), `return (async () => { ${code} })()`)(...Object.values(names))
}

describe.runIf(HAS_POSTGRES && requireRedis())('a write with sync() while Redis is down', () => {
  it.each([
    ['without a near cache', false],
    ['with a near cache that serves through outages', { serveStaleOnOutage: '10m' }],
  ] as const)('succeeds, and reads are fresh once maxLag passes and after recovery, %s', async (_name, nearCache) => {
    const database = await postgres.open()
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    onTestFinished(() => proxy.close())
    const cache = new DistributedCache({ nodes: [`127.0.0.1:${proxy.port}`], operationTimeout: '1s', nearCache })
    onTestFinished(() => cache.close())
    const following = await database.follow({ maxLag: '1s' }, cache)
    const follower = following.db
    await eventually(() => readName(following, database).then(() => cache.get('name'))).toBe('Ada')

    const cut = { what: 'cut' } as const
    proxy.begin(cut)
    const logged: unknown[] = []
    const names = { follower, pool: database, id: 1, name: 'Augusta', console: { error: logged.push.bind(logged) } }
    await runSnippet('postgres.md', 'follower.sync().catch', names)
    expect(logged).toEqual([expect.any(CacheConnectionError)])
    await eventually(() => follower.getStats().lag).toBeGreaterThan(1)
    expect(await readName(following, database)).toBe('Augusta')

    proxy.end(cut)
    await eventually(async () => {
      expect(await readName(following, database)).toBe('Augusta')
      return follower.getStats().lag
    }).toBeLessThan(1)
    expect(await readName(following, database)).toBe('Augusta')
  })
})

describe.runIf(HAS_POSTGRES)('the documented follower lag alert', () => {
  it('uses a metric that exceeds maxLag while polls are blocked, and drops once they resume', async () => {
    const database = await postgres.open()
    const { db: follower } = await database.follow({ maxLag: '500ms' })
    await runSnippet('monitoring.md', 'getStats().lag', { follower, Gauge })
    onTestFinished(() => register.clear())
    const [, metric] = /\| `max\((\w+lag\w+)\) > 5`/.exec(read('monitoring.md'))!
    const lag = async () => Number(new RegExp(`^${metric} (.*)`, 'm').exec(await register.metrics())![1])

    const locked = await database.begin('lock table mtaio.state')
    await eventually(lag).toBeGreaterThan(0.5)
    await locked('rollback')
    await eventually(lag).toBeLessThan(0.5)
  })
})
