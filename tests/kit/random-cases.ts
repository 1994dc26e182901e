/**
 * Which random cases the tests draw. A test states how many it has. The deep run (`npm run test:deep`) draws the third of them
 * that it names in `MTAIO_THIRD`, and all other runs draw the first tenth. `MTAIO_CASES=1` draws them all, and `MTAIO_CASES=50`
 * fifty times as many. `MTAIO_SEED` draws other ones: without it they are the same on every run, so that a failure can be repeated.
 *
 * A test that asserts what its cases have met must pass in each third.
 */
import type fc from 'fast-check'
import { vi } from 'vitest'
import { casesOfThird, DEFAULT_SEED, namedThird } from '../../scripts/lib/thirds.mjs'

const third = namedThird(process.env)
const share = Number(process.env.MTAIO_CASES || (third === undefined ? 0.1 : 1))

/** Returns the size of a test that cannot be split, such as the steps of one long walk. Each third takes all of `total`. */
export function cases(total: number): number {
  return Math.max(1, Math.round(total * share))
}

/** Returns the numbers, from 0, of the independent cases that this run draws. A run that is no third draws at least `fewest`. */
export function drawnCases(total: number, fewest = 1): number[] {
  const { first, count } =
    third === undefined ? { first: 0, count: Math.max(fewest, cases(total)) } : casesOfThird(total, third)
  return Array.from({ length: count }, (_, index) => first + index)
}

/** Returns the parameters with which `fc.check` draws the cases of this run. `fc.assert` gets them by itself. */
export function drawnRuns(total: number): { numRuns: number; path?: string } {
  if (third === undefined) return { numRuns: cases(total) }
  const { first, count } = casesOfThird(total, third)
  return { numRuns: count, path: String(first) }
}

vi.mock('fast-check', async (importOriginal) => {
  const original = await importOriginal<typeof import('fast-check')>()
  const { configureGlobal, assert: assertAll } = original.default
  configureGlobal({ seed: Number(process.env.MTAIO_SEED ?? DEFAULT_SEED) })
  const assert = ((property: fc.IRawProperty<unknown>, parameters: fc.Parameters<unknown> = {}) => {
    const { numRuns = 100, examples, path } = parameters
    // The path of a later third would skip the examples, or replace the path of a failure that is being repeated.
    const isWhole = examples !== undefined || path !== undefined
    return assertAll(property, { ...parameters, ...(isWhole ? { numRuns: cases(numRuns) } : drawnRuns(numRuns)) })
  }) as typeof assertAll
  return { ...original, assert, default: { ...original.default, assert } }
})
