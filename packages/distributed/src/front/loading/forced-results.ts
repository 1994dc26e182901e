/**
 * Holds back a forced load that a later call of this client has overtaken. Such a load sends nothing to the store, so other clients
 * read the old value until that later call has replaced it.
 */
import { type Entries, WITHOUT_VALUE } from '../entries.js'
import type { Reporter } from '../reporter.js'
import type { LoadLookup } from './found.js'

/** The result of a forced load on its way to the store: a value, or the removal of the old one. */
interface Delivery<T> {
  readonly found: LoadLookup<T>
  readonly ended: Promise<void>
}

export class ForcedResults<T> {
  /** By key. A delivery may take several calls of the store, between which the key's queue is empty. */
  readonly #latest = new Map<string, Delivery<T>>()

  constructor(
    private readonly entries: Entries<T>,
    private readonly reporter: Reporter<T>,
  ) {}

  /** Notes that a forced load has answered, and has overtaken the earlier loads of its key. */
  begin(found: LoadLookup<T>): void {
    if (found.endDelivery !== undefined) return
    const ended = new Promise<void>((resolve) => {
      found.endDelivery = resolve
    })
    this.#latest.set(found.key, { found, ended })
  }

  /**
   * Resolves when the store has the load's own result, or the change that has taken its place. Never rejects.
   *
   * @param hasGivenWay - whether the load has answered, and was overtaken
   */
  async end(found: LoadLookup<T>, hasGivenWay: boolean): Promise<void> {
    const { key, removal, fillResult } = found
    if (removal !== undefined) await removal
    else if (hasGivenWay && fillResult !== 'stored') {
      // The store has answered this delivery. If it lasted until the next one ended, steady traffic would chain them without end.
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
