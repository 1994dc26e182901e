/**
 * One step of following: reads the cursor, asks PostgreSQL what has changed since, invalidates that, and then moves the cursor.
 * A step that fails or dies halfway is repeated from the old cursor. This file sets no timers: `poller.ts` decides when to step.
 */
import type { Cache } from '../cache.js'
import { systemClock } from '../clock.js'
import type { ScopedNamespace } from '../scope.js'
import { type Catalog, catalogOf } from './catalog.js'
import type { Cursor, CursorStore } from './cursor.js'
import type { Poll, Queries } from './queries.js'
import type { Table } from './tables.js'
import { changedTags } from './tags.js'

export interface InvalidatorDependencies {
  readonly cache: Cache
  /** The inside of `cache`. */
  readonly namespace: ScopedNamespace
  readonly tables: readonly Table[]
  readonly queries: Queries
  readonly cursors: CursorStore
}

/** Keeps one command from occupying a server for long. */
const TAGS_PER_CALL = 1000

export class Invalidator {
  readonly counts = { polls: 0, invalidations: 0, resets: 0 }
  catalog: Catalog
  readonly #dependencies: InvalidatorDependencies
  /** The latest poll, and the one before the catalog was read. */
  #latest: Poll
  #atCatalog: Poll
  /** Tables whose catalog this process saw change. Until then it may have spelled their keys in the old way. */
  readonly #altered = new Set<string>()

  private constructor(dependencies: InvalidatorDependencies, poll: Poll, catalog: Catalog) {
    this.#dependencies = dependencies
    this.#latest = poll
    this.#atCatalog = poll
    this.catalog = catalog
  }

  /** @throws CacheConfigError if the database is not set up for the tables */
  static async open(dependencies: InvalidatorDependencies): Promise<Invalidator> {
    const { queries, tables, namespace } = dependencies
    const poll = await queries.poll(undefined, [])
    const catalog = catalogOf(tables, await queries.describe())
    for (const { problem, hasNewPartition } of catalog.values()) {
      if (hasNewPartition) namespace.reportError(problem)
      else if (problem !== undefined) throw problem
    }
    return new Invalidator(dependencies, poll, catalog)
  }

  /** @param comparesCatalog - whether to look for changes that fire no trigger, too */
  async step(comparesCatalog: boolean): Promise<void> {
    const { cursors, queries } = this.#dependencies
    const began = systemClock.now()
    await cursors.advance(this.#scope(), async (from) => {
      const poll = await queries.poll(from?.snapshot, this.#relations())
      this.counts.polls++
      if (poll.source !== this.#latest.source) for (const table of this.catalog.keys()) this.#altered.add(table)
      this.#latest = poll
      if (comparesCatalog || !this.#agreesWith(from)) await this.#readCatalog(poll)
      await this.#invalidate(this.#changedSince(from, poll))
      this.#altered.clear()
      const fingerprints = Object.fromEntries([...this.catalog].map(([table, state]) => [table, state.fingerprint]))
      return { source: poll.source, snapshot: poll.snapshot, fingerprints, took: systemClock.now() - began }
    })
  }

  /** Returns the lag in ms if another process has made this step for all within `maxAge` ms. */
  async lagOfOther(maxAge: number): Promise<number | undefined> {
    const cursor = await this.#dependencies.cursors.foreign(this.#scope())
    const isUsable = cursor !== undefined && cursor.age < maxAge && this.#agreesWith(cursor) && this.#altered.size === 0
    return isUsable ? cursor.age + cursor.took : undefined
  }

  /** The entries of a shared cache stay: other processes follow them, and one that starts later goes on from the cursor. */
  async close(): Promise<void> {
    const { cursors } = this.#dependencies
    await cursors.close()
    if (!cursors.isShared) await this.#invalidate(this.#allTags())
  }

  /** Returns the tags that reach all followed entries. */
  #allTags(): string[] {
    return [...this.catalog.keys()].flatMap((table) => changedTags(table, null))
  }

  #changedSince(from: Cursor | undefined, { source, changes }: Poll): string[] {
    if (from?.source !== source || changes === null) {
      this.counts.resets++
      return this.#allTags()
    }
    return [...this.catalog].flatMap(([table, { relation = '', fingerprint, problem }]) => {
      const isAltered = this.#altered.has(table) || from.fingerprints[table] !== fingerprint
      // A table that lacks a trigger may have changed at any time. Loads store nothing of it, but `set` does.
      if (isAltered || problem !== undefined) return changedTags(table, null)
      const keys = changes[relation]
      return keys === undefined ? [] : changedTags(table, keys)
    })
  }

  async #invalidate(tags: readonly string[]): Promise<void> {
    for (let start = 0; start < tags.length; start += TAGS_PER_CALL) {
      await this.#dependencies.cache.deleteByTag(tags.slice(start, start + TAGS_PER_CALL))
    }
    this.counts.invalidations += tags.length
  }

  async #readCatalog(poll: Poll): Promise<void> {
    const { queries, tables, namespace } = this.#dependencies
    // Without a commit nothing can have changed. The snapshot of a standby does not show each commit.
    const isIdle = poll.source === this.#atCatalog.source && poll.snapshot === this.#atCatalog.snapshot
    if (isIdle && !poll.isStandby) return
    const catalog = catalogOf(tables, await queries.describe())
    for (const [table, { fingerprint, problem }] of catalog) {
      const before = this.catalog.get(table)
      if (fingerprint !== before?.fingerprint) this.#altered.add(table)
      if (problem !== undefined && problem.message !== before?.problem?.message) namespace.reportError(problem)
    }
    this.catalog = catalog
    this.#atCatalog = poll
  }

  /** Whether a cursor was made on the server and with the catalog that this process knows. */
  #agreesWith(cursor: Cursor | undefined): boolean {
    if (cursor?.source !== this.#latest.source) return false
    return [...this.catalog].every(([table, { fingerprint }]) => cursor.fingerprints[table] === fingerprint)
  }

  #relations(): string[] {
    return [...this.catalog.values()].flatMap(({ relation }) => relation ?? [])
  }

  #scope(): string {
    const tables = [...this.catalog].map(([table, { relation }]) => `${table}=${relation}`)
    return JSON.stringify([this.#latest.source, ...tables.sort()])
  }
}
