/**
 * Delays the return of a forced load that was superseded by a later operation from this client. A superseded load
 * writes nothing, so other clients keep reading the stale value until the later operation replaces it.
 */
import { type Entries, WITHOUT_VALUE } from '../entries.js'
import type { Reporter } from '../reporter.js'
import type { LoadLookup } from './found.js'

/** The in-flight store update for a forced load, which either writes the new value or removes the previous one. */
interface Delivery<T> {
  readonly found: LoadLookup<T>
  readonly ended: Promise<void>
}

export class ForcedResults<T> {
  /**
   * The latest in-flight update for each key. The key's queue can't track this, because it's empty between the store
   * calls of one update.
   */
  readonly #latest = new Map<string, Delivery<T>>()

  constructor(
    private readonly entries: Entries<T>,
    private readonly reporter: Reporter<T>,
  ) {}

  /** Records that a forced load has produced a result, which supersedes earlier loads of the same key. */
  begin(found: LoadLookup<T>): void {
    if (found.endDelivery !== undefined) return
    const ended = new Promise<void>((resolve) => {
      found.endDelivery = resolve
    })
    this.#latest.set(found.key, { found, ended })
  }

  /**
   * Resolves once the store has this load's result or the change that superseded it. Never rejects.
   *
   * @param hasGivenWay - Whether the load produced a result but was superseded.
   */
  async end(found: LoadLookup<T>, hasGivenWay: boolean): Promise<void> {
    const { key, removal, fillResult } = found
    if (removal !== undefined) await removal
    else if (hasGivenWay && fillResult !== 'stored') {
      // The store has responded to this write, so release the earlier loads now. If each load also waited for the next,
      // steady traffic could block them forever.
      if (fillResult !== undefined) found.endDelivery?.()
      await this.#awaitLaterCalls(found)
    }
    if (this.#latest.get(key)?.found === found) this.#latest.delete(key)
    found.endDelivery?.()
  }

  async #awaitLaterCalls(found: LoadLookup<T>): Promise<void> {
    const { callOrder, client } = this.entries
    const { key } = found
    const latest = this.#latest.get(key)
    if (latest !== undefined && latest.found !== found) await latest.ended
    if (client.isClosed || !callOrder.isBusy(key)) return
    await this.entries
      .read(key, WITHOUT_VALUE, client.optionalCall({}))
      .catch((error: unknown) => this.reporter.countDegraded(error))
  }
}
