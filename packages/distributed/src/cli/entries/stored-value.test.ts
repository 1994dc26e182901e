/// <reference lib="esnext.temporal" />
import { expect, it } from 'vitest'
import { ValueCodec } from '../../codec/value-codec.js'
import { formatDuration } from '../units.js'
import { decodeStored, formatValue, toJsonValue } from './stored-value.js'

class Point {
  x = 1
}
const codec = new ValueCodec({ classes: { Point } })
const typed = ($type: string, value?: unknown) => ({ $type, value })

it.each<[unknown, string, unknown]>([
  ['text', 'text', 'text'],
  ['\ud800', '\\ud800', '\ud800'],
  [null, 'null', null],
  [Number.NaN, 'NaN', typed('Number', 'NaN')],
  [[1n, undefined], '[ 1n, undefined ]', [typed('BigInt', '1'), typed('undefined')]],
  [new Date(0), '1970-01-01T00:00:00.000Z', typed('Date', '1970-01-01T00:00:00.000Z')],
  [new Date(Number.NaN), 'Invalid Date', typed('Date', null)],
  [Buffer.from('a"\n'), '3 bytes: "a\\x22\\x0a"', typed('Buffer', 'YSIK')],
  [/a/g, '/a/g', typed('RegExp', '/a/g')],
  [new Set([new Point()]), 'Set(1) { Point { x: 1 } }', typed('Set', [typed('Point', { x: 1 })])],
  [{ a: new Map([[1, 2]]) }, '{ a: Map(1) { 1 => 2 } }', { a: typed('Map', [[1, 2]]) }],
])('formats the stored value %o as text and as JSON', async (value, text, json) => {
  const decoded = await decodeStored('key', codec.encode('key', value))
  expect([formatValue(decoded), toJsonValue(decoded)]).toEqual([text, json])
})

it.each<[unknown, unknown]>([
  [new URL('https://example.com/a'), typed('URL', 'https://example.com/a')],
  [Temporal.PlainDate.from('2030-01-02'), typed('Temporal.PlainDate', '2030-01-02')],
  [new DOMException('late', 'TimeoutError'), typed('Error', { name: 'TimeoutError', message: 'late' })],
])('formats the stored value %s as JSON, although it has no properties', async (value, json) => {
  expect(toJsonValue(await decodeStored('key', codec.encode('key', value)))).toMatchObject(json as object)
})

it('throws when decoding a truncated stored value', async () => {
  const encoded = codec.encode('key', new Point())
  await expect(decodeStored('key', { ...encoded, payload: encoded.payload.subarray(0, -1) })).rejects.toThrow(
    'cut short',
  )
})

it('formats a duration with its two largest units', () => {
  const seconds = [0.25, 59.6, 598, 3601, 90_061, Number.POSITIVE_INFINITY]
  expect(seconds.map(formatDuration)).toEqual(['250ms', '1m', '9m 58s', '1h', '1d 1h', 'forever'])
})
