/** Validates requests. Each value has one form afterward, so that `/issues/07` and `/issues/7` share a cache entry. */

export class BadRequest extends Error {}

const MAX_ID = 2 ** 31 - 1

export function idOf(value: unknown): number {
  const id = typeof value === 'string' ? Number(value) : value
  if (typeof id === 'number' && Number.isInteger(id) && id > 0 && id <= MAX_ID) return id
  throw new BadRequest(`an ID must be an integer from 1 to ${MAX_ID}`)
}

export function idsOf(value: unknown): number[] {
  if (Array.isArray(value) && value.length <= 100) return value.map(idOf)
  throw new BadRequest('ids must be an array of up to 100 IDs')
}

export function titleOf(value: unknown): string {
  if (typeof value === 'string' && /^\P{Control}{1,200}$/u.test(value)) return value
  throw new BadRequest('title must be one line of 1 to 200 characters')
}

export function dateOf(value: unknown, name: string): Temporal.PlainDate {
  const message = `${name} must be a date such as "2030-01-31"`
  // Temporal also accepts calendars and years that PostgreSQL doesn't.
  if (typeof value !== 'string' || !/^[1-9]\d{3}-\d\d-\d\d$/.test(value)) throw new BadRequest(message)
  try {
    return Temporal.PlainDate.from(value)
  } catch (cause) {
    throw new BadRequest(message, { cause })
  }
}
