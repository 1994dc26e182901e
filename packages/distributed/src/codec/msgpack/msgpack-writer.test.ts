import { expect, it } from 'vitest'
import { MsgpackWriter } from './msgpack-writer.js'

/** The lengths at which a string gets a longer header, or is written in another way. */
const LIMITS = [20, 31, 255, 4096, 65_535]

function encodingOf(text: string): Buffer {
  const bytes = Buffer.from(text)
  const { length } = bytes
  if (length < 32) return Buffer.from([0xa0 | length, ...bytes])
  const [type, size] = length < 2 ** 8 ? [0xd9, 1] : length < 2 ** 16 ? [0xda, 2] : [0xdb, 4]
  const header = Buffer.alloc(1 + size, type)
  header.writeUIntBE(length, 1, size)
  return Buffer.concat([header, bytes])
}

it.each(['x', 'é', '€', '😀'])('writes strings of %s with the shortest header, around every limit', (character) => {
  const counts = LIMITS.flatMap((limit) => [limit, Math.floor(limit / Buffer.byteLength(character))])
  for (const count of counts.flatMap((each) => [each - 1, each, each + 1])) {
    for (const text of [character.repeat(count), 'x'.repeat(count - 1) + character]) {
      const writer = new MsgpackWriter()
      expect([writer.string(text), writer.string(text)]).toEqual([true, true])
      expect(Buffer.concat([encodingOf(text), encodingOf(text)]).equals(writer.copy()), `${count} characters`).toBe(
        true,
      )
    }
  }
})

it.each([0, ...LIMITS])('writes nothing for a lone surrogate after %i characters', (count) => {
  const writer = new MsgpackWriter()
  expect([writer.string(`${'x'.repeat(count)}\ud800`), writer.copy().length]).toEqual([false, 0])
})
