import { expect, it } from 'vitest'
import { ClusterClock } from './cluster-clock.js'

it('is corrected by later answers of a node, unless a test moves the clock by hand', () => {
  for (const [life, correct] of [
    [undefined, 5010],
    [Number.POSITIVE_INFINITY, 65_000],
  ]) {
    let now = 0
    const time = new ClusterClock({ now: () => now }, () => 0, 1, life)
    time.measured('n1:1', 5000, 0)
    now = 60_000
    time.measured('n1:1', 5010, now)
    expect(time.now()).toBe(correct)
  }
})
