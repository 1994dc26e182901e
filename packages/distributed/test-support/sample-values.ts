/** Values of every kind that earlier releases stored. The fixtures beside this file hold the bytes that they wrote for them. */
import { readFileSync } from 'node:fs'
import type { Encoded } from '../src/codec/value-codec.js'

const BOM = '\ufeff'

function errorWithoutStack(error: Error): Error {
  error.stack = 'no stack'
  return error
}

/** Returns the values that round-trip exactly in both formats 0 and 1, by name. */
export function sampleValues(): Record<string, unknown> {
  const shared = { id: 1, tags: ['a'] }
  return {
    ascii: 'plain text',
    text: `${BOM}añ😀`,
    'half of a surrogate pair': '\ud800',
    number: -0.5,
    bytes: new Uint8Array([0, 1, 255]),
    constants: [null, undefined, true, false],
    numbers: [0, 63, 64, 255, 256, 65_536, 2 ** 32, -1, -33, -129, -32_769, 1.5, Number.NaN],
    bigints: [0n, -(2n ** 63n), 2n ** 63n, 2n ** 200n, -(2n ** 200n)],
    dates: [0, 1_700_000_000_123, -1, 8.64e15, Number.NaN].map((time) => new Date(time)),
    'byte order marks': { [BOM + 'k'.repeat(70)]: BOM + 'x'.repeat(100), short: BOM },
    rows: Array.from({ length: 20 }, (_, id) => ({ id, name: `é${id}`, owner: { id } })),
    'more kinds of object than record ids': Array.from({ length: 140 }, (_, i) => ({ [`k${i % 70}`]: i })),
    map: new Map<unknown, unknown>([
      [{ a: 1 }, new Set([1, 'a'])],
      ...Array.from({ length: 16 }, (_, i) => [i, i] as const),
    ]),
    regexp: [/a+\/b/gi],
    views: [new Uint8Array([1]), new Float64Array([1.5]), new BigInt64Array([-1n]), new DataView(new ArrayBuffer(3))],
    arrayBuffer: new Uint8Array([1, 2]).buffer,
    error: errorWithoutStack(new TypeError('outer', { cause: errorWithoutStack(new RangeError('inner')) })),
    'one object twice': [shared, { shared }, shared.tags],
  }
}

/** Returns the values that round-trip exactly in format 1, but not in format 0. */
export function laterSampleValues(): Record<string, unknown> {
  return { buffer: Buffer.from('abc'), specials: [Buffer.from('abc'), -0, '\ud800'] }
}

/** Large enough to be compressed. */
export const COMPRESSIBLE = Array.from({ length: 300 }, (_, id) => ({ id: id % 10, name: 'a name' }))

/**
 * Returns the payloads that the `ValueCodec` of a release wrote, by name: release 0.1 for format 0, and 0.2 for
 * format 1. Each is its codec number, whether it is compressed, and its base64. They are never written again.
 */
export function payloadsOfFormat(format: 0 | 1): Record<string, Encoded> {
  const text = readFileSync(new URL(`./format-${format}-values.json`, import.meta.url), 'utf8')
  const payloads = Object.entries<string>(JSON.parse(text)).map(([name, line]) => {
    const [codec, compression, base64] = line.split(' ')
    return [
      name,
      { codec: Number(codec), compressed: compression === 'compressed', payload: Buffer.from(base64!, 'base64') },
    ]
  })
  return Object.fromEntries(payloads)
}
