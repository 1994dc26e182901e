import { describe, expect, it } from 'vitest'
import { seededRandom } from '../testing/seeded-random.js'
import { Scores, Trials } from './trials.js'
import { SETTINGS, type Setting } from './two-queues.js'

const hashOf = (key: number) => Math.imul(key + 1, 0x9e3779b1) ^ (key >>> 7)

interface Inside {
  looked: number
  miniatures: { capacity: number }
}

/** Makes requests the way the policy does, and returns how many were for sampled keys. */
function ask(trials: Trials, requests: number, key: (at: number) => number): number {
  let sampled = 0
  for (let at = 1; at <= requests; at++) {
    const hash = hashOf(key(at))
    if (!trials.samples(hash)) continue
    sampled++
    trials.request(hash, at)
  }
  return sampled
}

describe("the adaptive policy's tuner (Trials)", () => {
  it('samples fewer keys as the cache grows, and simulates at most 2,048 entries', () => {
    for (const [entries, rate, capacity] of [
      [1, 1, 1],
      [100, 1, 100],
      [512, 1, 512],
      [2048, 1 / 8, 256],
      [32_768, 1 / 64, 512],
      [1e7, 2048 / 1e7, 2048],
      [Number.MAX_SAFE_INTEGER, 0, 2048],
    ] as const) {
      const trials = new Trials(entries)
      expect((trials as unknown as Inside).miniatures.capacity).toBe(capacity)
      const sampled = ask(trials, 50_000, (at) => at)
      expect(Math.abs(sampled / 50_000 - rate)).toBeLessThan(0.01)
    }
  })

  it('simulates at most about one request in 32 after an initial budget of 200,000', () => {
    const trials = new Trials(50)
    ask(trials, 3_000_000, (at) => at % 70)
    const { looked } = trials as unknown as Inside
    expect(looked).toBeLessThan(200_000 + 3_000_000 / 32 + 10_000)
    expect(looked).toBeGreaterThan(200_000 + 3_000_000 / 64)
  })

  it('enlarges the admission queue for bursty traffic, and shrinks it for a looping pattern', () => {
    const trials = new Trials(400)
    // Each key is requested twice, with up to two hundred requests in between.
    ask(trials, 60_000, (at) => (at % 2 === 0 ? at : at - 1 - 2 * (at % 100)))
    const bursts = SETTINGS[trials.setting]!
    ask(trials, 100_000, (at) => 1e6 + (at % 1000))
    const loop = SETTINGS[trials.setting]!
    expect(bursts.share).toBeGreaterThan(0.3)
    expect(loop.share).toBeLessThan(0.1)
  })
})

const setting = (share: number): Setting => ({ share, keeps: false, promotes: false, contests: false, recall: 0 })
const BOTH = 0b11
const SECOND = 0b10

/** Returns the chosen setting when `second`% of requests hit only with the second setting, and `first`% only with the first. */
function after(
  requests: number,
  second: number,
  first: number,
  scores = new Scores([setting(0.1), setting(0.2)], 100),
) {
  const random = seededRandom(1)
  let present = 0
  for (let at = 0; at < requests; at++) {
    const dice = random(100)
    const known = dice < second ? SECOND : dice < second + first ? 1 : BOTH
    if (scores.add(known)) present = scores.best(present)
  }
  return present
}

describe("scoring the adaptive policy's settings", () => {
  it('keeps the current setting until another has significantly more hits', () => {
    expect(after(64, 0, 0)).toBe(0)
    expect(after(100_000, 0, 0)).toBe(0)
    expect(after(100_000, 0, 5)).toBe(0)
    expect(after(2_000, 5, 0)).toBe(1)
    expect(after(20_000, 6, 4)).toBe(1)
  })

  it('weights recent hits more than older ones', () => {
    const scores = new Scores([setting(0.1), setting(0.2)], 100)
    expect(after(50_000, 10, 0, scores)).toBe(1)
    // The first setting now leads, but only for a fifth as many requests.
    expect(after(10_000, 0, 10, scores)).toBe(0)
  })

  it('switches to a similar setting for a small gain in hits, but not to a very different one', () => {
    const near = new Scores([setting(0.1), setting(0.11)], 10_000)
    const far = new Scores([setting(0.1), setting(0.9)], 10_000)
    expect(after(10_000, 4, 0, near)).toBe(1)
    expect(after(10_000, 4, 0, far)).toBe(0)
  })

  it('compares settings once every 64 requests', () => {
    const scores = new Scores([setting(0.1)], 10)
    const blocks = Array.from({ length: 640 }, () => scores.add(1)).filter(Boolean)
    expect(blocks).toHaveLength(10)
  })
})
