import { expect, it } from 'vitest'
import { fieldsOf, stringsOf } from './reply.js'

const bytes = Buffer.from('text')

it('stringsOf accepts only the expected number of byte strings and nulls', () => {
  expect(stringsOf([bytes, null], 2)).toEqual([bytes, null])
  for (const reply of ['OK', null, [bytes], [bytes, 1]]) expect(() => stringsOf(reply, 2)).toThrow('unexpected reply')
})

it("fieldsOf ignores a name without a value, and a reply that isn't an array", () => {
  expect(Object.fromEntries(fieldsOf(['a', bytes, bytes, 1, 'unpaired']))).toEqual({ a: 'text', text: '1' })
  expect(fieldsOf('OK').size).toBe(0)
})
