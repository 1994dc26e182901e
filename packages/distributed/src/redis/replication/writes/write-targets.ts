/** Tracks which servers one attempt of a quorum write goes to, and how each has responded. It sends nothing. */
import type { CacheError } from '@mtaio/exceptions'
import type { Route } from '../../operations/routing.js'
import type { ServerSet } from '../../operations/server-set.js'
import type { WriteRequest } from '../../operations/writes/write-request.js'
import type { Quorums } from '../../per-server/quorums.js'
import { preferUp, type Server } from '../../per-server/server.js'

const NO_SERVERS: readonly Server[] = []
const NO_ANSWERS: ReadonlyMap<Server, Promise<void>> = new Map()
export const NO_ERRORS: ReadonlyMap<string, CacheError> = new Map()

export class WriteTargets {
  /** The key's replicas, or all servers for an invalidation. */
  readonly owners: readonly Server[]
  /** The key's route, set only if it includes fallback servers in addition to the replicas. */
  readonly route: Route | undefined
  /** How many servers form the quorum. */
  readonly needed: number
  /** How many servers satisfy a sloppy quorum. With replication, they include a replica of every affected key. */
  readonly #fewest: number
  readonly pending: Server[] = []
  readonly stored: Server[] = []
  slow = NO_SERVERS
  /** The errors since the last retry, by server ID. */
  errors = NO_ERRORS
  /** The servers to send the write to, in order. */
  order: readonly Server[]
  /** The fallback servers in `order`. */
  fallbackServers = NO_SERVERS
  #next = 0
  /** The callbacks that resolve the promises of `answersOf`. */
  #awaited: Map<Server, () => void> | undefined

  constructor(
    private readonly servers: ServerSet,
    { isForAllServers, name, coordinator }: WriteRequest,
    private readonly quorums: Quorums,
  ) {
    const { all, routing } = servers
    const { read, write, replicationFactor } = quorums
    const route = isForAllServers ? undefined : routing.routeOf(name)
    this.owners = route?.owners ?? all
    this.order = preferUp(this.owners)
    this.route = route !== undefined && route.all.length > route.owners.length ? route : undefined
    // The server that already accepted the record only counts if it's one of the key's replicas. A fallback server is
    // left out so that it can receive the record again with a shorter TTL.
    if (coordinator !== undefined && this.owners.includes(coordinator)) this.stored.push(coordinator)
    // The servers that store an invalidation must overlap every read quorum, so that reads see it. They must also
    // overlap every write quorum, so that one of them reports any record that's newer than the invalidation.
    this.needed = isForAllServers ? all.length - Math.min(read, write) + 1 : write
    this.#fewest = isForAllServers && replicationFactor > 1 ? Math.max(1, all.length - replicationFactor + 1) : 1
  }

  /** The write fails with fewer servers than this. */
  get required(): number {
    return this.quorums.isStrict ? this.needed : this.#fewest
  }

  get hasQuorum(): boolean {
    return this.stored.length >= this.needed
  }

  get hasSloppyQuorum(): boolean {
    return !this.quorums.isStrict && this.stored.length >= this.#fewest
  }

  /** The replicas that haven't stored the record. */
  get lacking(): Server[] {
    return this.owners.filter((owner) => !this.stored.includes(owner))
  }

  /** The servers that have had their turn since the last `rewind`. */
  get asked(): Server[] {
    return this.order.slice(0, this.#next)
  }

  /**
   * Whether a sloppy quorum has a pending server to wait for. It doesn't wait for servers that are down. If the cache
   * has more servers than replicas per key, it doesn't wait for slow ones either, because with more servers it's more
   * likely that one hangs.
   */
  get isWorthWaiting(): boolean {
    return this.pending.some((each) => each.isUp && !(this.route && this.slow.includes(each)))
  }

  /** Gives each server that lacks the record another turn. */
  rewind(): void {
    this.#next = 0
  }

  /** Returns the server whose turn is next. */
  peek(): Server | undefined {
    if (this.route !== undefined && this.fallbackServers.length === 0 && this.stored.length === 0)
      this.#addFallbackServers(this.route)
    while (this.stored.includes(this.order[this.#next]!)) this.#next++
    return this.order[this.#next]
  }

  /** Like `peek`, but also marks the server as pending. */
  take(): Server | undefined {
    const replica = this.peek()
    if (replica === undefined) return undefined
    this.#next++
    this.pending.push(replica)
    return replica
  }

  /** If the key's only replica is down, the fallback servers come next (sloppy quorum). */
  #addFallbackServers(route: Route): void {
    this.fallbackServers = this.servers.routing.fallbacksOf(route, this.quorums)
    if (this.fallbackServers.length === 0) return
    this.order = [...this.asked, ...preferUp([...this.fallbackServers, ...this.order.slice(this.#next)])]
  }

  /** Returns a promise for each of these pending servers, which resolves when it has responded or failed. */
  answersOf(servers: readonly Server[]): ReadonlyMap<Server, Promise<void>> {
    return servers.length === 0 ? NO_ANSWERS : new Map(servers.map((server) => [server, this.#answerOf(server)]))
  }

  #answerOf(replica: Server): Promise<void> {
    return new Promise((resolve) => {
      this.#awaited ??= new Map()
      this.#awaited.set(replica, resolve)
    })
  }

  /**
   * Marks a server as no longer pending, and wakes any code that's waiting for its response. That code resumes in a
   * later microtask, so the caller still has time to queue a failed write for retry.
   */
  onAnswer(replica: Server): void {
    this.pending.splice(this.pending.indexOf(replica), 1)
    this.#awaited?.get(replica)?.()
  }
}
