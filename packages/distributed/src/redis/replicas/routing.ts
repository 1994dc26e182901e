/** Which servers hold a key, and in which order a read asks them. After servers were added or removed, reads also ask the former ones. */
import type { Clock } from '@mtaio/core'
import { INVALIDATION_TTL } from '../format/marker.js'
import type { Quorums } from '../server/quorums.js'
import type { Replica } from '../server/replica.js'
import { Placement } from './placement.js'

/** The servers of a key. */
export interface Route {
  /** The replicas of the key, the preferred one first. */
  readonly owners: readonly Replica[]
  /** The owners, then their fallbacks. */
  readonly all: readonly Replica[]
}

/** Where keys were before servers were added or removed. Reads include those servers up to `until`, ms on the monotonic clock. */
interface FormerPlacement {
  readonly placement: Placement
  readonly until: number
}

export interface RoutingDependencies {
  readonly clock: Pick<Clock, 'now'>
  readonly quorums: Quorums
  /** The servers of the present placement and of the former ones, by their ids. */
  readonly servers: ReadonlyMap<string, Replica>
  /** Called for a removed server once no read needs it. */
  onUnused(id: string): void
}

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

  /** Returns the servers to read a key from, those with reliable data first. @param isStrict - leaves out the fallbacks */
  readersOf({ all, owners }: Route, name: string, key: string, isStrict: boolean): readonly Replica[] {
    const own = isStrict ? owners : all
    const route = this.#former.length === 0 ? own : this.#withFormer(own, name)
    for (const replica of route) {
      if (replica.canRead(key)) continue
      return [...route.filter((each) => each.canRead(key)), ...route.filter((each) => !each.canRead(key))]
    }
    return route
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

  #withFormer(present: readonly Replica[], name: string): readonly Replica[] {
    this.forgetOldPlacements()
    const { quorums, servers } = this.deps
    const former = this.#former.flatMap(({ placement }) => placement.order(name, quorums.copies))
    return [...new Set([...present.slice(0, quorums.copies), ...former.map((id) => servers.get(id)!), ...present])]
  }
}
