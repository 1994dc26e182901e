import { expect, it } from 'vitest'
import { Latency } from './latency.js'

it('has no quantiles until a response is recorded', () => {
  expect(new Latency().quantile(0.5)).toBeUndefined()
})

it.each([0.5, 0.95, 1])('overestimates the %d quantile by at most 15%%', (part) => {
  const latency = new Latency()
  for (let ms = 1; ms <= 100; ms++) latency.record(ms)
  expect(latency.quantile(part)).toBeGreaterThanOrEqual(100 * part)
  expect(latency.quantile(part)).toBeLessThanOrEqual(115 * part)
})

it('follows the last thousand responses, however many came before', () => {
  const latency = new Latency()
  for (let i = 0; i < 5000; i++) latency.record(1)
  for (let i = 0; i < 1000; i++) latency.record(100)
  expect(latency.quantile(0.1)).toBeLessThanOrEqual(1.15)
  expect(latency.quantile(0.5)).toBeGreaterThanOrEqual(100)
  expect(latency.answers).toBe(6000)
})
