/** Reads the metrics of a cache or memoized function as a monitoring system would, until the test ends. */
import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics'
import { Registry } from 'prom-client'
import { onTestFinished } from 'vitest'
import type { Measured } from '../src/integrations/telemetry/metrics.js'
import { meterCaches } from '../src/integrations/telemetry/otel.js'
import { collectCaches } from '../src/integrations/telemetry/prometheus.js'

/** Values by metric name and attributes, such as `cache_requests hit`. A histogram's value is its count. */
export type Series = Record<string, number>

class OnDemandReader extends MetricReader {
  protected async onForceFlush(): Promise<void> {}
  protected async onShutdown(): Promise<void> {}
}

export function exportToPrometheus(cache: Measured): () => Promise<Series> {
  const registry = new Registry()
  onTestFinished(collectCaches({ cache }, { registry }))
  return async () => {
    const series: Series = {}
    for (const [, name, labels, value] of (await registry.metrics()).matchAll(/^(\w+){(.*)} (.+)$/gm)) {
      const [, ...attributes] = Array.from(labels!.matchAll(/"(.*?)"/g), ([, text]) => text)
      series[[name!.replace(/_total$|_seconds_count$/, ''), ...attributes].join(' ')] = Number(value)
    }
    return series
  }
}

export function exportToOpenTelemetry(cache: Measured): () => Promise<Series> {
  const reader = new OnDemandReader()
  onTestFinished(meterCaches({ cache }, { meterProvider: new MeterProvider({ readers: [reader] }) }))
  return async () => {
    const series: Series = {}
    const { scopeMetrics } = (await reader.collect()).resourceMetrics
    for (const { descriptor, dataPoints } of scopeMetrics.flatMap(({ metrics }) => metrics)) {
      for (const { attributes, value } of dataPoints) {
        const name = [descriptor.name.replaceAll('.', '_'), ...Object.values(attributes).slice(1)].join(' ')
        series[name] = typeof value === 'number' ? value : value.count
      }
    }
    return series
  }
}
