/** Calls a memoized function with Temporal values that differ only in their calendar. */
import { TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'

const find = memoize(new TTLCache(), async (date) => date.calendarId, { namespace: 'find' })
const moment = Temporal.ZonedDateTime.from('2024-03-15T10:00[UTC]')
for (const date of [moment, moment.toPlainDateTime(), moment.toPlainDate()]) {
  console.log(await find(date), await find(date.withCalendar('hebrew')))
}
