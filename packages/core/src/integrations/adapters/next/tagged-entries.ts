/** Entries that become stale or expire when one of their tags is revalidated. */

import type { Cache } from '../../../api/cache.js'
import { warn } from '../../../input/warn.js'
import { internalsOf } from '../../../interop/internals.js'
import { isOutage, type Report, reportTo } from '../failures.js'
import { lifetime, namespaceFor } from '../namespace.js'
import { MAX_TAGS, type Provenance, Revalidations } from './revalidations.js'

const ADAPTER = '@mtaio/core/next'
/** One year in milliseconds, which Next.js uses to mean "forever." No entry is kept longer. */
const YEAR = 31_536_000_000

/** Options for `createCacheHandler` and `createUseCacheHandler`. */
export interface NextHandlerOptions {
  /**
   * Called with cache errors that aren't passed on to Next.js. A failed read counts as a miss, and a revalidation that
   * can't reach the cache is retried.
   */
  onError?: ((error: unknown) => void) | undefined
}

export class TaggedEntries<E extends Provenance> {
  readonly revalidations: Revalidations
  readonly report: Report
  readonly #entries: Cache<E>
  readonly #expireOf: (entry: E) => number | undefined

  /** @param expireOf - Returns an entry's TTL in seconds, or `undefined` if it has none. */
  constructor(cache: Cache, name: string, options: NextHandlerOptions, expireOf: (entry: E) => number | undefined) {
    this.#entries = namespaceFor(cache, name, options, ['onError'])
    this.#expireOf = expireOf
    this.revalidations = new Revalidations(cache, reportTo(options.onError ?? warnOfRevalidation, ADAPTER))
    this.report = reportTo(options.onError ?? warnOnce, ADAPTER)
  }

  /**
   * Returns an entry and whether it's stale, or `undefined` if it's missing, it has expired, or the cache fails.
   *
   * @param find - Looks up the entry, or a fallback such as a prerendered page.
   * @param isDue - Returns whether Next.js may regenerate an entry even though none of its tags was revalidated.
   */
  async get(
    find: (entries: Cache<E>) => Promise<E | undefined>,
    readerTags: readonly string[],
    isDue: (entry: E) => boolean,
  ): Promise<{ entry: E; isStale: boolean } | undefined> {
    try {
      const entry = await find(this.#entries)
      const verdict = entry && (await this.revalidations.judge(entry, this.#lifeOf(entry), readerTags))
      // Next.js is about to regenerate the entry, so make sure that the revalidation log exists. If the log were
      // recreated after rendering started, the new entry would be treated as expired.
      if (verdict !== 'fresh') await this.revalidations.watch()
      if (!entry || verdict !== 'fresh' || isDue(entry)) this.#catchUp()
      return entry && verdict !== 'expired' ? { entry, isStale: verdict === 'stale' } : undefined
    } catch (error) {
      this.#catchUp()
      return this.report(error)
    }
  }

  /** Stores an entry, unless one of its tags expired while it was being rendered. */
  async set(key: string, given: E): Promise<void> {
    const ms = this.#lifeOf(given)
    if (ms <= 0) return void (await this.#entries.delete(key))
    const entry = { ...given, logCreatedAt: await this.revalidations.watch() }
    // As a side effect, `judge` caches when these tags were last revalidated. Later hits rely on that, because the
    // revalidation log only keeps recent history.
    if ((await this.revalidations.judge(entry, ms)) === 'expired') return
    // Tags beyond the cache's limit still take effect, because each read checks the revalidation history of all tags.
    const tags = entry.tags.filter(Boolean).slice(0, MAX_TAGS)
    await this.#entries.set(key, entry, { ...lifetime(ms), tags })
  }

  /**
   * Runs before Next.js regenerates an entry. Between two polls of a SQLite file, a near cache can have data that
   * another server has revalidated. An entry rendered with it would look newer than the revalidation, and would stay
   * cached. Redis pushes its changes, and catching up there would disable the whole near cache for a round trip.
   */
  #catchUp(): void {
    const { shared } = internalsOf(this.#entries).namespace
    const requireCaughtUp = shared.isFile ? shared.near?.catchUp() : undefined
    requireCaughtUp?.()
  }

  #lifeOf(entry: E): number {
    return Math.min((this.#expireOf(entry) ?? Number.POSITIVE_INFINITY) * 1000, YEAR)
  }
}

/**
 * Warns once per kind of error. Outages are tracked separately so that they don't suppress a later warning about
 * misconfiguration.
 */
function warnOnce(error: unknown): void {
  const kind = isOutage(error) ? `${ADAPTER} outage` : ADAPTER
  warn(
    kind,
    `${ADAPTER}: ${error}. Next.js treats this as a cache miss. Set the onError option to receive all such errors.`,
    'MTAIO_ADAPTER_ERROR',
  )
}

function warnOfRevalidation(error: unknown): void {
  const text = `a revalidation has failed (it is retried as long as the cache is unreachable): ${error}`
  warn(
    `${ADAPTER} revalidation`,
    `${ADAPTER}: ${text}. Set the onError option to receive all such errors.`,
    'MTAIO_ADAPTER_ERROR',
  )
}
