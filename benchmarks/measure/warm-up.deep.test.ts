import { expect, it } from 'vitest'
import { warmUpSteps } from './warm-up.js'

it.each([[[1, 64]], [[1]]])('warms up concurrently, and then with single calls, for the levels %j', (levels) => {
  expect(warmUpSteps({ calls: 40_000, levels })).toEqual([
    { inFlight: 64, calls: 40_000 },
    { inFlight: 1, calls: 5000 },
  ])
})

it.each([
  ['a small value once', { bytesPerCall: 200 }, 40_000],
  ['a large value once for every 10 kB', { bytesPerCall: 1_000_000 }, 400],
  ['a batch once for each key', { keysPerCall: 100, bytesPerCall: 20_000 }, 400],
  ['a batch that exceeds the whole warm-up as one call', { keysPerCall: 100_000 }, 1],
])('counts %s', (_, size, calls) => {
  expect(warmUpSteps({ calls: 40_000, levels: [1], maxInFlight: 1, ...size })).toEqual([{ inFlight: 1, calls }])
})
