/** `rows()` and the triggers produce the same row key for values that PostgreSQL treats as equal, or `rows()` throws. */
/// <reference lib="esnext.temporal" />
import { CacheConfigError, CacheKeyError } from '@mtaio/core'
import { type ColumnValue, postgresSetup } from '@mtaio/core/postgres'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { HAS_POSTGRES, probe, usePostgres } from './database.js'

const postgres = usePostgres()

const UUID = 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'
const TYPES = "create extension citext; create type mood as enum ('GLAD', 'sad'); create domain code as bigint;"

/** A column's type, the value written, equal values that a reader might pass, and a value that differs. */
const CASES: [type: string, written: unknown, equal: ColumnValue[], other: ColumnValue][] = [
  ['smallint', 0, [0, -0, '-0', '000'], 1],
  ['integer', 7, [7, '7', 7n, '007', ' +7 '], 70],
  ['bigint', '-9007199254740993', [-9007199254740993n, '-9007199254740993'], '-9007199254740992'],
  ['code', 5, [5], 6],
  ['numeric(10, 3)', 10.5, [10.5, '10.50', '010.5'], 1.05],
  ['numeric(10, 2)', 100, [100, '100.', '100.0'], 1],
  ['text', 'O\'Brien "x" \\ {a,b} *=:\n😀', ['O\'Brien "x" \\ {a,b} *=:\n😀'], "O'Brien"],
  ['text', '', [''], null],
  ['text', null, [null], 'null'],
  ['text', '\ud800', ['\ud800', '\ufffd'], '?'],
  ['text', 'é'.repeat(100), ['é'.repeat(100)], 'é'.repeat(101)],
  ['text', 'x'.repeat(100_000), ['x'.repeat(100_000)], 'x'],
  ['varchar(20)', '42', ['42', 42], '042'],
  ['char(5)', 'ab', ['ab', 'ab   '], ' ab'],
  ['citext', 'Ada.King@Example.com', ['ada.king@example.com', 'ADA.KING@EXAMPLE.COM'], 'bob@example.com'],
  ['uuid', UUID, [UUID, UUID.toUpperCase(), `{${UUID.replaceAll('-', '')}}`], UUID.replace('a0', 'b0')],
  ['boolean', true, [true, 'true'], false],
  ['mood', 'GLAD', ['GLAD'], 'sad'],
  ['date', '2030-01-02', ['2030-01-02'], '2030-02-01'],
  ['bytea', Buffer.from([0, 255]), [Buffer.from([0, 255])], new Uint8Array([255])],
]

describe.runIf(HAS_POSTGRES)('PostgreSQL row keys', () => {
  it("are the same for equal values of each type, whatever the writer's settings", async () => {
    const schema = TYPES + CASES.map(([type], index) => `create table t${index} (key ${type});`).join('')
    const database = await postgres.open(schema, Object.fromEntries(CASES.map((_, index) => [`t${index}`, ['key']])))
    const following = await database.follow()
    await database.query("set datestyle = 'German'; set bytea_output = 'escape'")
    for (const [index, [type, written, equal, other]] of CASES.entries()) {
      const table = `t${index}`
      const readers = [...equal, other].map((key, place) => [`reader ${place}`, following.db.rows(table, { key })])
      const gone = await probe(following, Object.fromEntries(readers))
      await database.query(`insert into ${table} values ($1)`, [written])
      expect(await gone(), type).toEqual(equal.map((_, place) => `reader ${place}`))
      const matches = `select count(*)::integer from ${table} where key is not distinct from $1`
      for (const key of equal) expect(await database.value(matches, [key]), type).toBe(1)
    }
  })

  it('match between rows() and the triggers for random strings and decimals', async () => {
    const schema = 'create extension citext; create table things (a text, b citext, c char(300), d numeric)'
    const database = await postgres.open(schema, { things: ['a', 'b', 'c', 'd'] })
    const { db } = await database.follow()
    const texts = fc.string({ unit: 'binary', maxLength: 80, size: 'max' }).filter((text) => !text.includes('\0'))
    const decimals = fc.stringMatching(/^[+-]?[0-9]{1,30}(\.[0-9]{0,30})?$/)
    await fc.assert(
      fc.property(texts, decimals, async (text, decimal) => {
        await database.query('delete from mtaio.changes')
        await database.query('insert into things values ($1, $2, $3, $4)', [text, text, text, decimal])
        const recorded: string[] = await database.value('select keys from mtaio.changes')
        const tags = db.rows('things', { a: text, b: text, c: text, d: decimal })
        expect(tags).toEqual([...recorded, '*'].map((key) => `pg:things:${key}`))
      }),
    )
  })

  it('are the same for a Temporal.PlainDate in any calendar as for its ISO date', async () => {
    const { db } = await (await postgres.open('create table days (day date)', { days: ['day'] })).follow()
    const day = Temporal.PlainDate.from('2030-01-02')
    expect(db.rows('days', { day: [day, day.withCalendar('hebrew')] })).toEqual(db.rows('days', { day: '2030-01-02' }))
    expect(() => db.rows('days', { day: day.toZonedDateTime('UTC') as never })).toThrow(CacheKeyError)
  })

  it('are created for each value in a list, and fall back to the table tag above 500 values', async () => {
    const { rows, table } = (await (await postgres.open()).follow()).db
    const ids = (length: number) => Array.from({ length }, (_, id) => id)
    expect(rows('users', { id: [1, '1', 2] })).toEqual(['pg:users:id=1', 'pg:users:id=2', 'pg:users:*'])
    expect(rows('users', { id: ids(500) })).toHaveLength(501)
    expect(rows('users', { id: ids(501) })).toEqual(table('users'))
  })

  it("fall back to the table tag for a value that isn't one of the enum's labels", async () => {
    const schema = `${TYPES} create domain temper as mood; create table people (mood mood, temper temper)`
    const database = await postgres.open(schema, { people: ['mood', 'temper'] })
    const { rows, table, sync } = (await database.follow()).db
    for (const column of ['mood', 'temper']) {
      expect(rows('people', { [column]: ['sad', null] })).toContain(`pg:people:${column}=sad`)
      expect(rows('people', { [column]: ['sad', 'SAD'] })).toEqual(table('people'))
    }
    await database.query("alter type mood add value 'SAD'")
    await sync()
    expect(rows('people', { mood: 'SAD' })).toContain('pg:people:mood=SAD')
  })

  it("can't be created for an unfollowed table or column, or from an invalid or ambiguous value", async () => {
    const { rows, table } = (await (await postgres.open()).follow()).db
    expect(() => table('comments')).toThrow(CacheConfigError)
    expect(() => rows('constructor', { id: 1 })).toThrow("the table 'constructor' is not followed")
    expect(() => rows('users', { name: 'Ada' })).toThrow("the column 'name' of users is not followed")
    expect(() => rows('users', {})).toThrow(CacheKeyError)
    for (const id of [
      undefined,
      Number.NaN,
      2 ** 53,
      '',
      '0x10',
      '1e3',
      'seven',
      true,
      new Date(),
      { in: [1] },
      [[1]],
    ]) {
      expect(() => rows('users', { id } as never), String(id)).toThrow(CacheKeyError)
    }
  })

  it("aren't supported for timestamp, real, and jsonb columns", async () => {
    const database = await postgres.open('create table things (at timestamp, size real, data jsonb)', { things: [] })
    for (const column of ['at', 'size', 'data']) {
      const tables = { things: [column] }
      await expect(database.query(postgresSetup(tables))).rejects.toThrow('leave the column out')
      await expect(database.follow({ tables })).rejects.toThrow('leave the column out')
    }
  })
})
