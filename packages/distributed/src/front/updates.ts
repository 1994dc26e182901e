/**
 * Calls that change a key depending on what it holds: `add`, `touch`, `take`, `expire`, and `increment` if the store cannot add.
 *
 * The key is read, changed here, and stored if it is still as it was found; otherwise the round begins again. The calls of a round
 * (`rounds.ts`) share one read and one write, so they do not conflict with each other.
 */
import type { MaybePromise } from '@mtaio/core/engine'
import { CacheTransactionError } from '@mtaio/exceptions'
import type { Lookup, StoreCall, StoredEntry } from '../store/cache-store.js'
import type { Entries } from './entries.js'
import { fulfilled, type Step, type StepResults } from './rounds.js'

/** A key as the calls of one round see and change it. */
export interface KeyDraft {
  /** Decrypted if a call of the round needs the value. */
  entry: StoredEntry | undefined
  /** Since when the entry is stale; `undefined` while it is live. */
  staleSince: number | undefined
  /** What has to be stored. */
  changed: 'nothing' | 'lifetime' | 'entry'
}

export interface Update<R> extends Step {
  /** True if the update needs the payload, or may store the entry anew. */
  readonly needsValue: boolean
  /** Leaves the draft as it was if it throws. */
  apply(draft: KeyDraft): MaybePromise<R>
}

export class Updates<T> {
  constructor(private readonly entries: Entries<T>) {}

  /**
   * To be called in the key's turn.
   *
   * @throws CacheTransactionError `'CONFLICT'` if other clients keep changing the key until the call's time is over
   */
  async apply(key: string, updates: readonly Update<unknown>[], call: StoreCall): Promise<StepResults> {
    const { store, client } = this.entries
    const withValue = updates.some(({ needsValue }) => needsValue)
    const tags = [...new Set(updates.flatMap((update) => update.tags ?? []))]
    do {
      const found = await store.read(key, { withValue, purpose: 'change', tags }, call)
      const draft = this.#draftOf(key, found, withValue)
      const results: PromiseSettledResult<unknown>[] = []
      for (const update of updates) {
        try {
          results.push(fulfilled(await update.apply(draft)))
        } catch (reason) {
          results.push({ status: 'rejected', reason })
        }
      }
      if (await this.#store(key, draft, found, call)) return results
    } while (client.store.clock.now() < call.deadline)
    const text = `'${key}' was changed by others again and again: try it again`
    throw new CacheTransactionError(text, { key, keys: [key], code: 'CONFLICT' })
  }

  /** @throws CacheSerializationError if the key holds something that this client cannot read */
  #draftOf(key: string, found: Lookup, withValue: boolean): KeyDraft {
    const { entries } = this
    const { entry, staleSince } = found
    const isLive = entries.liveIn(key, found, withValue) !== undefined
    try {
      return { entry: entry && withValue ? entries.decrypt(key, entry) : entry, staleSince, changed: 'nothing' }
    } catch (error) {
      if (isLive) throw error
      return { entry: undefined, staleSince: undefined, changed: 'nothing' }
    }
  }

  #store(key: string, { entry, changed }: KeyDraft, found: Lookup, call: StoreCall): MaybePromise<boolean> {
    const { entries } = this
    if (changed === 'nothing') return true
    if (changed === 'lifetime') return entries.touch(key, entry!, found, call)
    return entries.store.replace(key, entry && entries.encrypt(key, entry), found, call)
  }
}

export function liveEntryOf({ entry, staleSince }: KeyDraft): StoredEntry | undefined {
  return staleSince === undefined ? entry : undefined
}

/** Makes the draft hold a new entry, or none. */
export function replaceEntry(draft: KeyDraft, entry: StoredEntry | undefined, staleSince?: number): void {
  draft.entry = entry
  draft.staleSince = staleSince
  draft.changed = 'entry'
}
