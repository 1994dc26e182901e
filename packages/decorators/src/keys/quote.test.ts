import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { quote } from './quote.js'

it('quotes every character and any string as JSON does', async () => {
  const characters = Array.from({ length: 0x10000 }, (_, code) => `a${String.fromCharCode(code)}`)
  const texts = [
    ...characters,
    ...(await fc.sample(fc.string({ unit: 'binary', maxLength: 80, size: 'max' }), { numRuns: 300 })),
  ]
  expect(texts.filter((text) => quote(text) !== JSON.stringify(text))).toEqual([])
})
