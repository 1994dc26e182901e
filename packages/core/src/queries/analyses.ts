/**
 * Remembers the verdict on each shape, and has new shapes analysed in the background. No query waits for an analysis.
 *
 * Analyses use the follower's connection, so they run one at a time, and a poll waits for one at most. Each leaves a
 * few dead rows in the catalog, so their rate is limited, too.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import { systemClock } from '../async/clock.js'
import { RecentMap } from '../collections/recent-map.js'
import { FOREVER, LONG_AGO } from '../input/duration.js'
import type { FollowerAccess } from '../postgres/access.js'
import type { CatalogSnapshot } from './catalog-check.js'
import type { Problems } from './problems.js'
import type { QueryFollower } from './query-follower.js'
import { analyse, INSUFFICIENT_PRIVILEGE } from './setup-checks.js'
import type { Statement } from './shape.js'
import { always, type ShapeVerdict, unknown, type VerdictByRole, verdictsOn } from './verdict.js'

/** Beyond this number, the shapes that were not used lately are forgotten, and analysed again when they return. */
const MAX_VERDICTS = 10_000
const MAX_WAITING = 100
/** A token bucket limits the rate. Its size lets an application have all its queries analysed when it starts. */
const MAX_BURST = 500
const ANALYSES_PER_SECOND = 5
/**
 * After this many analyses, a shape is analysed only when it comes again. An analysis costs several queries, and some
 * programs never send the same shape twice.
 */
const ANALYSES_AT_FIRST_SIGHT = 200
/** An analysis can fail for a lock, or for one bad value in the sample. It is repeated after this time, ms. */
const RETRY_AFTER = 10_000
/** An analysis that has seen another catalog than the known one is repeated after the next check of the catalog, ms. */
const RETRY_AFTER_CHANGE = 1000

const NOT_ANALYSED = unknown('it is not analysed yet')

/** The parts of a session that decide the verdict on a shape. */
export interface Reader {
  /** The schemas in which names are looked up, as the text of an array. */
  readonly path: string
  readonly role: string
}

interface Remembered {
  verdictFor: VerdictByRole
  expiresAt: number
}

export class Analyses {
  readonly #byCatalog = new WeakMap<CatalogSnapshot, RecentMap<Remembered>>()
  /** The end of the last analysis. It never rejects. */
  #queue: Promise<void> = Promise.resolve()
  #waiting = 0
  #started = 0
  #bucket = { tokens: MAX_BURST, at: systemClock.now() }

  constructor(
    private readonly queries: FollowerAccess['queries'],
    private readonly follower: QueryFollower,
    private readonly problems: Problems,
  ) {}

  /** Returns the verdict on a shape, or `undefined` if `request` would start an analysis. */
  known(catalog: CatalogSnapshot, { shape, isRepeated }: Statement, { path, role }: Reader): ShapeVerdict | undefined {
    const [verdicts, key] = [this.#verdictsOf(catalog), shape + path]
    const remembered = verdicts.get(key)
    // Setting a verdict again keeps it among the recent ones.
    if (remembered !== undefined) verdicts.set(key, remembered, 1)
    const expiresAt = remembered?.expiresAt ?? LONG_AGO
    if (expiresAt === FOREVER || expiresAt > systemClock.now()) return remembered!.verdictFor(role)
    const isWorthIt = isRepeated || this.#started < ANALYSES_AT_FIRST_SIGHT
    if (isWorthIt && this.#waiting < MAX_WAITING && this.#tokens() >= 1) return undefined
    return remembered?.verdictFor(role) ?? NOT_ANALYSED
  }

  /** Returns the verdict on a shape as far as it is known, and starts its analysis if that is due. */
  request(catalog: CatalogSnapshot, statement: Statement, reader: Reader): ShapeVerdict {
    const known = this.known(catalog, statement, reader)
    if (known !== undefined) return known
    const { path } = reader
    const remembered: Remembered = { verdictFor: always(NOT_ANALYSED), expiresAt: FOREVER }
    this.#verdictsOf(catalog).set(statement.shape + path, remembered, 1)
    this.#bucket = { tokens: this.#tokens() - 1, at: systemClock.now() }
    this.#waiting++
    this.#started++
    const work = async (): Promise<void> => {
      Object.assign(remembered, await this.#analyse(catalog, statement, path))
      this.#waiting--
    }
    // An ORM behind the follower's `query` could otherwise use the transaction of the caller.
    this.#queue = runDetached(() => this.#queue.then(work))
    return NOT_ANALYSED
  }

  async #analyse(catalog: CatalogSnapshot, { sample }: Statement, path: string): Promise<Remembered> {
    if (this.follower.current() !== catalog) return { verdictFor: always(NOT_ANALYSED), expiresAt: LONG_AGO }
    // The follower reports a database that does not answer.
    const answer = await analyse(this.queries, sample, path).catch(() => undefined)
    if (answer !== undefined && !('failure' in answer)) {
      if (answer.definitions && answer.definitions !== catalog.hash) {
        // A SELECT outside of a scope asks for no check of the catalog, so its analysis would be repeated for good.
        this.follower.noteSelect()
        return { verdictFor: always(NOT_ANALYSED), expiresAt: systemClock.now() + RETRY_AFTER_CHANGE }
      }
      return { verdictFor: verdictsOn(answer, catalog.tagsByOid), expiresAt: FOREVER }
    }
    if (answer?.failure.code === INSUFFICIENT_PRIVILEGE) {
      const text = `a query is not cached, because the follower cannot analyse it (${answer.failure.message})`
      const cure = `Grant the role ${catalog.role} usage on each schema that queries name or have in their search_path`
      this.problems.report('schema', new CacheConfigError(`${text}. ${cure}`))
    }
    const reason = answer
      ? `its analysis has failed with SQLSTATE ${answer.failure.code}`
      : 'its analysis got no answer'
    return { verdictFor: always(unknown(reason)), expiresAt: systemClock.now() + RETRY_AFTER }
  }

  #tokens(): number {
    const { tokens, at } = this.#bucket
    // The clock goes back when a test ends its fake timers.
    const seconds = Math.max(0, systemClock.now() - at) / 1000
    return Math.min(MAX_BURST, tokens + seconds * ANALYSES_PER_SECOND)
  }

  #verdictsOf(catalog: CatalogSnapshot): RecentMap<Remembered> {
    if (!this.#byCatalog.has(catalog)) this.#byCatalog.set(catalog, new RecentMap(MAX_VERDICTS))
    return this.#byCatalog.get(catalog)!
  }
}
