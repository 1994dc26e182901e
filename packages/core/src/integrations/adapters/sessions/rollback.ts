/**
 * Rolls back a request's replayed saves if a discarded one would have taken them back. Otherwise, a debit would last
 * without its refund, or a temporary role would stay. Older saves stand, because a WebSocket may have made them hours ago.
 */
import { fieldsSetAgain, isSet, type StoredSession } from './cleared-fields.js'
import type { UnreadFields } from './field-uses.js'
import { changedFields, hasLost, isEqual, type Race, withFields } from './replay.js'

/** Bounds the memory of a connection that keeps saving. */
const MAX_SAVES = 16

interface FieldChange {
  readonly name: string
  readonly before: unknown
  readonly after: unknown
}

/** The changes that each of a request's latest saves has stored, from oldest to newest. */
export type History = ReadonlyArray<readonly FieldChange[]>

interface Rollback {
  /** The values to restore, by field. */
  readonly values: ReadonlyMap<string, unknown>
  /** The saves that stand. */
  readonly history: History
}

/** Adds a save that has changed these fields of the stored session. */
export function withSave(
  history: History,
  names: readonly string[],
  before: StoredSession,
  after: StoredSession,
): History {
  const changes = names.map((name) => ({ name, before: before[name], after: after[name] }))
  return changes.length === 0 ? history : [...history, changes].slice(-MAX_SAVES)
}

/** Works out what to restore when the save of `own`, which builds on `base`, is discarded. */
export function rollBack(history: History, { base, own, stored }: Race, unread: UnreadFields | undefined): Rollback {
  const isTakenBack = ({ name, before }: FieldChange): boolean =>
    isSet(before) ? isEqual(own[name], before) : !isSet(own[name])
  const starts = changedFields(base, own)
    .map((name) => history.findLastIndex((save) => save.some((change) => change.name === name && isTakenBack(change))))
    .filter((at) => at >= 0)
  const start = Math.min(history.length, ...starts)
  // Another user's login may have set a value that only happens to equal this request's.
  const mayOnlyRemove = fieldsSetAgain(base, stored).some((name) => !unread?.untouched.has(name))
  const values = new Map<string, unknown>()
  for (const change of history.slice(start).flat().reverse()) {
    const { name, before, after } = change
    if (mayOnlyRemove && isSet(before)) continue
    // Another request's later value stays, and so does a removal, which may be a logout.
    const isCurrent = isEqual(values.has(name) ? values.get(name) : stored[name], after)
    if (isCurrent && (!hasLost(before, after) || isTakenBack(change))) values.set(name, before)
  }
  return { values, history: history.slice(0, start) }
}

/** Returns a session's JSON with a rollback's values. */
export function restore(session: StoredSession, { values }: Rollback): string {
  return JSON.stringify(withFields(session, [...values.keys()], (name) => values.get(name)))
}
