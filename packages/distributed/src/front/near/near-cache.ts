/**
 * Keeps entries that were read in this process, until the store reports that they have changed.
 *
 * Entries are valid as long as the store reports changes without a gap. After a gap everything is read again.
 */
import { type Clock, memoryLimit } from '@mtaio/core'
import { FOREVER, LONG_AGO, scopes, systemClock } from '@mtaio/core/engine'
import {
  type CacheStore,
  type ChangeFeed,
  type ChangeListener,
  type Invalidation,
  MAX_STALENESS,
} from '../../store/cache-store.js'
import {
  type Local,
  type NearDependencies,
  type NearEntry,
  NearNamespace,
  openLocal,
  type Period,
} from './near-namespace.js'
import type { CheckedNearOptions } from './options.js'

/** The time between two checks that the store still reports changes, ms. */
const VERIFY_INTERVAL = MAX_STALENESS / 4
/** The checks stop after this many without a read. That is a minute, in which most entries have expired. */
const MAX_IDLE_CHECKS = 120

export class NearCache implements ChangeListener, NearDependencies {
  period: Period = { completeUntil: LONG_AGO }
  idle = 0
  recoveries = 0
  overdueCatchUps = 0
  readonly #cache: Local<unknown>
  readonly #feed: ChangeFeed
  readonly #spaces = new Map<string, NearNamespace<unknown>>()
  /** The namespaces that hold values loaded during an outage, and until when those may be served, ms on the monotonic clock. */
  readonly #withOutageEntries = new Set<NearNamespace<unknown>>()
  #outageEntriesUntil = LONG_AGO
  #cancelBeat: (() => void) | undefined

  /**
   * @param clock - a clock that runs while the event loop is blocked or the process is frozen: changes are missed then, too
   * @param onRefused - called if the store cannot report changes, once until a later attempt succeeds
   */
  constructor(
    readonly store: CacheStore & Required<Pick<CacheStore, 'watch'>>,
    readonly clock: Required<Clock>,
    readonly options: CheckedNearOptions,
    readonly onRefused: (error: Error) => void,
  ) {
    const { maxSize, maxMemory, evictionPolicy } = options
    this.#cache = openLocal({
      maxSize,
      evictionPolicy,
      ...(maxMemory < FOREVER ? byMemory(maxMemory) : undefined),
      // The local cache's default clock costs less than a given one, because it is read rarely.
      clock: clock === systemClock ? undefined : clock,
    })
    this.#feed = store.watch(this)
    // Reads must know whether they are inside a load, also after an `await`.
    scopes.follow?.()
  }

  /** A test that gives the cache a clock moves the store's time, and not the machine's date. */
  date(): number {
    return this.clock === systemClock ? Date.now() : this.store.now()
  }

  /** To be called once per namespace, and again only after `forget`. */
  namespace<T>(path: string): NearNamespace<T> {
    // Names of local namespaces are free of `/`, and not empty.
    const namespace = new NearNamespace<T>(
      this,
      this.#cache.namespace(`.${path.replaceAll('.', '..').replaceAll('/', '.-')}`),
    )
    this.#spaces.set(path, namespace as NearNamespace<unknown>)
    return namespace
  }

  /** Removes a namespace and its entries. Reports of its changes are ignored from then on. */
  forget(path: string): void {
    const space = this.#spaces.get(path)
    if (space === undefined) return
    space.leave()
    this.#spaces.delete(path)
    this.#withOutageEntries.delete(space)
  }

  /** Resolves when the store reports changes or has failed to. @throws CacheConfigError if the store cannot report changes */
  async start(): Promise<void> {
    this.keepVerified()
    const refusal = await this.#feed.verify()
    if (refusal !== undefined) throw refusal
  }

  /**
   * Fetches the changes that are complete now, for the next holder of a lock. If the returned function is called before they have
   * arrived, reads go to the store meanwhile. So a slow subscription delays no lock, and a quick one costs no hit.
   */
  catchUp(): (() => void) | undefined {
    // A near cache that nobody reads serves nothing before its next check.
    if (this.#cancelBeat === undefined && this.clock.now() >= this.period.completeUntil) return undefined
    let hasArrived = false
    const arrival = this.#feed.verify().then(() => {
      hasArrived = true
    })
    return () => {
      if (hasArrived) return
      this.overdueCatchUps++
      void arrival.then(() => this.overdueCatchUps--)
    }
  }

  keepVerified(): void {
    this.idle = 0
    if (this.#cancelBeat !== undefined) return
    const beat = (): void => {
      const isNeeded = this.idle++ < MAX_IDLE_CHECKS || this.clock.now() < this.#outageEntriesUntil
      this.#cancelBeat = isNeeded ? this.clock.setTimer(beat, VERIFY_INTERVAL) : undefined
      void this.#feed.verify(true)
    }
    beat()
  }

  onOutageEntry(space: NearNamespace<unknown>, until: number): void {
    this.#withOutageEntries.add(space)
    this.#outageEntriesUntil = Math.max(this.#outageEntriesUntil, until)
  }

  close(): void {
    this.#cancelBeat?.()
    this.#feed.close()
    this.#cache.close()
  }

  onVerified(completeUntil: number, isGap: boolean): void {
    if (isGap) this.period = { completeUntil: LONG_AGO }
    if (completeUntil > LONG_AGO) {
      if (this.period.completeUntil === LONG_AGO) this.#recovered()
      this.period.completeUntil = completeUntil
      // With a given clock, the date is the store's time, which jumps when the first server answers.
      if (this.clock === systemClock) this.period.completeUntilDate = this.date() + completeUntil - this.clock.now()
    }
  }

  onKey(path: string, key: string): void {
    this.#spaces.get(path)?.drop(key)
  }

  onTag(path: string, tag: string): void {
    this.#spaces.get(path)?.dropWhere((local) => local.deleteByTag(tag))
  }

  onPrefix(path: string, prefix: string): void {
    this.#spaces.get(path)?.dropWhere((local) => local.deleteByPrefix(prefix))
  }

  onClear(path: string): void {
    for (const [own, space] of this.#spaces) {
      if (path === '' || `${own}/`.startsWith(`${path}/`)) space.dropWhere((local) => local.clear())
    }
  }

  /** For an invalidation by this client, which does not wait for the store's report. */
  invalidate(path: string, invalidation: Invalidation): void {
    if (invalidation.kind === 'clear') return this.onClear(path)
    this.#spaces.get(path)?.dropWhere((local) => {
      if (invalidation.kind === 'prefix') local.deleteByPrefix(invalidation.prefix)
      else local.deleteByTag(invalidation.tags)
    })
  }

  /** Drops the values that were loaded during the outage: the store does not know them, so it would not report their changes. */
  #recovered(): void {
    this.recoveries++
    for (const space of this.#withOutageEntries) space.dropOutageEntries()
    this.#withOutageEntries.clear()
    this.#outageEntriesUntil = LONG_AGO
  }
}

/** The memory that a near entry takes in addition to its value. */
const ENTRY_BYTES = 100

function byMemory(bytes: number): { maxWeight: number; weigher: (entry: NearEntry<unknown>, key: string) => number } {
  const { maxWeight, weigher } = memoryLimit(bytes)
  const weighEntry = ({ value }: NearEntry<unknown>, key: string): number => ENTRY_BYTES + weigher(value, key)
  // The weigher counts tags through a property, which the wrapper needs too.
  return { maxWeight, weigher: Object.assign(weighEntry, weigher) }
}
