/**
 * Notices DDL and changed rights, which can change what a statement means or who may run it, by a hash of PostgreSQL's
 * catalog. Verdicts and results hold only for the version that they were made with. The follower decides when to check.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache } from '../cache.js'
import type { Table } from '../follow/tables.js'
import type { FollowerAccess } from '../postgres/access.js'
import { digestOf } from './digest.js'
import type { Problems } from './problems.js'
import { SERVER_SQL, SETTINGS_SQL } from './settings.js'
import { checkAnalysis, checkFunctions } from './setup-checks.js'

/** One version of the catalog. A new version is a new object. */
export interface CatalogSnapshot {
  /** The tag of all results that were read with this version. */
  readonly tag: string
  /** What `mtaio.definitions` has returned. */
  readonly hash: string
  /** The follower's server and database. */
  readonly server: string
  /** The follower's role, under which statements are analysed. */
  readonly role: string
  /** The tags of each followed table, by its oid. */
  readonly tagsByOid: ReadonlyMap<string, readonly string[]>
}

export interface CheckAnswer {
  readonly server: string
  readonly role: string
  /**
   * A connection that has only hits does not hear that the server has reloaded its settings, so the follower's count.
   */
  readonly settings: string
  /** Which transactions have ended. Without a commit the catalog cannot change. */
  readonly snapshot: string
  readonly hash: string
}

/** Returns SQL that is `null` if the server and the snapshot are those of the previous check. */
export function ifCommitted(expression: string): string {
  return `case when server <> $1::text or snapshot <> $2::text then ${expression} end`
}

/** Returns the query of a check. @param more - further members of its answer, as SQL whose parameters begin at `$3` */
export function checkQuery(more: Readonly<Record<string, string>>): string {
  const members = Object.entries({
    server: 'server',
    role: 'current_user',
    settings: SETTINGS_SQL,
    snapshot: 'snapshot',
    hash: ifCommitted('mtaio.definitions()'),
    ...more,
  })
  return `select json_build_object(${members.map(([name, sql]) => `'${name}', ${sql}`).join(', ')})::text as answer
  from (select ${SERVER_SQL}, pg_current_snapshot()::text) present (server, snapshot)`
}

export class CatalogCheck {
  /** The latest version of the catalog, however old it is. It outlasts a failure, and so do its verdicts. */
  latest: CatalogSnapshot | undefined
  /** Whether the database may have all that cached queries need. */
  isSetUp = true
  /** The answer that was accepted last, unless a check has failed since. */
  #previous: CheckAnswer | undefined

  /** @param tables - for the SQL in an error about the setup */
  constructor(
    private readonly queries: FollowerAccess['queries'],
    private readonly cache: Cache,
    private readonly tables: readonly Table[],
    private readonly problems: Problems,
  ) {}

  /** Runs a query of `checkQuery`. @throws CacheConfigError if the database lacks the functions */
  async ask<More>(query: string, values: readonly string[]): Promise<CheckAnswer & More> {
    const previous = this.#previous
    if (previous === undefined) await checkFunctions(this.queries, this.tables)
    const known = [previous?.server ?? '', previous?.snapshot ?? '']
    const answer = await this.queries.ask<{ hash: string | null } & More>(query, [...known, ...values])
    return { ...answer, hash: answer.hash ?? previous!.hash } as CheckAnswer & More
  }

  /** Brings `latest` up to an answer. @throws CacheConfigError if the database cannot analyse statements */
  async accept(answer: CheckAnswer, tagsByOid: CatalogSnapshot['tagsByOid']): Promise<void> {
    const { server, role, hash, settings } = answer
    const tag = `sql:${digestOf(JSON.stringify([server, hash, settings, [...tagsByOid]])).slice(0, 16)}`
    const isNew = tag !== this.latest?.tag
    if (isNew || this.#previous === undefined) await checkAnalysis(this.queries)
    if (isNew) {
      // The old version comes back if a new table is dropped again, and its latest results may have been read from that
      // table. The cache reports a failure, and repeats the deletion.
      if (this.latest !== undefined) this.cache.deleteByTag(this.latest.tag).catch(() => undefined)
      this.latest = { tag, hash, server, role, tagsByOid }
    }
    this.#previous = answer
    this.isSetUp = true
  }

  /** Reports why a check has failed. The next one looks at the setup again. */
  fail(error: unknown): void {
    this.#previous = undefined
    this.isSetUp = !(error instanceof CacheConfigError)
    this.problems.report(this.isSetUp ? 'catalog' : 'setup', error)
  }
}
