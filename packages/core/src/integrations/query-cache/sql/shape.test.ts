import { describe, expect, it } from 'vitest'
import { namesPresent, Shapes, statementOf } from './shape.js'

const of = (text: string) => statementOf(text)!

describe('statementOf', () => {
  it.each([
    ['n = 1', 'n = 2147483647'],
    ['n = 2147483649', 'n = 4000000000000'],
    ['n = 1.5', 'n = 2e9'],
    ["s = 'a'", "s = 'it''s; $1'"],
    ['n in (1, 2)', 'n in (3, 4, 5, 6)'],
    ["s not IN('a','b')", "s not IN('c','d','e')"],
    ['n in ($1, $2) limit $3', 'n in ($1, $2, $3, $4) limit $5'],
  ])('gives %j and %j the same query shape but different digests', (one, other) => {
    expect(of(one).shape).toBe(of(other).shape)
    expect(of(one).digest).not.toBe(of(other).digest)
  })

  it.each([
    ['f(1)', "f('1')"],
    ['f(1)', 'f(1.0)'],
    ['f(1)', 'f($1)'],
    ['f(1)', 'f(2147483649)'],
    ['f(-2147483648)', 'f(-2147483649)'],
    ['f(-9223372036854775808)', 'f(-9223372036854775809)'],
    ['f(n::float(24))', 'f(n::float(25))'],
    ['f(n::FLOAT /**/ ( 24))', 'f(n::FLOAT /**/ ( 25))'],
    ['f($1, $1)', 'f($1, $2)'],
    ['from t1', 'from t2'],
    ['from "1"', 'from "2"'],
    ['n in (1)', 'n in (1, 2)'],
    ['n in (1, 2)', 'n in (1, 2, 3.5)'],
    ['n in (1, 2)', 'n in (1, 2, 3 + 4)'],
    ['n in ($1, $2) and f($3)', 'n in ($1, $2, $3) and f($3)'],
    ['min(1, 2)', 'min(1, 2, 3)'],
    ['s. in(1, 2)', 's. in(1, 2, 3)'],
  ])('gives %j and %j different query shapes', (one, other) => {
    expect(of(one).shape).not.toBe(of(other).shape)
  })

  it('gives statements the same digest if only their comments or trailing semicolon differ', () => {
    expect(of('select 1 /* trace a */').digest).toBe(of('select 1 /* trace b */;').digest)
    expect(of("select '/* a */'").digest).not.toBe(of("select '/* b */'").digest)
  })

  it('builds a sample query with shortened IN lists, renumbered parameters, and no semicolons', () => {
    const { sample } = of("select 'a;b' where n in ($2, $3, $4) and m = $5 and $1 = $5; -- c")
    expect(sample).toBe("select 'a,b' where n in ($1, $2) and m = $3 and $4 = $3")
  })

  it("detects relative times such as 'today' in string literals, but not in identifiers or comments", () => {
    expect(of("t in ('2020-01-01', '2020-01-02', 'today')").namesPresent).toBe(true)
    expect(of('select "now", today /* now */').namesPresent).toBe(false)
  })
})

describe('a UUID in a SQL statement', () => {
  const [A, B, C] = ['a', 'b', 'c'].map((digit) => `${digit}0000000_0000_4000_8000_000000000000`) as string[]
  const pair = (template: string) => [A, B].map((uuid) => of(template.replaceAll('U', uuid!)))

  it.each([
    'select "t"."id" from "t" left join "tags" "U" on "U"."id" = 1 where "U"."name" = $1',
    'select "U"."id" FROM "shop"."t" AS "U"',
    `select 1 from "t" "U" join "t" "${C}" on "U"."id" = "${C}"."id"`,
  ])("doesn't affect the digest when it's a table alias: %s", (template) => {
    const [one, other] = pair(template)
    expect([one!.shape, one!.digest, one!.sample]).toEqual([other!.shape, other!.digest, other!.sample])
  })

  it.each([
    'select "U" from "t" "U"',
    'select cast("U".* as text) from "t" "U"',
    'select 1 is distinct  from "n" "U" from "t"',
    'select "n" "U" from "t"',
    'select * from "U"."t"',
    'select "t"."U"."n" from "t" "U"',
    'select U.id from "t" "U"',
    'select "x""U"."id" from "t" "U"',
    'select "mtaio alias 0"."id" from "t" "U"',
    `select 'U' from "t" "${C}"`,
  ])('affects the digest when it might not be just a table alias: %s', (template) => {
    const [one, other] = pair(template)
    expect(one!.digest).not.toBe(other!.digest)
  })

  it('gives different digests for references to different table aliases', () => {
    const from = `from "t" "${A}" join "t" "${B}" on "${A}"."id" < "${B}"."id" where`
    expect(of(`${from} "${A}"."id" = 1`).digest).not.toBe(of(`${from} "${B}"."id" = 1`).digest)
  })
})

describe('namesPresent, which detects dates relative to the current time,', () => {
  it.each(['now', ' NOW ', 'tomorrow 10:00', '[yesterday,)', '{n\\ow}', '("to"day)'])('is true for %j', (value) => {
    expect(namesPresent(value)).toBe(true)
  })

  it.each(['snow', 'nowhere', '2020-01-01', 'epoch', 'buy-now', 'today-only'])('is false for %j', (value) => {
    expect(namesPresent(value)).toBe(false)
  })
})

describe('the parsed statement cache (Shapes)', () => {
  it('reuses a parsed statement, and always returns undefined for unsupported SQL', () => {
    const shapes = new Shapes()
    const first = shapes.of('select 1')
    expect(first).toEqual(of('select 1'))
    expect(shapes.of('select 1')).toBe(first)
    expect([shapes.of('select $$'), shapes.of('select $$')]).toEqual([undefined, undefined])
  })

  it('marks a statement as repeated when its shape was seen before with any values', () => {
    const shapes = new Shapes()
    const texts = ['select 1', 'select 2', 'select 1', 'select 1 as n', 'select 1 as n']
    expect(texts.map((text) => shapes.of(text)!.isRepeated)).toEqual([false, true, true, false, true])
  })
})
