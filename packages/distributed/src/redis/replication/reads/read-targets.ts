/** Tracks which servers one attempt of a quorum read asks, and how each has responded. It sends nothing. */
import type { CacheError } from '@mtaio/exceptions'
import { isGap, isTombstone } from '../../format/envelope.js'
import type { ReadRequest } from '../../operations/reads/read-request.js'
import type { Route } from '../../operations/routing.js'
import type { ServerSet } from '../../operations/server-set.js'
import { isStrictMajority, type Quorums } from '../../per-server/quorums.js'
import type { ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'

export class ReadTargets {
  /** The key's current replicas, excluding fallback servers. */
  readonly owners: readonly Server[]
  responses: ServerResponse<Server>[] = []
  /** The errors so far, by server ID. */
  errors: ReadonlyMap<string, CacheError> | undefined
  /** How many servers have been asked, and have neither responded nor failed. */
  pending = 0
  /** Whether every replica must be asked, for example because one has lost a marker or may have missed writes. */
  needsAll: boolean
  /** The servers to ask, in order. */
  #candidates: readonly Server[]
  #next = 0
  /** The key's route, set only while fallback servers can still be added to `#candidates`. */
  #route: Route | undefined

  constructor(
    private readonly servers: ServerSet,
    { name, key, mustConfirm }: ReadRequest,
    private readonly quorums: Quorums,
  ) {
    const route = servers.routing.routeOf(name)
    this.owners = route.owners
    this.#candidates = servers.routing.readersOf(route, key, quorums)
    this.#route = route.all.length > route.owners.length ? route : undefined
    this.needsAll = mustConfirm === true && !isStrictMajority(quorums)
  }

  /**
   * Among equally reliable and fast replicas, prefers those that already have a pending batch. Fewer, larger commands
   * are cheaper for both client and server.
   */
  preferPendingBatches(key: string): void {
    const { owners, quorums } = this
    const candidates = this.#candidates
    if (candidates.length === 1) return
    let first = 0
    while (candidates[first]?.isGathering) first++
    if (first >= quorums.read) return
    const { routing } = this.servers
    const gathering = owners.filter((each) => each.isGathering && routing.isPreferred(each, owners, key, quorums))
    if (gathering.length > 0)
      this.#candidates = [...gathering, ...candidates.filter((each) => !gathering.includes(each))]
  }

  /** Returns the server whose turn is next, and counts it as pending. */
  take(): Server | undefined {
    if (this.#route !== undefined) this.#addFallbackServers(this.#route)
    const replica = this.#candidates[this.#next]
    if (replica === undefined) return undefined
    this.#next++
    this.pending++
    return replica
  }

  /** If the key's only replica is down, makes the fallback servers the next candidates. */
  #addFallbackServers(route: Route): void {
    const fallbackServers = this.servers.routing.fallbacksOf(route, this.quorums)
    if (fallbackServers.length === 0) return
    const candidates = this.#candidates
    this.#candidates = [...new Set([...candidates.slice(0, this.#next), ...fallbackServers, ...candidates])]
    this.#route = undefined
  }

  addError(serverId: string, error: CacheError): void {
    this.errors = new Map(this.errors).set(serverId, error)
  }

  discard(response: ServerResponse<Server>): void {
    this.responses = this.responses.filter((each) => each !== response)
  }

  hasResponded(replica: Server): boolean {
    return this.responses.some(({ server }) => server === replica)
  }

  get silentOwners(): Server[] {
    return this.owners.filter((owner) => !this.hasResponded(owner))
  }

  /** Whether a server that's up has been asked, and has neither responded nor failed. */
  get isWorthWaiting(): boolean {
    const asked = this.#candidates.slice(0, this.#next)
    return asked.some((each) => each.isUp && !this.hasResponded(each) && !this.errors?.has(each.id))
  }

  /** Whether the read can end with these responses if it gets no others. */
  get hasMinimum(): boolean {
    return this.responses.length >= (this.quorums.isStrict ? this.quorums.read : 1)
  }

  /** Whether these responses can be evaluated without waiting for others. */
  get hasEnough(): boolean {
    const { read, replicationFactor } = this.quorums
    let shown = 0
    let shownByOwners = 0
    for (const response of this.responses) {
      if (this.needsAll || !hasValueOrDeletion(response)) continue
      shown++
      if (this.owners.includes(response.server)) shownByOwners++
    }
    if (shownByOwners >= read) return true
    return (shown >= read || this.responses.length >= replicationFactor) && this.#areAllOwnersSettled()
  }

  /**
   * Whether each of the key's replicas has responded, failed, or is down. Until then, other servers' responses aren't
   * conclusive, because they may lack records.
   */
  #areAllOwnersSettled(): boolean {
    return this.owners.every((owner) => !owner.isUp || this.hasResponded(owner) || this.#isGivenUp(owner))
  }

  /**
   * Whether to stop waiting for a replica because it failed. A temporary `CATCHING_UP` error doesn't count if another
   * replica reported that it missed a write to this key, because this replica may have the value.
   */
  #isGivenUp(replica: Server): boolean {
    const error = this.errors?.get(replica.id)
    if (error?.code !== 'CATCHING_UP') return error !== undefined
    return !this.responses.some((response) => response.record !== undefined && !hasValueOrDeletion(response))
  }

  /**
   * Whether to retry before reporting a miss: a replica that just failed may have the value, and one that's catching up
   * should respond soon.
   */
  mayGainFromRetry(isFirstAttempt: boolean): boolean {
    if (this.errors === undefined) return false
    const isShown = !this.needsAll && this.responses.some(hasValueOrDeletion)
    const isCatchingUp = this.errors.values().some(({ code }) => code === 'CATCHING_UP')
    return isCatchingUp ? !isShown || this.responses.length < this.quorums.read : !isShown && isFirstAttempt
  }
}

/**
 * Whether the server returned a value or a deletion. A tombstone that only says that the server missed a write (a gap)
 * doesn't count.
 */
export function hasValueOrDeletion({ record }: ServerResponse): boolean {
  return record !== undefined && !(isTombstone(record) && isGap(record))
}
