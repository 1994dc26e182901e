import { describe, expect, it } from 'vitest'
import { firstWordOf, tokensOf } from './tokens.js'

describe('tokensOf', () => {
  it('splits SQL into literals, parameters, and the code between them', () => {
    expect(tokensOf("select 'it''s', $12 from t where n > -1.5e3")).toEqual({
      values: [
        { kind: 'string', text: "'it''s'" },
        { kind: 'parameter', text: '$12' },
        { kind: 'number', text: '1.5e3' },
      ],
      code: ['select ', ', ', ' from t where n > -', ''],
    })
  })

  it.each(['1', '1.', '.5', '1.5', '1e5', '1.E-5', "''", "'; -- /* \" $1'"])(
    'parses %s as a single literal',
    (text) => {
      expect(tokensOf(`select ${text}`)?.values.map((value) => value.text)).toEqual([text])
    },
  )

  it.each(['t1.c2', 'a$1', 'é1', '"1 \'a\' $1; -- \\"', '"a""1"'])(
    'finds no literal or parameter inside the identifier %s',
    (name) => {
      expect(tokensOf(`select ${name}`)).toEqual({ values: [], code: [`select ${name}`] })
    },
  )

  it.each([
    ["a/* 1 ' ; */b", 'a b'],
    ['a/* /* */ 1 */b', 'a b'],
    ['a/*/ 1 **/b', 'a b'],
    ["a-- 1 ' /*\nb", 'a \nb'],
    ['a-- 1\rb', 'a \rb'],
    ['a<--1', 'a< '],
    ['a*/**/b', 'a* b'],
    ['a; ;\n/* b */ -- c', 'a'],
  ])('drops the comments and the final semicolon of %j', (text, code) => {
    expect(tokensOf(text)).toEqual({ values: [], code: [code] })
  })

  it.each([
    ['two statements', 'select 1; select 2'],
    ['a statement after a comment', 'select 1; -- a\rselect 2'],
    ['a backslash in a string', "select 'a\\'; select 2 --'"],
    ['a backslash after a doubled quote', "select 'a''\\'"],
    ['dollar quotes', 'select $$a$$'],
    ['dollar quotes with a tag', 'select $a$1$a$'],
    ['Unicode escapes in a string', "select U&'a'"],
    ['Unicode escapes in a name', 'select u&"a"'],
    ['a string that goes on in the next line', "select 'a' -- b\n'c'"],
    ['a hexadecimal number', 'select 0x1F'],
    ['a number with an underscore', 'select 1_000'],
    ['a name directly after a parameter', 'select $1a'],
    ['a parameter that PostgreSQL 15 reads as $1', 'select $4294967297'],
    ['an open string', "select 'a"],
    ['an open name', 'select "a'],
    ['an open comment', 'select 1 /* /* */'],
    ['an open comment after the semicolon', 'select 1; /*'],
    ['a NUL', 'select 1 /* \0 */'],
    ['a vertical tab, which is no space for PostgreSQL 15', 'select 1;\v'],
  ])('returns undefined for SQL with %s', (_, text) => {
    expect(tokensOf(text)).toBeUndefined()
  })
})

describe('firstWordOf', () => {
  it.each([
    ['select 1', 'SELECT'],
    [' ;\n\f\v/* a /* b */ */ -- c\nUpdate"t" set', 'UPDATE'],
    ['(select 1)', '('],
    ["insert into t values ('\\'); select $$", 'INSERT'],
    ['update_all', undefined],
    ['/* select', undefined],
    ['', undefined],
  ])('reads %j as %s', (text, word) => {
    expect(firstWordOf(text)).toBe(word)
  })
})
