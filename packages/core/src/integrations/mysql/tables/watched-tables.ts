/**
 * Models the tables to watch in the binary log: the followed tables, plus any whose changes cascade into them.
 *
 * InnoDB applies `ON DELETE` and `ON UPDATE` actions internally, so only the parent row is logged. For a cascading
 * delete, only the child rows' foreign key values are known. For any other cascade, the whole child table is treated as
 * changed.
 *
 * @see https://bugs.mysql.com/bug.php?id=32506, and "Replication and Foreign Keys" in MariaDB's documentation
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { hashString } from '../../../collections/key-index.js'
import { quoted } from '../../../input/display.js'
import type { Catalog, TableState } from '../../cdc/source.js'
import type { Table } from '../../cdc/tables.js'
import { type Fold, identifierOf, type TableName } from '../names.js'
import type { Definition, ForeignKey } from './definition.js'
import { type FollowedColumn, normalizerOf } from './row-keys.js'

/** A table whose binary log events are processed, because it's followed or cascades into a followed table. */
export interface Watched extends Definition {
  /** A hash of the table's definition, used to detect schema changes. */
  readonly digest: string
  readonly followed: Map<string, FollowedColumn>
  readonly parents: Watched[]
  readonly cascades: Cascade[]
}

/** A foreign key from the parent table's point of view. Columns are identified by index. */
export interface Cascade extends Pick<ForeignKey, 'onDelete' | 'onUpdate'> {
  readonly child: Watched
  readonly columns: readonly number[]
  readonly referenced: readonly number[]
  /** Maps child column names to indexes in the parent row, for columns whose values can be inferred from that row. */
  readonly placesInParent: ReadonlyMap<string, number>
}

export interface MysqlTable extends TableState {
  readonly relation: string
  readonly watched: Watched
}

/** A change to a row: either a deletion, or the indexes of the updated columns. */
type RowChange = 'deleted' | readonly number[]

const HIDDEN = -1

export class WatchedTables {
  readonly catalog: Catalog<MysqlTable>
  readonly watched: readonly Watched[]
  readonly #byIdentifier: ReadonlyMap<string, Watched>

  /**
   * @param tables - Maps each followed table to its name on the server.
   * @param definitions - The definitions of those tables and all their foreign key ancestors.
   */
  constructor(
    tables: ReadonlyMap<Table, TableName>,
    definitions: readonly Definition[],
    readonly fold: Fold,
  ) {
    this.watched = definitions.map((each) => ({
      ...each,
      digest: digestOf(each),
      followed: new Map(),
      parents: [],
      cascades: [],
    }))
    this.#byIdentifier = new Map(this.watched.map((table) => [identifierOf(table), table]))
    for (const child of this.watched) for (const key of child.foreignKeys) link(child, key, this.find(key.parent)!)
    this.catalog = new Map([...tables].map(([table, name]) => [table.name, followTable(table, this.find(name)!)]))
  }

  find(table: TableName): Watched | undefined {
    return this.#byIdentifier.get(this.fold(identifierOf(table)))
  }
}

/**
 * Hashes the parts of a table's definition that affect how its events are parsed. Processes that share a cache compare
 * these hashes to detect schema changes. Don't reword the `problem` messages in `definition.ts`: they're hashed too, so
 * another mtaio version would see a schema change.
 */
export function digestOf({ sql, columns, problem }: Definition): string {
  return hashOf(JSON.stringify([sql, columns, problem?.message]))
}

/** Returns the tables that a row change may cascade into through foreign keys. */
export function cascadesOf(table: Watched, change: RowChange, seen = new Set<Watched | Cascade>()): Watched[] {
  return table.cascades.flatMap((cascade) => {
    if (!fires(cascade, change)) return []
    const { child, columns, onDelete } = cascade
    const deletes = change === 'deleted' && onDelete === 'deleted'
    // Foreign keys can form cycles. Visit deletes once per table, because they all have the same effect, and updates
    // once per foreign key.
    const step = deletes ? child : cascade
    if (seen.has(step)) return []
    seen.add(step)
    return [child, ...cascadesOf(child, deletes ? 'deleted' : columns, seen)]
  })
}

/** Returns these tables, plus every table that their changes can cascade into. */
export function withDescendants(tables: readonly Watched[]): Set<Watched> {
  const reached = new Set(tables)
  for (const { cascades } of reached) for (const { child } of cascades) reached.add(child)
  return reached
}

function fires({ onDelete, onUpdate, referenced }: Cascade, change: RowChange): boolean {
  return change === 'deleted' ? onDelete !== undefined : onUpdate && referenced.some((place) => change.includes(place))
}

function link(child: Watched, key: ForeignKey, parent: Watched): void {
  const { columns, referenced, onDelete, onUpdate } = key
  child.parents.push(parent)
  parent.cascades.push({
    child,
    columns: placesOf(child, columns),
    referenced: placesOf(parent, referenced),
    placesInParent: placesInParent(child, key, parent),
    onDelete,
    onUpdate,
  })
}

/**
 * Finds the child columns whose values can be read from the parent row. Both columns must have the same type and
 * collation: for example, InnoDB matches ENUMs by number even if their labels differ. Virtual columns are skipped
 * because the log may omit them.
 */
function placesInParent(child: Watched, { columns, referenced }: ForeignKey, parent: Watched): Map<string, number> {
  const places = new Map<string, number>()
  for (const [index, name] of columns.entries()) {
    const place = parent.columns.findIndex((column) => column.name === referenced[index])
    const ofParent = parent.columns[place]
    const ofChild = child.columns.find((column) => column.name === name)
    if (ofParent === undefined || ofChild === undefined || ofParent.isVirtual) continue
    if (ofParent.type === ofChild.type && ofParent.collation === ofChild.collation) places.set(name, place)
  }
  return places
}

function followTable({ name, columns }: Table, watched: Watched): MysqlTable {
  const lineage = new Set([watched])
  for (const { parents } of lineage) for (const parent of parents) lineage.add(parent)
  const problems = [
    ...[...lineage].map(({ problem }) => problem),
    ...columns.map((column) => followColumn(name, watched, column)),
  ]
  return {
    // Followers with the same `relation` values can poll on each other's behalf. Include the columns, because a
    // follower only extracts values for the columns that it tracks.
    relation: JSON.stringify([watched.database, watched.name, ...[...columns].sort()]),
    fingerprint: hashOf([...lineage].map(({ digest }) => digest).join()),
    problem: problems.find((problem) => problem !== undefined),
    watched,
  }
}

/** Starts tracking a column's values, or returns an error that explains why it's unsupported. */
function followColumn(table: string, { columns, followed }: Watched, name: string): Error | undefined {
  const refused = (why: string): Error =>
    new CacheConfigError(`cannot follow the column ${quoted(name)} of ${quoted(table)} because ${why}`)
  const place = columns.findIndex((column) => column.name === name)
  const column = columns[place]
  if (column === undefined) return refused('the table has no such column: correct the tables option')
  if (column.isVirtual) return refused('the binary log may omit a virtual column: leave the column out')
  const normalizer = normalizerOf(column.type, column.collation)
  if (normalizer === undefined) return refused('its type or collation is unsupported: leave the column out')
  followed.set(name, { name, place, normalizer })
  return undefined
}

/**
 * Returns the indexes of the named columns. If one is hidden from this account, its position is unknown, so all indexes
 * are returned.
 */
function placesOf({ columns }: Watched, names: readonly string[]): number[] {
  const places = names.map((name) => columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase()))
  return places.includes(HIDDEN) ? [...columns.keys()] : places
}

function hashOf(text: string): string {
  return `${hashString(text, 1)}:${hashString(text, 2)}`
}
