/** Which servers hold a key, and in which order a read asks them. After servers were added or removed, reads also ask the former ones. */
import type { Clock } from '@mtaio/core'
import { INVALIDATION_TTL } from '../format/marker.js'
import type { Quorums } from '../server/quorums.js'
import { preferUp, type Replica } from '../server/replica.js'
import { Placement } from './placement.js'

/** The servers of a key. */
export interface Route {
  /** The replicas of the key, the preferred one first. */
  readonly owners: readonly Replica[]
  /** The owners, then the servers that stand in for them if all are down. */
  readonly all: readonly Replica[]
}

/** Where keys were before servers were added or removed. Reads include those servers up to `until`, ms on the monotonic clock. */
export interface FormerPlacement {
  readonly placement: Placement
  readonly until: number
}

export interface RoutingDependencies {
  readonly clock: Pick<Clock, 'now'>
  readonly quorums: Quorums
  readonly notes: { names(server: Replica): boolean }
  /** The servers of the present placement and of the former ones, by their ids. */
  readonly servers: ReadonlyMap<string, Replica>
  /** Called for a removed server once no read needs it. */
  onUnused(id: string): void
}

const NONE: readonly Replica[] = []

export class Routing {
  #placement = new Placement([])
  #former: readonly FormerPlacement[] = []
  /** Routes by `Placement.choiceFor`, so that a call allocates none. */
  #routes: Route[] = []

  constructor(private readonly deps: RoutingDependencies) {}

  /** The servers of the present placement, sorted. */
  get ids(): readonly string[] {
    return this.#placement.ids
  }

  get former(): readonly FormerPlacement[] {
    return this.#former
  }

  /** How many placements a read consults. */
  get placementCount(): number {
    return 1 + this.#former.length
  }

  /** For how much longer reads ask former servers, ms. */
  get transitionLeft(): number {
    return this.#former.length === 0 ? 0 : this.#former.at(-1)!.until - this.deps.clock.now()
  }

  place(ids: readonly string[]): void {
    this.#placement = new Placement(ids)
    this.#routes = []
  }

  /** Lets reads go on asking the servers of the present placement after the next `place`. */
  keepAsFormer(): void {
    this.#former = [...this.#former, { placement: this.#placement, until: this.deps.clock.now() + INVALIDATION_TTL }]
  }

  /** @param name - of an entry, without its namespace */
  routeOf(name: string): Route {
    const { length } = this.#placement.ids
    const count = Math.min(length, Math.max(this.deps.quorums.copies, 3))
    const choice = length === 1 ? 0 : this.#placement.choiceFor(name, count)
    if (choice < 0) return this.#order(name)
    this.#routes[choice] ??= this.#order(name)
    return this.#routes[choice]
  }

  /** Returns the servers to read a key from, those with reliable data first. */
  readersOf({ owners }: Route, name: string, key: string): readonly Replica[] {
    const readers = this.#former.length === 0 ? owners : this.#withFormer(owners, name)
    for (const replica of readers) {
      if (this.isReliable(replica, key)) continue
      const rankOf = (each: Replica): number => Number(!this.isReliable(each, key)) + Number(!each.canRead(key))
      return [...readers].sort((a, b) => rankOf(a) - rankOf(b))
    }
    return readers
  }

  /** Whether no client is known to owe the server a change of the key. */
  isReliable(replica: Replica, key: string): boolean {
    return replica.canRead(key) && !this.deps.notes.names(replica)
  }

  /** Returns the servers that stand in for the owners of a key now, best first: none while one owner is available. */
  standInsOf({ all, owners }: Route, { isStrict }: Quorums): readonly Replica[] {
    if (isStrict || all.length === owners.length || owners.some(({ isAvailable }) => isAvailable)) return NONE
    return preferUp(all.slice(owners.length))
  }

  /**
   * Returns the servers that may decide a conditional write or an increment, best first. Each iteration looks at the servers anew,
   * because the owners may fail during the call. Notes do not count here: clients learn of them at different times, and would
   * then choose different servers.
   */
  decidersOf(route: Route, key: string, quorums: Quorums): Iterable<Replica> {
    if (route.all.length === 1) return route.all
    const { owners } = route
    const standIns = (): readonly Replica[] => this.standInsOf(route, quorums)
    const ordered = [...owners].sort((a, b) => Number(b.canRead(key)) - Number(a.canRead(key)))
    return {
      *[Symbol.iterator]() {
        const atFirst = standIns()
        yield* atFirst
        yield* ordered
        if (atFirst.length === 0) yield* standIns()
      },
    }
  }

  /** Gives up servers that were removed long ago. They have missed invalidations that the others may forget now. */
  forgetOldPlacements(): void {
    const now = this.deps.clock.now()
    const remaining = this.#former.filter(({ until }) => until >= now)
    if (remaining.length === this.#former.length) return
    this.#former = remaining
    const used = new Set([...this.ids, ...remaining.flatMap(({ placement }) => placement.ids)])
    for (const id of this.deps.servers.keys()) if (!used.has(id)) this.deps.onUnused(id)
  }

  #order(name: string): Route {
    const all = this.#placement.order(name).map((id) => this.deps.servers.get(id)!)
    return { all, owners: all.slice(0, this.deps.quorums.copies) }
  }

  #withFormer(owners: readonly Replica[], name: string): readonly Replica[] {
    this.forgetOldPlacements()
    const { quorums, servers } = this.deps
    const former = this.#former.flatMap(({ placement }) => placement.order(name, quorums.copies))
    return [...new Set([...owners, ...former.map((id) => servers.get(id)!)])]
  }
}
