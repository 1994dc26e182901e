/**
 * Lists the stored keys that have a prefix, in order.
 *
 * A scan must end even if the loop over it stores a new key for each one that it finds. It can't simply skip the rows
 * that are newer than itself, because those include keys that were deleted and stored again. Instead, it stops at the
 * last key that existed when it began. Once most of its rows are new, it also counts the rows ahead, and lists only
 * that many more new ones.
 */
import { type Database, SEQUENCE } from '../file/database.js'
import { endOfPrefix } from './names.js'
import { StepBudget } from './step-budget.js'

const PAGE_ROWS = 256

const START = `
  SELECT key, (SELECT ${SEQUENCE} FROM state) FROM entries WHERE key >= ? AND key < ? ORDER BY key DESC LIMIT 1`
const PAGE = `SELECT key, id, length(record) FROM entries WHERE key BETWEEN ? AND ? ORDER BY key LIMIT ${PAGE_ROWS + 1}`
const COUNT = 'SELECT count(*) FROM entries WHERE key BETWEEN ? AND ?'

/** A row's ID is the sequence number of its first write, and stays the same when it's overwritten. */
type Row = [key: string, id: number, recordBytes: number]

export type Read = <R>(run: (database: Database) => R) => Promise<R>

/** Yields the keys in batches, none of which has more than a few megabytes of records. */
export async function* scanKeys(read: Read, prefix: string): AsyncGenerator<readonly string[]> {
  const start = await read((database) => database.sql(START).get<[string, number]>(prefix, endOfPrefix(prefix)))
  if (start === undefined) return
  const [lastKey, lastId] = start
  let oldRows = 0
  let newRows = 0
  let maxNewRows: number | undefined
  for (let next: string | undefined = prefix; next !== undefined;) {
    const from: string = next
    const page = await read((database) => database.sql(PAGE).all<Row>(from, lastKey))
    next = page.splice(PAGE_ROWS)[0]?.[0]
    // Don't count any earlier, because it blocks the event loop in a large file.
    if (maxNewRows === undefined && newRows > oldRows) {
      const rowsAhead = await read((database) => database.sql(COUNT).get<[number]>(from, lastKey)![0])
      maxNewRows = newRows + rowsAhead
    }
    const listed: Row[] = []
    for (const row of page) {
      const isNew = row[1] > lastId
      if (isNew) newRows++
      else oldRows++
      if (!isNew || maxNewRows === undefined || newRows <= maxNewRows) listed.push(row)
    }
    yield* splitBySize(listed)
  }
}

/** The cache reads all of a batch's records before it yields the first, so large ones need small batches. */
function* splitBySize(rows: Row[]): Generator<readonly string[]> {
  while (rows.length > 0) {
    const budget = new StepBudget()
    const { length } = rows.filter(([, , recordBytes]) => budget.spend(recordBytes))
    yield rows.splice(0, length).map(([key]) => key)
  }
}
