import { describe, expect, it } from 'vitest'
import { parsePolicy } from '../../../packages/distributed/src/cli/policy-names.js'
import { parseCacheSizes } from '../../../packages/distributed/src/cli/simulate/cache-sizes.js'
import { Progress } from '../../../packages/distributed/src/cli/simulate/progress.js'

describe('--sizes', () => {
  it.each([
    ['1%', 'entries', 20],
    ['.5 %', 'entries', 10],
    ['0.001%', 'entries', 1],
    ['5000', 'entries', 5000],
    ['5_000', 'entries', 5000],
    ['5k', 'entries', 5000],
    ['1e6', 'entries', 1_000_000],
    ['5000', 'bytes', 5000],
    ['64mb', 'bytes', 64 * 2 ** 20],
    ['64m', 'bytes', 64 * 2 ** 20],
    ['1.5 GiB', 'bytes', 1.5 * 2 ** 30],
  ] as const)('parses %s, for a trace of 2,000 %s, as a capacity of %d', (text, unit, capacity) => {
    expect(parseCacheSizes(text)[0].capacity(2000, unit)).toBe(capacity)
  })

  it.each(['0', '-1', '', '%', 'many', '1,000', '1e99', 'Infinity%'])('rejects the invalid size %j', (text) => {
    expect(() => parseCacheSizes(text)).toThrow(/^--sizes must be a list such as/)
  })
})

it.each([
  ['LRU', 'lru'],
  ['EvictionPolicy.FIFO', 'fifo'],
  ['s3Fifo', 's3-fifo'],
  ['S3-FIFO', 's3-fifo'],
  ['wTinyLfu', 'w-tinylfu'],
  ['W-TinyLFU', 'w-tinylfu'],
])('parses the eviction policy name %s as %s', (text, name) => {
  expect(parsePolicy(text)).toBe(name)
})

it.each([
  [true, ['\r\x1b[Kat 3000', '\r\x1b[Kat 6000', '\r\x1b[K']],
  [false, ['at 6000\n']],
])('progress is shown for long runs only (terminal: %s)', (isTTY, expected) => {
  const written: string[] = []
  let now = 0
  const progress = new Progress({ isTTY, write: (text) => written.push(text) }, () => now)
  for (now of [100, 3000, 3100, 6000]) progress.show(`at ${now}`)
  progress.clear()
  expect(written).toEqual(expected)
})

it('escapes control characters in progress, which includes file names', () => {
  const written: string[] = []
  let now = 0
  const progress = new Progress({ write: (text) => written.push(text) }, () => (now += 6000))
  progress.show('a\x1b[2J.log')
  expect(written).toEqual(['a\\x1b[2J.log\n'])
})
