/**
 * Tracks the values that each key may hold, given the acknowledged changes. Calls in a multi-day history never overlap.
 */
import { broken, type Violation } from '../rules/violation.js'

export interface Entry {
  readonly value: unknown
  readonly tag: string | undefined
  /** The expiration time, in ms. */
  readonly expiresAt: number
}

/** The outcome of a change. */
export interface Outcome {
  readonly isAcknowledged: boolean
  /** Whether all servers had been healthy for five seconds. Such a change must also hold during later failures. */
  readonly isHealthy: boolean
}

interface Written extends Entry {
  /** Set once an acknowledged change has replaced, deleted, or invalidated the entry. */
  replaced?: 'in health' | 'in trouble'
}

/** Clients only estimate the servers' time, so an entry may expire this much earlier or later, in ms. */
const SKEW = 2000

export class Ledger {
  readonly #written = new Map<string, Written[]>()
  /** The entries that must survive any failure. */
  readonly #kept = new Map<string, Entry>()

  /** @param isKept - Whether a later miss for this entry is a violation. */
  wrote(key: string, entry: Entry, outcome: Outcome, isKept: boolean): void {
    this.removed((each) => each === key, outcome)
    this.loaded(key, entry)
    if (isKept && outcome.isAcknowledged) this.#kept.set(key, entry)
  }

  /** Records a loaded value. It might not be stored, so the key's previous value stays valid too. */
  loaded(key: string, entry: Entry): void {
    this.#written.set(key, [...(this.#written.get(key) ?? []), { ...entry }])
    this.#kept.delete(key)
  }

  /** All values that the key has ever had. */
  valuesOf(key: string): unknown[] {
    return (this.#written.get(key) ?? []).map(({ value }) => value)
  }

  removed(concerns: (key: string, entry: Entry) => boolean, { isAcknowledged, isHealthy }: Outcome): void {
    for (const [key, entries] of this.#written) {
      for (const entry of entries.filter((each) => concerns(key, each))) {
        this.#kept.delete(key)
        if (isAcknowledged && entry.replaced !== 'in health') entry.replaced = isHealthy ? 'in health' : 'in trouble'
      }
    }
  }

  /** Allows the return of entries whose replacement or removal may have reached only a disk that's now lost. */
  mayUndoChangesInTrouble(): void {
    for (const entry of [...this.#written.values()].flat()) if (entry.replaced === 'in trouble') delete entry.replaced
  }

  /**
   * Records the values that a read has found after a repair. All replicas now agree on them, so they must survive, and
   * no other value may return.
   */
  repaired(values: ReadonlyMap<string, unknown>): void {
    for (const [key, value] of values) {
      for (const entry of this.#written.get(key) ?? []) {
        if (entry.value === value) this.#kept.set(key, entry)
        else entry.replaced = 'in health'
      }
    }
  }

  /** Allows misses for these keys until they're written again. */
  mayLose(concerns: (key: string) => boolean = () => true): void {
    for (const key of this.#kept.keys()) if (concerns(key)) this.#kept.delete(key)
  }

  /**
   * Checks a read's result.
   *
   * @param mustBeFresh - False during and just after a failure, if the settings allow stale values then.
   * @param mustHit - Whether the servers that have the entry are reachable.
   */
  checkRead(
    key: string,
    value: unknown,
    { now, mustBeFresh, mustHit }: { now: number; mustBeFresh: boolean; mustHit: boolean },
  ): Violation | undefined {
    if (value === undefined) {
      const kept = this.#kept.get(key)
      const isLost = mustHit && kept !== undefined && now < kept.expiresAt - SKEW
      return isLost ? broken('lost-write', `${key} is missing, although nothing removed ${kept.value}`) : undefined
    }
    const entry = this.#written.get(key)?.findLast((each) => each.value === value)
    if (entry === undefined) return broken('invention', `${key} is ${value}, which was never written`)
    if (now > entry.expiresAt + SKEW) return broken('expired', `${key} is ${value}, which has expired`)
    if (entry.replaced === undefined || (entry.replaced === 'in trouble' && !mustBeFresh)) return undefined
    return broken('resurrection', `${key} is ${value}, which a change ${entry.replaced} has replaced or removed`)
  }
}
