/**
 * Minimal forms of Temporal's types. They're declared here so that projects compile without Temporal's
 * declarations, and they match both built-in and polyfilled values.
 */

/** A `Temporal.Duration`. A day counts as 24 hours. Months and years are rejected, because their lengths vary. */
export interface TemporalDuration {
  // The units aren't listed, because editors would suggest them as options wherever a TTL or options are accepted.
  readonly [Symbol.toStringTag]: 'Temporal.Duration'
}

/** A `Temporal.Instant` or `Temporal.ZonedDateTime`. */
export interface TemporalInstant {
  readonly [Symbol.toStringTag]: 'Temporal.Instant' | 'Temporal.ZonedDateTime'
  readonly epochMilliseconds: number
}

/** A `Temporal.PlainDate`. */
export interface TemporalDate {
  readonly [Symbol.toStringTag]: 'Temporal.PlainDate'
  toString(options?: { calendarName?: 'never' }): string
}
