/**
 * Encodes a counter's history in its value. Each increment adds a different power of four, so its base-4 digit shows
 * how many times it was applied. Values written by `set` use only the higher digits.
 */

/** So many digits leave twelve bits of a safe integer for the numbers that are set. */
export const MOST_INCREMENTS = 20
const ABOVE_DIGITS = 4 ** MOST_INCREMENTS

/** @param place - among the increments of a history, from 0 */
export function amountOf(place: number): number {
  return 4 ** place
}

/** What a step sets. */
export function baseFor(step: number): number {
  return (step + 1) * ABOVE_DIGITS
}

/** The number that was set before the increments in a sum; 0 if the key was absent. */
export function baseIn(sum: string): number {
  return Number(sum) - (Number(sum) % ABOVE_DIGITS)
}

/** How often an amount is in a sum. `NaN` for a value that is no number. */
export function timesIn(sum: string, amount: number): number {
  return Math.floor(Number(sum) / amount) % 4
}
