/**
 * The queries that the follower sends to PostgreSQL. Drivers and ORMs convert types differently, so every query takes
 * string parameters and returns a single JSON string.
 */
import { CacheConfigError, CacheConnectionError } from '@mtaio/exceptions'
import { invalid } from '../../input/invalid.js'
import type { LoadLimit } from '../cdc/load-limit.js'
import type { Poll as AnyPoll, LogPosition } from '../cdc/source.js'
import type { Table } from '../cdc/tables.js'
import { within } from '../cdc/waiting.js'
import { PostgresSetupError } from './errors.js'
import type { ColumnTypeFamily } from './row-keys.js'
import { setupOf } from './setup.js'
import {
  BACKEND_SQL,
  CAN_IDENTIFY_BACKEND_SQL,
  isUnchangedSql,
  SnapshotBackoff,
  validatorOf,
} from './snapshot-check.js'
import { SCHEMA_VERSION } from './sql/tables.js'

/**
 * Runs a parameterized query (`$1`, `$2`, and so on) on a connection pool, outside any transaction. It must resolve to
 * an array of row objects, or to `{ rows }`.
 */
export type PostgresQuery = (text: string, values: string[]) => PromiseLike<unknown>

/** The result of the `mtaio.poll_v2` SQL function. */
export interface Poll extends AnyPoll {
  /** The `mtaio` schema's version. */
  readonly version: number
  /** The tables in the `mtaio` schema whose rows may be hidden from the follower by row-level security. */
  readonly filtered: readonly string[]
  readonly isStandby: boolean
  readonly isInTransaction: boolean
  /** Identifies the backend process that ran the poll (see `BACKEND_SQL`), or `null` if the role lacks permission. */
  readonly backend?: string | null
}

/** A table's definition, as returned by the `mtaio.describe_v2` SQL function. */
export interface Description {
  /** The schema-qualified table name, as it appears in the change log. */
  readonly relation: string
  /** The kind of relation, from `pg_class.relkind`. */
  readonly kind: string
  /** The table that this table is a partition of, or inherits from. */
  readonly parent: string | null
  /** A table outside this one's hierarchy that's a second parent of one of its children. */
  readonly otherParent: string | null
  /** Maps every column to its type family, or to `null` if triggers can't record its values. */
  readonly columns: Readonly<Record<string, ColumnTypeFamily | null>>
  /** The virtual generated columns. */
  readonly virtual: readonly string[]
  /** The values of the enum columns; `null` if the table has none. */
  readonly labels: Readonly<Record<string, readonly string[]>> | null
  /** Maps each column that the triggers record to the type family used to normalize its values. */
  readonly followed: Readonly<Record<string, ColumnTypeFamily>> | null
  /** The names of the relations that lack a trigger, among the table and its partitions. */
  readonly untriggered: readonly string[]
  /** The state of the triggers for moved and replicated rows, or `null` if the table needs none. */
  readonly rowTriggers: (Pick<Description, 'followed'> & { readonly areEnabled: boolean }) | null
  readonly fingerprint: string
}

interface Diagnosis {
  readonly role: string
  readonly canIdentifyBackend: boolean
  readonly isInstalled: boolean
  readonly isReadable: boolean
}

const POLL = "select mtaio.poll_v2(nullif($1::text, '')::pg_snapshot, $2::text::text[])::text as answer"

/**
 * A poll that returns `null` if it reaches the same server process as the previous one and nothing has committed since.
 * The check and the poll share one statement to save a round trip.
 */
const CONDITIONAL_POLL = `select case when ${isUnchangedSql('$3')} then 'null'
  else ${pollSql('$1', '$2')}::text end as answer`

/**
 * Describes each table. The query resolves table names itself, because the connection's `search_path` doesn't apply
 * inside the `mtaio` functions.
 */
const DESCRIBE = `select jsonb_agg(mtaio.describe_v2(to_regclass(name)) order by place)::text as answer
  from unnest($1::text::text[]) with ordinality as names (name, place)`

const DIGEST =
  'select to_json(mtaio.catalog_digest_v2(array(select to_regclass(unnest($1::text::text[])))))::text as answer'

const PRUNE = 'select mtaio.prune($1::text::integer)::text as answer'

/**
 * Finds out whether the schema is installed and readable. The query reads only PostgreSQL's own catalog, so it also
 * works without the schema and without privileges on it.
 */
const DIAGNOSE = `select jsonb_build_object(
    'role', quote_ident(current_user),
    'canIdentifyBackend', ${CAN_IDENTIFY_BACKEND_SQL},
    'isInstalled', count(*) = 3 and (select count(*) = 3 from pg_proc
      where pronamespace = to_regnamespace('mtaio') and proname in ('poll_v2', 'describe_v2', 'prune')),
    'isReadable', bool_and(has_schema_privilege(relnamespace, 'usage') and has_table_privilege(oid, 'select')))::text as answer
  from pg_class where relnamespace = to_regnamespace('mtaio') and relname in ('state', 'followed', 'changes')`

/**
 * Runs the follower's queries through the application's `query` function. Setup problems throw `CacheConfigError`, and
 * other failures throw `CacheConnectionError` with the code `POSTGRES_QUERY`.
 */
export class Queries {
  readonly #backoff = new SnapshotBackoff()
  /**
   * The latest poll's result with `changes` emptied. It's returned whenever the server reports that nothing has
   * committed.
   */
  #unchanged: Poll | undefined
  #canIdentifyBackend = true

  /** @param timeout - The timeout for each query, in milliseconds. */
  constructor(
    private readonly query: PostgresQuery,
    private readonly tables: readonly Table[],
    private readonly timeout: number,
    private readonly loadLimit: Pick<LoadLimit, 'measure'>,
  ) {}

  /** Returns what has changed in these relations since a snapshot. */
  async poll(since: LogPosition | undefined, relations: readonly string[]): Promise<Poll> {
    const unchanged = this.#unchanged
    const validator = validatorOf(unchanged, since)
    const values = [since?.snapshot ?? '', arrayLiteral(relations)]
    // A standby's snapshot doesn't list running transactions, so it can stay the same when one of them commits.
    const isConditional = !unchanged?.isStandby && this.#canIdentifyBackend && !this.#backoff.isPaused
    const poll = isConditional
      ? await this.#askTimed<Poll | null>(CONDITIONAL_POLL, [...values, validator ?? ''])
      : await this.#askTimed<Poll>(POLL, values)
    if (poll === null) {
      this.#backoff.recordSkip()
      return unchanged!
    }
    this.accept(poll)
    const foundCommit = unchanged !== undefined && poll.snapshot !== unchanged.snapshot
    this.#backoff.recordFullPoll({ foundCommit, wasChecked: validator !== undefined })
    return poll
  }

  /**
   * Validates a poll result and saves it, so the next poll can skip its work if nothing has committed.
   *
   * @throws `CacheConfigError` if the schema version is unsupported, or the poll may have missed changes.
   */
  accept(poll: Poll): void {
    checkPoll(poll)
    this.#unchanged = { ...poll, changes: {} }
  }

  /** Returns a description for each table, `null` for one that does not exist. */
  describe(tables: readonly Table[] = this.tables): Promise<(Description | null)[]> {
    return this.#askTimed(DESCRIBE, [identifiersOf(tables)])
  }

  /** Returns a hash that changes whenever the result of `describe` does. */
  catalogDigest(tables: readonly Table[] = this.tables): Promise<string> {
    return this.#askTimed(DIGEST, [identifiersOf(tables)])
  }

  /** Deletes old rows from the change log and returns the number deleted. */
  prune(maxRows: number): Promise<number> {
    return this.ask(PRUNE, [String(maxRows)])
  }

  /** Runs a polling query and lets `loadLimit` time it, because waiting for a pooled connection adds to the lag. */
  #askTimed<R>(text: string, values: string[]): Promise<R> {
    return this.loadLimit.measure(() => this.ask(text, values))
  }

  /** Runs a query that returns JSON text in a single `answer` column, and parses the result. */
  ask<R>(text: string, values: string[]): Promise<R> {
    return within(this.timeout, this.#sendOrExplain<R>(text, values), failed)
  }

  /**
   * Runs a query and, if it fails, asks the database whether the setup is at fault. If the role isn't allowed to call
   * the functions in `BACKEND_SQL`, the query is retried without them.
   */
  async #sendOrExplain<R>(text: string, values: string[]): Promise<R> {
    const permitted = this.#canIdentifyBackend ? text : text.replaceAll(BACKEND_SQL, 'null')
    try {
      return await this.#send<R>(permitted, values)
    } catch (error) {
      if (error instanceof CacheConfigError) throw error
      // Each ORM wraps PostgreSQL's error codes in its own way, so only the database can say what's wrong.
      const found = await this.#send<Diagnosis>(DIAGNOSE, []).catch(() => undefined)
      if (found?.canIdentifyBackend !== false || !permitted.includes(BACKEND_SQL)) throw this.#explain(error, found)
      this.#canIdentifyBackend = false
      return this.#sendOrExplain(text, values)
    }
  }

  async #send<R>(text: string, values: string[]): Promise<R> {
    const { query } = this
    const result = await query(text, values)
    const rows: unknown = Array.isArray(result) ? result : Object(result).rows
    const answer: unknown = Array.isArray(rows) ? rows[0]?.answer : undefined
    if (typeof answer === 'string') return JSON.parse(answer)
    throw invalid('the result of query', 'the rows as objects, or { rows }', result)
  }

  #explain(cause: unknown, found: Diagnosis | undefined): Error {
    if (found?.isInstalled === false) return notInstalled(this.tables)
    if (found?.isReadable === false) {
      const sql = `grant usage on schema mtaio to ${found.role}; grant select on all tables in schema mtaio to ${found.role};`
      return new PostgresSetupError(`the role ${found.role} may not read the log of changes. Run: ${sql}`, sql)
    }
    // If a host has several addresses and all refuse the connection, Node's error has a code but no message.
    const { message, code } = Object(cause)
    return failed(message || code || String(cause), cause)
  }
}

/** Returns the SQL for a `Poll` that includes `backend`. The arguments are placeholders, such as `$1`. */
export function pollSql(since: string, relations: string): string {
  return `(mtaio.poll_v2(nullif(${since}::text, '')::pg_snapshot, ${relations}::text::text[])
    || pg_catalog.jsonb_build_object('backend', ${BACKEND_SQL}))`
}

function checkPoll(poll: Poll): void {
  if (poll.version !== SCHEMA_VERSION) {
    const text = `the schema mtaio has version ${poll.version}, but this release supports version ${SCHEMA_VERSION}`
    throw new CacheConfigError(`${text}: upgrade @mtaio/core`)
  }
  if (poll.filtered.length > 0) {
    const sql = poll.filtered.map((table) => `alter table ${table} disable row level security;`).join(' ')
    const text = `row-level security on ${poll.filtered.join(' and ')} can hide changes from the follower`
    throw new PostgresSetupError(`${text}. Leave its role only a policy with using (true), or run: ${sql}`, sql)
  }
  if (poll.isInTransaction) {
    throw new CacheConfigError(
      'query ran inside a transaction, where changes can be missed: run it directly on the pool',
    )
  }
}

export function notInstalled(tables: readonly Table[]): PostgresSetupError {
  const text =
    "the schema mtaio is missing, incomplete, or from an earlier release. Run the SQL in this error's `sql` property"
  return new PostgresSetupError(
    `${text}, or generate it with postgresSetup(tables) or \`npx mtaio postgres sql TABLE…\``,
    setupOf(tables),
  )
}

/** Returns the table names as a `text[]` literal whose elements can be passed to `to_regclass`. */
export function identifiersOf(tables: readonly Table[]): string {
  return arrayLiteral(tables.map(({ identifier }) => identifier))
}

/** Formats strings as a PostgreSQL `text[]` literal. */
export function arrayLiteral(texts: readonly string[]): string {
  return `{${texts.map((text) => `"${text.replace(/["\\]/g, '\\$&')}"`).join(',')}}`
}

function failed(reason: string, cause?: unknown): CacheConnectionError {
  return new CacheConnectionError(`PostgreSQL cannot be polled: ${reason}`, { code: 'POSTGRES_QUERY', cause })
}
