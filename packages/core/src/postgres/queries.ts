/**
 * The follower's queries. Drivers and ORMs convert types in their own ways, so each query takes text and returns one JSON text.
 */
import { CacheConfigError, CacheConnectionError } from '@mtaio/exceptions'
import { invalid } from '../checks.js'
import { systemClock, withTimeout } from '../clock.js'
import { PostgresSetupError } from './errors.js'
import type { LoadLimit } from './load-limit.js'
import { SCHEMA_VERSION } from './schema.js'
import { setupOf } from './setup.js'
import type { Spelling } from './spelling.js'
import type { Table } from './tables.js'

/** Runs a query with parameters `$1`, `$2` on a pool, outside of any transaction. Resolves to the rows, or to `{ rows }`. */
export type PostgresQuery = (text: string, values: string[]) => PromiseLike<unknown>

/** What `mtaio.poll` returns. */
export interface Poll {
  readonly version: number | null
  /** Stands for the server and its log. Snapshots of different sources cannot be compared. */
  readonly source: string
  readonly snapshot: string
  readonly isStandby: boolean
  readonly isInTransaction: boolean
  /** The changed keys by relation, with `null` for all rows. `null` itself if it is not known what has changed. */
  readonly changes: Readonly<Record<string, readonly string[] | null>> | null
}

/** What `mtaio.describe` returns. */
export interface Description {
  /** The name with its schema, as the log has it. */
  readonly relation: string
  /** `pg_class.relkind` */
  readonly kind: string
  /** The table that it is a partition of, or inherits from. */
  readonly parent: string | null
  readonly columns: Readonly<Record<string, Spelling | null>>
  /** The values of its enum columns; `null` if it has none. */
  readonly labels: Readonly<Record<string, readonly string[]>> | null
  /** The columns that its triggers record, and how they spell them. */
  readonly followed: Readonly<Record<string, Spelling>> | null
  /** Itself and its partitions, as far as they lack a trigger. */
  readonly untriggered: readonly string[]
  readonly fingerprint: string
}

const POLL = `select mtaio.poll(
  nullif($1::text, '')::pg_snapshot, array(select jsonb_array_elements_text($2::text::jsonb)))::text as answer`

const DESCRIBE = `select jsonb_agg(mtaio.describe(to_regclass(name)) order by place)::text as answer
  from jsonb_array_elements_text($1::text::jsonb) with ordinality as names (name, place)`

const PRUNE = 'select mtaio.prune($1::text::integer)::text as answer'

/** Reads the catalog only, so it also works without the schema and without rights on it. */
const DIAGNOSE = `select jsonb_build_object(
    'role', quote_ident(current_user),
    'isInstalled', count(*) = 3 and (select count(*) = 3 from pg_proc
      where pronamespace = to_regnamespace('mtaio') and proname in ('poll', 'describe', 'prune')),
    'isReadable', bool_and(has_schema_privilege(relnamespace, 'usage') and has_table_privilege(oid, 'select')))::text as answer
  from pg_class where relnamespace = to_regnamespace('mtaio') and relname in ('state', 'followed', 'changes')`

/** A clock other than `systemClock` itself sets timers that keep no process alive. */
const BACKGROUND_CLOCK = { ...systemClock }

/** Each call throws a `CacheConfigError` if something has to be corrected, else a `CacheConnectionError` of code `POSTGRES_QUERY`. */
export class Queries {
  /** @param timeout - how long an answer is waited for, ms */
  constructor(
    private readonly query: PostgresQuery,
    private readonly tables: readonly Table[],
    private readonly timeout: number,
    private readonly loadLimit: LoadLimit,
  ) {}

  /** Returns what has changed in these relations since a snapshot. */
  async poll(since: string | undefined, relations: readonly string[]): Promise<Poll> {
    const poll = await this.#askTimed<Poll>(POLL, [since ?? '', JSON.stringify(relations)])
    if (poll.version === null) throw this.#notInstalled()
    if (poll.version !== SCHEMA_VERSION) {
      const text = `the schema mtaio has version ${poll.version}, and this release knows ${SCHEMA_VERSION}`
      throw new CacheConfigError(`${text}: upgrade @mtaio/core`)
    }
    if (poll.isInTransaction) {
      throw new CacheConfigError('query ran inside a transaction, where changes can be missed: let it use the pool')
    }
    return poll
  }

  /** Returns a description for each table, `null` for one that does not exist. */
  describe(): Promise<(Description | null)[]> {
    return this.#askTimed(DESCRIBE, [JSON.stringify(this.tables.map(({ identifier }) => identifier))])
  }

  /** Deletes old rows of the log, and returns how many. */
  prune(maxRows: number): Promise<number> {
    return this.#ask(PRUNE, [String(maxRows)])
  }

  /** For the queries of a poll, whose wait in the pool adds to the lag. */
  #askTimed<R>(text: string, values: string[]): Promise<R> {
    return this.loadLimit.measure(() => this.#ask(text, values))
  }

  #ask<R>(text: string, values: string[]): Promise<R> {
    const answer = this.#send<R>(text, values).catch(async (error: unknown) => {
      throw error instanceof CacheConfigError ? error : await this.#explain(error)
    })
    return withTimeout(BACKGROUND_CLOCK, answer, this.timeout, () => failed(`no answer within ${this.timeout} ms`))
  }

  async #send<R>(text: string, values: string[]): Promise<R> {
    const { query } = this
    const result = await query(text, values)
    const rows: unknown = Array.isArray(result) ? result : Object(result).rows
    const answer: unknown = Array.isArray(rows) ? rows[0]?.answer : undefined
    if (typeof answer === 'string') return JSON.parse(answer)
    throw invalid('the result of query', 'the rows as objects, or { rows }', result)
  }

  /** Asks the database why a query has failed, because each ORM wraps PostgreSQL's error codes in its own way. */
  async #explain(cause: unknown): Promise<Error> {
    type Diagnosis = { role: string; isInstalled: boolean; isReadable: boolean }
    const found = await this.#send<Diagnosis>(DIAGNOSE, []).catch(() => undefined)
    if (found?.isInstalled === false) return this.#notInstalled()
    if (found?.isReadable === false) {
      const sql = `grant usage on schema mtaio to ${found.role}; grant select on all tables in schema mtaio to ${found.role};`
      return new PostgresSetupError(`the role ${found.role} may not read the log of changes. Run: ${sql}`, sql)
    }
    // The error for several addresses that all refuse has a code and no message.
    const { message, code } = Object(cause)
    return failed(message || code || String(cause), cause)
  }

  #notInstalled(): PostgresSetupError {
    const text = "the schema mtaio is missing or incomplete. Run postgresSetup(tables), which is this error's `sql`"
    return new PostgresSetupError(`${text} and what \`mtaio postgres sql\` prints`, setupOf(this.tables))
  }
}

function failed(reason: string, cause?: unknown): CacheConnectionError {
  return new CacheConnectionError(`PostgreSQL cannot be polled: ${reason}`, { code: 'POSTGRES_QUERY', cause })
}
