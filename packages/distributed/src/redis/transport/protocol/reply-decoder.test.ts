import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodeCommand } from '#kit/clients/encode-command.js'
import { type Reply, ReplyError } from './reply.js'
import { ReplyDecoder } from './reply-decoder.js'

/** A minimal encoder for server replies. */
function encode(reply: Reply): Buffer {
  if (reply === null) return Buffer.from('_\r\n')
  if (typeof reply === 'string') return Buffer.from(`+${reply}\r\n`)
  if (typeof reply === 'number') return Buffer.from(`:${reply}\r\n`)
  if (reply instanceof ReplyError) return Buffer.from(`-${reply.message}\r\n`)
  if (reply instanceof Uint8Array)
    return Buffer.concat([Buffer.from(`$${reply.length}\r\n`), reply, Buffer.from('\r\n')])
  return Buffer.concat([Buffer.from(`*${reply.length}\r\n`), ...reply.map(encode)])
}

/** Decodes the bytes after splitting them into chunks at these offsets. */
function decode(bytes: Uint8Array, cuts: readonly number[] = []): { replies: Reply[]; pushes: unknown[] } {
  const replies: Reply[] = []
  const pushes: unknown[] = []
  const decoder = new ReplyDecoder(
    (reply) => replies.push(reply),
    (push) => pushes.push(push),
  )
  const at = [0, ...cuts.map((cut) => cut % (bytes.length + 1)).sort((a, b) => a - b), bytes.length]
  for (let i = 1; i < at.length; i++) decoder.write(bytes.slice(at[i - 1], at[i]))
  return { replies, pushes }
}

const text = (reply: string) => decode(Buffer.from(reply))
const line = fc.string().map((each) => each.replace(/[\r\n]/g, ' '))
const bulk = fc.uint8Array({ maxLength: 50 })
const scalar: fc.Arbitrary<Reply> = fc.oneof(
  fc.constant(null),
  fc.maxSafeInteger(),
  line,
  bulk,
  line.map((each) => new ReplyError(each)),
)
const reply = fc.letrec<{ reply: Reply }>((tie) => ({
  reply: fc.oneof({ depthSize: 'small' }, scalar, fc.array(tie('reply'), { maxLength: 4 })),
})).reply

/** The decoder rejects input with a plain `Error`. A `TypeError` or `RangeError` would be a bug in it. */
const ownError = expect.objectContaining({ name: 'Error' })

describe('ReplyDecoder', () => {
  it('decodes any replies, however the stream is split into chunks', async () => {
    await fc.assert(
      fc.property(fc.array(reply, { maxLength: 6 }), fc.array(fc.nat(5000), { maxLength: 12 }), (replies, cuts) => {
        expect(decode(Buffer.concat(replies.map(encode)), cuts).replies).toEqual(replies)
      }),
    )
  })

  it('decodes RESP2 nulls as null, and RESP3 maps as flat arrays', () => {
    expect(text('$-1\r\n*-1\r\n:-5\r\n%2\r\n+a\r\n:1\r\n+b\r\n_\r\n').replies).toEqual([
      null,
      null,
      -5,
      ['a', 1, 'b', null],
    ])
  })

  it('delivers push messages separately from replies', () => {
    expect(text('+a\r\n>2\r\n+invalidate\r\n*1\r\n+key\r\n+b\r\n')).toEqual({
      replies: ['a', 'b'],
      pushes: [['invalidate', ['key']]],
    })
  })

  it.each([
    'HTTP/1.1 400 Bad Request\r\n',
    '\x15\x03\x03\x00\x02\x02\x28\n',
    '$3\r\nabcde\r\n',
    '$999999999999\r\n',
    '*9999999999\r\n',
    '*1\r\n'.repeat(20),
    `+${'x'.repeat(70_000)}`,
    '*1\r\n>1\r\n+a\r\n',
    '$1\r\na\rx',
    '$1\r\nax\n',
    '_x\r\n',
    '#\r\n',
    ':\r\n',
    ':1x\r\n',
    '$\r\n',
    ',1.5\r\n',
    '+a\n',
  ])('rejects the invalid input %j', (garbage) => {
    expect(() => text(garbage)).toThrow(ownError)
  })

  it('accepts input that is exactly at its limits', () => {
    const longestLine = `+${'x'.repeat(2 ** 16 - 2)}\r\n`
    for (const input of [longestLine, `$${2 ** 29}\r\n`, `*${2 ** 20}\r\n`, '*1\r\n'.repeat(16)]) {
      expect(() => text(input)).not.toThrow()
    }
  })

  it('delivers a reply as soon as its last byte arrives, if the bytes arrive one at a time', () => {
    for (const each of [90, 'OK', Uint8Array.of(1, 2, 3), [[], null]]) {
      const bytes = Buffer.concat([encode(each), encode(each)])
      expect(decode(bytes, [...bytes.keys()]).replies).toEqual([each, each])
    }
  })

  it('either decodes a damaged reply or rejects it with its own error', async () => {
    await fc.assert(
      fc.property(reply, fc.nat(), fc.nat(255), fc.array(fc.nat(300)), (valid, at, byte, cuts) => {
        const bytes = encode(valid)
        bytes[at % bytes.length] = byte
        try {
          decode(bytes, cuts)
        } catch (error) {
          expect(error).toEqual(ownError)
        }
      }),
      { numRuns: 2000 },
    )
  })

  it('decodes any encoded command back to its arguments', async () => {
    await fc.assert(
      fc.property(
        fc.array(
          fc.oneof(bulk, fc.string({ unit: fc.constantFrom('a', 'é', '語', '😀') }), fc.constant(new Uint8Array(5000))),
          {
            minLength: 1,
          },
        ),
        (command) => {
          const [parts] = decode(encodeCommand(command)).replies as [Uint8Array[]]
          const texts = (each: readonly (string | Uint8Array)[]) =>
            each.map((part) => Buffer.from(part as string).toString('latin1'))
          expect(texts(parts)).toEqual(texts(command))
        },
      ),
    )
  })
})
