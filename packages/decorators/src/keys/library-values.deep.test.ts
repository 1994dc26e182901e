/** Tests arguments that are values from real libraries. */
import { TTLCache } from '@mtaio/core'
import { CacheKeyError } from '@mtaio/exceptions'
import Big from 'big.js'
import { Binary, Decimal128, Long, ObjectId, Timestamp, UUID } from 'bson'
import dayjs from 'dayjs'
import { Decimal } from 'decimal.js'
import { DateTime, Duration, Interval } from 'luxon'
import moment from 'moment'
import { col, fn, literal, Op, where } from 'sequelize'
import { Temporal } from 'temporal-polyfill'
import { And, Any, ArrayContains, Between, Equal, ILike, In, IsNull, LessThan, Like, Not, Or, Raw } from 'typeorm'
import { describe, expect, it } from 'vitest'
import { withCache } from '../index.js'

const HEX = '6b2d00000000000000000001'
const TIME = 1_700_000_000_000
const berlin = () => DateTime.fromMillis(TIME, { zone: 'Europe/Berlin' })

/** Creates a fresh list of distinct values on each call. */
const distinct = (): unknown[] => [
  ...[HEX, new ObjectId(HEX), new ObjectId(HEX.replace(/1$/, '2')), { _bsontype: 'ObjectId', id: HEX }],
  ...[new UUID(HEX.padEnd(32, '0')), new Binary(Buffer.from(HEX, 'hex')), new Binary(Buffer.from(HEX, 'hex'), 128)],
  ...[Long.fromInt(1), Long.fromInt(1, true), Long.fromBits(1, 1), new Timestamp(1n)],
  ...[Decimal128.fromString('1'), Decimal128.fromString('1.0')],
  ...[1, '1', ...['1', '0', '-0', 'NaN', '1.00000000000000000000000000001', '1e400'].map((text) => new Decimal(text))],
  ...[new (Decimal.clone({ precision: 5 }))(1), new Big(1), new Big(10), new Big(-1), new Big('1.1')],
  ...[new Date(TIME), berlin(), berlin().plus(1), berlin().toUTC(), berlin().setZone('Europe/Paris')],
  ...[berlin().setLocale('de'), berlin().reconfigure({ outputCalendar: 'hebrew' }), DateTime.invalid('unknown')],
  ...[Duration.fromObject({ days: 1 }), Duration.fromObject({ hours: 24 })],
  ...[Duration.fromObject({ days: 1 }, { conversionAccuracy: 'longterm' })],
  ...[Interval.after(berlin(), 1), Interval.after(berlin(), 2)],
  ...[dayjs(TIME), dayjs(TIME + 1), moment(TIME), moment.utc(TIME), moment(TIME).utcOffset(90), moment(TIME + 1)],
  ...[Temporal.PlainDate.from('2024-01-01'), Temporal.PlainDateTime.from('2024-01-01')],
  ...['Europe/Berlin', 'Europe/Paris'].map((zone) =>
    Temporal.Instant.fromEpochMilliseconds(TIME).toZonedDateTimeISO(zone),
  ),
  ...[{}, { gt: 10 }, { [Op.gt]: 10 }, { [Op.gt]: 11 }, { [Op.gte]: 10 }, { [Op.gt]: 10, [Op.lt]: 20 }],
  ...[{ [Op.or]: [{ a: 1 }, { b: { [Op.in]: [1] } }] }, { [Op.and]: [{ a: 1 }, { b: { [Op.in]: [1] } }] }],
  ...[literal('a'), col('a'), fn('lower', col('a')), where(col('a'), Op.gt, 1), where(col('a'), Op.lt, 1)],
  ...[In([1]), In([2]), In([1, 2]), In(['1']), Any([1]), ArrayContains([1]), Not(In([1])), Not(1), Equal(1), IsNull()],
  ...[Like('a'), ILike('a'), Raw('a'), Between(1, 2), LessThan(new Decimal(1)), In([new ObjectId(HEX)])],
  ...[And(Like('a'), IsNull()), Or(Like('a'), IsNull())],
]

const echo = () => withCache(new TTLCache(), { namespace: 'n' })(async (_arg: unknown) => ({}))

describe.each<[string, (value: unknown) => unknown]>([
  ['as arguments', (value) => value],
  ['within a query', (value) => ({ where: { field: value } })],
])('values from ORM, date, and decimal libraries %s', (_name, place) => {
  it("share a cached result only when they're equal", async () => {
    const find = echo()
    const results: object[] = []
    for (const value of distinct()) results.push(await find(place(value)))
    expect(new Set(results).size).toBe(results.length)
    for (const [index, value] of distinct().entries()) expect(await find(place(value))).toBe(results[index])
  })
})

it('derives readable keys for ObjectId, Decimal, and Sequelize operator arguments', () => {
  const { keyOf } = echo()
  expect(keyOf(new ObjectId(HEX))).toBe(`n:${HEX}`)
  expect(keyOf(new Decimal('1.50'))).toBe('n:1.5')
  expect(keyOf({ age: { [Op.gt]: 10 } })).toBe('n:({}{"age"={Symbol("gt")="10"}})')
})

it('keeps the keys of DateTime and ObjectId arguments stable when they memoize fields', () => {
  const { keyOf } = echo()
  const [time, id] = [berlin(), new ObjectId(HEX)]
  const before = keyOf([time, id])
  expect([time.weekNumber, time.toFormat('MMMM cccc'), id.toHexString()]).toEqual([46, 'November Tuesday', HEX])
  expect(keyOf([time, id])).toBe(before)
})

class TenantId extends ObjectId {
  readonly #tenant = 'acme'
  get tenant() {
    return this.#tenant
  }
}

it.each<[string, unknown]>([
  ['Raw with a function', Raw((column) => `${column} > 1`)],
  ['a subclass with private state', new TenantId()],
  ['an operator that is a symbol of one process', { [Symbol('gt')]: 1 }],
])("rejects an argument that can't form a key: %s", async (_name, value) => {
  await expect(echo()({ where: value })).rejects.toThrow(CacheKeyError)
})
