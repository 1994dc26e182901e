/**
 * Revalidates tags and checks whether entries are still valid. Losing any cache key can cause misses, but doesn't make
 * stale entries valid again.
 *
 * Entries are stored with their Next.js tags as cache tags, so a revalidation deletes most of them directly. In four
 * cases, the entry's timestamp has to be compared with the revalidation log (`revalidation-log.ts`) instead:
 *
 * - The revalidation only marks entries as stale.
 * - The revalidation happens during a render.
 * - The tag comes from the reader, such as the path of a page that reads a cached `fetch`.
 * - The page was prerendered by `next build`.
 *
 * The log's result for a set of tags is cached as a "summary," which has those same tags. Revalidating any of them
 * deletes it, so an existing summary is up to date even if the log has since dropped those rows or been lost. Summaries
 * let cache hits skip the log.
 */

import type { Cache } from '../../../api/cache.js'
import { internalsOf, isLocal } from '../../../interop/internals.js'
import { bookkeepingFor } from '../bookkeeping.js'
import { digestOf } from '../digest.js'
import type { Report } from '../failures.js'
import { lifetime } from '../namespace.js'
import { recordWithCommitWait } from './commit-wait.js'
import { FailedRevalidations } from './failed-revalidations.js'
import {
  type Durations,
  expireOf,
  expiryAt,
  type History,
  merge,
  NO_HISTORY,
  now,
  type PageStatus,
  revalidationAt,
  verdictOf,
} from './history.js'
import { RevalidationLog } from './revalidation-log.js'
import { readTagRecords, type TagRecord } from './tag-records.js'

/** The namespaces where the two Next.js handlers store their entries. */
export const NAMESPACES = { responses: 'next', useCache: 'next-use-cache' } as const

/** The maximum number of tags that every storage format allows on an entry. */
export const MAX_TAGS = 255

/** The metadata used to decide whether an entry is still valid. */
export interface Provenance {
  tags: string[]
  /** When the entry started rendering, in milliseconds since the epoch. */
  timestamp: number
  /**
   * The creation time of the revalidation log when this entry was stored, used to detect that the log was later lost
   * and recreated. It's missing for prerendered pages and entries from older mtaio versions.
   */
  logCreatedAt?: number
  /**
   * Whether to treat the entry as stale if it's older than the revalidation log, which may have replaced a log that had
   * its revalidation. It's only set for prerendered pages, and never stored.
   */
  needsFullHistory?: boolean
}

interface Summary extends History {
  readonly logCreatedAt: number
}

/**
 * How long to cache the revalidation history of tags that are passed to `get`, in milliseconds. It's short because
 * every requested path creates an entry.
 */
const READER_SUMMARY_TTL = 3_600_000

/**
 * Revalidations started in the current tick, by cache and then by tags and expiration. Next.js sends each revalidation
 * to every cache handler, and this lets them run it only once.
 */
const justBegun = new WeakMap<Cache, Map<string, Promise<void>>>()

export class Revalidations {
  readonly #justBegun: Map<string, Promise<void>>
  readonly #entries: readonly Cache[]
  readonly #records: Cache<TagRecord>
  readonly #summaries: Cache<Summary>
  readonly #log: RevalidationLog
  readonly #isLocal: boolean
  readonly #report: Report
  readonly #failed = new FailedRevalidations({
    probe: () => this.watch(),
    revalidate: (tags, durations) => this.#revalidate(tags, durations),
    revalidateAll: () => this.#publish(() => this.#log.forget().then(() => this.#summaries.clear())),
    onLost: (error) => void this.#report(error),
  })

  /** @param report - Called with the errors of revalidations that are queued for retry. */
  constructor(cache: Cache, report: Report) {
    this.#justBegun = justBegun.get(cache) ?? new Map()
    justBegun.set(cache, this.#justBegun)
    this.#isLocal = isLocal(cache)
    this.#report = report
    this.#entries = Object.values(NAMESPACES).map((name) => cache.namespace(name))
    this.#records = cache.namespace('next-tags')
    this.#summaries = bookkeepingFor(cache, 'next-summaries')
    this.#log = new RevalidationLog(bookkeepingFor<unknown>(cache, 'next-log'))
  }

  /** Ensures that the revalidation log exists, and returns the `logCreatedAt` value for new entries. */
  watch(): Promise<number> {
    return this.#log.open()
  }

  /**
   * Revalidates the tags. If the cache is unreachable, it reports the error and queues a retry. It only rejects if the
   * error isn't retryable.
   */
  async revalidate(given: readonly string[], durations: Durations): Promise<void> {
    const tags = given.filter(Boolean)
    if (tags.length === 0) return
    try {
      await (this.#isLocal ? this.#revalidate(tags, durations) : this.#revalidateOnce(tags, durations))
    } catch (error) {
      // Avoid throwing if possible. A server action has already made its change at this point, but would respond with a
      // 500 error.
      if (!this.#failed.add(tags, durations, error)) throw error
      await this.#report(error)
    }
  }

  /** Expires entries with this tag that started rendering before `time`. */
  async expireBefore(tag: string, time: number): Promise<void> {
    try {
      await this.#record([tag], expiryAt(time))
    } catch (error) {
      this.#failed.add([tag], undefined, error)
      throw error
    }
  }

  /**
   * Expires the prerendered page with this tag, from a build that started at `builtAt`. Unlike `expireBefore`, it skips
   * the log write if the page has already expired.
   */
  async expireBuild(tag: string, builtAt: number, time: number): Promise<void> {
    await this.#updateLog([tag], async () => {
      const isLogged = (await this.#log.read([tag])).expiredAt > builtAt
      if (!isLogged) await this.#log.append([tag], expiryAt(time))
    })
  }

  /** Returns the last time that any of these tags is known to have expired, or 0 if none has. */
  async lastExpiry(tags: readonly string[]): Promise<number> {
    // A closed cache has refused revalidations, even if its log is in a separate local cache that still answers.
    if (this.#entries.some((entries) => internalsOf(entries).isClosed)) return now()
    const histories = await Promise.all(setsOf(tags).map((set) => this.#summaryOf(set, READER_SUMMARY_TTL)))
    return merge([...histories, ...this.#failed.historiesOf(tags)], now()).expiredAt
  }

  /** Returns whether an entry is fresh, stale, or expired. `ms` is the entry's TTL in milliseconds. */
  async judge(entry: Provenance, ms: number, readerTags: readonly string[] = []): Promise<PageStatus> {
    if (entry.logCreatedAt !== undefined) this.#log.remember(entry.logCreatedAt)
    const own = new Set(entry.tags)
    const others = readerTags.filter((tag) => !own.has(tag))
    // Check the failed revalidations before reading the cache. Otherwise, one that's retried successfully during the
    // reads could be missing from both the read results and the retry queue.
    const waiting = this.#failed.historiesOf([...own, ...others])
    const [recorded, ...summaries] = await Promise.all([
      predatesLog(entry) ? readTagRecords(this.#records, [...own, ...others]) : NO_HISTORY,
      ...setsOf(own).map((tags) => this.#summaryOf(tags, ms)),
      ...setsOf(others).map((tags) => this.#summaryOf(tags, READER_SUMMARY_TTL)),
    ])
    // If the revalidation log was recreated after this entry was stored, revalidations of the entry may have been lost,
    // so treat it as expired. The new log may not record the loss, because a newly started server can't tell that an
    // earlier log existed.
    const gaps = summaries.flatMap(({ logCreatedAt }) => {
      const oldest = this.#log.remember(logCreatedAt)
      if (logCreatedAt > (entry.logCreatedAt ?? oldest)) return [expiryAt(logCreatedAt)]
      return entry.needsFullHistory ? [{ ...NO_HISTORY, staleAt: logCreatedAt }] : []
    })
    return verdictOf([recorded, ...summaries, ...gaps, ...waiting], entry.timestamp, now())
  }

  /**
   * Deduplicates a revalidation. Next.js sends it to all handlers at the same time, and each of them invalidates every
   * handler's entries. Running it more than once would cause conflicting log writes and a longer wait.
   */
  #revalidateOnce(tags: readonly string[], durations: Durations): Promise<void> {
    const id = JSON.stringify([tags, expireOf(durations)])
    const begun = this.#justBegun.get(id)
    if (begun) return begun
    void Promise.resolve().then(() => this.#justBegun.delete(id))
    const revalidation = this.#revalidate(tags, durations)
    this.#justBegun.set(id, revalidation)
    return revalidation
  }

  async #revalidate(tags: readonly string[], durations: Durations): Promise<void> {
    if (expireOf(durations) <= 0) await Promise.all(this.#entries.map((entries) => entries.deleteByTag(tags)))
    await this.#publish((time) => this.#record(tags, revalidationAt(time, durations)))
  }

  /**
   * Records a revalidation. A shared cache has to wait until every server can see it (see `commit-wait.ts`). A local
   * cache doesn't, because its write finishes within one event loop turn, before another render can start.
   */
  #publish(record: (time: number) => Promise<void>): Promise<void> {
    return this.#isLocal ? record(now()) : recordWithCommitWait(record)
  }

  #record(tags: readonly string[], history: History): Promise<void> {
    return this.#updateLog(tags, () => this.#log.append(tags, history))
  }

  /**
   * Runs an update of the log, and then deletes the tags' summaries, even if the update fails. A full server can't
   * restore a lost part of the log, but it can still delete the summary that would keep an outdated page valid.
   */
  async #updateLog(tags: readonly string[], update: () => Promise<void>): Promise<void> {
    try {
      await update()
    } finally {
      await this.#summaries.deleteByTag(tags)
    }
  }

  async #summaryOf(tags: readonly string[], ms: number): Promise<Summary> {
    // Tag the load, so that `getOrSet` doesn't cache the result if one of the tags is revalidated while it's in flight.
    const options = { tags, ttl: lifetime(Math.max(ms, 1)).ttl, singleFlight: 'process' } as const
    return this.#summaries.getOrSet(await digestOf(JSON.stringify(tags)), () => this.#log.read(tags), options)
  }
}

/** Whether an mtaio version without a log stored the entry, so that only `tag-records.ts` may have its revalidations. */
function predatesLog({ logCreatedAt, needsFullHistory }: Provenance): boolean {
  const isPrerendered = needsFullHistory !== undefined
  return logCreatedAt === undefined && !isPrerendered
}

/** Sorts and deduplicates the tags, and splits them into groups of at most `MAX_TAGS`. */
function setsOf(tags: Iterable<string>): string[][] {
  const sorted = [...new Set(tags)].filter(Boolean).sort()
  const count = Math.ceil(sorted.length / MAX_TAGS)
  return Array.from({ length: count }, (_, index) => sorted.slice(index * MAX_TAGS, (index + 1) * MAX_TAGS))
}
