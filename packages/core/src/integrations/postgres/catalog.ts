/**
 * Uses PostgreSQL's catalog to check that each table's triggers record all the changes that cached entries depend on.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { quoted } from '../../input/display.js'
import type { TableState as AnyState } from '../cdc/source.js'
import type { Table } from '../cdc/tables.js'
import { PostgresSetupError } from './errors.js'
import type { Description } from './queries.js'
import type { ColumnTypeFamily } from './row-keys.js'
import { followCall, setupOf } from './setup.js'

export interface TableState extends AnyState {
  /** Maps each followed column to the type family that the triggers use to normalize its values. */
  readonly spellings: ReadonlyMap<string, ColumnTypeFamily>
  /** The values of the enum columns. */
  readonly labels: ReadonlyMap<string, readonly string[]>
}

/** The state of each table, by the name that the application uses. */
export type Catalog = ReadonlyMap<string, TableState>

/** The supported `pg_class.relkind` values: tables, partitioned tables, and materialized views. */
const FOLLOWED_KINDS = ['r', 'p', 'm']

/** @param descriptions - One description per table, in the same order as `tables`. */
export function catalogOf(tables: readonly Table[], descriptions: readonly (Description | null)[]): Catalog {
  return new Map(tables.map((table, index) => [table.name, stateOf(table, descriptions[index] ?? null)]))
}

function stateOf(table: Table, description: Description | null): TableState {
  if (description === null) {
    const problem = needsFollow(
      table,
      'does not exist (names are case-sensitive)',
      'Correct the tables option, or create the table and run',
    )
    const none = new Map<string, never>()
    return { relation: undefined, fingerprint: '', spellings: none, labels: none, problem, hasNewPartition: false }
  }
  const { relation, fingerprint, followed, untriggered } = description
  const ownProblem = problemOf(table, description)
  const [partition] = untriggered
  const hasNewPartition = ownProblem === undefined && partition !== undefined
  const problem = hasNewPartition
    ? needsFollow(table, `has no triggers on its partition ${partition}`)
    : (ownProblem ?? rowTriggersProblem(table, description))
  const spellings = new Map(Object.entries(followed ?? {}))
  const labels = new Map(Object.entries(description.labels ?? {}))
  return { relation, fingerprint, spellings, labels, problem, hasNewPartition }
}

function problemOf(table: Table, description: Description): Error | undefined {
  const { relation, kind, parent, otherParent, columns, virtual, followed, untriggered } = description
  const refused = (why: string): Error => new CacheConfigError(`${quoted(table.name)} ${why}`)
  if (!FOLLOWED_KINDS.includes(kind))
    return refused('is not a table or materialized view: follow the tables that it reads')
  // Reject partitions and child tables, because a write through the parent table doesn't fire their statement triggers.
  if (parent !== null) return refused(`is part of ${parent}: follow that table`)
  if (otherParent !== null) {
    const why = `shares a child table with ${otherParent}, and writes through that table cannot be followed`
    return refused(`${why}: remove one parent with ALTER TABLE … NO INHERIT`)
  }
  for (const column of table.columns) {
    if (!Object.hasOwn(columns, column)) return refused(`has no column ${quoted(column)}: correct the tables option`)
    if (virtual.includes(column)) {
      return refused(`has a virtual column ${quoted(column)}, which triggers cannot read: leave the column out`)
    }
    if (columns[column] === null) {
      return refused(`has a column ${quoted(column)} with an unsupported type or collation: leave the column out`)
    }
  }
  if (followed === null || untriggered.includes(relation)) return needsFollow(table, 'has missing or disabled triggers')
  const unrecorded = table.columns.find((column) => followed[column] !== columns[column])
  if (unrecorded === undefined) return undefined
  return needsFollow(table, `has triggers that do not record ${quoted(unrecorded)}, or were made for another type`)
}

/** The fix is the whole setup SQL, because an earlier release's may have replaced `mtaio.follow`. */
function rowTriggersProblem(table: Table, { rowTriggers, columns }: Description): Error | undefined {
  if (rowTriggers === null) return undefined
  const { areEnabled, followed } = rowTriggers
  if (areEnabled && table.columns.every((column) => followed?.[column] === columns[column])) return undefined
  const why = 'lacks the triggers for rows that move between partitions or arrive by logical replication'
  return new PostgresSetupError(
    `the table ${quoted(table.name)} ${why}, so nothing is cached from it. Run the SQL in this error's \`sql\` property`,
    setupOf([table]),
  )
}

function needsFollow(table: Table, why: string, remedy = 'Run'): PostgresSetupError {
  const sql = `select ${followCall(table)};`
  return new PostgresSetupError(
    `the table ${quoted(table.name)} ${why}, so nothing is cached from it. ${remedy}: ${sql}`,
    sql,
  )
}
