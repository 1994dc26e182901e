import { expect, it } from 'vitest'
import { CONNECTION_OPTIONS, connectionOf } from '../connection.js'
import { shellWord } from '../shell.js'
import { parseOptions } from '../terminal.js'
import { adviceToRun } from './advice.js'

const adviceFor = (...args: string[]): string =>
  adviceToRun('migrate', connectionOf(parseOptions(args, CONNECTION_OPTIONS), {}))

it.each([
  ['redis://:secret@a:1/2', 'redis://a:1/2'],
  ['rediss://app:s:e,c@ret@a:1?family=6&db=2', 'rediss://app@a:1?family=6&db=2'],
  ['redis://:secret@a:1,b:2', 'redis://a:1,redis://b:2'],
  ['a:1, redis://app:secret@[::1]:2', 'a:1,redis://app@[::1]:2'],
  ['redis+sentinel://a:1,b:2/main?sentinelPassword=sec?ret&db=1', 'redis+sentinel://a:1,b:2/main?db=1'],
])('a suggested command repeats %s without its passwords', (given, shown) => {
  expect(adviceFor('--url', given)).toBe(
    `with the password in MTAIO_PASSWORD or added to the address, run mtaio migrate --url ${shellWord(shown)} --namespace mtaio`,
  )
})

it.each([
  '--url a:1,b:2 --namespace mtaio',
  '--url redis://app@a:1/2 --namespace shop --timeout 30s',
  '--file data/cache --namespace shop',
])('a suggested command repeats %s', (options) => {
  expect(adviceFor(...options.split(' '))).toBe(`run mtaio migrate ${options}`)
})
