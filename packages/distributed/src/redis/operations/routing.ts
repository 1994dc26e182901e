/** Determines which servers hold a key and the order in which reads query them. */
import type { OperationContext } from '../per-server/operation-context.js'
import type { Quorums } from '../per-server/quorums.js'
import { preferUp, type Server } from '../per-server/server.js'
import { Placement } from './placement.js'

/** The servers that can hold a key, in preference order. */
export interface Route {
  /** The replicas of the key, the preferred one first. */
  readonly owners: readonly Server[]
  /** The key's replicas, followed by the other servers, from which `fallbacksOf` chooses. */
  readonly all: readonly Server[]
}

export interface RoutingDependencies {
  readonly quorums: Quorums
  readonly notes: { names(server: Server): boolean }
}

const NONE: readonly Server[] = []

export class Routing {
  #placement = new Placement([])
  #servers: ReadonlyMap<string, Server> = new Map()
  /** Cached routes, indexed by `Placement.choiceFor`, to avoid allocating one per operation. */
  #routes: Route[] = []

  constructor(private readonly deps: RoutingDependencies) {}

  /** @param servers - Keyed by the IDs that determine placement, which are the same in every client. */
  place(servers: ReadonlyMap<string, Server>): void {
    this.#placement = new Placement([...servers.keys()])
    this.#servers = servers
    this.#routes = []
  }

  /** @param name - The entry's key without its namespace prefix. */
  routeOf(name: string): Route {
    const { length } = this.#placement.ids
    const count = Math.min(length, Math.max(this.deps.quorums.replicationFactor, 3))
    const choice = length === 1 ? 0 : this.#placement.choiceFor(name, count)
    if (choice < 0) return this.#order(name)
    this.#routes[choice] ??= this.#order(name)
    return this.#routes[choice]
  }

  /** Returns the servers to read a key from, those with reliable data first, and among them the fast ones. */
  readersOf({ owners }: Route, key: string, quorums: Quorums): readonly Server[] {
    if (owners.length === 1) return owners
    for (const server of owners) {
      if (this.isPreferred(server, owners, key, quorums)) continue
      const rankOf = (each: Server): number =>
        Number(!this.isPreferred(each, owners, key, quorums)) +
        Number(!this.#isReliable(each, key)) +
        Number(!each.canRead(key))
      return [...owners].sort((a, b) => rankOf(a) - rankOf(b))
    }
    return owners
  }

  /** Whether the server is reliable, and the read can't reach its quorum with much faster replicas alone. */
  isPreferred(server: Server, owners: readonly Server[], key: string, { read }: Quorums): boolean {
    let faster = 0
    for (const owner of owners) if (server.isMuchSlowerThan(owner) && this.#isReliable(owner, key)) faster++
    return faster < read && this.#isReliable(server, key)
  }

  /** Whether the server can serve the key and isn't known to have missed a change to it from any client. */
  #isReliable(server: Server, key: string): boolean {
    return server.canRead(key) && !this.deps.notes.names(server)
  }

  /**
   * Returns a key's fallback servers in preference order. The list is empty if the key's server is available or the
   * quorum is strict.
   *
   * A replicated key never has any. If a change missed all of its replicas and its client exited, none of them could
   * confirm the other entries that they share, so the repair would remove those.
   */
  fallbacksOf({ all, owners }: Route, { isStrict }: Quorums): readonly Server[] {
    if (isStrict || owners.length > 1 || owners[0]!.isAvailable) return NONE
    return preferUp(all.slice(1))
  }

  /**
   * Returns the servers that can coordinate a conditional write or an increment, in preference order. Each iteration
   * reevaluates the fallback servers, because replicas may fail during the operation. Other clients' reports of missed
   * writes don't affect the order: clients see them at different times, and would choose different coordinators.
   *
   * Clients still disagree while only some of them consider a replica down, or have writes queued for it. An exclusive
   * call therefore never moves on from the first replica (`../replication/writes/one-winner.ts`).
   */
  coordinatorsOf(route: Route, key: string, { quorums, isExclusive }: OperationContext): Iterable<Server> {
    if (route.all.length === 1) return route.all
    const { owners } = route
    if (isExclusive) return owners.slice(0, 1)
    const fallbackServers = (): readonly Server[] => this.fallbacksOf(route, quorums)
    // A replica that has only reconnected keeps its place, because other clients still use it. `prepareCoordinator`
    // checks it for a restart.
    const keepsPlace = (each: Server): boolean => (each.retryQueue.size === 0 ? each.isUp : each.canRead(key))
    const ordered = [...owners].sort((a, b) => Number(keepsPlace(b)) - Number(keepsPlace(a)))
    return {
      *[Symbol.iterator]() {
        const atFirst = fallbackServers()
        yield* atFirst
        yield* ordered
        if (atFirst.length === 0) yield* fallbackServers()
      },
    }
  }

  #order(name: string): Route {
    const all = this.#placement.order(name).map((id) => this.#servers.get(id)!)
    return { all, owners: all.slice(0, this.deps.quorums.replicationFactor) }
  }
}
