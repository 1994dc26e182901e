/**
 * Notices DDL and changed rights, which can change what a statement means or who may run it. Once a second, and in each `sync()`, it
 * asks for a hash of PostgreSQL's catalog. Verdicts and results hold only for the version that they were made with.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import { setBackgroundTimer, systemClock, withTimeout } from '../async/clock.js'
import { FOREVER, LONG_AGO } from '../input/duration.js'
import type { FollowerAccess } from '../postgres/access.js'
import { arrayLiteral } from '../postgres/queries.js'
import { digestOf } from './digest.js'
import type { Problems } from './problems.js'
import { SERVER_SQL, SETTINGS_SQL } from './settings.js'
import { checkAnalysis, checkFunctions } from './setup-checks.js'

/** One version of the catalog. A new version is a new object. */
export interface Definitions {
  /** The tag of all results that were read with this version. */
  readonly tag: string
  /** What `mtaio.definitions` has returned. */
  readonly hash: string
  /** The follower's server and database. */
  readonly server: string
  /** The follower's role, under which statements are analysed. */
  readonly role: string
  /** The tags of each followed table, by its oid. */
  readonly tagsByOid: ReadonlyMap<string, readonly string[]>
}

interface Answer {
  readonly server: string
  readonly role: string
  readonly settings: string
  /** Which transactions have ended. Without a commit the catalog cannot change. */
  readonly snapshot: string
  /** `null` if the server and the snapshot are those of the previous answer. */
  readonly hash: string | null
  /** In the order of the followed tables, with `null` for one that does not exist. */
  readonly oids: readonly (string | null)[]
}

/** A connection that has only hits does not hear that the server has reloaded its settings. So the follower's settings count, too. */
const ASK = `select json_build_object('server', server, 'role', current_user, 'settings', ${SETTINGS_SQL}, 'snapshot', snapshot,
    'hash', case when server <> $2::text or snapshot <> $3::text then mtaio.definitions() end,
    'oids', array(select to_regclass(unnest($1::text::text[]))::oid::text))::text as answer
  from (select ${SERVER_SQL}, pg_current_snapshot()::text) present (server, snapshot)`

/** The time between two reads, unless the follower's `interval` is longer, ms. */
const MIN_INTERVAL = 1000

const FOLLOWER_IS_CLOSED = 'the follower is closed'

export class DefinitionsPoller {
  #latest: Definitions | undefined
  /** The previous answer with its hash, unless a read has failed since. */
  #answer: Answer | undefined
  /** When the latest read that succeeded began. */
  #readAt = LONG_AGO
  #isSetUp = true
  /** Reads run one after another. This is the end of the last one. */
  #queue: Promise<void> = Promise.resolve()
  /** The read that has not begun yet. Later callers share it. */
  #nextRead: Promise<void> | undefined
  readonly #interval: number

  constructor(
    private readonly follower: FollowerAccess,
    private readonly problems: Problems,
  ) {
    this.#interval = Math.max(follower.settings.interval, MIN_INTERVAL)
  }

  start(): void {
    // Unlike the timed reads, a caller who waits keeps the process alive.
    this.follower.onSync.push(() => withTimeout(systemClock, this.#enqueueRead(), FOREVER, () => undefined))
    this.#tick()
  }

  /** The latest definitions, however old they are. They may send a query to the database, but never to the cache. */
  get latest(): Definitions | undefined {
    return this.#latest
  }

  /** Returns the definitions that hold now, or why nothing may be cached. */
  current(): Definitions | string {
    const { poller, settings } = this.follower
    if (poller.isClosed) return FOLLOWER_IS_CLOSED
    if (poller.excessLag() > 0) return 'the follower is late'
    if (!this.#isSetUp) return 'the database is not set up for cached queries'
    const isRecent = systemClock.now() - this.#readAt <= this.#interval + settings.maxLag
    return isRecent ? this.#latest! : 'the catalog is not known'
  }

  /** The follower lets the cache store nothing of a table whose changes are not recorded. It reports the cure itself. */
  whyNotStored(tags: readonly string[]): string | undefined {
    const { poller, settings, tagsOf } = this.follower
    if (poller.isClosed) return FOLLOWER_IS_CLOSED
    const table = settings.tables.find(({ name }) => !poller.isRecorded(name) && tags.includes(tagsOf(name)[0]!))
    return table && `${table.name} lacks its triggers`
  }

  /** Reports a reader's server that is not the follower's. It reads again first, because that server may only have restarted. */
  async reportIfOtherServer(server: string): Promise<void> {
    if (this.problems.hasReported('server')) return
    await this.#enqueueRead()
    const current = this.current()
    if (typeof current === 'string' || current.server === server) return
    const text = "a connection of cacheQueries does not reach the follower's server and database, so it caches nothing"
    this.problems.report('server', new CacheConfigError(`${text}: give both pools the same address`))
  }

  readonly #tick = (): void => {
    if (this.follower.poller.isClosed) return
    setBackgroundTimer(this.#tick, this.#interval)
    void this.#enqueueRead()
  }

  /** Never rejects: after a failure all queries go to the database, so `sync()` has kept its promise. */
  #enqueueRead(): Promise<void> {
    // An ORM behind the follower's `query` could otherwise use the transaction of the caller.
    this.#nextRead ??= runDetached(() =>
      this.#queue.then(() => {
        this.#nextRead = undefined
        return this.#read().catch((error: unknown) => this.#failed(error))
      }),
    )
    this.#queue = this.#nextRead
    return this.#nextRead
  }

  async #read(): Promise<void> {
    const { queries, settings, poller } = this.follower
    if (poller.isClosed) return
    const began = systemClock.now()
    const previous = this.#answer
    if (previous === undefined) await checkFunctions(queries, settings.tables)
    const tables = arrayLiteral(settings.tables.map(({ identifier }) => identifier))
    const answer = await queries.ask<Answer>(ASK, [tables, previous?.server ?? '', previous?.snapshot ?? ''])
    const hash = answer.hash ?? previous!.hash
    const tag = `sql:${digestOf(JSON.stringify([answer.server, hash, answer.settings, answer.oids])).slice(0, 16)}`
    const isNew = tag !== this.#latest?.tag
    if (isNew || previous === undefined) await checkAnalysis(queries)
    if (isNew) this.#replace(tag, hash!, answer)
    this.#answer = { ...answer, hash }
    this.#readAt = began
    this.#isSetUp = true
  }

  #replace(tag: string, hash: string, { server, role, oids }: Answer): void {
    const { cache, settings, tagsOf } = this.follower
    const tagsByOid = new Map<string, readonly string[]>()
    for (const [index, oid] of oids.entries())
      if (oid !== null) tagsByOid.set(oid, tagsOf(settings.tables[index]!.name))
    // The old version comes back if a new table is dropped again, and its latest results may have been read from that table.
    // The cache reports a failure, and repeats the deletion.
    if (this.#latest !== undefined) cache.deleteByTag(this.#latest.tag).catch(() => undefined)
    this.#latest = { tag, hash, server, role, tagsByOid }
  }

  #failed(error: unknown): void {
    this.#answer = undefined
    this.#readAt = LONG_AGO
    this.#isSetUp = !(error instanceof CacheConfigError)
    if (!this.follower.poller.isClosed) this.problems.report(this.#isSetUp ? 'catalog' : 'setup', error)
  }
}
