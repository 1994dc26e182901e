import { expect, it } from 'vitest'
import { summarize } from './summarize.js'

const samples = (...speeds: number[]) =>
  speeds.map((callsPerSecond) => ({ callsPerSecond, clientMicroseconds: 1, serverMicroseconds: 1, commands: 1 }))

it("reports each process's median ratio, and the median of those", () => {
  const baseline = samples(10, 10, 10, 20, 20, 20, 10, 10, 10)
  const contender = samples(3, 6, 4, 6, 12, 10, 90, 1, 4)
  expect(summarize(contender, baseline, 3)).toMatchObject({ ratio: 0.4, processRatios: [0.3, 0.6, 0.4] })
})

it('leaves out processes that ran no round', () => {
  expect(summarize(samples(5, 20), samples(10, 10), 3).processRatios).toEqual([0.5, 2])
})
