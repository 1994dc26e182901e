/**
 * Polls for database changes on behalf of `cachedDriver`. Reads trigger the polls instead of a timer, so an idle
 * process sends nothing and a suspended process doesn't serve stale results when it resumes. `schedule.ts` decides when
 * to poll, and `Invalidator` applies the changes.
 */

import { CacheConfigError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import type { Cache } from '../../../api/cache.js'
import { systemClock, withTimeout } from '../../../async/clock.js'
import { LONG_AGO } from '../../../input/duration.js'
import { internalsOf, isLocal } from '../../../interop/internals.js'
import { LocalCursorStore, lagOf, SharedCursorStore } from '../../cdc/cursor.js'
import { Invalidator, type InvalidatorDependencies } from '../../cdc/invalidator.js'
import { Pruner } from '../../cdc/pruner.js'
import type { Table } from '../../cdc/tables.js'
import { tableTag } from '../../cdc/tags.js'
import { POSTGRES } from '../../postgres/follow.js'
import { Queries } from '../../postgres/queries.js'
import { CatalogCheck, type CatalogSnapshot } from '../analysis/catalog-check.js'
import { FOLLOWER_IS_CLOSED, FOLLOWER_IS_LATE, NOT_SET_UP, type QueryFollower } from '../analysis/query-follower.js'
import type { Problems } from '../problems.js'
import { DiscoveringSource, type Found } from './discovery.js'
import { type OwnConnection, QUERY_TIMEOUT } from './own-connection.js'
import { OwnWrites } from './own-writes.js'
import { type Attempt, Schedule } from './schedule.js'

/**
 * `cachedDriver` uses its own tags and cursors, so it's independent of any `followPostgres` follower on the same cache.
 */
const DIALECT = { ...POSTGRES, serverOption: 'cachedDriver', tagPrefix: 'pq:', cursorNamespace: 'mtaio-cached-driver' }

/** How long `sync` waits for its poll, in milliseconds. */
const SYNC_TIMEOUT = 3000
/**
 * The minimum time, in milliseconds, between reconnects caused by a pool connection that reaches a different server.
 */
const RECONNECT_PAUSE = 5000
/**
 * Milliseconds between prunes of the change log. Writers also prune it, so this is longer than for timer-based
 * followers.
 */
const PRUNE_INTERVAL = 60_000

interface Settings {
  readonly tables: readonly Table[] | undefined
  /** The polling interval, in milliseconds. */
  readonly interval: number
  /** How long a read can wait for the cache, in milliseconds. */
  readonly timeout: number
}

export class OnDemandFollower implements QueryFollower {
  readonly queries: Queries
  readonly ownWrites = new OwnWrites(() => this.#schedule.outdate())
  readonly #schedule: Schedule
  readonly #check: CatalogCheck
  readonly #source: DiscoveringSource
  readonly #pruner: Pruner
  readonly #dependencies: InvalidatorDependencies
  #invalidator: Invalidator | undefined
  /** The reason that caching is currently disabled. A successful poll clears it. */
  #obstacle: string | undefined = 'the follower is starting'
  /** The poll in flight, if any. Only one runs at a time, and `ended` never rejects. */
  #running: { readonly attempt: Attempt; readonly ended: Promise<void> } | undefined
  /** The catalog check result that the latest `CatalogSnapshot` was built from. */
  #accepted: Found | undefined
  /** The servers that polls have reached. */
  readonly #servers = new Set<string>()
  #reconnectedAt = LONG_AGO

  constructor(
    private readonly connection: OwnConnection,
    private readonly cache: Cache,
    private readonly settings: Settings,
    private readonly problems: Problems,
  ) {
    const { tables = [], interval, timeout } = settings
    const { namespace } = internalsOf(cache, 'cachedDriver')
    // The timeout is doubled because a failed query is followed by a diagnostic query.
    this.queries = new Queries(connection.query, tables, 2 * QUERY_TIMEOUT, { measure: (query) => query() })
    this.#schedule = new Schedule(interval, timeout)
    this.#check = new CatalogCheck(this.queries, cache, tables, problems)
    this.#source = new DiscoveringSource(
      this.queries,
      this.#check,
      Math.min(interval, timeout),
      settings.tables,
      (error) => namespace.reportError(error),
    )
    this.#pruner = new Pruner(
      this.queries,
      PRUNE_INTERVAL,
      (error) => this.#isClosed || problems.report('prune', error),
    )
    const cursors = isLocal(cache) ? new LocalCursorStore() : new SharedCursorStore(cache, DIALECT)
    this.#dependencies = { cache, namespace, tables, dialect: DIALECT, source: this.#source, cursors }
  }

  get latest(): CatalogSnapshot | undefined {
    return this.#obstacle === undefined ? this.#check.latest : undefined
  }

  current(): CatalogSnapshot | string {
    return this.#obstacle ?? this.#check.latest!
  }

  noteSelect(): void {
    if (this.#schedule.isCheckDue()) this.#startPoll()
  }

  whyNotRead(tags: readonly string[], calledAt: number): Promise<string | undefined> | string | undefined {
    const schedule = this.#schedule
    if (schedule.isPollDue()) this.#startPoll()
    if (this.ownWrites.hasAnyOf(tags)) return 'this process has just written its table'
    if (schedule.covers(calledAt)) return this.#obstacle
    const running = this.#running
    if (running === undefined || !schedule.isWorthWaiting(running.attempt, calledAt)) return FOLLOWER_IS_LATE
    return running.ended.then(() => this.#obstacle ?? (schedule.covers(calledAt) ? undefined : FOLLOWER_IS_LATE))
  }

  whyNotStored(): string | undefined {
    return this.#obstacle
  }

  /**
   * Reconnects when a pool connection reaches a different server. After a failover, the address may point to a new
   * primary while the old one stays up, which only a new connection can detect.
   */
  async noteOtherServer(server: string): Promise<void> {
    const now = this.#schedule.now()
    if (Math.abs(now - this.#reconnectedAt) < RECONNECT_PAUSE) return
    this.#reconnectedAt = now
    this.connection.renew()
    await this.#pollAnew()
    // A previously polled server isn't a configuration error: after a failover, the pool's older connections still use
    // it.
    if (this.#obstacle !== undefined || this.#servers.has(server)) return
    const text = 'a pool connection does not reach the server and database of cachedDriver, so it caches nothing'
    this.problems.report('server', new CacheConfigError(`${text}: give both the same address`))
  }

  /**
   * Prevents cache hits in this process until a new poll succeeds. With a shared cache, it also runs that poll. It
   * never rejects, because queries simply bypass the cache if the poll fails.
   */
  async sync(): Promise<void> {
    if (!this.#dependencies.cursors.isShared) return this.#schedule.outdate()
    await withTimeout(systemClock, this.#pollAnew(), SYNC_TIMEOUT, () => undefined).catch(() => undefined)
  }

  async close(): Promise<void> {
    this.#obstacle = FOLLOWER_IS_CLOSED
    // Ignore errors, because the cache may already be closed.
    const closing = (this.#invalidator ?? this.#dependencies.cursors).close().catch(() => undefined)
    await Promise.all([closing, this.connection.close()])
  }

  get #isClosed(): boolean {
    return this.#obstacle === FOLLOWER_IS_CLOSED
  }

  /** Marks all previous polls as outdated and waits for a new one, which concurrent callers share. */
  async #pollAnew(): Promise<void> {
    this.#schedule.outdate()
    await this.#running?.ended
    this.#startPoll()
    await this.#running?.ended
  }

  /** Starts a poll, unless one is already in flight. */
  #startPoll(): void {
    if (this.#running !== undefined || this.#isClosed) return
    if (internalsOf(this.cache).isClosed) return void this.close()
    const attempt = this.#schedule.begin(this.connection.isOpen && this.#obstacle === undefined)
    // Leave the caller's async context, or `aroundTransaction` would defer the invalidations until the caller's
    // transaction ends.
    const ended = runDetached(async () => {
      await this.#poll(attempt).catch((error: unknown) => this.#failed(attempt, error))
      this.#running = undefined
    })
    this.#running = { attempt, ended }
  }

  async #poll(attempt: Attempt): Promise<void> {
    const checksCatalog = attempt.checksCatalog || this.#obstacle !== undefined
    const forgetOwnWrites = this.ownWrites.beforePoll()
    const mayRely = !checksCatalog && this.ownWrites.isEmpty
    this.#source.isCheckDue = checksCatalog
    this.#invalidator ??= await Invalidator.open(this.#dependencies)
    const ageOfOther = mayRely ? await this.#ageOfOtherPoll(this.#invalidator) : undefined
    if (ageOfOther === undefined)
      await this.#invalidator.step({ comparesCatalog: checksCatalog, hasReadCursor: mayRely })
    await this.#dependencies.cursors.catchUp()
    // Enable caching for newly discovered tables only after the poll has saved a log position for them. Otherwise, a
    // change to one of them could be missed.
    await this.#accept(this.#source.found!)
    if (this.#isClosed) return
    if (this.#obstacle !== undefined) this.problems.forget('setup', 'catalog')
    this.#obstacle = undefined
    forgetOwnWrites()
    this.#schedule.succeed(attempt, ageOfOther)
    this.#pruner.pruneIfDue()
  }

  /**
   * Returns the age of another process's poll in milliseconds, or `undefined` if there's no recent one. When processes
   * share a cache, only one of them needs to poll.
   */
  async #ageOfOtherPoll(invalidator: Invalidator): Promise<number | undefined> {
    const age = lagOf(await invalidator.cursorOfOther())
    return age < this.settings.interval ? age : undefined
  }

  async #accept(found: Found): Promise<void> {
    if (found === this.#accepted) return
    const followed = found.tables
      .filter(({ name, oid }) => oid !== null && found.catalog.has(name))
      .map(({ name, oid }) => ({ name, oid: oid!, tag: tableTag(DIALECT.tagPrefix, name) }))
    if (found.catalog !== this.#accepted?.catalog) this.ownWrites.follow(followed, found.foreignKeys)
    await this.#check.accept(found.answer, new Map(followed.map(({ oid, tag }) => [oid, [tag]])))
    this.#servers.add(found.answer.server)
    this.#accepted = found
  }

  #failed(attempt: Attempt, error: unknown): void {
    if (this.#isClosed) return
    if (internalsOf(this.cache).isClosed) return void this.close()
    this.#check.fail(error)
    this.#obstacle = this.#check.isSetUp ? 'the latest poll has failed' : NOT_SET_UP
    this.#schedule.fail(attempt)
  }
}
