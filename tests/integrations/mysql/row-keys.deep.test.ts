/** A filter value and the bytes in the log get the same row key whenever the server treats them as equal. */
/// <reference lib="esnext.temporal" />
import { CacheConfigError, CacheKeyError } from '@mtaio/core'
import mysql from 'mysql2/promise'
import { expect, it } from 'vitest'
import { failureOf, onBothServers, probe } from './database.js'

type Value = string | number | bigint | boolean | Buffer | null

const bytes = (hex: string) => Buffer.from(hex, 'hex')
const literal = (value: Value) => (typeof value === 'bigint' ? String(value) : mysql.escape(value))

const DISTINCT: [type: string, values: Value[]][] = [
  ['tinyint', [-128, -1, 0, 127, null]],
  ['boolean', [true, false]],
  ['smallint unsigned', [0, 65_535]],
  ['mediumint', [-8_388_608, 8_388_607]],
  ['int(8) zerofill', [7, 4_294_967_295]],
  ['bigint', [-(2n ** 63n), 2n ** 53n, 2n ** 53n + 1n, '9223372036854775807']],
  ['bigint unsigned', [2n ** 64n - 1n, 2n ** 64n - 2n]],
  ['binary(16)', [bytes('00'.repeat(16)), bytes('ab'.padEnd(32, '0')), bytes('20'.repeat(16)), bytes('ff'.repeat(16))]],
  ['varbinary(300)', [bytes(''), bytes('00ff'), bytes('ff')]],
  ['char(10)', ['', 'a', 'null', null]],
  ['char(100)', ['a', 'b']],
  ['varchar(300) collate utf8mb4_bin', ['a', 'A', 'ä', '😀']],
  ['text', ['a', "it's"]],
  ["enum('2', '1', 'a,b', '')", ['1', '2', 'a,b', '', null]],
  ['date', ['1000-01-01', '2030-01-11', '2030-11-01', '9999-12-31']],
]
const UUIDS = [
  '123e4567-e89b-12d3-a456-426614174000',
  'F47AC10B-58CC-4372-A567-0E02B2C3D479',
  '018f4e2a-7b3c-7def-8abc-000000000000',
]
const ALIKE = ['strasse', 'STRASSE', 'strasse ', 'straße', 'strase', 'strássé', 'stras\u0001se', '', ' ', '\u00a0']

/** Types that can't be keys, but that the reader has to skip. */
const FILLERS = [
  ['decimal(30, 7)', '-1.5'],
  ['decimal(9, 9)', '0.5'],
  ['float', '1.5'],
  ['double', '1.5'],
  ['bit(1)', '1'],
  ['bit(17)', '5'],
  ['year', '2030'],
  ['time', "'10:00'"],
  ['time(3)', "'10:00'"],
  ['datetime', 'now()'],
  ['datetime(6)', 'now()'],
  ['timestamp(1) null', 'now()'],
  ["set('a', 'b')", "'a,b'"],
  ['tinyblob', "'x'"],
  ['mediumblob', "'x'"],
  ['json', "'[1]'"],
  ['point', 'point(1, 2)'],
]

onBothServers(({ kind, open }) => {
  /** Follows a column, with one cached entry for each value. Entries are named by their index in the list. */
  async function followColumn(type: string, values: readonly Value[]) {
    const database = await open(`create table items (value ${type})`, { items: ['value'] })
    const following = await database.follow()
    const readers = values.map((value, place) => [place, following.db.rows('items', { value })])
    return { ...database, ...following, gone: await probe(following, Object.fromEntries(readers)) }
  }

  const distinct: typeof DISTINCT = kind === 'mariadb' ? [...DISTINCT, ['uuid', UUIDS]] : DISTINCT
  it.each(distinct)('inserting a %s value invalidates only the entry tagged with that value', async (type, values) => {
    const { query, gone } = await followColumn(type, values)
    for (const [place, value] of values.entries()) {
      await query(`insert into items values (${literal(value)})`)
      expect(await gone(), literal(value)).toEqual([String(place)])
    }
  })

  const newest = kind === 'mysql' ? 'utf8mb4_0900_ai_ci' : 'utf8mb4_uca1400_ai_ci'
  const collations = [
    newest,
    'utf8mb4_general_ci',
    'utf8mb4_unicode_ci',
    'utf8mb4_bin',
    'latin1_swedish_ci',
    'latin1_bin',
  ]
  it.each<[string, string[]]>([
    ...collations.map((collation): [string, string[]] => [`varchar(20) collate ${collation}`, ALIKE]),
    ['char(20)', ALIKE],
    [
      "enum('new', 'it''s', 'a\\\\b', 'a\\\\\\\\b', 'é', '?')",
      ['new', 'NEW', 'new ', "it's", 'a\\b', 'a\\\\b', 'é', '?'],
    ],
  ])('inserting a %s value invalidates every entry whose value the server considers equal', async (type, values) => {
    const { query, gone } = await followColumn(type, values)
    const comparisons = values.map((value, place) => `value = ${literal(value)} as '${place}'`)
    for (const value of values) {
      await query('delete from items')
      await gone()
      await query(`insert into items values (${literal(value)})`)
      const [isEqual = {}] = await query(`select ${comparisons} from items`)
      const finders = Object.keys(isEqual).filter((place) => isEqual[place])
      expect(await gone(), literal(value)).toEqual(expect.arrayContaining(finders))
    }
  })

  it('decodes a key column that comes after columns of every non-key type', async () => {
    const columns = FILLERS.map(([type], place) => `filler${place} ${type}`)
    const database = await open(`create table items (${columns}, id int)`, { items: ['id'] })
    const following = await database.follow()
    const gone = await probe(
      following,
      Object.fromEntries([1, 2, 3].map((id) => [id, following.db.rows('items', { id })])),
    )
    await database.query(
      `insert into items values (${FILLERS.map(([, value]) => value)}, 1), (${FILLERS.map(() => 'null')}, 2)`,
    )
    expect(await gone()).toEqual(['1', '2'])
  })

  it.each([
    'double',
    'decimal(5, 2)',
    'datetime',
    'bit(8)',
    "set('a')",
    'text collate utf8mb4_danish_ci',
    'text charset utf16',
  ])('rejects a key column of type %s at startup', async (type) => {
    const database = await open(`create table items (odd ${type})`, { items: ['odd'] })
    const error = await failureOf(database.follow())
    expect(error).toBeInstanceOf(CacheConfigError)
    expect(error.message).toMatch(/\bodd\b/)
  })

  it.each<[string, Value]>([
    ['int', '7th'],
    ['bigint', 2 ** 53 + 2],
    ['text', 7],
    ['date', '2030-1-1'],
    ['binary(2)', 'ab'],
  ])('rows() throws CacheKeyError when a %s column is filtered by %j', async (type, value) => {
    const { db } = await followColumn(type, [null])
    expect(() => db.rows('items', { value })).toThrow(CacheKeyError)
  })

  it('a Temporal.PlainDate in any calendar has the tags of its ISO date', async () => {
    const { db } = await followColumn('date', [null])
    const day = Temporal.PlainDate.from('2030-01-02')
    const tags = db.rows('items', { value: [day, day.withCalendar('hebrew')] })
    expect(tags).toEqual(db.rows('items', { value: '2030-01-02' }))
  })

  it("a tag created before an ENUM's labels were reordered still invalidates its entry", async () => {
    const { cache, db, query } = await followColumn("enum('new', 'paid')", [null])
    const tags = db.rows('items', { value: 'paid' })
    await query("alter table items modify value enum('paid', 'new')")
    await db.sync()
    await cache.getOrSet('paid', () => 0, { tags })
    await query("insert into items values ('paid')")
    await db.sync()
    expect(await cache.get('paid')).toBeUndefined()
  })
})
