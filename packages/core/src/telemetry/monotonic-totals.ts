/** Keeps counters monotonic, as OpenTelemetry requires, even after `resetStats()` sets a cache's statistics to 0. */

/** Returns a function that converts a counter's current value to its running total across resets. */
export function monotonicTotals(): (counter: string, value: number) => number {
  const totals = new Map<string, { last: number; total: number }>()
  return (counter, value) => {
    const { last, total } = totals.get(counter) ?? { last: 0, total: 0 }
    const now = { last: value, total: total + (value >= last ? value - last : value) }
    totals.set(counter, now)
    return now.total
  }
}
