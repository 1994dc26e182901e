/**
 * Stops a slow load from caching a stale value after a concurrent write has already expired.
 *
 * A loaded value is rejected if the key holds a newer record, but servers keep a short-lived record for only `MIN_TTL`.
 * A slow load's key is therefore polled often enough to see every record. Fast loads need no extra commands.
 */

import type { CancelTimer } from '@mtaio/core'
import { MIN_TTL } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { INVALIDATION_TTL } from '../../format/marker.js'
import { compareVersions } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { ReadKey } from '../../servers/requests.js'
import type { Servers } from '../../servers/servers.js'
import { verdictOn } from './forced-load-verdict.js'

/**
 * The polling interval for a slow load's key, in ms. It's well below `CHECK_LIFE`, so that a few failed checks don't
 * stop the result from being cached.
 */
const CHECK_EVERY = 5000
/**
 * How long after checking a key a load can still cache its result, in ms. Servers keep every record for at least
 * `MIN_TTL`, so a write made since the check will still be there to cause a conflict. The 5-second margin gives the
 * loaded value time to reach the server.
 */
const CHECK_LIFE = MIN_TTL - 5000

/**
 * True if a record may have been written and have expired since the key was last checked.
 *
 * @param now - ms since the epoch
 */
export function mayHaveMissedWrite(found: RedisLookup, now: number): boolean {
  return now - found.checkedAt >= CHECK_LIFE
}

interface WatchedLoad extends ReadKey {
  /** Where the load is in the list of running loads. */
  index: number
}

export class SlowLoads {
  /**
   * The in-flight loads, in no particular order. This isn't a `Set`, because V8 links a `Set`'s outgrown hash tables to
   * their successors. That would keep finished loads and their replies reachable until the next full garbage
   * collection.
   */
  #running: WatchedLoad[] = []
  #cancelTimer: CancelTimer | undefined

  constructor(private readonly servers: Servers) {}

  /** Starts polling a load's key for concurrent writes. Returns a function that stops the polling. */
  watch(space: KeySpace, name: string, found: RedisLookup): () => void {
    const load = { space, name, found, index: this.#running.length }
    this.#running.push(load)
    this.#schedule()
    return () => this.#forget(load)
  }

  /** Removes a load in O(1): the last load takes its place. Does nothing if the load was removed before. */
  #forget(load: WatchedLoad): void {
    if (this.#running[load.index] !== load) return
    const last = this.#running.pop()!
    last.index = load.index
    if (last !== load) this.#running[load.index] = last
  }

  /** Reads the key again. Resolves with true if that proves that the key has not been written since the load began. */
  async check(load: ReadKey, call: OperationContext): Promise<boolean> {
    const { servers } = this
    const { space, name, found } = load
    const askedAt = servers.time.now()
    const later = await servers.readRecord({ space, name, key: space.keyOf(name), isHeaderOnly: true }, call)
    // Unless the last check was recent, a write may have come and expired unnoticed. Only the record from before the load
    // rules that out. Another load's result doesn't, because it may have been stored after the write had expired.
    const isSameRecord = later.record !== undefined && compareVersions(later.version, found.version) === 0
    const hasSurvived = isSameRecord || later.isRenewalOf(found)
    if (!hasSurvived && mayHaveMissedWrite(found, later.at)) return false
    if (found.ticket ? verdictOn(servers, load, later) !== 'replace' : later.showsWriteSince(found)) return false
    found.checkedAt = askedAt
    return true
  }

  close(): void {
    this.#running = []
    this.#cancelTimer?.()
  }

  #schedule(): void {
    if (!this.servers.isClosed) this.#cancelTimer ??= this.servers.clock.setTimer(this.#checkAll, CHECK_EVERY)
  }

  readonly #checkAll = (): void => {
    const now = this.servers.time.now()
    for (const load of [...this.#running]) {
      // Stop watching a load this old: its result won't be stored anyway, and it may never finish.
      if (now - load.found.at >= INVALIDATION_TTL) this.#forget(load)
      // Errors can be ignored, because a failed check doesn't advance `checkedAt`, which `fill` tests before storing
      // the value.
      else if (now - load.found.checkedAt >= CHECK_EVERY)
        this.check(load, this.servers.backgroundCall()).catch(() => undefined)
    }
    this.#cancelTimer = undefined
    if (this.#running.length > 0) this.#schedule()
  }
}
