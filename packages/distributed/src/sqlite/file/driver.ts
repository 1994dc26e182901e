/**
 * Loads an SQLite driver: `node:sqlite` if available, or else the optional peer dependency `better-sqlite3`. The driver
 * is loaded when the first `SqliteCache` is created, in a way that bundlers don't follow, so programs that don't use
 * SQLite need neither.
 */
import Module from 'node:module'
import { CacheConfigError } from '@mtaio/exceptions'

export type SqlValue = string | number | Uint8Array | null

/** A prepared statement. Rows are returned as arrays, which both drivers create faster than objects. */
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

interface NativeDatabase<Extras> extends Omit<Connection, 'prepare'> {
  prepare(sql: string): Statement & Extras
}

interface NodeSqlite {
  DatabaseSync: new (path: string, options: object) => NativeDatabase<{ setReturnArrays?(isOn: boolean): void }>
}

type BetterSqlite = new (path: string, options: object) => NativeDatabase<{ reader: boolean; raw(): Statement }>

const PEER = 'better-sqlite3'
/** Later major versions of better-sqlite3 crash with a segmentation fault without Node-API 10 (Node.js 22.14). */
const LAST_PEER_FOR_NAPI_9 = 12
/**
 * Earlier versions of better-sqlite3 bundle an SQLite that can corrupt a file with multiple writer processes. The range
 * in package.json still allows them, because npm would otherwise refuse to install this package alongside them, even
 * for programs that don't use `SqliteCache`.
 */
const FIRST_SAFE_PEER = '12.8.0'

let loaded: Driver | undefined

/** @throws CacheConfigError `'NO_SQLITE'`, with installation instructions, if no driver is available */
export function loadDriver(): Driver {
  loaded ??= builtInDriver() ?? peerDriver()
  return loaded
}

function builtInDriver(): Driver | undefined {
  const sqlite = withoutExperimentalWarning(() => process.getBuiltinModule('node:sqlite') as NodeSqlite | undefined)
  if (sqlite === undefined) return undefined
  return (path, readOnly) => {
    const database = new sqlite.DatabaseSync(path, { readOnly })
    return connectionOf(database, (statement) => {
      if (statement.setReturnArrays === undefined) return withArrayRows(statement)
      statement.setReturnArrays(true)
      return statement
    })
  }
}

function peerDriver(): Driver {
  try {
    const Database = requirePeer()
    // better-sqlite3 loads its native addon lazily, so open a database now to check that it works.
    new Database(':memory:', {}).close()
    return (path, readonly) =>
      connectionOf(new Database(path, { readonly, timeout: 0 }), (statement) =>
        statement.reader ? statement.raw() : statement,
      )
  } catch (cause) {
    const [reason] = String((cause as Error).message).split('\n')
    const text = `a cache in a file needs SQLite: use Node 22.13 or later, or run \`npm install ${PEER}@${LAST_PEER_FOR_NAPI_9}\` (${reason})`
    throw new CacheConfigError(text, { code: 'NO_SQLITE', cause })
  }
}

function requirePeer(): BetterSqlite {
  // Webpack rewrites calls of an imported `createRequire`.
  const { createRequire } = Module
  // In a bundle, `import.meta.url` may be missing or point to the build machine, so also resolve from the program's
  // entry point.
  const origins = [import.meta.url, process.argv[1]].filter((origin) => origin !== undefined)
  let failure: unknown
  for (const origin of origins) {
    try {
      const load = createRequire(origin)
      checkPeerVersion((load(`${PEER}/package.json`) as { version: string }).version)
      return load(PEER) as BetterSqlite
    } catch (error) {
      failure ??= error
    }
  }
  throw failure
}

function checkPeerVersion(version: string): void {
  if (version.localeCompare(FIRST_SAFE_PEER, 'en', { numeric: true }) < 0) {
    throw new Error(`version ${version} can damage a file that processes share, which is fixed in ${FIRST_SAFE_PEER}`)
  }
  const isTooNew = Number.parseInt(version, 10) > LAST_PEER_FOR_NAPI_9 && Number(process.versions.napi) < 10
  if (isTooNew) throw new Error(`version ${version} does not run on Node ${process.versions.node}`)
}

function connectionOf<Extras>(
  database: NativeDatabase<Extras>,
  adapt: (statement: Statement & Extras) => Statement,
): Connection {
  return {
    exec: (sql) => void database.exec(sql),
    prepare: (sql) => adapt(database.prepare(sql)),
    close: () => void database.close(),
  }
}

/**
 * Converts rows to arrays for Node.js versions before 22.16, which only return objects. This requires a query's column
 * names to be unique and non-numeric.
 */
function withArrayRows(statement: Statement): Statement {
  return {
    run: (...parameters) => statement.run(...parameters),
    get<Row extends SqlValue[]>(...parameters: SqlValue[]): Row | undefined {
      const row = statement.get(...parameters)
      return row && (Object.values(row) as Row)
    },
    all: <Row extends SqlValue[]>(...parameters: SqlValue[]): Row[] =>
      statement.all(...parameters).map((row) => Object.values(row) as Row),
  }
}

/**
 * Suppresses the warning that Node.js 22 prints when `node:sqlite` is loaded. Users of a CLI tool would see it on every
 * run and couldn't act on it.
 */
function withoutExperimentalWarning<R>(load: () => R): R {
  const { emitWarning } = process
  process.emitWarning = (warning: string | Error, ...rest: unknown[]): void => {
    if (!String(warning).startsWith('SQLite is an experimental'))
      Reflect.apply(emitWarning, process, [warning, ...rest])
  }
  try {
    return load()
  } finally {
    process.emitWarning = emitWarning
  }
}
