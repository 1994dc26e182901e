/**
 * Summarizes many rounds as the median and spread of their speed ratios. The libraries in a round run close together,
 * so background load affects both sides of a ratio. Times from different rounds are never compared.
 */

/** The median, range, and quartiles of a sample. */
export interface Spread {
  readonly median: number
  readonly min: number
  readonly max: number
  /** The first and third quartiles. Half of the rounds fall between them. */
  readonly q1: number
  readonly q3: number
  /** The sample size. */
  readonly rounds: number
}

/**
 * Returns a quantile, interpolating between neighboring values.
 *
 * @param sorted - at least one number, in ascending order
 * @param share - a fraction from 0 to 1, where 0.5 is the median
 */
export function quantile(sorted: ArrayLike<number>, share: number): number {
  const place = (sorted.length - 1) * share
  const below = sorted[Math.floor(place)]!
  const above = sorted[Math.ceil(place)]!
  return below + (above - below) * (place - Math.floor(place))
}

/** Returns the median and spread of the numbers, or `undefined` for an empty list. */
export function spreadOf(numbers: readonly number[]): Spread | undefined {
  if (numbers.length === 0) return undefined
  const sorted = [...numbers].sort((a, b) => a - b)
  return {
    median: quantile(sorted, 0.5),
    min: sorted[0]!,
    max: sorted.at(-1)!,
    q1: quantile(sorted, 0.25),
    q3: quantile(sorted, 0.75),
    rounds: sorted.length,
  }
}

/**
 * The spread of `reference / contender`, round by round: 2 means that the contender takes half of the reference's time.
 * A round in which either is missing does not count.
 *
 * @param reference - times by round
 * @param contender - times by round
 */
export function speedRatios(
  reference: ReadonlyMap<number, number>,
  contender: ReadonlyMap<number, number>,
): Spread | undefined {
  const ratios: number[] = []
  for (const [round, time] of contender) {
    const referenceTime = reference.get(round)
    if (referenceTime !== undefined) ratios.push(referenceTime / time)
  }
  return spreadOf(ratios)
}
