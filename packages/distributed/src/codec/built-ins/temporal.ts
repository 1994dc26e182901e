/**
 * Stores a Temporal value as the arguments of its constructor. Its text isn't enough: a duration's shows 2,000
 * milliseconds as 2 seconds, and parsing a zoned date fails if the reader's time zone rules differ from the writer's.
 */
import { typeTagOf } from '@mtaio/core/engine'

type Fields = Readonly<Record<string, unknown>> & { toString(options: { calendarName: 'always' }): string }
type TemporalClass = new (...args: unknown[]) => object

const TIME_FIELDS = ['hour', 'minute', 'second', 'millisecond', 'microsecond', 'nanosecond']
const DURATION_FIELDS = ['year', 'month', 'week', 'day', ...TIME_FIELDS].map((unit) => `${unit}s`)

const ARGUMENTS: Readonly<Record<string, (value: Fields) => unknown[]>> = {
  Instant: (value) => [value.epochNanoseconds],
  ZonedDateTime: (value) => [value.epochNanoseconds, value.timeZoneId, value.calendarId],
  Duration: (value) => DURATION_FIELDS.map((name) => value[name]),
  PlainTime: timeOf,
  PlainDate: (value) => [...isoDateOf(value), value.calendarId],
  PlainDateTime: (value) => [...isoDateOf(value), ...timeOf(value), value.calendarId],
  PlainYearMonth(value) {
    const [year, month, day] = isoDateOf(value)
    return [year, month, value.calendarId, day]
  },
  PlainMonthDay(value) {
    const [year, month, day] = isoDateOf(value)
    return [month, day, value.calendarId, year]
  },
}

/** Whether this is a Temporal value or prototype, even of a polyfill or subclass. */
export function isTemporal(value: object): boolean {
  return typeTagOf(value).startsWith('Temporal.')
}

/** Returns a name such as `Instant` for the prototype of a built-in or polyfilled Temporal class, but not a subclass. */
export function temporalNameOf(prototype: object): string | undefined {
  if (!Object.hasOwn(prototype, Symbol.toStringTag) || !isTemporal(prototype)) return undefined
  const name = typeTagOf(prototype).slice('Temporal.'.length)
  return Object.hasOwn(ARGUMENTS, name) ? name : undefined
}

/** @param name - The result of `temporalNameOf`. */
export function temporalArgumentsOf(name: string, value: object): unknown[] {
  return ARGUMENTS[name]!(value as Fields)
}

/** Returns a class of the global `Temporal`, which some builds of Node.js lack. */
export function globalTemporalClass(name: string): TemporalClass | undefined {
  const { Temporal } = globalThis as { Temporal?: unknown }
  return Object.hasOwn(ARGUMENTS, name) ? (Temporal as Record<string, TemporalClass> | undefined)?.[name] : undefined
}

function timeOf(value: Fields): unknown[] {
  return TIME_FIELDS.map((name) => value[name])
}

/** Constructors take the ISO year, month, and day, whereas getters return those of the value's calendar. */
function isoDateOf(value: Fields): number[] {
  const [, year, month, day] = /^([+-]?\d+)-(\d+)-(\d+)/.exec(value.toString({ calendarName: 'always' }))!
  return [Number(year), Number(month), Number(day)]
}
