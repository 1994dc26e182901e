import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { portableSha256 } from './sha256.js'

const expected = (text: string) => createHash('sha256').update(text).digest('hex')

describe('sha256', () => {
  it('matches the FIPS 180-4 test vectors', () => {
    expect(portableSha256('abc')).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad')
    expect(portableSha256('')).toBe('e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855')
  })

  it('matches node:crypto for every length below 300, across block boundaries', () => {
    for (let length = 0; length < 300; length++)
      expect(portableSha256('a'.repeat(length))).toBe(expected('a'.repeat(length)))
  })
})
