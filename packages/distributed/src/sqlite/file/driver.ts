/**
 * Loads `node:sqlite` when the first `SqliteCache` is created, in a way that bundlers don't follow. Programs that don't
 * use SQLite never load it, so they also run in runtimes that lack it.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { checkNodeVersion } from '../../builtins.js'

export type SqlValue = string | number | Uint8Array | null

/** A prepared statement. Rows are returned as arrays, which the driver creates faster than objects. */
export interface Statement {
  run(...parameters: SqlValue[]): { readonly changes: number }
  get<Row extends SqlValue[]>(...parameters: SqlValue[]): Row | undefined
  all<Row extends SqlValue[]>(...parameters: SqlValue[]): Row[]
}

/** A connection that never waits for a lock. If the database is busy, it throws immediately. */
export interface Connection {
  exec(sql: string): void
  prepare(sql: string): Statement
  close(): void
}

export type Driver = (path: string, isReadOnly: boolean) => Connection

/** The part of `node:sqlite` that the cache uses. Node.js's own types describe rows as objects, even in array mode. */
interface NodeSqlite {
  DatabaseSync: new (path: string, options: { readOnly: boolean }) => NodeDatabase
  StatementSync: { prototype: { setReturnArrays?: unknown } }
}

interface NodeDatabase extends Connection {
  prepare(sql: string): Statement & { setReturnArrays(isOn: boolean): void }
}

/** @throws CacheConfigError `'NO_SQLITE'` if the runtime doesn't have `node:sqlite` */
export function loadDriver(): Driver {
  checkNodeVersion()
  const sqlite = process.getBuiltinModule('node:sqlite') as NodeSqlite | undefined
  if (sqlite?.StatementSync.prototype.setReturnArrays === undefined) {
    const text = 'a cache in a file needs node:sqlite, which is missing, outdated, or disabled in this runtime'
    throw new CacheConfigError(`${text}: use Node.js 26 or later without --no-experimental-sqlite, Bun, or Deno`, {
      code: 'NO_SQLITE',
    })
  }
  return (path, readOnly) => {
    const database = new sqlite.DatabaseSync(path, { readOnly })
    return {
      exec: (sql) => database.exec(sql),
      prepare(sql) {
        const statement = database.prepare(sql)
        statement.setReturnArrays(true)
        return statement
      },
      close: () => database.close(),
    }
  }
}
