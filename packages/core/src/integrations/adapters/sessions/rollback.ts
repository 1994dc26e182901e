/**
 * Rolls back the changes of a request's replayed saves that a discarded one would have taken back. Otherwise, a debit
 * would last without its refund, or a temporary role would stay. Its other changes stand, because one may be a logout.
 */
import { fieldsSetAgain, isSet, type StoredSession } from './cleared-fields.js'
import type { UnreadFields } from './field-uses.js'
import { changedFields, isEqual, isPartOf, type Race, withFields } from './replay.js'

/** Bounds the memory of a connection that keeps saving. */
const MAX_SAVES = 16

/** Values by field name. */
type Values = ReadonlyMap<string, unknown>

/** The values that each of a request's latest saves has replaced, from oldest to newest. */
export type History = readonly Values[]

/** Adds a save that has changed these fields of the stored session. */
export function withSave(history: History, names: readonly string[], before: StoredSession): History {
  if (names.length === 0) return history
  return [...history, new Map(names.map((name) => [name, before[name]]))].slice(-MAX_SAVES)
}

/** Returns the values to restore when the save of `own`, which builds on `base`, is discarded. */
export function rollBack(history: History, race: Race, unread: UnreadFields | undefined): Values {
  const { base, own, stored } = race
  const takenBack = new Map<string, unknown>()
  for (const name of changedFields(base, own)) {
    const isOwnValue = (value: unknown): boolean => (isSet(value) ? isEqual(own[name], value) : !isSet(own[name]))
    const replaced = history.findLast((values) => values.has(name) && isOwnValue(values.get(name)))
    if (replaced !== undefined) takenBack.set(name, replaced.get(name))
  }
  // A logout or login may have set a lower role that happens to equal this request's, so restore no value after one.
  const mayOnlyRemove = mayHaveOtherUser(race, takenBack, unread)
  const setAgain = fieldsSetAgain(base, stored)
  const isCurrent = (name: string): boolean => isEqual(stored[name], base[name]) && !setAgain.includes(name)
  return new Map([...takenBack].filter(([name, value]) => isCurrent(name) && !(mayOnlyRemove && isSet(value))))
}

/** Whether others have changed a field that this request has read or takes back. Any such field may identify the user. */
function mayHaveOtherUser({ base, own, stored }: Race, takenBack: Values, unread: UnreadFields | undefined): boolean {
  const isUsed = (name: string): boolean => takenBack.has(name) || !unread?.all.has(name)
  // A failed request usually adds a flash message to an object from which a page has taken another.
  const isLikeFlash = (name: string): boolean =>
    isSet(stored[name]) && isPartOf(stored[name], base[name]) && !isEqual(own[name], base[name]) && !takenBack.has(name)
  const changed = changedFields(base, stored).filter((name) => isSet(base[name]) && !isLikeFlash(name))
  return [...changed, ...fieldsSetAgain(base, stored)].some(isUsed)
}

/** Returns a session's JSON with a rollback's values. */
export function restore(session: StoredSession, values: Values): string {
  return JSON.stringify(withFields(session, [...values.keys()], (name) => values.get(name)))
}
