/**
 * Works out what two overlapping requests would have stored if they had run one after the other. Any other merge could
 * pair one user with another's role, or skip a second factor, so these rules give up in any doubt.
 */
import { clearedSince, fieldsSetAgain, isSet, RECORD, type StoredSession } from './cleared-fields.js'
import { haveSameCookie } from './cookie.js'
import type { UnreadFields } from './field-uses.js'

/** Three versions of a session. */
export interface Race {
  /** The version that the request started from. */
  readonly base: StoredSession
  /** The version that the request saves. */
  readonly own: StoredSession
  /** The version that other requests have stored since. */
  readonly stored: StoredSession
}

/** The session after both requests. */
interface Replay {
  readonly session: StoredSession
  /** The fields that it takes from the other request. */
  readonly taken: readonly string[]
}

interface Changes {
  /** The fields that other requests have changed, including those in `cleared`. */
  readonly changed: readonly string[]
  /** The fields that they have cleared. */
  readonly cleared: readonly string[]
}

/** Returns the session with both requests' changes, or `undefined` if they conflict or there's nothing to combine. */
export function replay(race: Race, unread: UnreadFields | undefined): Replay | undefined {
  const { base, own, stored } = race
  // The save sets the cookie and the TTL, which would undo the other request's "remember me."
  if (!haveSameCookie(stored, base) && !haveSameCookie(stored, own)) return undefined
  const cleared = clearedSince(base, stored)
  if (cleared === undefined || fieldsSetAgain(base, stored).length > 0) return undefined
  const changed = changedFields(base, stored)
  if (changed.length === 0) return undefined
  return (
    (unread && asSecond(race, { changed, cleared }, unread)) ?? withBothRemovals(race, { changed, cleared }, unread)
  )
}

/** Returns the application's fields in which two versions differ. */
export function changedFields(before: StoredSession, after: StoredSession): string[] {
  return fieldsOf({ ...before, ...after }).filter((name) => !isEqual(before[name], after[name]))
}

/** Whether a field at any depth has lost its value, as in a logout. */
export function hasLostData(before: StoredSession, after: StoredSession): boolean {
  return fieldsOf(before).some((name) => hasLost(before[name], after[name]))
}

/**
 * A request that has read none of the changed fields would have done the same if it had come second. Reading a missing
 * field can't be seen, so a new field counts as read.
 */
function asSecond(
  { base, own, stored }: Race,
  { changed, cleared }: Changes,
  unread: UnreadFields,
): Replay | undefined {
  // Assigning a field that the other request has removed data from could undo a logout.
  const mayReplace = (name: string): boolean =>
    unread.assigned.has(name) && !cleared.includes(name) && !hasLost(base[name], stored[name])
  const taken = changed.filter((name) => !mayReplace(name))
  if (!taken.every((name) => unread.untouched.has(name))) return undefined
  return { session: withFields(own, taken, (name) => stored[name]), taken }
}

/**
 * A nested logout, such as `delete session.passport.user`, looks like the removal of a nested flash message. Keeping
 * either request's session could therefore undo a logout. If this request has only removed data, and so has the other
 * from the fields that this one has used, both removals apply. Each field comes whole from one request, because
 * removals within one field often depend on each other, as when either of two second factors may be turned off.
 */
function withBothRemovals(race: Race, { changed, cleared }: Changes, unread?: UnreadFields): Replay | undefined {
  const { base, own, stored } = race
  // If this request had come first, the other's clear would have erased its value for the same field.
  const ownChanges = changedFields(base, own).filter((name) => !(cleared.includes(name) && isSet(own[name])))
  const conflicts = changed.filter((name) => !cleared.includes(name) && !unread?.untouched.has(name))
  const isNested = ownChanges.some((name) => isSet(own[name])) || conflicts.length > 0
  const onlyRemove =
    ownChanges.every((name) => isPartOf(own[name], base[name])) &&
    conflicts.every((name) => isPartOf(stored[name], base[name]))
  if (ownChanges.length === 0 || !isNested || !onlyRemove) return undefined
  const keepsOwn = (name: string): boolean =>
    ownChanges.includes(name) && (!isSet(own[name]) || isPartOf(own[name], stored[name]))
  const taken = changed.filter((name) => !keepsOwn(name))
  if (taken.some((name) => ownChanges.includes(name) && !isPartOf(stored[name], own[name]))) return undefined
  return { session: withFields(own, taken, (name) => stored[name]), taken: changed }
}

/** Copies a session with other values for some fields. `undefined` leaves a field out of the JSON. */
export function withFields(
  session: StoredSession,
  names: readonly string[],
  valueFor: (name: string) => unknown,
): StoredSession {
  return { ...session, ...Object.fromEntries(names.map((name) => [name, valueFor(name)])) }
}

/** Whether `part` is `whole` with some fields deleted, or set to `null` or `false`. An array counts as one value. */
export function isPartOf(part: unknown, whole: unknown): boolean {
  if (isObject(part) && isObject(whole)) return Object.keys(part).every((name) => isPartOf(part[name], whole[name]))
  return part === undefined || (!isSet(part) && isSet(whole)) || isEqual(part, whole)
}

/** Whether a value, or a field in it at any depth, has been emptied. */
function hasLost(before: unknown, after: unknown): boolean {
  if (!isObject(before) || !after) return Boolean(before) && !after
  return Object.keys(before).some((name) => hasLost(before[name], Object(after)[name]))
}

function fieldsOf(session: StoredSession): string[] {
  return Object.keys(session).filter((name) => name !== 'cookie' && name !== RECORD)
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

export function isEqual(first: unknown, second: unknown): boolean {
  return JSON.stringify(first) === JSON.stringify(second)
}
