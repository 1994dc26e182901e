/** The recipes and alerts of docs/monitoring.md, with the Prometheus clients and the OpenTelemetry SDK. */
import { createRequire } from 'node:module'
import { TTLCache } from '@mtaio/core'
import { traceCaches } from '@mtaio/core/otel'
import { describe, expect, it, onTestFinished } from 'vitest'
import { blockWith, exampleWith } from '../../repository/docs/printed.js'
import { KINDS } from '../adapters/shared-cache.js'
import { deploy, require } from './deployment.js'

describe.each(['prom-client', '@prometheus-io/client'])('%s', (client) => {
  async function start(kind: string) {
    const { register } = require(client)
    onTestFinished(() => register.clear())
    const app = await deploy(kind)
    const code = blockWith('monitoring.md', `{ register } from '${client}'`)
    for (const name of ['users', 'posts']) {
      // The second recipe continues with the first one's cache.
      const cache = code.includes('new TTLCache')
        ? {}
        : { [name]: await app.run("import { TTLCache } from '@mtaio/core'\nreturn new TTLCache()") }
      await app.run(code.replaceAll('users', name), { ...cache, console: { log() {} } })
    }
    return { app, users: app.caches[0]!, scrape: (): Promise<string> => register.metrics() }
  }

  it.each(KINDS)('reports the hits and loads of each cache in the default registry, on %s', async (kind) => {
    const { users, scrape } = await start(kind)
    for (let n = 0; n < 3; n++) await users.getOrSet('7', () => 'Ada')
    const metrics = await scrape()
    expect(metrics).toContain('cache_requests_total{cache_name="users",cache_result="hit"} 2')
    expect(metrics).toContain('cache_load_duration_seconds_count{cache_name="users",cache_load_outcome="success"} 1')
    expect(metrics).toMatch(/cache_load_duration_seconds_bucket{le="\+Inf",cache_name="users".*} 1/)
    expect(metrics).toContain('cache_requests_total{cache_name="posts"')
  })

  it.runIf(KINDS.includes('Redis'))('reports the metrics that the alerts need while Redis is down', async () => {
    const { app, users, scrape } = await start('Redis')
    await users.set('7', 'Ada')
    expect(await scrape()).toMatch(/cache_node_up{cache_name="users".*} 1/)
    await app.redis!.stop()
    expect(await users.getOrSet('7', () => 'Grace')).toBe('Grace')
    expect(await scrape()).toMatch(/cache_degraded_total{cache_name="users"} [1-9]/)
    await expect.poll(scrape, { timeout: 60_000 }).toMatch(/cache_node_up{cache_name="users".*} 0/)
  })
})

it.each([
  ['guide', `${blockWith('monitoring.md', 'traceCaches(')}return users`],
  ['TSDoc', `${exampleWith('core/src/integrations/telemetry/otel.ts', 'showKey')}return cache`],
])('the tracing example in the %s keeps email addresses and tokens out of spans', async (source, code) => {
  const requireFromFeatures = createRequire(new URL('../../features/package.json', import.meta.url))
  const { trace } = requireFromFeatures('@opentelemetry/api')
  const sdk = requireFromFeatures('@opentelemetry/sdk-trace-base')
  const exporter = new sdk.InMemorySpanExporter()
  trace.setGlobalTracerProvider(
    new sdk.BasicTracerProvider({ spanProcessors: [new sdk.SimpleSpanProcessor(exporter)] }),
  )
  onTestFinished(() => trace.disable())
  const names = source === 'TSDoc' ? { cache: new TTLCache(), traceCaches } : {}
  const cache = await (await deploy('TTLCache')).run(code, names)
  for (const key of ['user:ada@example.org', 'sEcReTtOkEn']) await cache.getOrSet(key, () => 'Ada')
  const spans: { attributes: Record<string, unknown> }[] = exporter.getFinishedSpans()
  expect(spans.map(({ attributes }) => attributes['cache.key'])).toEqual(['user:', undefined])
})
