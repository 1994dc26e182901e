/**
 * The follower of `cachedDriver`. It has no timer: reads ask for polls, so a process without traffic sends nothing, and
 * a frozen one is right when it wakes. `schedule.ts` decides when to poll, and the `Invalidator` of all followers does
 * the work.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import { systemClock, withTimeout } from '../../async/clock.js'
import type { Cache } from '../../cache.js'
import { LocalCursorStore, SharedCursorStore } from '../../follow/cursor.js'
import { Invalidator, type InvalidatorDependencies } from '../../follow/invalidator.js'
import { Pruner } from '../../follow/pruner.js'
import type { Table } from '../../follow/tables.js'
import { tableTag } from '../../follow/tags.js'
import { LONG_AGO } from '../../input/duration.js'
import { describeCache } from '../../interop/description.js'
import { namespaceOf } from '../../interop/namespaces.js'
import { POSTGRES } from '../../postgres/follow.js'
import { Queries } from '../../postgres/queries.js'
import { CatalogCheck, type CatalogSnapshot } from '../catalog-check.js'
import type { Problems } from '../problems.js'
import { FOLLOWER_IS_CLOSED, FOLLOWER_IS_LATE, NOT_SET_UP, type QueryFollower } from '../query-follower.js'
import { DiscoveringSource, type Found } from './discovery.js'
import { type OwnConnection, QUERY_TIMEOUT } from './own-connection.js'
import { OwnWrites } from './own-writes.js'
import { type Attempt, Schedule } from './schedule.js'

/** With tags and cursors of its own, it neither relies on a `followPostgres` in the same cache, nor disturbs one. */
const DIALECT = { ...POSTGRES, serverOption: 'cachedDriver', tagPrefix: 'pq:', cursorNamespace: 'mtaio-cached-driver' }

/** How long `sync` waits for its poll, ms. */
const SYNC_TIMEOUT = 3000
/** The least time between two new connections for the sake of a reader's other server, ms. */
const RECONNECT_PAUSE = 5000
/** Writers prune too, so that is rarer than with polls on a timer, ms. */
const PRUNE_INTERVAL = 60_000

interface Settings {
  readonly tables: readonly Table[] | undefined
  /** Ms. */
  readonly interval: number
  /** How long a read may wait, ms. */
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
  /** Why nothing may be cached, until a poll succeeds. */
  #obstacle: string | undefined = 'the follower is starting'
  /** Polls run one at a time. `ended` never rejects. */
  #running: { readonly attempt: Attempt; readonly ended: Promise<void> } | undefined
  /** What the latest `CatalogSnapshot` was made of. */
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
    const namespace = namespaceOf(cache, 'cachedDriver')
    // A query that fails is followed by one that asks why.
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
    const cursors = describeCache(cache)!.isLocal ? new LocalCursorStore() : new SharedCursorStore(cache, DIALECT)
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

  /** The address may have moved while the former primary stays up, and only a new connection finds that out. */
  async noteOtherServer(server: string): Promise<void> {
    const now = this.#schedule.now()
    if (Math.abs(now - this.#reconnectedAt) < RECONNECT_PAUSE) return
    this.#reconnectedAt = now
    this.connection.renew()
    await this.#pollAnew()
    // After a move, the pool's older connections are still on the former server.
    if (this.#obstacle !== undefined || this.#servers.has(server)) return
    const text = 'a connection of the pool does not reach the server and database of cachedDriver, so it caches nothing'
    this.problems.report('server', new CacheConfigError(`${text}: give both the same address`))
  }

  /** Never rejects: whatever becomes of the poll, no later read of this process uses the cache without a new one. */
  async sync(): Promise<void> {
    if (!this.#dependencies.cursors.isShared) return this.#schedule.outdate()
    await withTimeout(systemClock, this.#pollAnew(), SYNC_TIMEOUT, () => undefined).catch(() => undefined)
  }

  async close(): Promise<void> {
    this.#obstacle = FOLLOWER_IS_CLOSED
    // The cache may be closed already.
    const closing = (this.#invalidator ?? this.#dependencies.cursors).close().catch(() => undefined)
    await Promise.all([closing, this.connection.close()])
  }

  get #isClosed(): boolean {
    return this.#obstacle === FOLLOWER_IS_CLOSED
  }

  /** Outdates all polls so far, and resolves after the next one. Concurrent callers share that. */
  async #pollAnew(): Promise<void> {
    this.#schedule.outdate()
    await this.#running?.ended
    this.#startPoll()
    await this.#running?.ended
  }

  /** Does nothing while a poll runs. */
  #startPoll(): void {
    if (this.#running !== undefined || this.#isClosed) return
    if (describeCache(this.cache)!.isClosed) return void this.close()
    const attempt = this.#schedule.begin(this.connection.isOpen && this.#obstacle === undefined)
    // Inside of `aroundTransaction`, the invalidations would wait for the caller's transaction.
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
    if (ageOfOther === undefined) await this.#invalidator.step(checksCatalog, mayRely)
    await this.#dependencies.cursors.catchUp()
    // The step comes first, so that the cursor covers each table before a result of it is stored.
    await this.#accept(this.#source.found!)
    if (this.#isClosed) return
    if (this.#obstacle !== undefined) this.problems.forget('setup', 'catalog')
    this.#obstacle = undefined
    forgetOwnWrites()
    this.#schedule.succeed(attempt, ageOfOther)
    this.#pruner.pruneIfDue()
  }

  /**
   * Of the processes that share a cache, only one has to poll. Returns `undefined` unless another one has just done so.
   */
  async #ageOfOtherPoll(invalidator: Invalidator): Promise<number | undefined> {
    const cursor = await invalidator.cursorOfOther()
    const age = cursor && cursor.age + cursor.took
    return age !== undefined && age < this.settings.interval ? age : undefined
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
    if (describeCache(this.cache)!.isClosed) return void this.close()
    this.#check.fail(error)
    this.#obstacle = this.#check.isSetUp ? 'the latest poll has failed' : NOT_SET_UP
    this.#schedule.fail(attempt)
  }
}
