/**
 * How many random cases the tests draw. A property states the number for the deep run (`npm run test:deep`); all other runs
 * draw a tenth of it. `MTAIO_CASES=50 npm run unit -- FILE` draws fifty times as many, `MTAIO_SEED` other ones: without it
 * they are the same on every run, so that a failure can be repeated.
 */
import type fc from 'fast-check'
import { vi } from 'vitest'

const share = Number(process.env.MTAIO_CASES ?? 0.1)

/** The number of cases for loops of our own, where the deep run takes `deep`. */
export function cases(deep: number): number {
  return Math.max(1, Math.round(deep * share))
}

vi.mock('fast-check', async (importOriginal) => {
  const original = await importOriginal<typeof import('fast-check')>()
  const { configureGlobal, assert: assertAll } = original.default
  configureGlobal({ seed: Number(process.env.MTAIO_SEED ?? 20_261_123) })
  const assert = ((property: fc.IRawProperty<unknown>, parameters: fc.Parameters<unknown> = {}) =>
    assertAll(property, { ...parameters, numRuns: cases(parameters.numRuns ?? 100) })) as typeof assertAll
  return { ...original, assert, default: { ...original.default, assert } }
})
