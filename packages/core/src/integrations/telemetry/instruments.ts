/** Reports values that are read on demand as OpenTelemetry instruments. */
import type { Attributes, Meter, ObservableResult } from '@opentelemetry/api'

interface Instrument {
  readonly name: string
  readonly kind: 'counter' | 'gauge'
  readonly unit: string
  readonly description: string
}

/** Creates an instrument that calls `read` whenever metrics are collected. Returns a function that stops reporting. */
export function observeReadings(
  meter: Meter,
  { name, kind, unit, description }: Instrument,
  read: () => Iterable<readonly [value: number, attributes: Attributes]>,
): () => void {
  const create = kind === 'counter' ? 'createObservableCounter' : 'createObservableGauge'
  const instrument = meter[create](name, { unit, description })
  const totals = new Map<string, { last: number; total: number }>()
  // Counters must be monotonic, even after `resetStats()` sets a cache's statistics to 0.
  const totalOf = (series: string, value: number): number => {
    const { last, total } = totals.get(series) ?? { last: 0, total: 0 }
    const now = { last: value, total: total + (value >= last ? value - last : value) }
    totals.set(series, now)
    return now.total
  }
  const report = (result: ObservableResult): void => {
    for (const [value, attributes] of read()) {
      result.observe(kind === 'counter' ? totalOf(JSON.stringify(attributes), value) : value, attributes)
    }
  }
  instrument.addCallback(report)
  return () => instrument.removeCallback(report)
}
