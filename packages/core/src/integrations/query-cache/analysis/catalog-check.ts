/**
 * Detects DDL and permission changes by hashing PostgreSQL's catalog. They can change what a statement means or who can
 * run it, so analyses and cached results are only valid for one catalog version. The follower decides when to check.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache } from '../../../api/cache.js'
import type { Table } from '../../cdc/tables.js'
import type { Queries } from '../../postgres/queries.js'
import { digestOf } from '../digest.js'
import type { Problems } from '../problems.js'
import { SERVER_SQL, SETTINGS_SQL } from './settings.js'
import { checkAnalysis, checkFunctions } from './setup-checks.js'

/** One version of PostgreSQL's catalog. Each version is a new object, so versions can be compared by identity. */
export interface CatalogSnapshot {
  /** The cache tag attached to every query result that's cached under this catalog version. */
  readonly tag: string
  /** The catalog hash that `mtaio.definitions_v2()` returned. */
  readonly hash: string
  /** Identifies the server and database that the follower is connected to. */
  readonly server: string
  /** The database role of the polling connection, which also analyzes statements. */
  readonly role: string
  /** The tags of each followed table, by its oid. */
  readonly tagsByOid: ReadonlyMap<string, readonly string[]>
}

export interface CheckAnswer {
  readonly server: string
  readonly role: string
  /**
   * The server settings that can affect results, as seen by the polling connection. This detects configuration reloads,
   * which a pool connection wouldn't notice while all its queries are cache hits.
   */
  readonly settings: string
  /** The transaction snapshot. If it's unchanged, nothing has committed, so the catalog can't have changed. */
  readonly snapshot: string
  readonly hash: string
}

/**
 * Wraps a SQL expression so that it's skipped, yielding `null`, if the server and snapshot haven't changed since the
 * previous check.
 */
export function ifCommitted(expression: string): string {
  return `case when server <> $1::text or snapshot <> $2::text then ${expression} end`
}

/**
 * Builds the catalog check query.
 *
 * @param more - Additional result fields, as SQL expressions whose parameters start at `$3`.
 */
export function checkQuery(more: Readonly<Record<string, string>>): string {
  const members = Object.entries({
    server: 'server',
    role: 'current_user',
    settings: SETTINGS_SQL,
    snapshot: 'snapshot',
    hash: ifCommitted('mtaio.definitions_v2()'),
    ...more,
  })
  return `select json_build_object(${members.map(([name, sql]) => `'${name}', ${sql}`).join(', ')})::text as answer
  from (select ${SERVER_SQL}, pg_current_snapshot()::text) present (server, snapshot)`
}

export class CatalogCheck {
  /**
   * The last known catalog version, regardless of age. It survives a failed check, so queries don't need to be analyzed
   * again.
   */
  latest: CatalogSnapshot | undefined
  /** `false` if the last check found that the database isn't set up for query caching. */
  isSetUp = true
  /** The last accepted check result, or `undefined` if a check has failed since. */
  #previous: CheckAnswer | undefined

  /** @param tables - The followed tables, used to generate the SQL that setup errors include. */
  constructor(
    private readonly queries: Queries,
    private readonly cache: Cache,
    private readonly tables: readonly Table[],
    private readonly problems: Problems,
  ) {}

  /** Runs a query built by `checkQuery`. @throws `CacheConfigError` if mtaio's SQL functions are missing. */
  async ask<More>(query: string, values: readonly string[]): Promise<CheckAnswer & More> {
    const previous = this.#previous
    if (previous === undefined) await checkFunctions(this.queries, this.tables)
    const known = [previous?.server ?? '', previous?.snapshot ?? '']
    const answer = await this.queries.ask<{ hash: string | null } & More>(query, [...known, ...values])
    return { ...answer, hash: answer.hash ?? previous!.hash } as CheckAnswer & More
  }

  /** Updates `latest` from a check result. @throws `CacheConfigError` if the database can't analyze statements. */
  async accept(answer: CheckAnswer, tagsByOid: CatalogSnapshot['tagsByOid']): Promise<void> {
    const { server, role, hash, settings } = answer
    const tag = `sql:${digestOf(JSON.stringify([server, hash, settings, [...tagsByOid]])).slice(0, 16)}`
    const isNew = tag !== this.latest?.tag
    if (isNew || this.#previous === undefined) await checkAnalysis(this.queries)
    if (isNew) {
      // Delete the previous catalog version's results, because its tag can become current again, as when a table is
      // created and then dropped. Results cached before the change was detected may have come from that table. If the
      // delete fails, the cache reports and retries it.
      if (this.latest !== undefined) this.cache.deleteByTag(this.latest.tag).catch(() => undefined)
      this.latest = { tag, hash, server, role, tagsByOid }
    }
    this.#previous = answer
    this.isSetUp = true
  }

  /** Reports a failed catalog check, and makes the next check verify the database setup again. */
  fail(error: unknown): void {
    this.#previous = undefined
    this.isSetUp = !(error instanceof CacheConfigError)
    this.problems.report(this.isSetUp ? 'catalog' : 'setup', error)
  }
}
