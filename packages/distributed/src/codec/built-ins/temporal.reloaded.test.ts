/// <reference lib="esnext.temporal" />
import vm from 'node:vm'
import { CacheConfigError, CacheSerializationError } from '@mtaio/exceptions'
import * as fc from 'fast-check'
import { Temporal as Polyfill } from 'temporal-polyfill/implementation'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import type { Classes } from '../classes.js'
import { ValueCodec } from '../value-codec.js'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

function travel<T>(value: T, classes: Classes = {}): T {
  const codec = new ValueCodec({ classes })
  return codec.decode('k', codec.encode('k', value)) as T
}

/** Returns the class and content of a value. Deep equality sees no difference between two Temporal values. */
function contentOf(value: any): unknown[] {
  const text = value.toString({ calendarName: 'always' })
  return [value.constructor, text, value.seconds, value.milliseconds, value.microseconds, value.nanoseconds]
}

function oneOfEach(temporal: typeof Temporal = Temporal): object[] {
  const zoned = temporal.ZonedDateTime.from('2026-10-25T02:30:00.000000001+01:00[Europe/Berlin]')
  const date = zoned.toPlainDate()
  const duration = temporal.Duration.from({ months: -1, minutes: -90, milliseconds: -2000 })
  const plain = [date, date.toPlainYearMonth(), date.toPlainMonthDay(), zoned.toPlainTime(), zoned.toPlainDateTime()]
  return [zoned, zoned.toInstant(), duration, ...plain]
}

it.each(BACKENDS)('all eight types are loaded once on %s, and another client gets equal values', async (backend) => {
  const connect = await startBackend(backend)
  const load = vi.fn(() => ({ row: oneOfEach() }))
  await connect().getOrSet('row', load)
  const { row } = await connect().getOrSet('row', load)
  expect(row.map(contentOf)).toEqual(oneOfEach().map(contentOf))
  expect(load).toHaveBeenCalledOnce()
})

it('restores any time, in any zone and calendar', async () => {
  const times = fc.oneof(fc.bigInt(-(10n ** 21n), 10n ** 21n), fc.bigInt(-(2n ** 62n), 2n ** 62n))
  const zones = fc.constantFrom('UTC', '+05:45', 'Africa/Monrovia', 'Asia/Calcutta', 'Europe/Berlin')
  const calendars = fc.constantFrom('iso8601', 'hebrew', 'japanese', 'persian')
  await fc.assert(
    fc.property(times, zones, calendars, (time, zone, calendar) => {
      const zoned = new Temporal.ZonedDateTime(time, zone, calendar)
      const date = zoned.toPlainDate()
      const values = [zoned, zoned.toInstant(), zoned.toPlainDateTime(), zoned.toPlainTime(), date]
      const all = [...values, date.toPlainYearMonth(), date.toPlainMonthDay()]
      expect(travel(all).map(contentOf)).toEqual(all.map(contentOf))
    }),
  )
})

it('keeps the reference day of a month, and the reference year of a day', () => {
  const values = [
    new Temporal.PlainYearMonth(2030, 1, 'iso8601', 15),
    new Temporal.PlainMonthDay(1, 2, 'iso8601', 2030),
  ]
  expect(travel(values).map(contentOf)).toEqual(values.map(contentOf))
})

it('stores a value from another realm, or one that was created under fake timers', () => {
  expect(String(travel(vm.runInNewContext('new Temporal.PlainDate(2030, 1, 2)')))).toBe('2030-01-02')
  vi.useFakeTimers()
  const now = Temporal.Now.instant()
  expect(travel(now).equals(now)).toBe(true)
})

it('prefers a registered codec', () => {
  const decode = vi.fn((text: string) => Temporal.Instant.from(text))
  travel(oneOfEach(), { Instant: { class: Temporal.Instant, encode: String, decode } })
  expect(decode.mock.calls).toEqual([['2026-10-25T01:30:00.000000001Z']])
})

it('refuses a subclass, which would come back as its base class', () => {
  class Birthday extends Temporal.PlainDate {}
  expect(() => travel(new Birthday(2030, 1, 2))).toThrow(/an instance of Birthday.*encode, decode/)
})

it('a runtime without Temporal stores other values, and rejects a Temporal one with a typed error', () => {
  const codec = new ValueCodec()
  const encoded = codec.encode('k', oneOfEach())
  vi.stubGlobal('Temporal', undefined)
  expect(travel([new URL('https://example.com/')])[0].host).toBe('example.com')
  expect(() => codec.decode('k', encoded)).toThrow(CacheSerializationError)
})

describe("a polyfill's values", () => {
  const values = oneOfEach(Polyfill as typeof Temporal)

  it('are refused, with advice that works', () => {
    const date = Polyfill.PlainDate.from('2030-01-02')
    expect(() => travel(date)).toThrow('classes: { PlainDate: Temporal.PlainDate }')
    expect(travel(date, { PlainDate: Polyfill.PlainDate }).equals(date)).toBe(true)
  })

  it('are stored whole if their classes are registered without a codec', () => {
    const classes = Object.fromEntries(values.map(({ constructor: type }, index) => [`type${index}`, type]))
    expect(travel(values, classes).map(contentOf)).toEqual(values.map(contentOf))
  })

  it('are stored whole if the polyfill is the global Temporal', () => {
    vi.stubGlobal('Temporal', Polyfill)
    expect(travel(values).map(contentOf)).toEqual(values.map(contentOf))
  })

  it.each<[string, Classes[string]]>([
    ['a subclass without a codec', class extends Polyfill.PlainDate {}],
    ['only encode', { class: Polyfill.PlainDate, encode: (date) => ({ text: String(date) }) }],
    ['only decode', { class: Polyfill.PlainDate, decode: (fields) => Polyfill.PlainDate.from(fields) }],
  ])("can't be registered with %s", (_, PlainDate) => {
    expect(() => new ValueCodec({ classes: { PlainDate } })).toThrow(CacheConfigError)
  })
})
