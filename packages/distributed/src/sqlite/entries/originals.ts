/**
 * The `originals` table *flags* the namespaces whose entries can't be reloaded. A flag covers nested namespaces, and
 * entries that were stored before it. It's in the file because any process can evict any entry.
 */
import type { Database } from '../file/database.js'
import { rowBytes } from './entry-rows.js'
import { enclosingPrefixes, endOfPrefix } from './names.js'

/** The newest flags are kept even if their namespaces are empty, because another process may write there first. */
const KEPT_FLAGS = 100
/** Each new flag checks this many old ones, so that empty namespaces are forgotten faster than they're added. */
const CHECKED_FLAGS = 2
/** Bounds the time that `canEvict` takes. In a large file, this many entries may be less than a tenth of it. */
const ENOUGH_ENTRIES = 10_000

/** Whether a stored key, or a namespace's prefix, is in a flagged namespace. */
export function isOriginal(database: Database, name: string): boolean {
  return enclosingPrefixes(name).some(
    (prefix) => database.number('SELECT 1 FROM originals WHERE prefix = ?', prefix) === 1,
  )
}

/** Flags the namespace with this tree prefix, unless a flag already covers it. */
export function flagOriginals(database: Database, prefix: string): void {
  if (isOriginal(database, prefix)) return
  const insert = database.sql('INSERT OR IGNORE INTO originals (prefix) VALUES (?)')
  insert.run(prefix)
  const oldest = database.sql(`
    SELECT prefix FROM originals WHERE id <= (SELECT max(id) FROM originals) - ${KEPT_FLAGS}
    ORDER BY id LIMIT ${CHECKED_FLAGS}`)
  for (const [old] of oldest.all<[string]>()) {
    database.sql('DELETE FROM originals WHERE prefix = ?').run(old)
    if (database.number('SELECT 1 FROM entries WHERE key >= ? AND key < ?', old, endOfPrefix(old))) insert.run(old)
  }
}

/** Removes the flags of the namespaces that a prefix deletion empties, so that they can hold cached data again. */
export function unflagOriginals(database: Database, prefix: string): void {
  database.sql('DELETE FROM originals WHERE prefix >= ? AND prefix < ?').run(prefix, endOfPrefix(prefix))
}

/** Whether the entries outside flagged namespaces add up to `bytes`, or are too many to add up. */
export function canEvict(database: Database, bytes: number): boolean {
  const nextFlag = database.sql('SELECT prefix FROM originals WHERE prefix >= ? ORDER BY prefix LIMIT 1')
  const between = database.sql(`
    SELECT count(*), total(size) FROM (
      SELECT ${rowBytes('', 0)} + 2 * length(key) + length(record) AS size FROM entries
      WHERE key >= ? AND key < ? LIMIT CAST(? AS INTEGER))`)
  let [bytesLeft, rowsLeft, from] = [bytes, ENOUGH_ENTRIES, '']
  while (bytesLeft > 0 && rowsLeft > 0) {
    const flag = nextFlag.get<[string]>(from)?.[0]
    const [rows, size] = between.get<[number, number]>(from, flag ?? endOfPrefix(''), rowsLeft)!
    bytesLeft -= size
    rowsLeft -= rows
    if (flag === undefined) break
    from = endOfPrefix(flag)
  }
  return bytesLeft <= 0 || rowsLeft === 0
}
