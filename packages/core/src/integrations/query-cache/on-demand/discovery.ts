/**
 * The source of changes for `cachedDriver`. It discovers the tables that have working triggers, and lists them again
 * when the catalog changes. Catalog checks share a round trip with a poll.
 */
import { CacheConnectionError } from '@mtaio/exceptions'
import { systemClock } from '../../../async/clock.js'
import type { LogPosition, Source } from '../../cdc/source.js'
import type { Table } from '../../cdc/tables.js'
import { type Catalog, catalogOf, type TableState } from '../../postgres/catalog.js'
import { arrayLiteral, identifiersOf, type Poll, pollSql, type Queries } from '../../postgres/queries.js'
import { isUnchangedSql, SnapshotBackoff, validatorOf } from '../../postgres/snapshot-check.js'
import { type CatalogCheck, type CheckAnswer, checkQuery, ifCommitted } from '../analysis/catalog-check.js'
import { FOREIGN_KEYS, FOREIGN_KEYS_VERSION, type ForeignKey } from './cascades.js'

interface ListedTable extends Table {
  /** `null` if the table is listed in the `tables` option but doesn't exist. */
  readonly oid: string | null
}

interface Answer extends CheckAnswer {
  /** A hash of the listed tables and their triggers, or `null` if nothing was committed since the previous check. */
  readonly digest: string | null
  /** Changes when a foreign key is added or dropped. It's `null` if nothing has committed since the previous check. */
  readonly foreignKeysVersion: string | null
  readonly poll: Poll
}

/** The tables and foreign keys found by the latest catalog check. */
export interface Found {
  readonly answer: Answer
  readonly digest: string
  /** All listed tables, including misconfigured ones, so that the digest changes when they're fixed. */
  readonly tables: readonly ListedTable[]
  /** The tables that are set up correctly. */
  readonly catalog: Catalog
  readonly foreignKeys: readonly ForeignKey[]
  readonly foreignKeysVersion: string
}

const POLL_AND_CHECK = checkQuery({
  digest: ifCommitted('mtaio.catalog_digest_v2(array(select to_regclass(unnest($3::text::text[]))))'),
  foreignKeysVersion: ifCommitted(FOREIGN_KEYS_VERSION),
  poll: pollSql('$4', '$5'),
})

/**
 * Checks whether anything has committed since the previous poll. It's a separate statement because just parsing
 * `POLL_AND_CHECK` accounts for half of that query's cost.
 */
const IS_UNCHANGED = `select (${isUnchangedSql('$1')})::text as answer`
/**
 * `IS_UNCHANGED` is only sent if the previous catalog check took less than this fraction of `timeBudget`. When
 * something has changed, it adds a round trip, and on a high-latency connection, reads would then give up on the poll
 * and bypass the cache.
 */
const FAST_CHECK_FRACTION = 0.25

/**
 * Lists the relations whose changes are recorded. `mtaio.followed_tables` would miss materialized views, which have no
 * triggers.
 */
const RECORDED_TABLES = `select coalesce(json_agg(json_build_object(
    'oid', pg_class.oid::text, 'name', name, 'identifier', name, 'columns', '[]'::json) order by name), '[]')::text as answer
  from pg_class join pg_namespace on pg_namespace.oid = relnamespace, format('%I.%I', nspname, relname) name
  where case when relkind in ('r', 'p', 'm') and relpersistence <> 't' and nspname not in ('pg_catalog', 'information_schema')
    and has_schema_privilege(relnamespace, 'usage') then mtaio.recorded(pg_class.oid) is not null end`

const OIDS = 'select to_json(array(select to_regclass(unnest($1::text::text[]))::oid::text))::text as answer'

export class DiscoveringSource implements Source<TableState> {
  found: Found | undefined
  /** Makes the next poll check the catalog. */
  isCheckDue = true
  /** The catalog check result from the latest poll, if that poll included a check. */
  #answer: Answer | undefined
  /** The messages of current table problems, kept so that each is only reported once. */
  #problems = new Set<string>()
  readonly #backoff = new SnapshotBackoff()
  #wasCheckFast = false

  /**
   * @param timeBudget - how long a poll can take before reads may bypass the cache, in milliseconds
   * @param named - the tables in the `tables` option
   */
  constructor(
    private readonly queries: Queries,
    private readonly check: CatalogCheck,
    private readonly timeBudget: number,
    private readonly named: readonly Table[] | undefined,
    private readonly report: (problem: Error) => void,
  ) {}

  async poll(since: LogPosition | undefined, relations: readonly string[]): Promise<Poll> {
    this.#answer = this.isCheckDue ? await this.#checkIfChanged(since, relations) : undefined
    const poll = this.#answer?.poll ?? (await this.queries.poll(since, relations))
    // Keep only the names of the changed tables. Triggers may also record column values, but query results are only
    // tagged by table.
    const changes = poll.changes && Object.fromEntries(Object.keys(poll.changes).map((relation) => [relation, []]))
    return { ...poll, changes }
  }

  async catalogAt({ source }: Poll): Promise<Catalog> {
    const { found } = this
    if (this.#answer === undefined && source === found?.answer.poll.source) return found.catalog
    // Getting here without `#answer` means that the poll reached a different server. Check that server's catalog now,
    // because only pool connections to the last checked server can use the cache.
    const answer = this.#answer ?? (await this.#pollAndCheck(undefined, []))
    if (answer.poll.source !== source) {
      throw new CacheConnectionError('PostgreSQL cannot be polled: its server has changed', { code: 'POSTGRES_QUERY' })
    }
    const digest = answer.digest ?? found!.digest
    const foreignKeysVersion = answer.foreignKeysVersion ?? found!.foreignKeysVersion
    const isSame =
      answer.server === found?.answer.server &&
      answer.hash === found.answer.hash &&
      digest === found.digest &&
      foreignKeysVersion === found.foreignKeysVersion
    this.found = { ...(isSame ? found : await this.#findTables()), answer, foreignKeysVersion }
    this.isCheckDue = false
    return this.found.catalog
  }

  /**
   * Polls and checks the catalog, or reuses the previous response if a cheaper query shows that nothing has committed
   * since then.
   */
  async #checkIfChanged(since: LogPosition | undefined, relations: readonly string[]): Promise<Answer> {
    const previous = this.found?.answer
    const isWorthChecking = this.#wasCheckFast && !this.#backoff.isPaused
    // Only reuse a response whose catalog check and poll saw the same transaction snapshot. Otherwise, DDL may have
    // committed between them and would go undetected.
    const isReusable =
      previous !== undefined && previous.snapshot === previous.poll.snapshot && !previous.poll.isStandby
    const validator = isWorthChecking && isReusable ? validatorOf(previous.poll, since) : undefined
    if (validator !== undefined && (await this.queries.ask<boolean>(IS_UNCHANGED, [validator]))) {
      this.#backoff.recordSkip()
      return { ...previous!, digest: null, poll: { ...previous!.poll, changes: {} } }
    }
    const began = systemClock.now()
    const answer = await this.#pollAndCheck(since, relations)
    this.#wasCheckFast = systemClock.now() - began < FAST_CHECK_FRACTION * this.timeBudget
    const foundCommit = answer.snapshot !== previous?.snapshot
    this.#backoff.recordFullPoll({ foundCommit, wasChecked: validator !== undefined })
    return answer
  }

  async #pollAndCheck(since: LogPosition | undefined, relations: readonly string[]): Promise<Answer> {
    const values = [identifiersOf(this.found?.tables ?? []), since?.snapshot ?? '', arrayLiteral(relations)]
    const answer = await this.check.ask<Answer>(POLL_AND_CHECK, values)
    this.queries.accept(answer.poll)
    return answer
  }

  async #findTables(): Promise<Omit<Found, 'answer' | 'foreignKeysVersion'>> {
    const tables = await this.#listTables()
    // Compute the digest first, so that the next check detects any change made while the tables are being described.
    const digest = await this.queries.catalogDigest(tables)
    const states = [...catalogOf(tables, tables.length > 0 ? await this.queries.describe(tables) : [])]
    const problems = states.flatMap(([, { problem }]) => problem ?? [])
    for (const problem of problems) if (!this.#problems.has(problem.message)) this.report(problem)
    this.#problems = new Set(problems.map(({ message }) => message))
    const foreignKeys = await this.queries.ask<readonly ForeignKey[]>(FOREIGN_KEYS, [])
    return { tables, digest, foreignKeys, catalog: new Map(states.filter(([, { problem }]) => problem === undefined)) }
  }

  async #listTables(): Promise<readonly ListedTable[]> {
    const { named, queries } = this
    if (named === undefined) return queries.ask(RECORDED_TABLES, [])
    const oids = await queries.ask<readonly (string | null)[]>(OIDS, [identifiersOf(named)])
    return named.map((table, index) => ({ ...table, oid: oids[index]! }))
  }
}
