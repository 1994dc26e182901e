/**
 * Stops data from escaping a *scan*: a `deleteByPrefix`, or a `clear` in a Redis Cluster. A scan isn't atomic, so another
 * client can read an entry that it has yet to reach, and store the result under a key that it has already passed.
 *
 * Each scan is therefore listed in a log (`../../format/scan-log.ts`), which two kinds of write check first:
 *
 * - A load that has read the cache isn't stored if a scan of its key overlapped it.
 * - A commit that would carry an entry past a scan deletes that entry instead, and conflicts.
 *
 * A scan that starts after the check stops those writes in the usual way, through the namespace's marker. A client
 * ignores its own scans, because its calls never see the entries that it's removing. Each standalone server has its
 * own copy of the log.
 */

import type { CancelTimer } from '@mtaio/core'
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../../format/keys.js'
import { covers, decodeScans, encodeScan, isClear, rangeOf, type Scan } from '../../format/scan-log.js'
import { NO_MARKERS, Opcode } from '../../format/script-arguments.js'
import { hasActualTimestamp, timeOf } from '../../format/version.js'
import { MAX_LEAD } from '../../per-server/clock/shared-clock.js'
import { UNCERTAINTY } from '../../per-server/fence.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import { preferUp, type Server } from '../../per-server/server.js'
import type { ScanChecks } from '../../servers/servers.js'
import type { ServerSet } from '../server-set.js'

/** How long a scan counts as running after its client was last heard from, in ms. */
const LEASE = 5000
const RENEW_EVERY = 1000

/** This client's entry in the log. `hold` and `end` resolve to an error if a server fails, and can be repeated. */
export class ScanLease {
  readonly #scan: Omit<Scan, 'visibleAt' | 'until' | 'isOver'>
  #visibleAt = Number.POSITIVE_INFINITY
  #cancelRenewal: CancelTimer | undefined

  /** @param prefix - `undefined` for a `clear` */
  constructor(
    private readonly servers: ServerSet,
    private readonly space: KeySpace,
    prefix: string | undefined,
  ) {
    this.#scan = { ...rangeOf(space, prefix), startedAt: servers.time.now(), clientId: servers.time.clientId }
  }

  /** Lists the scan as running on `targets`, and keeps renewing that on all servers until `end`. */
  hold(deadline?: number, targets = this.servers.all): Promise<CacheError | undefined> {
    const { servers } = this
    this.#cancelRenewal?.()
    this.#cancelRenewal = servers.deps.clock.setTimer(() => servers.isClosed || void this.hold(), RENEW_EVERY)
    return this.#log(false, deadline, targets)
  }

  /**
   * Records that the namespace's markers now point other clients to the log, which takes several round trips. The next
   * renewal publishes that.
   */
  markVisible(): void {
    this.#visibleAt = this.servers.time.now()
  }

  end(deadline?: number, servers = this.servers.all): Promise<CacheError | undefined> {
    this.#cancelRenewal?.()
    return this.#log(true, deadline, servers)
  }

  async #log(
    isOver: boolean,
    deadline: number | undefined,
    servers: readonly Server[],
  ): Promise<CacheError | undefined> {
    const until = this.servers.time.now() + (isOver ? 0 : LEASE)
    const envelope = encodeScan({ ...this.#scan, visibleAt: this.#visibleAt, until, isOver })
    const item = { action: Opcode.logPrefix, key: this.space.scanLog, envelope, ttl: 0, markers: NO_MARKERS }
    const outcomes = await Promise.all(servers.map((server) => server.apply(item, deadline)))
    return outcomes.find((outcome) => 'error' in outcome)?.error
  }
}

/** Checks writes against other clients' scans. */
export class RunningScans implements ScanChecks {
  /** Each server's read of the log that hasn't been sent yet, which this tick's checks share. */
  readonly #nextReads = new Map<Server, Promise<readonly Scan[]>>()

  constructor(private readonly servers: ServerSet) {}

  async overlapLoad(space: KeySpace, name: string, found: RedisLookup, call: OperationContext): Promise<boolean> {
    // A `clear` in a Redis Cluster leaves no sign in the namespace's marker, because it deletes that key.
    const isPossible = this.servers.slotStrategy.kind === 'slotted' || this.#mayHaveSeenPrefix(space, name, found)
    if (!isPossible) return false
    const scans = await this.#read(space, found, call)
    return scans.some((scan) => scan.until > found.at && covers(scan, space, name))
  }

  async doomedAmong(
    space: KeySpace,
    reads: ReadonlyMap<string, RedisLookup>,
    created: readonly string[],
    call: OperationContext,
  ): Promise<string[]> {
    if (created.length === 0) return []
    const suspects = [...reads].filter(([name, found]) => found.isLive && this.#mayHaveSeenPrefix(space, name, found))
    if (suspects.length === 0) return []
    const scans = (await this.#read(space, suspects[0]![1], call)).filter((scan) => {
      const isRunning = !scan.isOver && scan.until > this.servers.time.now()
      return isRunning && !isClear(scan, space) && created.some((name) => covers(scan, space, name))
    })
    return suspects
      .filter(([name, found]) => scans.some((scan) => covers(scan, space, name) && mayPredate(found, scan)))
      .map(([name]) => name)
  }

  /**
   * Whether the namespace may ever have had a `deleteByPrefix`. The call marks the servers at different times, so a read
   * only rules that out if it includes the first replica, which decides commits.
   */
  #mayHaveSeenPrefix(space: KeySpace, name: string, found: RedisLookup): boolean {
    const { routing, slotStrategy } = this.servers
    const marker = slotStrategy.spaceMarkersOf(space, space.keyOf(name)).at(-1)!
    if (found.responseFrom(routing.routeOf(name).owners[0]!) === undefined) return true
    return found.responses.some((response) => (response.marker(marker)?.prefixed ?? 0) > 0)
  }

  /**
   * Returns other clients' scans. It asks a read quorum of the servers that answered `found`, so that a slow server
   * doesn't delay the keys that it has no part in.
   */
  async #read(space: KeySpace, found: RedisLookup, { deadline, quorums }: OperationContext): Promise<readonly Scan[]> {
    const answered = preferUp(found.responses.map(({ server }) => server as Server))
    const logs = answered.slice(0, quorums.read).map((server) => this.#readFrom(server, space, deadline))
    return (await Promise.all(logs)).flat()
  }

  /**
   * Returns no scans if the log can't be read. Its server or shard may stay down for a long time, and no scan can succeed
   * meanwhile.
   */
  #readFrom(server: Server, space: KeySpace, deadline: number): Promise<readonly Scan[]> {
    const { time } = this.servers
    const send = async (): Promise<readonly Scan[]> => {
      this.#nextReads.delete(server)
      const { reply } = await server.request(['MGET', space.scanLog], { deadline })
      const [log] = Array.isArray(reply) ? reply : []
      return log instanceof Uint8Array ? decodeScans(log).filter(({ clientId }) => clientId !== time.clientId) : []
    }
    const reading =
      this.#nextReads.get(server) ?? new Promise((resolve) => server.deps.transport.beforeFlush(() => resolve(send())))
    this.#nextReads.set(server, reading)
    return reading
  }
}

/**
 * Whether an entry may have been stored before other clients noticed a scan, and so may have been copied from one that
 * the scan must delete. Its version can be ahead of the time of its write.
 */
function mayPredate({ version }: RedisLookup, { visibleAt }: Scan): boolean {
  return timeOf(version) <= visibleAt + (hasActualTimestamp(version) ? UNCERTAINTY : MAX_LEAD)
}
