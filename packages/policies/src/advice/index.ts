/**
 * `@mtaio/policies/advice`: estimates the hit ratio that a running cache would have at other sizes and with other
 * policies.
 *
 * A cache with 1% of the capacity that sees 1% of the keys has about the same hit ratio as the full cache. Each
 * estimate therefore comes from a small simulated cache that holds no values and receives the requests for a sample of
 * the keys.
 *
 * Each simulated cache holds up to 4,096 entries. Sampling stops after a fixed number of requests and only restarts
 * when the advice is read, so the simulations stop running if nobody reads it.
 *
 * Reference: C. Waldspurger, T. Saemundsson, I. Ahmad, N. Park, "Cache modeling and optimization using miniature
 * simulations", ATC 2017.
 *
 * Misses are divided by the expected number of sampled requests rather than the actual number, so the result doesn't
 * depend on whether the sample includes a hot key. See C. Waldspurger, N. Park, A. Garthwaite, I. Ahmad, "Efficient MRC
 * construction with SHARDS", FAST 2015.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { PolicyFactory } from '../policy.js'
import { mixed, SimulatedCache } from '../simulator/simulate.js'

/** The estimated hit ratio for one policy at one capacity. */
export interface AdviceRow {
  readonly policy: string
  readonly capacity: number
  /** Hits per request, from 0 to 1. */
  readonly hitRatio: number
  /**
   * The margin of error. With 95% confidence, the true hit ratio for the same requests is within `hitRatio ± error`.
   * It's 1 until there have been 11 requests per cache entry.
   */
  readonly error: number
}

/** Estimated hit ratios for other cache sizes and eviction policies. */
export interface Advice {
  /** The number of requests that the estimates are based on. */
  readonly requests: number
  /**
   * Estimates for the current policy at 0.5, 1, and 2 times the current capacity, followed by the other policies at the
   * current capacity.
   */
  readonly rows: readonly AdviceRow[]
  /**
   * The best estimate at the current capacity. This is the current policy unless another leads by more than its margin
   * of error.
   */
  readonly best: AdviceRow
  /** A human-readable summary of the estimates. */
  readonly summary: string
}

/** Options for {@link Advisor}. */
export interface AdvisorOptions {
  /** The maximum number of entries in the cache. */
  readonly capacity: number
  /** The eviction policy that the cache currently uses. */
  readonly policy: PolicyFactory
  /** Other policies to compare, keyed by the name to show in the results, such as `{ sieve, wTinyLfu }`. */
  readonly policies?: Readonly<Record<string, PolicyFactory>>
}

/** The maximum size of the simulated cache that represents the current capacity. */
const SAMPLED_ENTRIES = 2048
/** The lengths of the warm-up phase and the measured phase, in requests per entry of the real cache. */
const WARM_UP = 10
const COUNTED = 50
/** Keys are split into this many groups by hash. The variance of the groups' miss counts gives the sampling error. */
const GROUPS = 32

/**
 * The margin of error, in standard deviations. Two would cover the variation in misses, but the sample size is random
 * too.
 */
const WIDTH = 3

interface Row {
  readonly policy: string
  readonly capacity: number
  readonly cache: SimulatedCache
  readonly misses: Float64Array
}

/**
 * Estimates the hit ratio that a cache would have at other sizes and with other policies. Report its traffic with
 * `read` and `write`, and then call `advice`.
 */
export class Advisor {
  /** The fraction of keys to sample. */
  private readonly rate: number
  private rows: readonly Row[] = []
  private sample = 0
  private requests = 0
  private phase: 'warming' | 'counting' | 'complete' = 'complete'
  private latest: Advice | undefined

  /**
   * Creates an advisor and starts its first sample.
   *
   * @throws `CacheConfigError` if `capacity` is less than 1 or not finite, or if a policy is invalid.
   */
  constructor(private readonly options: AdvisorOptions) {
    const { capacity } = options
    if (!(capacity >= 1 && capacity < Number.POSITIVE_INFINITY)) {
      throw new CacheConfigError(`advice needs a cache with a finite number of entries, not ${capacity}`)
    }
    this.rate = Math.min(1, SAMPLED_ENTRIES / capacity)
    this.begin()
  }

  /** Records a cache read, whether it hit or missed. `hash` is a 32-bit hash of the key. */
  read(hash: number): void {
    if (this.phase === 'complete') return
    this.requests++
    if (this.isSampled(hash)) {
      for (const { cache, misses } of this.rows) if (!cache.request(hash)) misses[hash & (GROUPS - 1)]!++
    }
    if (this.requests < this.options.capacity * (this.phase === 'warming' ? WARM_UP : COUNTED)) return
    if (this.phase === 'warming') {
      this.phase = 'counting'
      this.requests = 0
      for (const { misses } of this.rows) misses.fill(0)
    } else {
      this.latest = this.evaluate()
      this.phase = 'complete'
    }
  }

  /**
   * Records a cache write, given a 32-bit hash of the key. It's redundant after a miss, because `read` already
   * simulates storing the key.
   */
  write(hash: number): void {
    if (this.phase !== 'complete' && this.isSampled(hash)) for (const { cache } of this.rows) cache.write(hash)
  }

  /**
   * Returns estimates from the latest complete sample, or from the requests so far if there isn't one. Starts a new
   * sample unless one is in progress.
   */
  advice(): Advice {
    const advice = this.latest ?? this.evaluate()
    if (this.phase === 'complete') this.begin()
    return advice
  }

  private begin(): void {
    const { capacity, policy, policies = {} } = this.options
    const present = Object.keys(policies).find((name) => policies[name] === policy) ?? (policy.name || 'custom')
    const row = (name: string, factory: PolicyFactory, size: number): Row => ({
      policy: name,
      capacity: Math.max(1, Math.round(size)),
      cache: new SimulatedCache(factory, Math.max(1, Math.round(size * this.rate))),
      misses: new Float64Array(GROUPS),
    })
    this.rows = [
      ...[capacity / 2, capacity, capacity * 2].map((size) => row(present, policy, size)),
      ...Object.entries(policies).flatMap(([name, other]) => (name === present ? [] : [row(name, other, capacity)])),
    ]
    this.phase = 'warming'
    this.requests = 0
    this.sample++
  }

  private isSampled(hash: number): boolean {
    return mixed(hash ^ this.sample) >>> 0 < this.rate * 2 ** 32
  }

  private evaluate(): Advice {
    const { requests } = this
    const { capacity } = this.options
    // The simulated caches start empty, so at first they miss too often, and all sizes look alike.
    const isEarly = this.phase === 'warming' || requests < capacity
    const rows = this.rows.map((row) => ({ ...this.evaluateRow(row), ...(isEarly && { error: 1 }) }))
    const [half, now, double, ...others] = rows as [AdviceRow, AdviceRow, AdviceRow]
    const best = others.reduce(
      (best: AdviceRow, row: AdviceRow) =>
        row.hitRatio > best.hitRatio && row.hitRatio - row.error > now.hitRatio ? row : best,
      now,
    )
    const percent = ({ hitRatio, error }: AdviceRow) =>
      `${(100 * hitRatio).toFixed(1)} % (± ${(100 * error).toFixed(1)})`
    const other = best === now ? `no other policy is better` : `${best.policy} at this size ${percent(best)}`
    const summary = isEarly
      ? `still sampling: estimates need ${(WARM_UP + 1) * capacity} requests`
      : `hit ratio now ${percent(now)}; half the size ${percent(half)}; double the size ${percent(double)}; ${other}`
    return { requests, rows, best, summary }
  }

  private evaluateRow({ policy, capacity, misses }: Row): AdviceRow {
    const expected = this.requests * this.rate
    if (expected === 0) return { policy, capacity, hitRatio: 0, error: 1 }
    const total = misses.reduce((sum, each) => sum + each, 0)
    const variance = misses.reduce((sum, each) => sum + (each - total / GROUPS) ** 2, 0)
    return {
      policy,
      capacity,
      hitRatio: Math.max(0, 1 - total / expected),
      error: Math.min(1, (WIDTH * Math.sqrt(variance * (1 - this.rate))) / expected),
    }
  }
}
