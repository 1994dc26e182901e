/**
 * The follower of `cacheQueries`: that of `followPostgres`, and a check of the catalog once a second and in each
 * `sync()`.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import { setBackgroundTimer, systemClock, withTimeout } from '../async/clock.js'
import { FOREVER, LONG_AGO } from '../input/duration.js'
import type { FollowerAccess } from '../postgres/access.js'
import { identifiersOf } from '../postgres/queries.js'
import { CatalogCheck, type CatalogSnapshot, checkQuery } from './catalog-check.js'
import type { Problems } from './problems.js'
import {
  CHECK_INTERVAL,
  FOLLOWER_IS_CLOSED,
  FOLLOWER_IS_LATE,
  NOT_SET_UP,
  type QueryFollower,
} from './query-follower.js'

/** `oids` is in the order of the followed tables, with `null` for one that does not exist. */
const CHECK = checkQuery({ oids: 'array(select to_regclass(unnest($3::text::text[]))::oid::text)' })

export class TimedFollower implements QueryFollower {
  readonly #check: CatalogCheck
  /** When the latest check that succeeded began. */
  #checkedAt = LONG_AGO
  /** Checks run one after another. This is the end of the last one. */
  #queue: Promise<void> = Promise.resolve()
  /** The check that has not begun yet. Later callers share it. */
  #nextCheck: Promise<void> | undefined
  readonly #interval: number

  constructor(
    private readonly follower: FollowerAccess,
    private readonly problems: Problems,
  ) {
    const { queries, cache, settings } = follower
    this.#check = new CatalogCheck(queries, cache, settings.tables, problems)
    this.#interval = Math.max(settings.interval, CHECK_INTERVAL)
  }

  start(): void {
    // Unlike the timed checks, a caller who waits keeps the process alive.
    this.follower.onSync.push(() => withTimeout(systemClock, this.#enqueueCheck(), FOREVER, () => undefined))
    this.#tick()
  }

  get latest(): CatalogSnapshot | undefined {
    return this.#check.latest
  }

  current(): CatalogSnapshot | string {
    const { poller, settings } = this.follower
    if (poller.isClosed) return FOLLOWER_IS_CLOSED
    if (poller.excessLag() > 0) return FOLLOWER_IS_LATE
    if (!this.#check.isSetUp) return NOT_SET_UP
    const isRecent = systemClock.now() - this.#checkedAt <= this.#interval + settings.maxLag
    return isRecent ? this.#check.latest! : 'the catalog is not known'
  }

  /** The timer runs whether or not queries come. */
  noteSelect(): void {}

  /** `current` has compared the lag with `maxLag`, and no read waits for a poll. */
  whyNotRead(): undefined {}

  /**
   * The follower lets the cache store nothing of a table whose changes are not recorded. It reports the cure itself.
   */
  whyNotStored(tags: readonly string[]): string | undefined {
    const { poller, settings, tagsOf } = this.follower
    if (poller.isClosed) return FOLLOWER_IS_CLOSED
    const table = settings.tables.find(({ name }) => !poller.isRecorded(name) && tags.includes(tagsOf(name)[0]!))
    return table && `${table.name} lacks its triggers`
  }

  /** Checks again before it reports the other server, because that one may only have restarted. */
  async noteOtherServer(server: string): Promise<void> {
    if (this.problems.hasReported('server')) return
    await this.#enqueueCheck()
    const current = this.current()
    if (typeof current === 'string' || current.server === server) return
    const text = "a connection of cacheQueries does not reach the follower's server and database, so it caches nothing"
    this.problems.report('server', new CacheConfigError(`${text}: give both pools the same address`))
  }

  readonly #tick = (): void => {
    if (this.follower.poller.isClosed) return
    setBackgroundTimer(this.#tick, this.#interval)
    void this.#enqueueCheck()
  }

  /** Never rejects: after a failure all queries go to the database, so `sync()` has kept its promise. */
  #enqueueCheck(): Promise<void> {
    // An ORM behind the follower's `query` could otherwise use the transaction of the caller.
    this.#nextCheck ??= runDetached(() =>
      this.#queue.then(() => {
        this.#nextCheck = undefined
        return this.#runCheck().catch((error: unknown) => this.#failed(error))
      }),
    )
    this.#queue = this.#nextCheck
    return this.#nextCheck
  }

  async #runCheck(): Promise<void> {
    const { settings, poller, tagsOf } = this.follower
    if (poller.isClosed) return
    const began = systemClock.now()
    const answer = await this.#check.ask<{ oids: readonly (string | null)[] }>(CHECK, [identifiersOf(settings.tables)])
    const tagsByOid = new Map<string, readonly string[]>()
    for (const [index, oid] of answer.oids.entries()) {
      if (oid !== null) tagsByOid.set(oid, tagsOf(settings.tables[index]!.name))
    }
    await this.#check.accept(answer, tagsByOid)
    this.#checkedAt = began
  }

  #failed(error: unknown): void {
    this.#checkedAt = LONG_AGO
    if (!this.follower.poller.isClosed) this.#check.fail(error)
  }
}
