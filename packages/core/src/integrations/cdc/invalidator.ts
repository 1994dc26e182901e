/**
 * Runs one follower *step*: reads the cursor, asks the database what has changed since then, invalidates the affected
 * entries, and advances the cursor. A step that fails or is interrupted is retried from the old cursor. Scheduling is
 * left to `poller.ts`.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Cache } from '../../api/cache.js'
import { systemClock } from '../../async/clock.js'
import { FOREVER } from '../../input/duration.js'
import type { CacheNamespace } from '../../loading/load-target.js'
import { type AgedCursor, type Cursor, type CursorStore, lagOf } from './cursor.js'
import type { Catalog, Dialect, Poll, Source } from './source.js'
import type { Table } from './tables.js'
import { changedTags } from './tags.js'

export interface InvalidatorDependencies {
  readonly cache: Cache
  /** The internal state of the cache's namespace, which the follower uses to report errors. */
  readonly namespace: CacheNamespace<unknown>
  readonly tables: readonly Table[]
  readonly dialect: Dialect
  readonly source: Source
  readonly cursors: CursorStore
}

/** Tags are invalidated in batches of this size, so that no single command occupies a server for long. */
const TAGS_PER_CALL = 1000
/**
 * How often a polling process publishes which tables its cursor covers, in milliseconds. A follower with a different
 * set of tables can then reuse the cursor for the tables that they have in common.
 */
const ANNOUNCE_INTERVAL = 10_000
/**
 * If polls switch to another server and back within this many milliseconds, the address is assumed to lead to several
 * servers. The error is reported at most once per period.
 */
const SWITCH_BACK_WITHIN = 600_000

export interface StepOptions {
  /** Whether to also check for schema changes, such as `ALTER TABLE`, which the change log may not show. */
  readonly comparesCatalog: boolean
  /**
   * Whether `cursorOfOther` has just read the stored cursor. That enables a shortcut: if this process wrote the cursor
   * and there's nothing to invalidate, resetting its TTL may be enough.
   */
  readonly hasReadCursor?: boolean
  /** Whether the application called `sync()`. */
  readonly isSync?: boolean
}

export class Invalidator {
  readonly counts = { polls: 0, invalidations: 0, resets: 0 }
  catalog: Catalog
  readonly #dependencies: InvalidatorDependencies
  readonly #prefix: string
  #latest: Poll
  /**
   * The tables that the next poll must invalidate entirely, because the server or their definition changed. Before this
   * process noticed, it may have built row tags for the old column types, which the change log no longer matches.
   */
  readonly #altered = new Set<string>()
  /** Maps each previously polled server's ID (`Poll.source`) to the time when polls switched away from it. */
  readonly #leftAt = new Map<string, number>()
  #switchReportedAt = -FOREVER
  #announced = { scope: '', at: -FOREVER }

  private constructor(dependencies: InvalidatorDependencies, poll: Poll, catalog: Catalog) {
    this.#dependencies = dependencies
    this.#prefix = dependencies.dialect.tagPrefix
    this.#latest = poll
    this.catalog = catalog
  }

  /** @throws CacheConfigError if the database is not set up for the tables */
  static async open(dependencies: InvalidatorDependencies): Promise<Invalidator> {
    const { source, namespace } = dependencies
    const poll = await source.poll(undefined, [])
    const catalog = await source.catalogAt(poll, true)
    for (const { problem, hasNewPartition } of catalog.values()) {
      if (hasNewPartition) namespace.reportError(problem)
      else if (problem !== undefined) throw problem
    }
    return new Invalidator(dependencies, poll, catalog)
  }

  /** Polls the database, invalidates the affected entries, and advances the cursor. */
  async step(options: StepOptions): Promise<void> {
    const { cursors } = this.#dependencies
    const began = systemClock.now()
    const scope = this.#scope()
    const cursorAt = ({ source, snapshot }: Poll): Cursor => {
      const fingerprints = Object.fromEntries([...this.catalog].map(([table, state]) => [table, state.fingerprint]))
      return { source, snapshot, fingerprints, took: systemClock.now() - began }
    }
    const own = options.hasReadCursor ? cursors.takeOwn(scope) : undefined
    let ownPoll = own && (await this.#pollFrom(own.cursor, scope, options))
    const isRenewed = ownPoll?.tags.length === 0 && (await own!.renew(cursorAt(ownPoll.poll)))
    if (!isRenewed) {
      await cursors.advance(scope, async (from) => {
        const canReuse = ownPoll !== undefined && isSameCursor(from, own!.cursor)
        const { poll, tags } = canReuse ? ownPoll! : await this.#pollFrom(from, scope, options)
        ownPoll = undefined
        await this.#invalidate(tags)
        this.#altered.clear()
        return cursorAt(poll)
      })
    }
    if (scope !== this.#announced.scope || began >= this.#announced.at + ANNOUNCE_INTERVAL) {
      await cursors.announce(scope, this.#tableScopes())
      this.#announced = { scope, at: began }
    }
  }

  /**
   * Returns the shared cursor if another process stored it and this process can rely on it. Both must see the same
   * server and table definitions, and this process must have no altered tables left to invalidate.
   */
  async cursorOfOther(): Promise<AgedCursor | undefined> {
    const cursor = await this.#dependencies.cursors.readForeign(this.#scope())
    return this.#agreesWith(cursor) && this.#altered.size === 0 ? cursor : undefined
  }

  /** Returns whether this process is the one that takes over an overdue poll for the next `period` ms. */
  claimPoll(period: number): Promise<boolean> {
    return this.#dependencies.cursors.claimPoll(this.#scope(), period)
  }

  /**
   * Expires the entries of the tables for which every other process lags by more than `limit` ms. Returns the highest
   * lag among the remaining tables, or 0 if there are none.
   */
  async expireUnpolled(limit: number): Promise<number> {
    const { cache, cursors } = this.#dependencies
    const lagOfAll = lagOf(await cursors.readForeign(this.#scope()))
    if (lagOfAll <= limit) return lagOfAll
    const lags = (await cursors.readAnnounced(this.#scope(), this.#tableScopes())).map(lagOf)
    const unpolled = [...this.catalog.keys()].filter((_, index) => lags[index]! > limit)
    await cache.expireByTag(allTagsOf(this.#prefix, unpolled))
    return Math.max(0, ...lags.filter((lag) => lag <= limit))
  }

  /**
   * Closes the source and the cursor store, and deletes the followed tables' entries from a local cache. A shared cache
   * keeps its entries, because other processes still invalidate them, or a later follower resumes from the cursor.
   */
  async close(): Promise<void> {
    const { cursors, source } = this.#dependencies
    source.close?.()
    await cursors.close()
    if (!cursors.isShared) await this.#invalidate(allTagsOf(this.#prefix, [...this.catalog.keys()]))
  }

  /** Polls, and returns the tags to invalidate. */
  async #pollFrom(
    from: Cursor | undefined,
    scope: string,
    { comparesCatalog, isSync }: StepOptions,
  ): Promise<{ poll: Poll; tags: string[] }> {
    const poll = await this.#dependencies.source.poll(from, this.#relations(), isSync)
    this.counts.polls++
    if (poll.source !== this.#latest.source) this.#serverChanged(poll.source)
    this.#latest = poll
    this.#takeCatalog(await this.#dependencies.source.catalogAt(poll, comparesCatalog || !this.#agreesWith(from)))
    return { poll, tags: await this.#changedSince(from, poll, scope) }
  }

  /** Returns the tags to invalidate, so that the cache is current as of `poll`. */
  async #changedSince(from: Cursor | undefined, poll: Poll, scope: string): Promise<string[]> {
    const tables = [...this.catalog.keys()]
    if (from?.source === poll.source && poll.changes !== null) {
      return tables.flatMap((table) => this.#changedTags(table, from, poll))
    }
    // This set of tables has no usable cursor. A follower with a different set, as in the application's previous
    // release, may have announced a cursor that covers some of the tables.
    const { cursors, source } = this.#dependencies
    const others = await cursors.readAnnounced(scope, this.#tableScopes())
    const polls = new Map<string, Poll>()
    const tags: string[][] = []
    for (const [index, table] of tables.entries()) {
      const other = others[index]
      if (other?.source === poll.source && !polls.has(other.snapshot)) {
        polls.set(other.snapshot, await source.poll(other, this.#relations()))
      }
      const since = other?.source === poll.source ? polls.get(other.snapshot) : undefined
      tags.push(
        since?.source === poll.source
          ? this.#changedTags(table, other!, since)
          : changedTags(this.#prefix, table, null),
      )
    }
    if ([...polls.values()].every(({ changes }) => changes === null)) this.counts.resets++
    return tags.flat()
  }

  /** Returns the tags to invalidate for one table, given a poll that started at the `from` cursor. */
  #changedTags(table: string, from: Cursor, { changes }: Poll): string[] {
    const { relation = '', fingerprint, problem } = this.catalog.get(table)!
    const isAltered = this.#altered.has(table) || from.fingerprints[table] !== fingerprint
    // A table with a setup problem, such as a missing trigger, can change without being logged, so every poll
    // invalidates the whole table. Loaded values aren't cached for such a table, but `set` can still create entries
    // with its tags.
    if (changes === null || isAltered || problem !== undefined) return changedTags(this.#prefix, table, null)
    const keys = changes[relation]
    return keys === undefined ? [] : changedTags(this.#prefix, table, keys)
  }

  /**
   * Marks all tables as altered because a poll reached a different server. If the follower switched away from that
   * server within the last `SWITCH_BACK_WITHIN` milliseconds, it also reports that several servers share the address,
   * as they do behind a load balancer.
   */
  #serverChanged(source: string): void {
    const now = systemClock.now()
    for (const table of this.catalog.keys()) this.#altered.add(table)
    for (const [earlier, leftAt] of this.#leftAt) if (now - leftAt > SWITCH_BACK_WITHIN) this.#leftAt.delete(earlier)
    this.#leftAt.set(this.#latest.source, now)
    if (!this.#leftAt.has(source) || now - this.#switchReportedAt < SWITCH_BACK_WITHIN) return
    this.#switchReportedAt = now
    const { name, serverOption } = this.#dependencies.dialect
    const text = `${serverOption} alternates between several ${name} servers, and each switch invalidates all followed entries`
    const wayOut = `point it and your loaders at a single server instead of a load balancer`
    this.#dependencies.namespace.reportError(new CacheConfigError(`${text}: ${wayOut}`))
  }

  async #invalidate(tags: readonly string[]): Promise<void> {
    for (let start = 0; start < tags.length; start += TAGS_PER_CALL) {
      await this.#dependencies.cache.deleteByTag(tags.slice(start, start + TAGS_PER_CALL))
    }
    this.counts.invalidations += tags.length
  }

  #takeCatalog(catalog: Catalog): void {
    if (catalog === this.catalog) return
    const { namespace } = this.#dependencies
    for (const [table, { fingerprint, problem }] of catalog) {
      const before = this.catalog.get(table)
      if (fingerprint !== before?.fingerprint) this.#altered.add(table)
      if (problem !== undefined && problem.message !== before?.problem?.message) namespace.reportError(problem)
    }
    this.catalog = catalog
  }

  /** Whether a cursor matches the server and table definitions that this process last saw. */
  #agreesWith(cursor: Cursor | undefined): boolean {
    if (cursor?.source !== this.#latest.source) return false
    return [...this.catalog].every(([table, { fingerprint }]) => cursor.fingerprints[table] === fingerprint)
  }

  #relations(): string[] {
    return [...this.catalog.values()].flatMap(({ relation }) => relation ?? [])
  }

  /**
   * Returns the *scope*, which identifies this set of tables on this server. Followers with the same scope share a
   * cursor.
   */
  #scope(): string {
    const tables = [...this.catalog].map(([table, { relation }]) => `${table}=${relation}`)
    return JSON.stringify([this.#latest.source, ...tables.sort()])
  }

  /** Returns an identifier for each table that includes its server, in catalog order. */
  #tableScopes(): string[] {
    return [...this.catalog].map(([table, { relation }]) => JSON.stringify([this.#latest.source, table, relation]))
  }
}

function isSameCursor(a: Cursor | undefined, b: Cursor): boolean {
  const placeOf = ({ source, snapshot, fingerprints }: Cursor): string =>
    JSON.stringify([source, snapshot, fingerprints])
  return a !== undefined && placeOf(a) === placeOf(b)
}

/** Returns the tags that invalidate every entry that depends on these tables. */
function allTagsOf(prefix: string, tables: readonly string[]): string[] {
  return tables.flatMap((table) => changedTags(prefix, table, null))
}
