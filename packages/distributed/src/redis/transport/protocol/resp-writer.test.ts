import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { ProtocolError, RespWriter } from './resp-writer.js'

it.each([
  [2, '$-1\r\n*4\r\n'],
  [3, '_\r\n%2\r\n'],
] as const)('encodes nulls and maps in RESP%i', (protocol, expected) => {
  const writer = Object.assign(new RespWriter(), { protocol })
  writer.null()
  writer.map(2)
  expect(String(writer.take())).toBe(expected)
})

it('encodes integers, non-ASCII text, and errors with line breaks', () => {
  const writer = new RespWriter()
  for (const integer of [-1, 0, 9, 10]) writer.integer(integer)
  writer.text('\u0080')
  writer.error('ERR a\r\nb')
  expect(String(writer.take())).toBe(':-1\r\n:0\r\n:9\r\n:10\r\n$2\r\n\u0080\r\n-ERR a  b\r\n')
})

it('passes on arguments of 4,096 bytes without copying them, and only once', () => {
  const writer = new RespWriter()
  const [copied, large] = [Buffer.alloc(4095, 'a'), Buffer.alloc(4096, 'b')]
  writer.command([copied, large])
  const chunks = writer.takeCommands()
  expect([chunks.includes(copied), chunks.includes(large)]).toEqual([false, true])
  expect(String(Buffer.concat(chunks))).toBe(`*2\r\n$4095\r\n${copied}\r\n$4096\r\n${large}\r\n`)
  expect(Buffer.concat(writer.takeCommands())).toHaveLength(0)
})

it("never overwrites commands that it has lent, unless they're reclaimed", async () => {
  const step = fc.record({ size: fc.constantFrom(0, 10, 4095, 4096, 70_000, 1_100_000), isSentAtOnce: fc.boolean() })
  const property = fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
    const writer = new RespWriter()
    const held: [chunks: readonly Uint8Array[], expected: string][] = []
    for (const [i, { size, isSentAtOnce }] of steps.entries()) {
      const text = String.fromCharCode(97 + i).repeat(size)
      writer.command([i % 2 === 0 ? text : Buffer.from(text)])
      const chunks = writer.takeCommands()
      held.push([isSentAtOnce ? [Buffer.concat(chunks)] : chunks, `*1\r\n$${size}\r\n${text}\r\n`])
      if (isSentAtOnce) writer.reclaim()
    }
    expect(held.map(([chunks, expected]) => String(Buffer.concat(chunks)) === expected)).not.toContain(false)
  })
  await fc.assert(property, { numRuns: 200 })
})

it('writes the next commands into the memory that it has reclaimed', () => {
  const writer = new RespWriter()
  const [first, second] = ['a', 'b'].map((text) => {
    writer.command([text])
    const [chunk] = writer.takeCommands()
    writer.reclaim()
    return chunk!
  })
  expect([second!.buffer === first!.buffer, second!.byteOffset]).toEqual([true, first!.byteOffset])
})

it.each([0, 30])('keeps all bytes if its buffer has only %i left for the next value', (left) => {
  const writer = new RespWriter()
  const [filler, value] = ['x'.repeat(2 ** 16 - left), Buffer.alloc(100, 'y')]
  writer.raw(filler)
  writer.bulk(value)
  expect(String(writer.take())).toBe(`${filler}$100\r\n${value}\r\n`)
})

it('discards a reply that exceeds its limit, so that an error can take its place', () => {
  const writer = new RespWriter(100_000)
  writer.raw('x'.repeat(100_000))
  expect(() => writer.raw('x')).toThrow(ProtocolError)
  writer.error('ERR too big')
  expect(String(writer.take())).toBe('-ERR too big\r\n')
})
