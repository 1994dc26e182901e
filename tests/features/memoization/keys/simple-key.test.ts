import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { NUMBER_SIGNATURE, simpleKey, spellArguments } from '../../../../packages/decorators/src/keys/argument-key.js'
import { ClassMarks } from '../../../../packages/decorators/src/names/marks.js'

it('simpleKey returns the same key as argumentKey for every primitive that it accepts', async () => {
  const edgeCases = [0, -0, Number.NaN, Infinity, 1e21, 7n, '', '(7)', '#7', '\ud800', '😀']
  const everyLength = Array.from({ length: 600 }, (_, length) => 'a'.repeat(length))
  const random = fc.oneof(fc.double(), fc.integer(), fc.string(), fc.boolean())
  const values = [...edgeCases, ...everyLength, ...(await fc.sample(random, { numRuns: 300 }))]
  const simple = values.filter((value) => simpleKey(value) !== undefined)
  expect(simple.length).toBeGreaterThan(500)
  expect(simple.map(simpleKey)).toEqual(simple.map((value) => spellArguments([value], new ClassMarks()).plain))
  // A trailing `undefined` sends a call through the encoder, and only adds to its signature.
  for (const value of simple) {
    const encoded = spellArguments([value, undefined], new ClassMarks())
    const { plain, signature } = spellArguments([value], new ClassMarks())
    expect(encoded).toEqual({ plain, signature: `${signature}2v` })
  }
  expect(spellArguments([7], new ClassMarks()).signature).toBe(NUMBER_SIGNATURE)
})
