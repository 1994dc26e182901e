import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { portableSha256 } from './sha256.js'

const expected = (text: string) => createHash('sha256').update(text).digest('hex')

describe('sha256', () => {
  it('matches node:crypto for random strings', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 200 }), (text) => portableSha256(text) === expected(text)),
    )
  })

  it('matches node:crypto for a 4 MiB string', () => {
    const long = 'ä€x'.repeat(700_000)
    expect(portableSha256(long)).toBe(expected(long))
  })
})
