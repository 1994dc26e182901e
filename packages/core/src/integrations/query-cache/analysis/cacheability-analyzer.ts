/**
 * Remembers whether each query shape (the SQL without its values) is cacheable, and has PostgreSQL analyze new shapes
 * in the background. Queries never wait for an analysis.
 *
 * Analyses share the polling connection, so they run one at a time and a poll waits for at most one. They're also rate
 * limited, because each leaves a few dead rows in the catalog.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import { systemClock } from '../../../async/clock.js'
import { RecentMap } from '../../../collections/recent-map.js'
import { FOREVER, LONG_AGO } from '../../../input/duration.js'
import type { Queries } from '../../postgres/queries.js'
import type { Problems } from '../problems.js'
import type { Statement } from '../sql/shape.js'
import { always, type Cacheability, type CacheabilityByRole, decideCacheability, unknown } from './cacheability.js'
import type { CatalogSnapshot } from './catalog-check.js'
import type { QueryFollower } from './query-follower.js'
import { analyse, INSUFFICIENT_PRIVILEGE } from './setup-checks.js'

/**
 * The number of analysis results to remember, one per distinct query (ignoring its values) and search path. Those that
 * weren't used recently are evicted, and the query is analyzed again if it reappears.
 */
const MAX_ANALYZED_SHAPES = 10_000
const MAX_WAITING = 100
/**
 * The size of the token bucket that rate limits analyses. It's large enough to analyze an application's queries at
 * startup.
 */
const MAX_BURST = 500
const ANALYSES_PER_SECOND = 5
/**
 * After this many analyses, a query is only analyzed once its SQL (ignoring values) has been seen twice. An analysis
 * costs as much as several queries, and some applications never repeat their SQL.
 */
const ANALYSES_AT_FIRST_SIGHT = 200
/**
 * Milliseconds before a failed analysis is retried. The failure may be temporary, such as a lock or one bad value in
 * the sample query.
 */
const RETRY_AFTER = 10_000
/**
 * Milliseconds before retrying an analysis that ran against a different database schema than this process last saw. The
 * delay gives the follower time to detect the schema change.
 */
const RETRY_AFTER_CHANGE = 1000

const NOT_ANALYSED = unknown('it is not analysed yet')

/** The session properties that affect whether a query is cacheable. */
export interface Reader {
  /** The effective search path, as a PostgreSQL array literal. */
  readonly path: string
  readonly role: string
}

interface Remembered {
  cacheabilityFor: CacheabilityByRole
  expiresAt: number
}

export class CacheabilityAnalyzer {
  readonly #byCatalog = new WeakMap<CatalogSnapshot, RecentMap<Remembered>>()
  /** Resolves when the last queued analysis finishes. It never rejects. */
  #queue: Promise<void> = Promise.resolve()
  #waiting = 0
  #started = 0
  #bucket = { tokens: MAX_BURST, at: systemClock.now() }

  constructor(
    private readonly queries: Queries,
    private readonly follower: QueryFollower,
    private readonly problems: Problems,
  ) {}

  /**
   * Returns what's already known about whether a statement is cacheable, without starting an analysis. Returns
   * `undefined` if one is needed and can start now.
   */
  known(catalog: CatalogSnapshot, { shape, isRepeated }: Statement, { path, role }: Reader): Cacheability | undefined {
    const [byShape, key] = [this.#cacheabilityOf(catalog), shape + path]
    const remembered = byShape.get(key)
    // Set the entry again to mark it as recently used.
    if (remembered !== undefined) byShape.set(key, remembered, 1)
    const expiresAt = remembered?.expiresAt ?? LONG_AGO
    if (expiresAt === FOREVER || expiresAt > systemClock.now()) return remembered!.cacheabilityFor(role)
    const isWorthIt = isRepeated || this.#started < ANALYSES_AT_FIRST_SIGHT
    if (isWorthIt && this.#waiting < MAX_WAITING && this.#tokens() >= 1) return undefined
    return remembered?.cacheabilityFor(role) ?? NOT_ANALYSED
  }

  /**
   * Returns what's known so far about whether a statement is cacheable, and starts a background analysis if one is due.
   */
  request(catalog: CatalogSnapshot, statement: Statement, reader: Reader): Cacheability {
    const known = this.known(catalog, statement, reader)
    if (known !== undefined) return known
    const { path } = reader
    const remembered: Remembered = { cacheabilityFor: always(NOT_ANALYSED), expiresAt: FOREVER }
    this.#cacheabilityOf(catalog).set(statement.shape + path, remembered, 1)
    this.#bucket = { tokens: this.#tokens() - 1, at: systemClock.now() }
    this.#waiting++
    this.#started++
    const work = async (): Promise<void> => {
      Object.assign(remembered, await this.#analyse(catalog, statement, path))
      this.#waiting--
    }
    // Leave the caller's async context. Otherwise, an ORM behind the follower's `query` function could use the caller's
    // transaction.
    this.#queue = runDetached(() => this.#queue.then(work))
    return NOT_ANALYSED
  }

  async #analyse(catalog: CatalogSnapshot, { sample }: Statement, path: string): Promise<Remembered> {
    if (this.follower.current() !== catalog) return { cacheabilityFor: always(NOT_ANALYSED), expiresAt: LONG_AGO }
    // Ignore errors here, because the follower already reports an unreachable database.
    const answer = await analyse(this.queries, sample, path).catch(() => undefined)
    if (answer !== undefined && !('failure' in answer)) {
      if (answer.definitions && answer.definitions !== catalog.hash) {
        // The database's catalog has changed, so prompt the follower to reread it. If all SELECTs run outside `cached`,
        // nothing else would, and this analysis would be retried forever.
        this.follower.noteSelect()
        return { cacheabilityFor: always(NOT_ANALYSED), expiresAt: systemClock.now() + RETRY_AFTER_CHANGE }
      }
      return { cacheabilityFor: decideCacheability(answer, catalog.tagsByOid), expiresAt: FOREVER }
    }
    if (answer?.failure.code === INSUFFICIENT_PRIVILEGE) {
      const text = `a query is not cached, because the follower cannot analyse it (${answer.failure.message})`
      const cure = `Grant the role ${catalog.role} usage on each schema that queries name or have in their search_path`
      this.problems.report('schema', new CacheConfigError(`${text}. ${cure}`))
    }
    const reason = answer
      ? `its analysis has failed with SQLSTATE ${answer.failure.code}`
      : 'its analysis got no answer'
    return { cacheabilityFor: always(unknown(reason)), expiresAt: systemClock.now() + RETRY_AFTER }
  }

  #tokens(): number {
    const { tokens, at } = this.#bucket
    // The clock can move backward when a test restores real timers.
    const seconds = Math.max(0, systemClock.now() - at) / 1000
    return Math.min(MAX_BURST, tokens + seconds * ANALYSES_PER_SECOND)
  }

  #cacheabilityOf(catalog: CatalogSnapshot): RecentMap<Remembered> {
    if (!this.#byCatalog.has(catalog)) this.#byCatalog.set(catalog, new RecentMap(MAX_ANALYZED_SHAPES))
    return this.#byCatalog.get(catalog)!
  }
}
