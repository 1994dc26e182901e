/**
 * Stops data from escaping a *scan*: a `deleteByPrefix`, or a `clear` in a Redis Cluster. A scan isn't atomic, so another
 * client can read an entry that it has yet to reach, and store the result under a key that it has already passed.
 *
 * Each scan is therefore listed in a log (`../format/scan-log.ts`), which two kinds of write check first:
 *
 * - A load that has read the cache isn't stored if a scan of its key overlapped it.
 * - A commit that would carry an entry past a scan deletes that entry instead, and conflicts.
 *
 * A scan that starts after the check stops those writes in the usual way, through the namespace's marker. A client
 * ignores its own scans, because its calls never see the entries that it's removing. Standalone replicas have no log.
 */
import type { CancelTimer } from '@mtaio/core'
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../format/keys.js'
import { covers, decodeScans, encodeScan, isClear, rangeOf, type Scan } from '../format/scan-log.js'
import { NO_MARKERS, Opcode } from '../format/script-arguments.js'
import { hasActualTimestamp, timeOf } from '../format/version.js'
import { MAX_LEAD } from '../per-server/clock/cluster-clock.js'
import { UNCERTAINTY } from '../per-server/fence.js'
import type { OperationContext } from '../per-server/operation-context.js'
import type { RedisLookup } from '../per-server/redis-lookup.js'
import type { ReplicaSet } from '../replicas/replica-set.js'

/** How long a scan counts as running after its client was last heard from, in ms. */
const LEASE = 5000
const RENEW_EVERY = 1000

/** This client's entry in the log. Both methods resolve to an error on failure, and can be repeated. */
export class ScanLease {
  readonly #scan: Omit<Scan, 'until' | 'isOver'>
  #cancelRenewal: CancelTimer | undefined

  /** @param prefix - `undefined` for a `clear` */
  constructor(
    private readonly replicas: ReplicaSet,
    private readonly space: KeySpace,
    prefix: string | undefined,
  ) {
    this.#scan = { ...rangeOf(space, prefix), startedAt: replicas.time.now(), writer: replicas.time.writer }
  }

  /** Lists the scan as running, and keeps renewing that until `end`. */
  hold(deadline?: number): Promise<CacheError | undefined> {
    const { replicas } = this
    this.#cancelRenewal?.()
    this.#cancelRenewal = replicas.deps.clock.setTimer(() => replicas.isClosed || void this.hold(), RENEW_EVERY)
    return this.#log(false, deadline)
  }

  end(deadline?: number): Promise<CacheError | undefined> {
    this.#cancelRenewal?.()
    return this.#log(true, deadline)
  }

  async #log(isOver: boolean, deadline: number | undefined): Promise<CacheError | undefined> {
    const { time, all } = this.replicas
    const envelope = encodeScan({ ...this.#scan, isOver, until: time.now() + (isOver ? 0 : LEASE) })
    const item = { action: Opcode.logPrefix, key: this.space.scanLog, envelope, ttl: 0, markers: NO_MARKERS }
    const outcome = await all[0]!.apply(item, deadline)
    return 'error' in outcome ? outcome.error : undefined
  }
}

/** Checks writes against other clients' scans. */
export class RunningScans {
  /** The read of the log that hasn't been sent yet, which this tick's checks share. */
  #nextRead: Promise<readonly Scan[]> | undefined

  constructor(private readonly replicas: ReplicaSet) {}

  /** Whether a scan of the key has been running at any time since `found`, the read that preceded a load. */
  async overlapLoad(space: KeySpace, name: string, found: RedisLookup, call: OperationContext): Promise<boolean> {
    // A `clear` in a Redis Cluster leaves no sign in the namespace's marker, because it deletes that key.
    const isPossible = this.replicas.slotStrategy.kind === 'slotted' || this.#hasSeenPrefix(space, name, found)
    if (!isPossible) return false
    const scans = await this.#read(space, call)
    return scans.some((scan) => scan.until > found.at && covers(scan, space, name))
  }

  /**
   * Returns the keys that a transaction has read and a running `deleteByPrefix` has yet to delete, if that scan could
   * miss one of the transaction's writes. A `clear` can't, because the keys share a slot.
   *
   * @param created - The keys whose new entries don't derive their version from a live one.
   */
  async doomedAmong(
    space: KeySpace,
    reads: ReadonlyMap<string, RedisLookup>,
    created: readonly string[],
    call: OperationContext,
  ): Promise<string[]> {
    if (created.length === 0) return []
    const suspects = [...reads].filter(([name, found]) => found.isLive && this.#hasSeenPrefix(space, name, found))
    if (suspects.length === 0) return []
    const scans = (await this.#read(space, call)).filter((scan) => {
      const isRunning = !scan.isOver && scan.until > this.replicas.time.now()
      return isRunning && !isClear(scan, space) && created.some((name) => covers(scan, space, name))
    })
    return suspects
      .filter(([name, found]) => scans.some((scan) => covers(scan, space, name) && mayPredate(found, scan)))
      .map(([name]) => name)
  }

  /** Whether the read shows that the namespace has ever had a `deleteByPrefix`. */
  #hasSeenPrefix(space: KeySpace, name: string, found: RedisLookup): boolean {
    const marker = this.replicas.slotStrategy.spaceMarkersOf(space, space.keyOf(name)).at(-1)!
    return (found.responses[0]?.marker(marker)?.prefixed ?? 0) > 0
  }

  /**
   * Returns other clients' scans, or none if the log can't be read. Its shard may stay down for a long time, and no scan
   * can succeed meanwhile.
   */
  #read(space: KeySpace, { deadline }: OperationContext): Promise<readonly Scan[]> {
    const { all, time } = this.replicas
    const server = all[0]!
    if (all.length > 1) return Promise.resolve([])
    const send = async (): Promise<readonly Scan[]> => {
      this.#nextRead = undefined
      const { reply } = await server.request(['MGET', space.scanLog], { deadline })
      const [log] = Array.isArray(reply) ? reply : []
      return log instanceof Uint8Array ? decodeScans(log).filter(({ writer }) => writer !== time.writer) : []
    }
    this.#nextRead ??= new Promise((resolve) => server.deps.transport.beforeFlush(() => resolve(send())))
    return this.#nextRead
  }
}

/** Whether an entry may have been stored before a scan started. Its version can be ahead of the time of its write. */
function mayPredate({ version }: RedisLookup, { startedAt }: Scan): boolean {
  return timeOf(version) <= startedAt + (hasActualTimestamp(version) ? UNCERTAINTY : MAX_LEAD)
}
