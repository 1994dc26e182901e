/** Tests the fast-check settings that `tests/kit/random-cases.ts` applies to every test file. */
import fc from 'fast-check'
import { expect, it } from 'vitest'

const maxLength = 200

it.each<[string, fc.Arbitrary<{ length: number }>]>([
  ['arrays', fc.array(fc.nat(), { maxLength })],
  ['strings', fc.string({ maxLength })],
  ['byte arrays', fc.uint8Array({ maxLength })],
])('random %s come close to their maxLength', (_, arbitrary) => {
  const lengths = fc.sample(arbitrary, 100).map(({ length }) => length)
  expect(Math.max(...lengths)).toBeGreaterThan(0.75 * maxLength)
})
