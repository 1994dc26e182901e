/** Evaluates the alerts in docs/monitoring.md and the Grafana panels, as printed, on the metrics of real caches. */
import { readFileSync } from 'node:fs'
import { TTLCache, verifyHits } from '@mtaio/core'
import { collectCaches, type MeasuredCache } from '@mtaio/core/prometheus'
import { AggregatorRegistry, Gauge, type GaugeConfiguration, Registry } from 'prom-client'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command, startRedisCluster, until } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { blockWith, evaluate } from '../printed.js'
import { type AlertRule, requirePromtool, Scrapes } from './promtool.js'

const read = (file: string): string => readFileSync(new URL(`../../../../docs/${file}`, import.meta.url), 'utf8')

const DURATIONS: Record<string, string> = {
  '': '0m',
  'for a minute': '1m',
  'for longer than a restart takes': '2m',
  'for 10 minutes': '10m',
}

/** The printed alerts. Each is named after its metric. */
const ALERTS = Array.from(
  read('monitoring.md').matchAll(/^\| `(\w+[ (].*?)` *([^|,]*)/gm),
  ([, expr, duration]): AlertRule => {
    const waiting = DURATIONS[duration!.trim()]
    if (waiting === undefined) throw new Error(`add the duration '${duration}' to DURATIONS`)
    return { alert: /\((cache_\w+)(?:\[|\)(?! \())/.exec(expr!)![1]!, expr: expr!, for: waiting }
  },
)

/** Expects exactly these alerts to be firing, once each. */
function firing(...names: string[]) {
  const counts = Object.fromEntries(names.map((name) => [`{alertname="${name}"}`, 1]))
  return ['count by (alertname) (ALERTS{alertstate="firing"})', counts] as const
}

const { panels } = JSON.parse(read('public/grafana-dashboard.json')) as {
  panels: { title: string; targets: { expr: string }[] }[]
}

/** Returns a panel's query for all caches. Grafana's rate interval is four times the scrape interval. */
function panel(title: string, query = 0): string {
  const { expr } = panels.find((each) => each.title === title)!.targets[query]!
  return expr.replaceAll('$cache', '.*').replaceAll('$__rate_interval', '4m')
}

const perMinute = (rate: string): string => `(${rate}) * 60`
const SERVER = '{cache_node="server0"}'

/** Returns the exporter of a process with these caches. */
function exporterOf(caches: Record<string, MeasuredCache>): Registry {
  const registry = new Registry()
  collectCaches(caches, { registry })
  return registry
}

/** Returns the exporter of a primary process. It combines the workers' metrics as `clusterMetrics()` does. */
function primaryOf(workers: Registry[]): Pick<Registry, 'metrics'> {
  return {
    async metrics() {
      const reports = await Promise.all(workers.map((worker) => worker.getMetricsAsJSON()))
      return AggregatorRegistry.aggregate(reports).metrics()
    },
  }
}

/** Opens a client that has used the server. Its timeout is long, so that only an outage makes a command fail. */
async function openClient(server: { port: number }) {
  const cache = openCacheWithFixedIds([server], { operationTimeout: '1m' })
  cache.on('error', () => undefined)
  await cache.set('key', 1)
  return cache
}
type Client = Awaited<ReturnType<typeof openClient>>

/** Keeps reading until the client has marked its server as down or up. */
async function readUntil(cache: Client, state: { up: boolean }): Promise<void> {
  await vi.waitUntil(async () => {
    await Promise.allSettled([cache.with({ timeout: '1s' }).get('key')])
    return cache.getStats().nodes[0]!.up === state.up
  }, 60_000)
}

/** Waits for a failed ping. While a server is down, calls are rejected without sending a command. */
async function untilNextError(cache: Client): Promise<void> {
  const errors = (): number => cache.getStats().nodes[0]!.errors
  const before = errors()
  await vi.waitUntil(() => errors() > before, 60_000)
}

/** Starts a server behind a proxy. `cutOff` disconnects the proxy's clients, and returns a function that undoes that. */
async function startServer() {
  const [node] = await startNodes(1)
  const proxy = await FaultProxy.open(node.port)
  const cutOff = (): (() => void) => {
    const cut = { what: 'cut' } as const
    proxy.begin(cut)
    return () => proxy.end(cut)
  }
  return { node, proxy, cutOff }
}

describe.runIf(requirePromtool())('with 60-second scrapes', () => {
  it.each<[string, (busy: Client, idle: Client) => Record<string, Registry>]>([
    ['another cache', (busy, idle) => ({ app: exporterOf({ busy, idle }) })],
    ['another process', (busy, idle) => ({ busy: exporterOf({ users: busy }), idle: exporterOf({ users: idle }) })],
  ])('an outage shows until it ends, even if %s is idle', async (_, exportersOf) => {
    const { node, proxy, cutOff } = await startServer()
    // The idle client bypasses the proxy, because it represents one that hasn't noticed the outage.
    const [busy, idle] = [await openClient(proxy), await openClient(node)]
    const scrapes = new Scrapes(exportersOf(busy, idle), ALERTS)
    await scrapes.record(15, () => busy.get('key'))
    scrapes.expect(firing(), [panel('Servers down'), { '{}': 0 }], [panel('Servers'), { [SERVER]: 1 }])

    const reconnect = cutOff()
    await readUntil(busy, { up: false })
    await scrapes.record(3)
    scrapes.expect(firing('cache_node_up'), [panel('Servers down'), { '{}': 1 }], [panel('Servers'), { [SERVER]: 0 }])

    reconnect()
    await readUntil(busy, { up: true })
    await scrapes.record(1)
    scrapes.expect(firing(), [panel('Servers down'), { '{}': 0 }])
  })

  it.runIf(requireRedis()).each([
    ['the other masters keep serving', 'no'],
    ['the other masters reject all commands', 'yes'],
  ])('an alert fires if a Redis Cluster loses a master and %s', async (_, needsAllSlots) => {
    const args = ['--cluster-require-full-coverage', needsAllSlots]
    const { masters } = await startRedisCluster({ replicas: false, args })
    const sessions = await openClient(masters[0]!)
    const keys = Array.from({ length: 30 }, (_, index) => `session:${index}`)
    await sessions.setMany(keys.map((key) => [key, 1] as const))
    const scrapes = new Scrapes({ app: exporterOf({ sessions }) }, ALERTS)
    await scrapes.record(15, () => sessions.getMany(keys))
    scrapes.expect(firing())

    await masters[2]!.stop()
    if (needsAllSlots === 'yes') {
      await until(async () => textOf(await command(masters[0]!, 'CLUSTER', 'INFO')).includes('cluster_state:fail'))
    }
    await scrapes.record(11, async () => {
      await Promise.allSettled(keys.map((key) => sessions.with({ timeout: '200ms' }).get(key)))
      await vi.waitUntil(() => sessions.getStats().nodes[0]!.up, 20_000)
    })
    scrapes.expect(firing('cache_node_errors_total'), [panel('Servers down'), { '{}': 0 }])
  })

  it('a restart between two scrapes fires no alert', async () => {
    const { proxy, cutOff } = await startServer()
    const cache = await openClient(proxy)
    const scrapes = new Scrapes({ app: exporterOf({ cache }) }, ALERTS)
    await scrapes.record(5)
    const reconnect = cutOff()
    await readUntil(cache, { up: false })
    reconnect()
    await readUntil(cache, { up: true })
    await scrapes.record(15)
    scrapes.expect(['max_over_time(ALERTS{alertstate="firing"}[20m])', {}])
  })

  it('calls that fall back to the loader fire an alert', async () => {
    const { proxy, cutOff } = await startServer()
    const cache = await openClient(proxy)
    const scrapes = new Scrapes({ app: exporterOf({ cache, idle: cache.namespace('idle') }) }, ALERTS)
    await scrapes.record(1)
    cutOff()
    await readUntil(cache, { up: false })
    await scrapes.record(5, () => cache.getOrSet('key', () => 2))
    scrapes.expect(firing('cache_degraded_total', 'cache_node_up'), [
      perMinute(panel('Calls without the cache')),
      { '{}': 1 },
    ])
  })

  it("the server panels count each process's failures once, however many namespaces it reports", async () => {
    const { proxy, cutOff } = await startServer()
    const clients = [await openClient(proxy), await openClient(proxy)]
    cutOff()
    for (const cache of clients) {
      await readUntil(cache, { up: false })
      for (const key of ['a', 'b', 'c']) await Promise.allSettled([cache.with({ timeout: '100ms' }).delete(key)])
    }
    const [first, second] = clients.map((cache) =>
      exporterOf({ cache, users: cache.namespace('users'), posts: cache.namespace('posts') }),
    )
    const scrapes = new Scrapes({ first: first!, second: second! }, ALERTS)
    await scrapes.record(3, () => Promise.all(clients.map(untilNextError)))
    const rootErrors = 'sum(rate(cache_node_errors_total{cache_name="cache"}[4m]))'
    scrapes.expect(
      [`${panel('Failed commands')} / scalar(${rootErrors})`, { [SERVER]: 1 }],
      [panel('Writes to deliver'), { [SERVER]: 6 }],
      [panel('Servers down'), { '{}': 1 }],
    )
  })

  it('the other panels count each call and entry once, across namespaces and cluster workers', async () => {
    const workers = Array.from({ length: 4 }, () => {
      const cache = new TTLCache({ maxWeight: 1000, weigher: () => 10 })
      return { cache, users: cache.namespace('users'), idle: cache.namespace('idle') }
    })
    const scrapes = new Scrapes({ app: primaryOf(workers.map(exporterOf)) }, ALERTS)
    await scrapes.record(6, async () => {
      for (const { users } of workers) {
        await users.delete('key')
        for (let call = 0; call < 4; call++) await users.getOrSet('key', () => 1)
      }
    })
    const byCache = (users: number) => ({
      '{cache_name="cache"}': 0,
      '{cache_name="idle"}': 0,
      '{cache_name="users"}': users,
    })
    scrapes.expect(
      firing(),
      [panel('Hit rate'), { '{}': 0.75 }],
      [`(${panel('Hit rate by cache')}) >= 0`, { '{cache_name="users"}': 0.75 }],
      [perMinute(panel('Reads')), { '{}': 16 }],
      [perMinute(panel('Reads and writes')), { '{cache_result="hit"}': 12, '{cache_result="miss"}': 4 }],
      [perMinute(panel('Reads and writes', 2)), { '{}': 4 }],
      [panel('Entries'), byCache(4)],
      [panel('Weight'), byCache(40)],
      [`${perMinute(panel('Entries that left'))} > 0`, { '{cache_removal_reason="deleted"}': 4 }],
      [perMinute(panel('Loads')), { '{cache_load_outcome="success"}': 4, '{cache_load_outcome="failure"}': 0 }],
      [`${panel('Duration of loads')} > bool 0`, { '{}': 1 }],
    )
  })

  it('cache_node_up is the fraction of cluster workers that reach the server, and one failing worker shows', async () => {
    const { node, proxy, cutOff } = await startServer()
    const workers = await Promise.all([proxy, node, node, node].map(openClient))
    const scrapes = new Scrapes({ app: primaryOf(workers.map((cache) => exporterOf({ cache }))) }, ALERTS)
    await scrapes.record(3)
    scrapes.expect(firing(), ['max(cache_node_up)', { '{}': 1 }], [panel('Servers'), { [SERVER]: 1 }])

    cutOff()
    await readUntil(workers[0]!, { up: false })
    await scrapes.record(3)
    scrapes.expect(
      firing('cache_node_up'),
      [panel('Servers down'), { '{}': 1 }],
      [panel('Servers'), { [SERVER]: 0.75 }],
    )
  })

  it.each([
    [[2, 2, 2, 2], []],
    [[0, 0, 0, 6], ['cache_postgres_lag_seconds']],
  ])('cluster workers that lag by %j seconds fire the alerts %j', async (lags, alerts) => {
    const recipe = blockWith('monitoring.md', 'getStats().lag').replace(/^import .*/m, '')
    const workers = lags.map(async (lag) => {
      const registry = new Registry()
      class WorkerGauge extends Gauge {
        constructor(configuration: GaugeConfiguration<string>) {
          super({ ...configuration, registers: [registry] })
        }
      }
      await evaluate(recipe, { Gauge: WorkerGauge, follower: { getStats: () => ({ lag }) } })
      return registry
    })
    const scrapes = new Scrapes({ app: primaryOf(await Promise.all(workers)) }, ALERTS)
    await scrapes.record(3)
    scrapes.expect(firing(...alerts))
  })

  it('an alert fires if the first verified hit of an idle namespace is stale', async () => {
    const cache = new TTLCache()
    const users = cache.namespace('users')
    const verifying = verifyHits(cache, { share: 1, onMismatch: () => undefined })
    onTestFinished(verifying)
    const scrapes = new Scrapes({ app: exporterOf({ cache, users }) }, ALERTS)
    await scrapes.record(3)
    scrapes.expect(firing())

    for (const name of ['Ada', 'Augusta']) await users.getOrSet('7', () => name)
    await verifying.flush()
    expect(users.getStats().mismatches).toBe(1)
    await scrapes.record(2)
    scrapes.expect(firing('cache_mismatches_total'))
  })
})
