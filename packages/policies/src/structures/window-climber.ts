/**
 * Tunes the size of W-TinyLFU's window at runtime, based on hits and misses.
 *
 * Large caches compare the hits per unit of capacity in the window and the main area over a sample of requests. They
 * then shift capacity to the better region, with larger steps for larger differences.
 *
 * Small caches use hill climbing, as do large ones when a region has too few hits to measure: take a step, check the
 * hit ratio, and then continue or reverse. The first step is 1/16 of the cache, and later steps shrink so that the size
 * converges. If the hit ratio jumps by five percentage points, the workload is assumed to have changed, and the step
 * size is reset.
 *
 * References:
 * - G. Einziger, O. Eytan, R. Friedman, B. Manes, "Adaptive software cache management", Middleware 2018.
 * - The Caffeine library, 2026, for the comparison between regions. Its version has more safeguards.
 */
const FIRST_STEP = 0.0625
const MIN_FIRST_STEP = 2
/** A change in hit ratio of at least this much indicates a new workload, and resets the step size. */
const RESTART_FROM = 0.05

/**
 * Caches up to this size only use hill climbing, because their window is too small to measure reliably in one sample.
 */
const SMALL_UP_TO = 512
/**
 * A small cache's sample length in requests per entry, and the maximum factor by which it grows as the steps shrink.
 */
const SMALL_SAMPLE = 10
const MAX_SLOWNESS = 4
const SMALL_DECAY = 0.995

const LARGE_SAMPLE = 3
const LARGE_DECAY = 0.98
/**
 * These are fractions of the cache size. `GAIN` is the step when one region's hit density is e (about 2.7) times the
 * other's, `MAX_STEP` is the largest step, and `MIN_WINDOW` is the smallest measurable window.
 */
const GAIN = 0.04
const MAX_STEP = 0.3
const MIN_WINDOW = 0.02
/** To be measured, a region needs hits for at least this fraction of the requests, and at least `MIN_HITS` hits. */
const MEASURABLE = 0.001
const MIN_HITS = 4

export class WindowClimber {
  private size = 0
  /** The latest step; negative if the window shrank. */
  private step = 0
  private ratio = 0
  private windowHits = 0
  private mainHits = 0
  private misses = 0

  /** Restarts tuning for a new cache size. */
  reset(size: number): void {
    this.size = size
    this.ratio = 0
    this.step = this.isSmall() ? this.firstStep() : -this.firstStep()
    this.windowHits = this.mainHits = this.misses = 0
  }

  hit(isInWindow: boolean): void {
    if (isInWindow) this.windowHits++
    else this.mainHits++
  }

  miss(): void {
    this.misses++
  }

  /** Returns how much to grow the window (or shrink it, if negative), or 0 until the current sample is complete. */
  change(window: number, entries: number): number {
    const { windowHits, mainHits, size } = this
    const requests = windowHits + mainHits + this.misses
    if (requests < entries * this.sampleLength()) return 0
    const ratio = (windowHits + mainHits) / requests
    const gain = ratio - this.ratio
    this.ratio = ratio
    this.windowHits = this.mainHits = this.misses = 0
    if (this.isSmall()) return this.tryStep(gain)
    const change = this.compare(window, windowHits, mainHits, requests) ?? this.tryStep(gain)
    return Math.max(change, MIN_WINDOW * size - window)
  }

  /**
   * Returns a step that grows the region with more hits per unit of capacity, or `undefined` if there are too few hits
   * to tell.
   */
  private compare(window: number, windowHits: number, mainHits: number, requests: number): number | undefined {
    const { size } = this
    const enough = Math.max(MIN_HITS, requests * MEASURABLE)
    if (Math.max(windowHits, mainHits) < enough) return undefined
    // A small region may have few hits just because it's small, so the comparison would be misleading.
    if (windowHits < enough && window <= size / 4) return undefined
    if (mainHits < enough && window >= (size / 4) * 3) return undefined
    const inWindow = Math.max(windowHits, enough / 8) / Math.max(1, window)
    const outside = Math.max(mainHits, enough / 8) / Math.max(1, size - window)
    this.step = size * Math.max(-MAX_STEP, Math.min(MAX_STEP, GAIN * Math.log(inWindow / outside)))
    return this.step
  }

  /** Returns the next hill-climbing step, reversing direction if the previous step lowered the hit ratio. */
  private tryStep(gain: number): number {
    const first = this.firstStep()
    // `compare` may have left a step that's too small to have a measurable effect, so reset its size.
    if (!this.isSmall() && Math.abs(this.step) < first / MAX_SLOWNESS) this.step = this.step < 0 ? -first : first
    const change = gain >= 0 ? this.step : -this.step
    const decay = this.isSmall() ? SMALL_DECAY : LARGE_DECAY
    this.step = Math.abs(gain) >= RESTART_FROM ? Math.sign(change) * first : change * decay
    return change
  }

  /** Returns the sample length, in requests per cache entry. */
  private sampleLength(): number {
    if (!this.isSmall()) return LARGE_SAMPLE
    const slowness = (FIRST_STEP * this.size) / Math.abs(this.step)
    return SMALL_SAMPLE * Math.max(1, Math.min(MAX_SLOWNESS, slowness))
  }

  private firstStep(): number {
    return Math.max(this.size * FIRST_STEP, MIN_FIRST_STEP)
  }

  private isSmall(): boolean {
    return this.size <= SMALL_UP_TO
  }
}
