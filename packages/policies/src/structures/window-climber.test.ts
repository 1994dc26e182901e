import { describe, expect, it } from 'vitest'
import { WindowClimber } from './window-climber.js'

/** Records a sample of hits and misses, and returns the resulting change in window size. */
function sample(climber: WindowClimber, window: number, windowHits: number, mainHits: number, misses: number): number {
  for (let hit = 0; hit < windowHits; hit++) climber.hit(true)
  for (let hit = 0; hit < mainHits; hit++) climber.hit(false)
  for (let miss = 0; miss < misses; miss++) climber.miss()
  return climber.change(window, 0)
}

function climberFor(whole: number): WindowClimber {
  const climber = new WindowClimber()
  climber.reset(whole)
  return climber
}

describe('W-TinyLFU window sizing (WindowClimber)', () => {
  it('adjusts only after three requests per entry, or ten in a small cache', () => {
    for (const [whole, first] of [
      [1_000, 3_000],
      [100, 1_000],
    ] as const) {
      const climber = climberFor(whole)
      for (let request = 1; request < first; request++) {
        climber.miss()
        expect(climber.change(10, whole)).toBe(0)
      }
      climber.miss()
      expect(climber.change(10, whole)).not.toBe(0)
    }
  })

  it('takes shrinking steps in a small cache, and reverses direction when the hit ratio drops', () => {
    const climber = climberFor(100)
    const steps = [400, 401, 402, 390, 391].map((hits) => sample(climber, 10, 0, hits, 1_000 - hits))
    expect(steps.map(Math.sign)).toEqual([1, 1, 1, -1, -1])
    expect(steps[0]).toBe(6.25)
    // The first sample counts entirely as a gain, so the second step has the same size.
    expect(steps[1]).toBe(6.25)
    for (const [index, step] of steps.entries()) {
      if (index > 1) expect(Math.abs(step)).toBeCloseTo(6.25 * 0.995 ** (index - 1))
    }
  })

  it('resets to the initial step size when the hit ratio jumps', () => {
    const climber = climberFor(100)
    for (let time = 0; time < 50; time++) sample(climber, 10, 0, 400, 600)
    expect(sample(climber, 10, 0, 400, 600)).toBeLessThan(5)
    sample(climber, 10, 0, 500, 500)
    expect(sample(climber, 10, 0, 500, 500)).toBe(6.25)
  })

  it("shifts a large cache's capacity toward the region with more hits per entry", () => {
    expect(sample(climberFor(10_000), 1_000, 900, 900, 28_000)).toBeCloseTo(400 * Math.log(9))
    expect(sample(climberFor(10_000), 5_000, 900, 1_800, 28_000)).toBeCloseTo(-400 * Math.log(2))
    expect(sample(climberFor(10_000), 5_000, 900, 900, 28_000)).toBe(0)
  })

  it('limits a step to 30% of the capacity, and keeps the window at 2% or more', () => {
    expect(sample(climberFor(10_000), 1, 20_000, 5_000, 5_000)).toBe(3_000)
    expect(sample(climberFor(10_000), 300, 100, 20_000, 5_000)).toBe(-100)
    expect(sample(climberFor(10_000), 100, 100, 20_000, 5_000)).toBe(100)
  })

  it('falls back to hill climbing when a small window has too few hits to measure', () => {
    const climber = climberFor(10_000)
    // The first sample counts entirely as a gain, so the window keeps shrinking to its minimum.
    expect(sample(climber, 300, 0, 10_000, 20_000)).toBe(-100)
    expect(sample(climber, 200, 0, 9_900, 20_100)).toBe(625)
    expect(sample(climber, 825, 0, 9_950, 20_050)).toBeCloseTo(625 * 0.98)
  })

  it('sharply shrinks a large window or main region that gets no hits', () => {
    expect(sample(climberFor(10_000), 5_000, 0, 10_000, 20_000)).toBeLessThan(-1_000)
    expect(sample(climberFor(10_000), 5_000, 10_000, 0, 20_000)).toBeGreaterThan(1_000)
  })
})
