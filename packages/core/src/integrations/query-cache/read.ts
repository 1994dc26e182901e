/**
 * Handles one SELECT, which ends as a cache hit, a miss, or a bypass.
 *
 * Until that's decided, the read is *unsent*, and a later statement on its connection can force it to go to the
 * database immediately (`bypass`). The read therefore checks that it's still unsent after each `await`, so it never
 * uses a connection that its caller has released to the pool.
 */
import { AsyncResource } from 'node:async_hooks'
import { scheduler } from 'node:timers/promises'
import { setWaitingTimer, systemClock } from '../../async/clock.js'
import { type Cacheability, type Refusal, unknown } from './analysis/cacheability.js'
import type { CatalogSnapshot } from './analysis/catalog-check.js'
import { FOLLOWER_IS_LATE } from './analysis/query-follower.js'
import type { Connection, Select } from './driver.js'
import { CACHE_HAS_FAILED, CACHE_IS_LATE, type Lookup, type QueryResultCache } from './results.js'
import { CONNECTION_IS_BUSY, type DatabaseState, type Session } from './session.js'
import { MAX_TEXT_LENGTH, namesPresent, type Shapes, type Statement } from './sql/shape.js'
import type { Stats } from './stats.js'

/** State shared by all connections of one `cachedDriver` instance. */
export interface QueryCacheState extends DatabaseState {
  readonly shapes: Shapes
  readonly results: QueryResultCache
  readonly stats: Stats
}

/** State shared by all reads on one connection. */
export interface ConnectionState {
  readonly connection: Connection
  readonly session: Session
  /** Reads that haven't been served or passed to pg yet, in call order. */
  readonly unsent: Set<Read>
  /**
   * The total milliseconds that this connection's reads have waited for the cache. Waits by reads ahead in the queue
   * count toward a read's `timeout`.
   */
  waitedForCache: number
}

/** The application code that sent a statement, such as a `cached` scope. */
export interface Caller {
  /** Returns the reason that this caller must bypass the cache, if any. It runs in the caller's async context. */
  whyNoHit(): string | undefined
  /** Called when this caller sends a statement that isn't known to be read-only. */
  noteWrite(): void
}

const QUERY_HAS_FAILED = 'it has failed'

export class Read {
  /** Resolves with pg's `Result`. */
  readonly answer: Promise<unknown>
  readonly #resolve: (result: unknown) => void
  #isReadOnly = false
  readonly #calledAt = systemClock.now()
  readonly #waitedBefore: number
  /** The caller's async context, which tracers use to find the query's parent span. */
  readonly #context = new AsyncResource('mtaio')

  constructor(
    private readonly queryCache: QueryCacheState,
    private readonly connectionState: ConnectionState,
    private readonly select: Select,
    private readonly statement: Statement,
    private readonly caller: Caller,
  ) {
    const { promise, resolve } = Promise.withResolvers()
    this.answer = promise
    this.#resolve = resolve
    this.#waitedBefore = connectionState.waitedForCache
    connectionState.unsent.add(this)
  }

  /** Serves the query after earlier reads on its connection have finished (`turn`). Never rejects. */
  async run(turn: Promise<unknown> | undefined): Promise<void> {
    await turn
    const reason = await this.#tryCache().catch((error: unknown) => {
      this.queryCache.problems.report('cache', error)
      return CACHE_HAS_FAILED
    })
    if (reason !== undefined) this.bypass(reason)
  }

  /** Sends the query to the database now, unless it is already being answered. */
  bypass(reason: string): void {
    if (!this.connectionState.unsent.delete(this)) return
    this.queryCache.stats.countBypass(reason)
    if (!this.#isReadOnly) {
      this.connectionState.session.forget()
      this.caller.noteWrite()
    }
    this.#context.runInAsyncScope(() => this.#resolve(this.connectionState.connection.send([this.#selectNow()])))
  }

  /** Serves the query as a hit or a miss, or returns the reason that it must bypass the cache. */
  async #tryCache(): Promise<string | undefined> {
    const { connection, session } = this.connectionState
    if (!this.#mayUseConnection()) return CONNECTION_IS_BUSY
    const { follower } = this.queryCache
    const catalog = follower.current()
    if (typeof catalog === 'string') return catalog

    const { select, statement } = this
    const cacheability =
      session.knownRefusal(catalog, statement) ?? this.#refusalForCaller(catalog) ?? (await this.#cacheability(catalog))
    this.#isReadOnly = cacheability.kind === 'cacheable' || cacheability.kind === 'read-only'
    if (cacheability.kind !== 'cacheable') return cacheability.reason

    const valuesLength = select.values.reduce((sum, value) => sum + (value?.length ?? 0), 0)
    if (valuesLength > MAX_TEXT_LENGTH) return 'its values are too long'
    if (cacheability.takesTime && this.#namesPresent()) return "a value may name the present, such as 'now'"
    if (!connection.isPrepared(select)) return 'it is not prepared on its connection yet'

    // These checks come after the analysis, so that even a caller that must bypass the cache gets its queries analyzed.
    // `whyNotRead` comes last because it can start a poll, which such a caller doesn't need.
    const wait = this.caller.whyNoHit() ?? follower.whyNotRead(cacheability.tags, this.#calledAt)
    const reason = typeof wait === 'object' ? await this.#awaitPoll(wait, catalog) : wait
    return reason ?? this.#readCacheable(catalog, [catalog.tag, ...cacheability.tags])
  }

  /**
   * Returns a bypass reason early if the caller can't use the cache anyway, which saves the round trip that fetches the
   * session state. Returns `undefined` if the query hasn't been analyzed yet, because the analysis needs that state.
   */
  #refusalForCaller(catalog: CatalogSnapshot): Refusal | undefined {
    const reason = this.caller.whyNoHit()
    if (reason === undefined) return undefined
    const cacheability = this.connectionState.session.lastCacheabilityOf(catalog, this.statement)
    if (cacheability === undefined || cacheability.kind === 'unknown') return undefined
    return cacheability.kind === 'cacheable' ? { kind: 'read-only', reason } : cacheability
  }

  /** Waits for a poll, and returns the reason that the query must still bypass the cache, if any. */
  async #awaitPoll(poll: Promise<string | undefined>, catalog: CatalogSnapshot): Promise<string | undefined> {
    const reason = await this.#waitFor(poll, () => FOLLOWER_IS_LATE)
    return reason ?? (this.queryCache.follower.current() === catalog ? undefined : 'the catalog has just changed')
  }

  #namesPresent(): boolean {
    const { statement, select } = this
    return statement.namesPresent || select.values.some((value) => typeof value === 'string' && namesPresent(value))
  }

  /**
   * Determines whether the statement is cacheable. If the connection fails while fetching the session state, the caller
   * gets that error, as it would from pg.
   */
  async #cacheability(catalog: CatalogSnapshot): Promise<Cacheability> {
    try {
      return await this.connectionState.session.cacheabilityOf(catalog, this.statement, this.#selectNow().query_timeout)
    } catch (error) {
      if (this.connectionState.unsent.delete(this)) {
        this.queryCache.stats.countBypass(QUERY_HAS_FAILED)
        this.#resolve(Promise.reject(error))
      }
      return unknown(QUERY_HAS_FAILED)
    }
  }

  async #readCacheable(catalog: CatalogSnapshot, tags: readonly string[]): Promise<string | undefined> {
    const { results, stats } = this.queryCache
    const { connection, session, unsent } = this.connectionState
    if (!this.#mayUseConnection()) return CONNECTION_IS_BUSY
    if (!results.isAvailable() || this.#timeLeft() <= 0) return CACHE_IS_LATE
    const key = results.keyOf(session.digest, this.statement.digest, this.select.values, tags)
    const lookup = await this.#waitFor(results.lookUp(key, tags), () => results.timedOut(key))
    if (lookup.kind === 'bypass') return lookup.reason
    // Yield to the event loop as a real query would, or a loop of hits would starve the polls. Unlike `setImmediate`,
    // `scheduler.yield` isn't replaced by fake timers.
    if (lookup.kind === 'hit') await scheduler.yield()
    if (!this.#mayUseConnection()) {
      if (lookup.kind === 'miss') lookup.fill(undefined)
      return CONNECTION_IS_BUSY
    }
    unsent.delete(this)
    if (lookup.kind === 'hit') {
      stats.hits++
      this.#resolve(Promise.resolve(lookup.result).then((result) => connection.parse(result, this.select)))
    } else {
      this.#resolve(this.#load(lookup, catalog))
    }
    return undefined
  }

  /** Waits for a poll or for the cache, and sends the query to the database if that takes too long. */
  async #waitFor<T>(outcome: Promise<T>, whyLate: () => string): Promise<T> {
    const began = systemClock.now()
    const endWait = (): void => {
      this.connectionState.waitedForCache += systemClock.now() - began
    }
    const giveUp = (): void => {
      if (!this.connectionState.unsent.has(this)) return
      endWait()
      this.bypass(whyLate())
    }
    const cancelTimer = setWaitingTimer(systemClock, giveUp, this.#timeLeft())
    const result = await outcome
    cancelTimer()
    if (this.connectionState.unsent.has(this)) endWait()
    return result
  }

  /** Queries the database after a miss. The caller doesn't wait for the result to be cached. */
  async #load(miss: Lookup & { kind: 'miss' }, catalog: CatalogSnapshot): Promise<unknown> {
    const { stats, results } = this.queryCache
    const { connection, session } = this.connectionState
    const sent = connection.sendAndRecord(this.#selectNow(), results.options.maxResultSize)
    const { answer, text, isMixed } = await sent.catch((error: unknown) => {
      miss.fill(undefined)
      stats.countBypass(QUERY_HAS_FAILED)
      throw error
    })
    // Check the session again. The server applies reloaded settings just before a query, so the result may not match
    // the session state in the cache key.
    const refusal =
      session.isUnchanged(catalog) && !isMixed ? this.queryCache.follower.whyNotStored() : CONNECTION_IS_BUSY
    if (miss.fill(refusal === undefined ? text : undefined)) stats.misses++
    else stats.countBypass(refusal ?? 'its result is larger than maxResultSize')
    return answer
  }

  /**
   * Returns the query with its remaining `query_timeout`, since pg measures that from the original call. Time spent
   * waiting for the cache is excluded, so a slow cache can't make the query time out.
   */
  #selectNow(): Select {
    const { select } = this
    if (select.query_timeout === undefined) return select
    const used = systemClock.now() - this.#calledAt - this.#waitedForCache()
    return { ...select, query_timeout: Math.max(1, select.query_timeout - used) }
  }

  #timeLeft(): number {
    return Math.max(0, this.queryCache.results.options.timeout - this.#waitedForCache())
  }

  #waitedForCache(): number {
    return this.connectionState.waitedForCache - this.#waitedBefore
  }

  #mayUseConnection(): boolean {
    return this.connectionState.unsent.has(this) && this.connectionState.connection.isIdle
  }
}
