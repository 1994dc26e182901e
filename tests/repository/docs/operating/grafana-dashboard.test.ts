/** Checks that the Grafana dashboard uses the metric and label names from `collectCaches`, and covers every metric. */
import { readFileSync } from 'node:fs'
import { TTLCache } from '@mtaio/core'
import { collectCaches } from '@mtaio/core/prometheus'
import { Registry } from 'prom-client'
import { expect, it } from 'vitest'

interface Panel {
  readonly title: string
  readonly targets: readonly { readonly expr: string }[]
}

const file = new URL('../../../../docs/public/grafana-dashboard.json', import.meta.url)
const { panels } = JSON.parse(readFileSync(file, 'utf8')) as { panels: readonly Panel[] }

/** Every metric of a cluster, with its labels, as Prometheus stores it. */
async function metricsOf(): Promise<Map<string, readonly string[]>> {
  const registry = new Registry()
  const cache = new TTLCache()
  const node = { node: 'a:1', up: true, inFlight: 0, errors: 0, timeouts: 0, hints: 0 }
  collectCaches(
    {
      cluster: {
        getStats: () => ({ ...cache.getStats(), degraded: 0, mismatches: 0, nodes: [node] }),
        on: (event, listener) => cache.on(event, listener),
      },
    },
    { registry },
  )
  await cache.getOrSet('key', async () => 1)
  const lines = (await registry.metrics()).split('\n').filter((line) => line !== '' && !line.startsWith('#'))
  return new Map(
    lines.map((line) => [/^\w+/.exec(line)![0], [...line.matchAll(/(\w+)="/g)].map(([, label]) => label!)] as const),
  )
}

it.each(panels.map(({ title, targets }) => [title, targets] as const))(
  'the Grafana panel "%s" queries only metrics and labels that exist',
  async (_title, targets) => {
    const metrics = await metricsOf()
    for (const { expr } of targets) {
      const selectors = [...expr.matchAll(/\b(cache_\w+)\{([^}]*)\}/g)]
      expect(selectors).not.toEqual([])
      for (const [, name, matchers] of selectors) {
        const grouped = [...expr.matchAll(/ by \(([^)]*)\)/g)].flatMap(([, labels]) => labels!.split(', '))
        const matched = [...matchers!.matchAll(/(\w+)=/g)].map(([, label]) => label!)
        expect([...metrics.keys()]).toContain(name)
        expect(metrics.get(name!)).toEqual(expect.arrayContaining([...matched, ...grouped]))
      }
    }
  },
)

it('every exported metric appears in the Grafana dashboard', async () => {
  const shown = JSON.stringify(panels)
  // A histogram is one metric with three series.
  const names = [...(await metricsOf()).keys()].map((name) => name.replace(/_(sum|count)$/, '_bucket'))
  const missing = names.filter((name) => !shown.includes(name))
  expect(missing).toEqual([])
})
