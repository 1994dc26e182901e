/** One instance of the simulated application. It reads rows through a cache, edits them, and counts stale reads. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Adapter } from '../clients.js'
import { TYPICAL_SIZE } from '../suites.js'
import { createUser, type Shape, type User } from '../values.js'
import { type Database, Versions } from './database.js'
import { type Traffic, VIEWS, WRITE } from './traffic.js'

export interface Counts {
  reads: number
  /** The queries that reads caused. Writes cause the same number with every library. */
  queries: number
  /** Reads that began after an invalidation had resolved, but returned the row from before that write. */
  staleReads: number
  /** The stale reads that missed an invalidation by their own instance. */
  staleOwnReads: number
}

export type RowCache = Pick<Adapter, 'getOrSet' | 'deleteByTag' | 'deleteMany' | 'tune'>

interface Row extends User {
  readonly version: number
}

/** The duration of a query or an update. */
const DATABASE_MS = 2

export class Instance {
  readonly #users: readonly User[]
  /** Like `Database.invalidated`, for this instance's writes only. */
  readonly #invalidatedHere: Versions
  #finishSlowRead?: () => Promise<unknown>

  constructor(
    private readonly cache: RowCache,
    private readonly database: Database,
    shape: Shape,
  ) {
    const rows = database.committed.memory.length
    this.#users = Array.from({ length: rows }, (_, id) => createUser(id, TYPICAL_SIZE, shape))
    this.#invalidatedHere = Versions.create(rows)
  }

  /**
   * Keeps `inFlight` calls in flight until the traffic runs out.
   *
   * @throws Error if a call fails or returns another row
   */
  async serve({ ids, actions, cursor }: Traffic, inFlight: number): Promise<Counts> {
    this.cache.tune?.(inFlight)
    const counts: Counts = { reads: 0, queries: 0, staleReads: 0, staleOwnReads: 0 }
    const nextCall = (): number => Atomics.add(cursor, 0, 1)
    const lane = async (): Promise<void> => {
      for (let call = nextCall(); call < ids.length; call = nextCall()) {
        if (actions[call] === WRITE) await this.#write(ids[call])
        else await this.#countedRead(ids[call], VIEWS[actions[call]], counts)
      }
    }
    await Promise.all(Array.from({ length: inFlight }, lane))
    return counts
  }

  /** Starts to read an uncached row, and resolves once its query has seen the row. `finishSlowRead` ends that query. */
  startSlowRead(id: number): Promise<void> {
    const queried = Promise.withResolvers<void>()
    const released = Promise.withResolvers<void>()
    const read = this.#read(id, VIEWS[0], () => {
      queried.resolve()
      return released.promise
    })
    this.#finishSlowRead = () => {
      released.resolve()
      return read
    }
    read.then(() => queried.reject(new Error(`row ${id} was read without a query`)), queried.reject)
    return queried.promise
  }

  async finishSlowRead(): Promise<void> {
    await this.#finishSlowRead!()
  }

  /** Returns the version of the row that a read gets now. */
  async readVersion(id: number): Promise<number> {
    return (await this.#read(id, VIEWS[0], () => sleep(DATABASE_MS))).version
  }

  /** Handwritten code has no tags, so it has to list the row's keys. */
  async invalidate(id: number): Promise<void> {
    if (this.cache.deleteByTag) await this.cache.deleteByTag(tagOf(id))
    else await this.cache.deleteMany!(VIEWS.map((view) => keyOf(id, view)))
  }

  async #write(id: number): Promise<void> {
    await sleep(DATABASE_MS)
    const version = this.database.committed.increment(id)
    await this.invalidate(id)
    this.database.invalidated.raiseTo(id, version)
    this.#invalidatedHere.raiseTo(id, version)
  }

  async #countedRead(id: number, view: string, counts: Counts): Promise<void> {
    const invalidated = this.database.invalidated.of(id)
    const invalidatedHere = this.#invalidatedHere.of(id)
    const { version } = await this.#read(id, view, () => {
      counts.queries++
      return sleep(DATABASE_MS)
    })
    counts.reads++
    if (version < invalidated) counts.staleReads++
    if (version < invalidatedHere) counts.staleOwnReads++
  }

  /** @param runQuery - resolves when a query returns. Like a real one, it sees the row as it was at its start. */
  async #read(id: number, view: string, runQuery: () => Promise<unknown>): Promise<Row> {
    const user = this.#users[id]
    const load = async (): Promise<Row> => {
      const version = this.database.committed.of(id)
      await runQuery()
      return { ...user, version }
    }
    const row = (await this.cache.getOrSet(keyOf(id, view), load, [tagOf(id)])) as Row | undefined
    // A row without its version would never count as stale.
    if (row?.id !== id || row.bio.length !== user.bio.length || !Number.isInteger(row.version)) {
      throw new Error(`${keyOf(id, view)} returned ${row === undefined ? 'nothing' : 'another value'}`)
    }
    return row
  }
}

function keyOf(id: number, view: string): string {
  return `${view}:${id}`
}

function tagOf(id: number): string {
  return `user:${id}`
}
