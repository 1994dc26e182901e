import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { finalise, murmur3 } from './hash.js'

describe('murmur3', () => {
  it.each<[number[], number, number]>([
    [[], 0, 0],
    [[], 1, 0x514e28b7],
    [[], 0xffffffff, 0x81f16f39],
    [[0xff, 0xff, 0xff, 0xff], 0, 0x76293b50],
    [[0x21, 0x43, 0x65, 0x87], 0, 0xf55b516b],
    [[0x21, 0x43, 0x65, 0x87], 0x5082edee, 0x2362f9de],
    [[0x21, 0x43, 0x65], 0, 0x7e4a8634],
    [[0x21, 0x43], 0, 0xa0f7b07a],
    [[0x21], 0, 0x72661cf4],
    [[0, 0, 0, 0], 0, 0x2362f9de],
    [[0, 0, 0], 0, 0x85f0b427],
    [[0, 0], 0, 0x30f4c306],
    [[0], 0, 0x514e28b7],
  ])('matches the published test vector for bytes %j with seed %i', (bytes, seed, hash) => {
    expect(murmur3(String.fromCharCode(...bytes), seed, true)).toBe(hash)
  })

  it.each<[string, number]>([
    ['a', 0x7fa09ea6],
    ['aa', 0x5d211726],
    ['aaa', 0x283e0130],
    ['aaaa', 0x5a97808a],
    ['abc', 0xc84a62dd],
    ['Hello, world!', 0x24884cba],
    ['The quick brown fox jumps over the lazy dog', 0x2fa826cd],
    ['ππππππππ', 0xd58063c1],
  ])('matches the published test vector for the string %j', (text, hash) => {
    expect(murmur3(text, 0x9747b28c)).toBe(hash)
  })

  it('hashes a string like its TextEncoder bytes, even with lone surrogates', async () => {
    const units = fc.array(
      fc.oneof(
        fc.integer({ min: 0, max: 0x7f }),
        fc.integer({ min: 0x80, max: 0x7ff }),
        fc.integer({ min: 0xd800, max: 0xdfff }),
        fc.integer({ min: 0, max: 0xffff }),
      ),
      { maxLength: 40 },
    )
    await fc.assert(
      fc.property(units, fc.integer(), (codes, seed) => {
        const text = String.fromCharCode(...codes)
        expect(murmur3(text, seed)).toBe(murmur3(String.fromCharCode(...new TextEncoder().encode(text)), seed, true))
      }),
      { numRuns: 3000 },
    )
  })

  it('has a finalizer that maps distinct inputs to distinct outputs', async () => {
    await fc.assert(
      fc.property(fc.integer(), fc.integer(), (a, b) => {
        expect(finalise(a) === finalise(b)).toBe(a === b)
      }),
    )
  })
})
