import { expect, it } from 'vitest'
import { firstKeyOf, keyRangeOf } from './command-keys.js'

it.each([
  ['SET a value PX 1', ['a']],
  ['MGET a b', ['a', 'b']],
  ['EVALSHA digest 2 a b argument', ['a', 'b']],
  ['EVAL script 0 argument', []],
  ['PUBLISH channel message', []],
])('the keys of %s are %j', (line, keys) => {
  const command = line.split(' ')
  expect(command.slice(...keyRangeOf(command))).toEqual(keys)
  expect(firstKeyOf(command)).toBe(keys[0])
})
