/**
 * Encodes a counter's history in its value. Each increment adds a different power of four, so its base-4 digit shows
 * how many times it was applied. Values written by `set` use only the higher digits.
 */

/** This many base-4 digits leave twelve bits of a safe integer for the values that `set` writes. */
export const MAX_INCREMENTS = 20
const ABOVE_DIGITS = 4 ** MAX_INCREMENTS

/** Returns the amount for a history's increment, given its zero-based index. */
export function amountOf(place: number): number {
  return 4 ** place
}

/** Returns the counter value that a step writes. */
export function baseFor(step: number): number {
  return (step + 1) * ABOVE_DIGITS
}

/** Returns the value to which a sum's increments were added, or 0 if the key was missing. */
export function baseIn(sum: string): number {
  return Number(sum) - (Number(sum) % ABOVE_DIGITS)
}

/** Returns how many times `amount` was added to a sum, or `NaN` if the value isn't a number. */
export function timesIn(sum: string, amount: number): number {
  return Math.floor(Number(sum) / amount) % 4
}
