/**
 * The `originals` table *marks* the namespaces whose entries can't be reloaded. A mark covers nested namespaces, and
 * entries that were stored before it. It's in the file because any process can evict any entry.
 */
import type { Database } from '../file/database.js'
import { rowBytes } from './entry-rows.js'
import { enclosingPrefixes, endOfPrefix } from './names.js'

/** The newest marks are kept even if their namespaces are empty, because another process may write there first. */
const KEPT_MARKS = 100
/** Each new mark checks this many old ones, so that empty namespaces are forgotten faster than they're added. */
const CHECKED_MARKS = 2
/** Bounds the time that `canEvict` takes. In a large file, this many entries may be less than a tenth of it. */
const ENOUGH_ENTRIES = 10_000

/** Whether a stored key, or a namespace's prefix, is in a marked namespace. */
export function isOriginal(database: Database, name: string): boolean {
  return enclosingPrefixes(name).some(
    (prefix) => database.number('SELECT 1 FROM originals WHERE prefix = ?', prefix) === 1,
  )
}

/** Marks the namespace with this tree prefix, unless a mark already covers it. */
export function markOriginals(database: Database, prefix: string): void {
  if (isOriginal(database, prefix)) return
  const insert = database.sql('INSERT OR IGNORE INTO originals (prefix) VALUES (?)')
  insert.run(prefix)
  const oldest = database.sql(`
    SELECT prefix FROM originals WHERE id <= (SELECT max(id) FROM originals) - ${KEPT_MARKS}
    ORDER BY id LIMIT ${CHECKED_MARKS}`)
  for (const [old] of oldest.all<[string]>()) {
    database.sql('DELETE FROM originals WHERE prefix = ?').run(old)
    if (database.number('SELECT 1 FROM entries WHERE key >= ? AND key < ?', old, endOfPrefix(old))) insert.run(old)
  }
}

/** Removes the marks of the namespaces that a prefix deletion empties, so that they can hold cached data again. */
export function unmarkOriginals(database: Database, prefix: string): void {
  database.sql('DELETE FROM originals WHERE prefix >= ? AND prefix < ?').run(prefix, endOfPrefix(prefix))
}

/** Whether the entries outside marked namespaces add up to `bytes`, or are too many to add up. */
export function canEvict(database: Database, bytes: number): boolean {
  const nextMark = database.sql('SELECT prefix FROM originals WHERE prefix >= ? ORDER BY prefix LIMIT 1')
  const between = database.sql(`
    SELECT count(*), total(size) FROM (
      SELECT ${rowBytes('', 0)} + 2 * length(key) + length(record) AS size FROM entries
      WHERE key >= ? AND key < ? LIMIT CAST(? AS INTEGER))`)
  let [bytesLeft, rowsLeft, from] = [bytes, ENOUGH_ENTRIES, '']
  while (bytesLeft > 0 && rowsLeft > 0) {
    const mark = nextMark.get<[string]>(from)?.[0]
    const [rows, size] = between.get<[number, number]>(from, mark ?? endOfPrefix(''), rowsLeft)!
    bytesLeft -= size
    rowsLeft -= rows
    if (mark === undefined) break
    from = endOfPrefix(mark)
  }
  return bytesLeft <= 0 || rowsLeft === 0
}
