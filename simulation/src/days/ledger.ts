/**
 * Tracks the values that each key may hold, given the acknowledged changes. Calls in a multi-day history never overlap.
 */
import { broken, type Violation } from '../rules/violation.js'

export interface Entry {
  readonly value: unknown
  readonly tag: string | undefined
  /** ms */
  readonly expiresAt: number
}

/** How a change has ended. */
export interface Outcome {
  readonly isAcknowledged: boolean
  /** Whether all servers had been well for five seconds. Such a change also holds during later faults. */
  readonly isInHealth: boolean
}

interface Written extends Entry {
  /** Set by the change that has replaced, deleted or invalidated it. */
  replaced?: 'in health' | 'in trouble'
}

/** Clients measure the time of the servers, so a TTL may end this much earlier or later, ms. */
const SKEW = 2000

export class Ledger {
  readonly #written = new Map<string, Written[]>()
  /** The entries that no fault may have cost. */
  readonly #kept = new Map<string, Entry>()

  /** @param isKept - whether a miss of the entry is wrong from now on */
  wrote(key: string, entry: Entry, outcome: Outcome, isKept: boolean): void {
    this.removed((each) => each === key, outcome)
    this.loaded(key, entry)
    if (isKept && outcome.isAcknowledged) this.#kept.set(key, entry)
  }

  /** A loaded value may be stored. It is no change, so the cache may also keep what it had. */
  loaded(key: string, entry: Entry): void {
    this.#written.set(key, [...(this.#written.get(key) ?? []), { ...entry }])
    this.#kept.delete(key)
  }

  /** All values that the key has ever had. */
  valuesOf(key: string): unknown[] {
    return (this.#written.get(key) ?? []).map(({ value }) => value)
  }

  removed(concerns: (key: string, entry: Entry) => boolean, { isAcknowledged, isInHealth }: Outcome): void {
    for (const [key, entries] of this.#written) {
      for (const entry of entries.filter((each) => concerns(key, each))) {
        this.#kept.delete(key)
        if (isAcknowledged && entry.replaced !== 'in health') entry.replaced = isInHealth ? 'in health' : 'in trouble'
      }
    }
  }

  /** Excuses the miss of these keys, until they are written again. */
  mayLose(concerns: (key: string) => boolean = () => true): void {
    for (const key of this.#kept.keys()) if (concerns(key)) this.#kept.delete(key)
  }

  /**
   * Judges a read.
   *
   * @param mustBeFresh - false during a fault and soon after it, if the settings allow old values then
   * @param mustHit - whether the servers that have the entry can be reached
   */
  judge(
    key: string,
    value: unknown,
    { now, mustBeFresh, mustHit }: { now: number; mustBeFresh: boolean; mustHit: boolean },
  ): Violation | undefined {
    if (value === undefined) {
      const kept = this.#kept.get(key)
      const isLost = mustHit && kept !== undefined && now < kept.expiresAt - SKEW
      return isLost ? broken('lost-write', `${key} is absent, and nothing has removed ${kept.value}`) : undefined
    }
    const entry = this.#written.get(key)?.findLast((each) => each.value === value)
    if (entry === undefined) return broken('invention', `${key} is ${value}, which was never written`)
    if (now > entry.expiresAt + SKEW) return broken('expired', `${key} is ${value}, which has expired`)
    if (entry.replaced === undefined || (entry.replaced === 'in trouble' && !mustBeFresh)) return undefined
    return broken('resurrection', `${key} is ${value}, which a change ${entry.replaced} has replaced or removed`)
  }
}
