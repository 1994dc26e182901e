/**
 * The state of one connection on the server: its role, its schemas and its settings. Two sessions that differ in these
 * share no result.
 *
 * The state is asked for, and not read from statements, because any function may call `set_config`. So it is forgotten
 * after each statement that is not known to be read-only, and asked for again when a query needs it.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { systemClock } from '../async/clock.js'
import type { Analyses, Reader } from './analyses.js'
import type { CatalogSnapshot } from './catalog-check.js'
import { digestOf } from './digest.js'
import { type Connection, isConnectionFailure } from './driver.js'
import type { Problems } from './problems.js'
import type { QueryFollower } from './query-follower.js'
import { SERVER_SQL, SETTINGS_SQL } from './settings.js'
import type { Statement } from './shape.js'
import { type Refusal, type ShapeVerdict, unknown } from './verdict.js'

/** What is known of the follower's database. All its connections share that. */
export interface DatabaseState {
  readonly problems: Problems
  readonly follower: QueryFollower
  readonly analyses: Analyses
}

interface SessionState extends Reader {
  readonly digest: string
  /** Why nothing is cached on this connection, if that is so. */
  readonly refusal: Refusal | undefined
}

interface Asked extends SessionState {
  readonly catalog: CatalogSnapshot
  readonly askedAt: number
  /** How many changes the session had had by then. */
  readonly changes: number
  /** The role that was expected at the time. */
  readonly expectedRole: string | undefined
}

/**
 * The third column says whether the role may create objects, but cannot act as the follower's role, which is `$1`.
 * Parsing a statement can run code of such objects, such as the check of a domain, and the analysis would run it with
 * the follower's rights.
 */
const ASK = `select ${SERVER_SQL}, pg_catalog.current_schemas(true),
  not exists (select from pg_catalog.pg_roles where rolname operator(pg_catalog.=) $1 and pg_catalog.pg_has_role(oid, 'member'))
    and (pg_catalog.has_database_privilege(pg_catalog.current_database(), 'create')
      or exists (select from pg_catalog.pg_namespace where pg_catalog.has_schema_privilege(oid, 'create'))),
  current_user, ${SETTINGS_SQL}`

/**
 * A connection that has only hits is busy for its pool, but the server and firewalls would close it as idle. So it asks
 * again, ms.
 */
const MAX_AGE = 10_000
/** For this long after asking, a session does not ask again for the sake of a query that it would refuse, ms. */
const PAUSE_AFTER_ASKING = 1000

export const CONNECTION_IS_BUSY = 'its connection is busy'

export class Session {
  #latest: Asked | undefined
  #previous: Reader | undefined
  #changes = 0
  #expectedRole: string | undefined

  constructor(
    private readonly connection: Connection,
    private readonly database: DatabaseState,
  ) {}

  /** A hash of all that can change an answer. It holds once `verdictOn` has found a statement cacheable. */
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
   * Whether nothing can have changed the session since it was asked. After DDL, a statement that was read-only may
   * write.
   */
  isUnchanged(catalog: CatalogSnapshot): boolean {
    return this.#latest?.changes === this.#changes && this.#latest.catalog === catalog
  }

  /**
   * Whether a statement changes neither rows nor the session. That starts its analysis if need be, and never asks for
   * the session's state. A forgotten state will do, because another path would hardly make a statement write.
   */
  isKnownToOnlyRead(catalog: CatalogSnapshot, statement: Statement): boolean {
    const latest = this.#latest!
    const { kind } = latest.refusal ?? this.database.analyses.request(catalog, statement, latest)
    return kind === 'cacheable' || kind === 'read-only'
  }

  /**
   * Returns a refusal that is not worth a round trip for the session's state. It may rest on a state that is forgotten,
   * because an outdated refusal only costs a hit.
   */
  knownRefusal(catalog: CatalogSnapshot, statement: Statement): Refusal | undefined {
    const verdict = this.lastVerdictOn(catalog, statement)
    if (verdict === undefined) return this.#previousRefusal(catalog, statement)
    if (verdict.kind === 'cacheable') return undefined
    if (this.isUnchanged(catalog)) return verdict
    if (this.#isCacheableForNewRole(catalog, statement)) return undefined
    // Another path could lead to a followed table, but only another role is likely to change a `may-write` verdict.
    const { role } = this.#latest!
    const mayDiffer = verdict.kind !== 'may-write' || (this.#expectedRole ?? role) !== role
    return mayDiffer && this.#age() >= PAUSE_AFTER_ASKING ? undefined : verdict
  }

  /**
   * If every request sets and resets the search path, its call to `set_config` is only analyzed under the path that
   * precedes it. Without that verdict, the session would ask for both states on every request.
   */
  #previousRefusal(catalog: CatalogSnapshot, statement: Statement): Refusal | undefined {
    if (this.#previous === undefined || this.isUnchanged(catalog) || this.#age() >= PAUSE_AFTER_ASKING) return undefined
    const verdict = this.database.analyses.known(catalog, statement, this.#previous)
    return verdict?.kind === 'may-write' ? verdict : undefined
  }

  /** An expected role that the server has already disproved isn't new, or it would cost a statement on every request. */
  #isCacheableForNewRole(catalog: CatalogSnapshot, statement: Statement): boolean {
    const { path, expectedRole, refusal } = this.#latest!
    const role = this.#expectedRole
    if (role === undefined || role === expectedRole || refusal !== undefined) return false
    return this.database.analyses.known(catalog, statement, { path, role })?.kind === 'cacheable'
  }

  /** Returns the verdict under the last known state, if there is one. That state may be outdated, so it can't justify a hit. */
  lastVerdictOn(catalog: CatalogSnapshot, statement: Statement): ShapeVerdict | undefined {
    if (this.#latest === undefined) return undefined
    return this.#latest.refusal ?? this.database.analyses.known(catalog, statement, this.#latest)
  }

  /**
   * Returns the verdict on a statement in this session, and asks for the session's state first if need be. The
   * connection must be idle.
   *
   * @param timeout - how long pg waits for that state, ms
   * @throws the error of the connection, which the statement would have met instead
   */
  async verdictOn(catalog: CatalogSnapshot, statement: Statement, timeout: number | undefined): Promise<ShapeVerdict> {
    if (!this.isUnchanged(catalog) || this.#age() > MAX_AGE) await this.#ask(catalog, timeout)
    if (this.#latest?.refusal !== undefined) return this.#latest.refusal
    return this.isUnchanged(catalog)
      ? this.database.analyses.request(catalog, statement, this.#latest!)
      : unknown(CONNECTION_IS_BUSY)
  }

  async #ask(catalog: CatalogSnapshot, timeout: number | undefined): Promise<void> {
    const changes = this.#changes
    const expectedRole = this.#expectedRole
    const state = await this.connection.sendAsText({ text: ASK, values: [catalog.role], query_timeout: timeout }).then(
      ([row]) => this.#stateOf(row as string[], catalog),
      (error: unknown) => {
        if (isConnectionFailure(error)) throw error
        return { digest: '', path: '', role: '', refusal: unknown('its session is not known') }
      },
    )
    this.#previous = this.#latest
    this.#latest = { ...state, catalog, changes, expectedRole, askedAt: systemClock.now() }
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
    if (/[{,]pg_temp_/.test(path!)) return 'its session has temporary tables'
    if (mayCreate !== 't') return undefined
    const text = `nothing is cached for the role ${role}, because it may create code that the role ${catalog.role} would run`
    const cure = 'follow with the role of the readers, or revoke their CREATE on the database and all its schemas'
    this.database.problems.report('role', new CacheConfigError(`${text}: ${cure}`))
    return 'its role may create objects'
  }

  #age(): number {
    return systemClock.now() - this.#latest!.askedAt
  }
}
