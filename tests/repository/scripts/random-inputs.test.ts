/** Tests the fast-check settings that `tests/kit/random-cases.ts` applies to every test file. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'

const maxLength = 200

it.each<[string, fc.Arbitrary<{ length: number }>]>([
  ['arrays', fc.array(fc.nat(), { maxLength })],
  ['strings', fc.string({ maxLength })],
  ['byte arrays', fc.uint8Array({ maxLength })],
])('random %s come close to their maxLength', async (_, arbitrary) => {
  const lengths = (await fc.sample(arbitrary, { numRuns: 100 })).map(({ length }) => length)
  expect(Math.max(...lengths)).toBeGreaterThan(0.75 * maxLength)
})
