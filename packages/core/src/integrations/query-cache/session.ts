/**
 * Tracks a connection's server-side state: its role, search path, and settings. Sessions that differ in any of these
 * don't share cached results.
 *
 * The state is fetched from the server instead of inferred from statements, because any function can call `set_config`.
 * It's marked as outdated after each statement that isn't known to be read-only, and fetched again when a query needs
 * it.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { systemClock } from '../../async/clock.js'
import { type Cacheability, type Refusal, unknown } from './analysis/cacheability.js'
import type { CacheabilityAnalyzer, Reader } from './analysis/cacheability-analyzer.js'
import type { CatalogSnapshot } from './analysis/catalog-check.js'
import type { QueryFollower } from './analysis/query-follower.js'
import { SERVER_SQL, SETTINGS_SQL } from './analysis/settings.js'
import { digestOf } from './digest.js'
import { type Connection, isConnectionFailure } from './driver.js'
import type { Problems } from './problems.js'
import type { Statement } from './sql/shape.js'

/** State shared by all connections to the followed database. */
export interface DatabaseState {
  readonly problems: Problems
  readonly follower: QueryFollower
  readonly analyzer: CacheabilityAnalyzer
}

interface SessionState extends Reader {
  readonly digest: string
  /** The reason that this connection can't use the cache, if any. */
  readonly refusal: Refusal | undefined
}

interface Asked extends SessionState {
  readonly catalog: CatalogSnapshot
  readonly askedAt: number
  /** The number of `forget` calls before this state was fetched. A later call means that the state may be outdated. */
  readonly changes: number
  /** The role that `expectRole` had predicted when this state was fetched. */
  readonly expectedRole: string | undefined
}

/**
 * Builds the query that fetches the session state. The third column detects a privilege escalation risk: a role that
 * can create objects but isn't a member of the follower's role (`$1`). Parsing a statement can run code from such
 * objects, such as a domain's check, and the analysis would run it with the follower's permissions.
 *
 * @param path - An expression for the search path.
 * @param isWritable - The condition for a schema in which the role can create objects.
 */
function askSql(path: string, isWritable: string): string {
  return `select ${SERVER_SQL}, ${path},
  not exists (select from pg_catalog.pg_roles where rolname operator(pg_catalog.=) $1 and pg_catalog.pg_has_role(oid, 'member'))
    and (pg_catalog.has_database_privilege(pg_catalog.current_database(), 'create')
      or exists (select from pg_catalog.pg_namespace where ${isWritable})),
  current_user, ${SETTINGS_SQL}`
}

const PATH = 'pg_catalog.current_schemas(true)'
const IS_WRITABLE = "pg_catalog.has_schema_privilege(oid, 'create')"
const ASK = askSql(PATH, IS_WRITABLE)

const TEMPORARY_SCHEMA = 'pg_catalog.pg_my_temp_schema()'
/**
 * Like `ASK`, but leaves out the session's temporary schema if that's empty. PostgreSQL keeps the schema until the
 * connection closes, and ordinary statements leave an empty one behind, such as Sequelize's `findOrCreate` and
 * `REFRESH MATERIALIZED VIEW CONCURRENTLY`. Being able to write to it is no risk, because nothing is analyzed for a
 * session that has objects there. This query costs the database more, so only sessions with such a schema use it.
 */
const ASK_WITH_TEMPORARY_SCHEMA = askSql(
  `pg_catalog.array_remove(${PATH}, (
  select nspname from pg_catalog.pg_namespace where oid operator(pg_catalog.=) ${TEMPORARY_SCHEMA}
    and not exists (select from pg_catalog.pg_depend
      where refclassid operator(pg_catalog.=) 'pg_catalog.pg_namespace'::pg_catalog.regclass
        and refobjid operator(pg_catalog.=) ${TEMPORARY_SCHEMA})))`,
  `oid operator(pg_catalog.<>) ${TEMPORARY_SCHEMA} and ${IS_WRITABLE}`,
)
const HAS_TEMPORARY_SCHEMA = /[{,]pg_temp_/

/**
 * Milliseconds before the session state is fetched again, which acts as a keepalive. A connection that only serves hits
 * looks busy to its pool, but the server or a firewall could close it as idle.
 */
const MAX_AGE = 10_000
/**
 * For this many milliseconds after the session state is fetched, a query that's probably uncacheable doesn't trigger
 * another fetch.
 */
const PAUSE_AFTER_ASKING = 1000

export const CONNECTION_IS_BUSY = 'its connection is busy'

export class Session {
  #latest: Asked | undefined
  #previous: Reader | undefined
  #changes = 0
  #expectedRole: string | undefined
  #hasTemporarySchema = false

  constructor(
    private readonly connection: Connection,
    private readonly database: DatabaseState,
  ) {}

  /**
   * A hash of the session state that can affect query results. It's only valid after `cacheabilityOf` has found a
   * statement cacheable.
   */
  get digest(): string {
    return this.#latest!.digest
  }

  get wasAsked(): boolean {
    return this.#latest !== undefined
  }

  forget(): void {
    this.#changes++
  }

  /** Records the role that a statement appears to switch to, which may be exempt from row security. */
  expectRole(role: string): void {
    this.#expectedRole = role
  }

  /**
   * Whether the fetched session state is still valid. The catalog must also be the same, because DDL can give a
   * read-only statement side effects.
   */
  isUnchanged(catalog: CatalogSnapshot): boolean {
    return this.#latest?.changes === this.#changes && this.#latest.catalog === catalog
  }

  /**
   * Whether a statement is known not to change rows or the session. This may start an analysis, but never fetches the
   * session state. Outdated state is good enough, because a different search path is unlikely to make a statement
   * write.
   */
  isKnownToOnlyRead(catalog: CatalogSnapshot, statement: Statement): boolean {
    const latest = this.#latest!
    const { kind } = latest.refusal ?? this.database.analyzer.request(catalog, statement, latest)
    return kind === 'cacheable' || kind === 'read-only'
  }

  /**
   * Returns a reason to bypass the cache that doesn't require fetching the session state. It may be based on outdated
   * state, which is safe because a wrong bypass only costs a hit.
   */
  knownRefusal(catalog: CatalogSnapshot, statement: Statement): Refusal | undefined {
    const cacheability = this.lastCacheabilityOf(catalog, statement)
    if (cacheability === undefined) return this.#previousRefusal(catalog, statement)
    if (cacheability.kind === 'cacheable') return undefined
    if (this.isUnchanged(catalog)) return cacheability
    if (this.#isCacheableForNewRole(catalog, statement)) return undefined
    // The session may have changed in a way that makes the query cacheable, so periodically return `undefined` to have
    // its state fetched again. For a query that may write, that's only worthwhile if the role seems to have changed.
    const { role } = this.#latest!
    const mayDiffer = cacheability.kind !== 'may-write' || (this.#expectedRole ?? role) !== role
    return mayDiffer && this.#age() >= PAUSE_AFTER_ASKING ? undefined : cacheability
  }

  /**
   * Returns a bypass reason if the statement was found to have possible side effects under the session's previous role
   * and search path.
   *
   * Some applications set and reset the search path on every request. Their `select set_config(...)` is analyzed under
   * the default path, while the latest known state has the request's path. Without this fallback, every request would
   * fetch the session state twice.
   */
  #previousRefusal(catalog: CatalogSnapshot, statement: Statement): Refusal | undefined {
    if (this.#previous === undefined || this.isUnchanged(catalog) || this.#age() >= PAUSE_AFTER_ASKING) return undefined
    const cacheability = this.database.analyzer.known(catalog, statement, this.#previous)
    return cacheability?.kind === 'may-write' ? cacheability : undefined
  }

  /**
   * Whether the statement is cacheable for the role that the session seems to have switched to. A guess that the server
   * has already disproved is ignored, or it would cost an extra query on every request.
   */
  #isCacheableForNewRole(catalog: CatalogSnapshot, statement: Statement): boolean {
    const { path, expectedRole, refusal } = this.#latest!
    const role = this.#expectedRole
    if (role === undefined || role === expectedRole || refusal !== undefined) return false
    return this.database.analyzer.known(catalog, statement, { path, role })?.kind === 'cacheable'
  }

  /**
   * Returns whether the statement is cacheable under the last fetched role and search path, if that's known. They may
   * have changed, so use the result only to bypass the cache, never to serve a hit.
   */
  lastCacheabilityOf(catalog: CatalogSnapshot, statement: Statement): Cacheability | undefined {
    if (this.#latest === undefined) return undefined
    return this.#latest.refusal ?? this.database.analyzer.known(catalog, statement, this.#latest)
  }

  /**
   * Determines whether a statement is cacheable in this session, fetching the session state first if needed. The
   * connection must be idle.
   *
   * @param timeout - How long pg waits for the session state, in milliseconds.
   * @throws Any connection error, which the statement itself would otherwise have hit.
   */
  async cacheabilityOf(
    catalog: CatalogSnapshot,
    statement: Statement,
    timeout: number | undefined,
  ): Promise<Cacheability> {
    if (!this.isUnchanged(catalog) || this.#age() > MAX_AGE) await this.#ask(catalog, timeout)
    if (this.#latest?.refusal !== undefined) return this.#latest.refusal
    return this.isUnchanged(catalog)
      ? this.database.analyzer.request(catalog, statement, this.#latest!)
      : unknown(CONNECTION_IS_BUSY)
  }

  async #ask(catalog: CatalogSnapshot, timeout: number | undefined): Promise<void> {
    const changes = this.#changes
    const expectedRole = this.#expectedRole
    const state = await this.#fetchRow(catalog, timeout).then(
      (row) => this.#stateOf(row, catalog),
      (error: unknown) => {
        if (isConnectionFailure(error)) throw error
        return { digest: '', path: '', role: '', refusal: unknown('its session is not known') }
      },
    )
    this.#previous = this.#latest
    this.#latest = { ...state, catalog, changes, expectedRole, askedAt: systemClock.now() }
  }

  async #fetchRow(catalog: CatalogSnapshot, timeout: number | undefined): Promise<readonly string[]> {
    const text = this.#hasTemporarySchema ? ASK_WITH_TEMPORARY_SCHEMA : ASK
    const rows = await this.connection.sendAsText({ text, values: [catalog.role], query_timeout: timeout })
    const row = rows[0] as string[]
    if (this.#hasTemporarySchema || !HAS_TEMPORARY_SCHEMA.test(row[1]!)) return row
    this.#hasTemporarySchema = true
    // If the application has sent a statement meanwhile, a second query could end up inside its transaction.
    return this.connection.isIdle ? this.#fetchRow(catalog, timeout) : row
  }

  #stateOf(row: readonly string[], catalog: CatalogSnapshot): SessionState {
    const reason = this.#whyNotServed(row, catalog)
    return {
      digest: digestOf(JSON.stringify(row)),
      path: row[1]!,
      role: row[3]!,
      refusal: reason === undefined ? undefined : unknown(reason),
    }
  }

  #whyNotServed([server, path, mayCreate, role]: readonly string[], catalog: CatalogSnapshot): string | undefined {
    if (server !== catalog.server) {
      void this.database.follower.noteOtherServer(server!)
      return 'its connection has another server or database'
    }
    if (HAS_TEMPORARY_SCHEMA.test(path!)) return 'its session has temporary tables'
    if (mayCreate !== 't') return undefined
    const text = `nothing is cached for the role ${role}, because it may create code that the role ${catalog.role} would run`
    const cure =
      `connect the follower as ${role}, with read access to the schema mtaio, ` +
      'or give the pool a role that has no CREATE privilege, even through PUBLIC'
    this.database.problems.report('role', new CacheConfigError(`${text}: ${cure}`))
    return 'its role may create objects'
  }

  #age(): number {
    return systemClock.now() - this.#latest!.askedAt
  }
}
