/**
 * Keeps table definitions up to date, querying the server only for tables that may have changed.
 *
 * No schema history is kept, so rows logged around an `ALTER TABLE` may be parsed with the wrong columns. That's safe,
 * because both the statement and the table's new fingerprint invalidate the whole table.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { quoted } from '../../input/display.js'
import { partsOf, type Table } from '../cdc/tables.js'
import type { Queryable } from './connection.js'
import { identifierOf, type TableName, tableNameOf } from './names.js'
import type { SchemaObserver } from './reader.js'
import type { Server } from './server.js'
import { type Definition, readDefinition } from './tables/definition.js'
import { digestOf, WatchedTables } from './tables/watched-tables.js'

export class Schema implements SchemaObserver {
  readonly #tables: ReadonlyMap<Table, TableName>
  #watchedTables: WatchedTables | undefined
  /** The tables whose `CREATE TABLE` text must be checked for changes on the next refresh. */
  readonly #needsRecheck = new Set<string>()
  /**
   * The tables to reload even if their `CREATE TABLE` text is unchanged, because their columns may have been read
   * between an `ALTER` and a second one that reverted it.
   */
  readonly #altered = new Set<string>()
  readonly #tableIds = new Map<string, number>()

  /** @throws `CacheConfigError` if a table name is unqualified and the connection has no default database. */
  constructor(
    private readonly connection: Queryable,
    private readonly server: Server,
    tables: readonly Table[],
  ) {
    this.#tables = new Map(tables.map((table) => [table, nameOnServer(table, server)]))
  }

  mayBeAltered(table: TableName): void {
    this.#altered.add(identifierOf(table))
  }

  /**
   * Schedules a recheck when a table's ID changes. The server assigns a new ID whenever it reopens a table, such as
   * after an unlogged `ALTER TABLE`.
   */
  sawTableId(table: TableName, id: number): void {
    const identifier = identifierOf(table)
    if (this.#tableIds.get(identifier) !== id) this.#needsRecheck.add(identifier)
    this.#tableIds.set(identifier, id)
  }

  /** Schedules a recheck of every table. Used when the follower skips part of the log and may have missed DDL. */
  recheckAll(): void {
    for (const table of this.#watchedTables?.watched ?? []) this.#needsRecheck.add(identifierOf(table))
  }

  /**
   * Schedules a reload of tables with setup errors, because a fix such as a `GRANT` doesn't show up in the table's
   * events.
   */
  recheckProblems(): void {
    for (const table of this.#watchedTables?.watched ?? []) if (table.problem) this.mayBeAltered(table)
  }

  /**
   * Rereads the table definitions that may be outdated. Returns the same `WatchedTables` object as before unless one
   * has changed.
   */
  async refresh(): Promise<WatchedTables> {
    if (this.#watchedTables !== undefined && this.#needsRecheck.size + this.#altered.size === 0)
      return this.#watchedTables
    const definitions = new Map<string, Definition>()
    const names = [...this.#tables.values()]
    let hasChanged = false
    for (const name of names) {
      if (definitions.has(identifierOf(name))) continue
      const known = this.#watchedTables?.find(name)
      const definition = await this.#definitionOf(name, known)
      hasChanged ||= definition !== known && digestOf(definition) !== known?.digest
      definitions.set(identifierOf(name), definition)
      names.push(...definition.foreignKeys.map(({ parent }) => parent))
    }
    this.#needsRecheck.clear()
    this.#altered.clear()
    for (const identifier of this.#tableIds.keys()) if (!definitions.has(identifier)) this.#tableIds.delete(identifier)
    if (this.#watchedTables === undefined || hasChanged)
      this.#watchedTables = new WatchedTables(this.#tables, [...definitions.values()], this.server.fold)
    return this.#watchedTables
  }

  async #definitionOf(name: TableName, known: Definition | undefined): Promise<Definition> {
    const identifier = identifierOf(name)
    const usable = this.#altered.has(identifier) ? undefined : known
    if (usable !== undefined && !this.#needsRecheck.has(identifier)) return usable
    return readDefinition(this.connection, this.server, name, usable)
  }
}

function nameOnServer({ name }: Table, { database, fold }: Server): TableName {
  const table = tableNameOf(partsOf(name), database, fold)
  if (table.database !== '') return table
  const wayOut = "specify a database in connect, or write the name as 'database.table'"
  throw new CacheConfigError(`the connection has no default database in which to find ${quoted(name)}: ${wayOut}`)
}
