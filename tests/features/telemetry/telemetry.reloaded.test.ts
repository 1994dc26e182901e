import { context, SpanStatusCode, trace } from '@opentelemetry/api'
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import {
  AggregationTemporality,
  InMemoryMetricExporter,
  MeterProvider,
  PeriodicExportingMetricReader,
} from '@opentelemetry/sdk-metrics'
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base'
import { Registry } from 'prom-client'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { METRICS, type MeasuredCache } from '../../../packages/core/src/integrations/telemetry/metrics.js'
import { meterCaches, traceCaches } from '../../../packages/core/src/integrations/telemetry/otel.js'
import { collectCaches } from '../../../packages/core/src/integrations/telemetry/prometheus.js'
import { TTLCache } from '../../../packages/core/src/local/ttl-cache.js'

const exporter = new InMemorySpanExporter()
const tracerProvider = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] })
const undos: (() => unknown)[] = []
beforeAll(() => void context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable()))
afterAll(() => context.disable())
afterEach(async () => {
  for (const undo of undos.splice(0)) await undo()
  exporter.reset()
})

/** A cluster's statistics. */
const cluster: MeasuredCache = {
  getStats: () =>
    ({
      ...new TTLCache().getStats(),
      items: Number.NaN,
      degraded: 3,
      nodes: [{ node: 'a:1', up: false, inFlight: 0, errors: 7, timeouts: 0, hints: 5 }],
    }) as never,
  on: () => () => undefined,
}

/** A memoized function, as far as the integrations can see it. */
const findUser = Object.assign(async () => 'row', {
  getStats: () => ({ hits: 3, misses: 2, hitRate: 0.6, loads: 2, loadFailures: 0 }),
})

describe('meterCaches', () => {
  /** Reads metric values by instrument and attributes, as an exporter receives them. */
  function reader() {
    const metrics = new InMemoryMetricExporter(AggregationTemporality.CUMULATIVE)
    const periodic = new PeriodicExportingMetricReader({ exporter: metrics, exportIntervalMillis: 2 ** 30 })
    const meterProvider = new MeterProvider({ readers: [periodic] })
    undos.push(() => meterProvider.shutdown())
    const read = async () => {
      metrics.reset()
      await periodic.forceFlush()
      const all = metrics.getMetrics().flatMap(({ scopeMetrics }) => scopeMetrics.flatMap(({ metrics }) => metrics))
      return Object.fromEntries(
        all.flatMap(({ descriptor, dataPoints }) =>
          dataPoints.map(({ attributes, value }) => [
            [descriptor.name, ...Object.values(attributes)].join(' '),
            typeof value === 'number' ? value : (value as { count: number }).count,
          ]),
        ),
      )
    }
    return { meterProvider, read }
  }

  it('reports gauges, load durations, and counters that survive resetStats', async () => {
    const { meterProvider, read } = reader()
    const users = new TTLCache<number>({ maxSize: 1 })
    undos.push(meterCaches({ users, cluster }, { meterProvider }))
    await users.get('a')
    await users.getOrSet('a', () => 1)
    await users.getOrSet('b', () => Promise.reject(new Error('down'))).catch(() => undefined)
    await users.set('c', 2)
    expect(await read()).toMatchObject({
      'cache.requests users hit': 0,
      'cache.requests users miss': 3,
      'cache.entries users': 1,
      'cache.removals users capacity': 1,
      'cache.load.duration users success': 1,
      'cache.load.duration users failure': 1,
      'cache.degraded cluster': 3,
      'cache.node.up cluster a:1': 0,
      'cache.node.hints cluster a:1': 5,
    })
    users.resetStats()
    await users.get('c')
    expect(await read()).toMatchObject({ 'cache.requests users hit': 1, 'cache.requests users miss': 3 })
    expect(await read()).not.toHaveProperty('cache.entries cluster')
  })

  it('reports 0 failed loads before the first one', async () => {
    const { meterProvider, read } = reader()
    undos.push(meterCaches({ users: new TTLCache() }, { meterProvider }))
    expect(await read()).toMatchObject({ 'cache.loads users failure': 0 })
  })

  it('reports only requests and loads for a memoized function', async () => {
    const { meterProvider, read } = reader()
    undos.push(meterCaches({ findUser }, { meterProvider }))
    expect(await read()).toEqual({
      'cache.requests findUser hit': 3,
      'cache.requests findUser miss': 2,
      'cache.loads findUser success': 2,
      'cache.loads findUser failure': 0,
    })
  })

  it('reports no metrics for a closed cache', async () => {
    const { meterProvider, read } = reader()
    const users = new TTLCache()
    undos.push(meterCaches({ users }, { meterProvider }))
    await users.close()
    expect(await read()).toEqual({})
  })
})

describe('traceCaches', () => {
  const spans = () => exporter.getFinishedSpans()

  it("creates a span per operation that parents the loader's spans and omits keys, values, and messages", async () => {
    const users = new TTLCache<string>()
    undos.push(traceCaches({ users }, { tracerProvider }))
    await users.set('ada@example.org', 'secret')
    await users.get('ada@example.org')
    await users.getOrSet('bob', async () => {
      await undefined
      tracerProvider.getTracer('database').startSpan('query').end()
      return 'value'
    })
    await expect(users.get('')).rejects.toThrow()
    expect(spans().map(({ name }) => name)).toEqual(['cache.set', 'cache.get', 'query', 'cache.getOrSet', 'cache.get'])
    expect(spans()[1]!.attributes).toMatchObject({ 'cache.name': 'users', 'cache.hit': true })
    expect(spans()[2]!.parentSpanContext?.spanId).toBe(spans()[3]!.spanContext().spanId)
    expect(spans()[4]).toMatchObject({
      status: { code: SpanStatusCode.ERROR },
      attributes: { 'error.type': 'CacheKeyError' },
    })
    await expect(users.getOrSet('eve', () => Promise.reject(new Error('secret')))).rejects.toThrow()
    const recorded = spans().map(({ attributes, status, events }) => [attributes, status, events])
    expect(JSON.stringify(recorded)).not.toMatch(/ada|secret/)
  })

  it("traces only the selected methods and caches, until it's stopped", async () => {
    const users = new TTLCache<string>()
    const stop = traceCaches({ users }, { tracerProvider, calls: ['get'], showKey: (key) => key.replace(/\d+/, '*') })
    await new TTLCache().get('user:1')
    await users.set('user:1', 'x')
    await users.get('user:1')
    stop()
    await users.get('user:1')
    expect(spans().map(({ attributes }) => attributes['cache.key'])).toEqual(['user:*'])
    expect(Object.keys(users)).toEqual(Object.keys(new TTLCache()))
    expect(trace.getActiveSpan()).toBe(undefined)
  })

  it('stops each of two tracers independently, even if one is stopped twice', async () => {
    const users = new TTLCache()
    const [first, second] = [traceCaches({ users }, { tracerProvider }), traceCaches({ users }, { tracerProvider })]
    first()
    await users.get('a')
    expect(spans()).toHaveLength(1)
    first()
    second()
    await users.get('a')
    expect(spans()).toHaveLength(1)
  })

  it('rejects a memoized function, which has no calls to trace', () => {
    expect(() => traceCaches({ findUser } as never)).toThrow(/^caches.findUser must be a cache/)
  })

  it('warns once and completes operations normally when showKey throws', async () => {
    const users = new TTLCache()
    const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue()
    undos.push(() => emitWarning.mockRestore())
    undos.push(traceCaches({ users }, { tracerProvider, showKey: (key) => key.split(':')[1]!.trim() }))
    await users.set('a', 1)
    expect(await users.get('a')).toBe(1)
    expect(emitWarning.mock.calls).toEqual([
      [expect.stringMatching(/^showKey failed: TypeError/), 'MTAIOWarning', 'MTAIO_CALLBACK_FAILED'],
    ])
  })
})

describe('collectCaches', () => {
  it('registers each metric once for all caches of a registry', async () => {
    const registry = new Registry()
    const users = new TTLCache<number>()
    const stop = collectCaches({ users }, { registry })
    collectCaches({ cluster }, { registry })
    expect(() => collectCaches({ users }, { registry })).toThrow(/users/)
    await users.getOrSet('a', () => 1)
    await users.get('a')
    const text = await registry.metrics()
    expect(text).toContain('cache_requests_total{cache_name="users",cache_result="hit"} 1')
    expect(text).toContain('cache_node_hints{cache_name="cluster",cache_node="a:1"} 5')
    expect(text).toContain('cache_load_duration_seconds_count{cache_name="users",cache_load_outcome="success"} 1')
    stop()
    expect(await registry.metrics()).not.toContain('cache_entries{cache_name="users"}')
    expect(() => collectCaches({ users }, { registry })).not.toThrow()
  })

  it('reports 0 failed loads before the first one, and no load durations once stopped', async () => {
    const registry = new Registry()
    const users = new TTLCache()
    const stop = collectCaches({ users }, { registry })
    await users.getOrSet('key', () => 1)
    expect(await registry.metrics()).toContain('_count{cache_name="users",cache_load_outcome="failure"} 0')
    stop()
    expect(await registry.metrics()).not.toContain('users')
  })

  it('reports only requests and loads for a memoized function, until it is stopped', async () => {
    const registry = new Registry()
    const stop = collectCaches({ findUser, users: new TTLCache() }, { registry })
    expect((await registry.metrics()).split('\n').filter((line) => line.includes('findUser'))).toEqual([
      'cache_requests_total{cache_name="findUser",cache_result="hit"} 3',
      'cache_requests_total{cache_name="findUser",cache_result="miss"} 2',
      'cache_loads_total{cache_name="findUser",cache_load_outcome="success"} 2',
      'cache_loads_total{cache_name="findUser",cache_load_outcome="failure"} 0',
    ])
    expect(() => collectCaches({ findUser }, { registry })).toThrow(/findUser/)
    stop()
    expect(await registry.metrics()).not.toContain('findUser')
  })

  it('keeps the failed loads of a closed cache when a new one takes its name', async () => {
    const registry = new Registry()
    const closed = new TTLCache()
    collectCaches({ users: closed }, { registry })
    await expect(closed.getOrSet('key', () => Promise.reject(new Error('down')))).rejects.toThrow('down')
    await closed.close()
    collectCaches({ users: new TTLCache() }, { registry })
    expect(await registry.metrics()).toContain('_count{cache_name="users",cache_load_outcome="failure"} 1')
  })

  it('keeps a newer cache with the same name registered when an old stop function is called again', async () => {
    const registry = new Registry()
    const stop = collectCaches({ users: new TTLCache() }, { registry })
    stop()
    collectCaches({ users: new TTLCache() }, { registry })
    stop()
    expect(await registry.metrics()).toContain('cache_entries{cache_name="users"} 0')
  })

  it('lets a new cache take the name of a closed one', async () => {
    const registry = new Registry()
    const [closed, users] = [new TTLCache(), new TTLCache()]
    collectCaches({ users: closed }, { registry })
    await closed.close()
    collectCaches({ users }, { registry })
    expect(await registry.metrics()).toContain('cache_entries{cache_name="users"} 0')
    expect(() => collectCaches({ users }, { registry })).toThrow(/users/)
  })

  it('shares a registry with another copy of this package', async () => {
    const registry = new Registry()
    collectCaches({ users: new TTLCache() }, { registry })
    vi.resetModules()
    const other = await import('../../../packages/core/src/integrations/telemetry/prometheus.js')
    other.collectCaches({ orders: new TTLCache() }, { registry })
    expect(await registry.metrics()).toMatch(/cache_entries\{cache_name="users"\} 0\n.*"orders"\} 0/)
    expect(() => other.collectCaches({ users: new TTLCache() }, { registry })).toThrow(/users/)
  })

  it('registers metrics again after registry.clear(), without the previously registered caches', async () => {
    const registry = new Registry()
    const [users, others] = [new TTLCache(), new TTLCache()]
    collectCaches({ users, others }, { registry })
    registry.clear()
    collectCaches({ users }, { registry })
    for (const cache of [users, others]) await cache.getOrSet('a', () => 1)
    expect(await registry.metrics()).toContain('_count{cache_name="users",cache_load_outcome="success"} 1')
    const text = await registry.metrics()
    expect([text.includes('cache_entries{cache_name="users"}'), text.includes('"others"')]).toEqual([true, false])
  })

  it("rejects an argument that isn't an object of named caches, such as a bare cache", () => {
    const refused: any = new TTLCache()
    for (const measure of [collectCaches, meterCaches, traceCaches]) {
      for (const each of [refused, findUser, { users: {} }, { find: async () => 'row' }, null])
        expect(() => measure(each)).toThrow(/such as { users }/)
    }
  })

  it('rejects invalid options, including a registry passed in place of the options object', () => {
    const users = new TTLCache()
    expect(() => collectCaches({ users }, new Registry() as object)).toThrow(/no option .*: the options are registry/)
    expect(() => meterCaches({ users }, { provider: 1 } as object)).toThrow(/no option 'provider'/)
    expect(() => traceCaches({ users }, { calls: ['getorset' as 'get'] })).toThrow(/^calls must be an array of get, /)
  })

  it('gives every metric a unique name', () => {
    expect(new Set(METRICS.map(({ name }) => name)).size).toBe(METRICS.length)
  })
})
