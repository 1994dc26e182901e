/** SQL statements for the tokenizer tests, and seeded mutations of them. */
import { type Draw, pick, range } from './oracle-workload.js'

/**
 * Every overload of `f` is user-defined, but those that take an integer or a `float4` are compiled and immutable, so
 * they're cacheable. Changing a value's type can therefore change a query's cacheability. Likewise, `public.in` is
 * cacheable only with two arguments.
 */
export const SCHEMA = `
  create table t1 (n integer, s text, d date);
  create table t2 (n integer, s text, d date);
  create table "t 3" (n integer, s text, d date);
  insert into t1 values (1, 'a', '2020-01-01'), (2, 'b;', '2020-01-02'), (3, 'it''s', null);
  insert into t2 values (2, 'c', null);
  create function f(integer) returns integer language internal immutable strict as 'int4abs';
  create function f(float4) returns float4 language internal immutable strict as 'float4abs';
  create function public.in(integer, integer) returns integer language internal immutable strict as 'int4pl';
  create function public.in(integer, integer, integer) returns integer language sql return 0;
  ${['bigint', 'numeric', 'float8', 'text'].map((type) => `create function f(${type}) returns integer language sql return 0;`).join('\n')}`

const TEXTS = [
  "select n, 'a' from t1 where s <> 'b;' order by 1 limit 2",
  'select f(1), f(-1) from t1',
  'select f(-2147483648) from t1',
  'select f(n::float(24)) from t1',
  'select public.in(1, 2) from t1',
  "select s from t1 where n in (1, 2, 3) and s not in ('a', 'b', 'c')",
  'select f($3) from t2 where n in ($1, $2, $3)',
  'select $1::integer, f($1) from t2',
  'select s from t1 where n in ($1, $2) limit $3',
  'select n /* from t2 /* 1 */ */ from t1 -- , t2\n where n > 1',
  'select "n", e\'a\' as "1" from "t 3"; -- a',
  "select n from t1 where d > '2020-01-01'::date + interval '1' day;",
  "with a as (select 1.5 * n, '--' from t2) select * from a, (values (.5, '/*')) b",
  "select 'a', '; select 2 --' from t1",
  'select 1 as "; select 2 --", \'$$\' /* ; select 3 */ from t1',
]

/** Replacement values. A value is often replaced with another of the same class. */
const NUMBERS = '0 1 2 3 24 25 007 2147483647 2147483648 2147483649 9223372036854775808 1.5 2. 1e2'.split(' ')
const STRINGS = ["'a'", "'1'", "''", "'it''s'", "';'", "'2020-01-02'", "'*/'", "'\"'", "'\\'", "'\\''"]
const PARAMETERS = ['$1', '$2', '$3', '$4', '$01', '$4294967297']
const VALUE = /'[^']*'|\$\d+|(?<![\w.])\d+(?![\w.])/g

/** Fragments that begin, end, or join tokens. */
const PIECES = [
  ...`' '' " \\ \\' $ $$ $a$ ; -- /* */ /**/ - + * / . , ( ) e E' b x u& _ 0 1 0x é :: in`.split(' '),
  ...[' ', '\n', '\r', '\t', '\f', '\v', '\u00a0', "'\n'", '; select 2', '; select 2 --', ', t2', ' for update'],
]
/** Text that can follow a statement, or replace a space, without changing the statement's meaning. */
const FILLERS = [';', ' ;', ';\n', ';\f', ';\v', '/* a */', "/* ' */", '/* /* ; */ */', '-- a\n', "-- '\r"]

function replaceOne(draw: Draw, text: string, pattern: RegExp, replace: (found: string) => string): string {
  const matches = [...text.matchAll(pattern)]
  if (matches.length === 0) return text
  const { 0: found, index } = pick(draw, matches)
  return text.slice(0, index) + replace(found) + text.slice(index + found.length)
}

function valueLike(draw: Draw, value: string): string {
  return pick(draw, { "'": STRINGS, $: PARAMETERS }[value[0]!] ?? NUMBERS)
}

function mutateOnce(draw: Draw, text: string): string {
  const at = draw(text.length + 1)
  return pick(draw, [
    () => replaceOne(draw, text, VALUE, (value) => valueLike(draw, value)),
    () => replaceOne(draw, text, VALUE, (value) => valueLike(draw, value)),
    () => replaceOne(draw, text, VALUE, (value) => `${value}, ${valueLike(draw, value)}`),
    () => replaceOne(draw, text, / |$/g, () => pick(draw, FILLERS)),
    () => text + pick(draw, FILLERS),
    () => replaceOne(draw, text, /['"$;]|--|\/\*|\*\//g, (mark) => pick(draw, PIECES) + mark),
    () => text.slice(0, at) + pick(draw, PIECES) + text.slice(at),
    () => text.slice(0, at) + text.slice(at + 1 + draw(3)),
  ])()
}

/** Returns `TEXTS` and mutations of them, each once. */
export function drawTexts(draw: Draw, count: number): string[] {
  const mutations = range(count).map(() =>
    range(1 + draw(3)).reduce((text) => mutateOnce(draw, text), pick(draw, TEXTS)),
  )
  return [...new Set([...TEXTS, ...mutations])]
}
