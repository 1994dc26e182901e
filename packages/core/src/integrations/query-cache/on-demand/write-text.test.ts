import { expect, it } from 'vitest'
import { rowChangeOf } from './write-text.js'

it.each([
  ['update users set id=2', true],
  ['UPDATE users SET"ID" = 2', true],
  ['update users set name = (select name from old where n = 1), id = 2', true],
  ['update users set (id, name) = (2, $1)', true],
  ['update users set -- renumber\n id /* key */ = 2', true],
  ['begin; update users set id = 2; commit', true],
  ['begin; update users set /* renumber */ id = 2; commit', true],
  ['insert into users values (1) on conflict (name) do update set id = excluded.id', true],
  ['merge into users using old on true when matched then update set id = 2', true],
  ['update users set name = $1 where (id = $2 and 1 = 1) returning name, id', false],
  ["update users set name = 'a, id = 2', parent = id", false],
  ['insert into users (name, id) values ($1, $2) on conflict (id) do update set name = $1', false],
])('%s assigns the id column: %s', (text, expected) => {
  expect(rowChangeOf(text)?.assigns.includes('id')).toBe(expected)
})
