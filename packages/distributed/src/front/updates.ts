/**
 * Calls that change a key depending on what it holds: `add`, `touch`, `take`, `expire`, and `increment` if the store cannot add.
 *
 * The key is read, changed here, and stored if it is still as it was found; otherwise the round begins again. The calls of this client for one key
 * are combined: while one round is under way the next ones gather, and then share one read and one write. So 300 of them at once cost
 * two rounds, and do not conflict with each other.
 */
import type { MaybePromise } from '@mtaio/core/engine'
import { CacheTransactionError } from '@mtaio/exceptions'
import type { Lookup, StoreCall, StoredEntry } from '../store/cache-store.js'
import type { Entries } from './entries.js'
import type { Hold } from './key-order.js'

/** A key as the calls of one round see and change it. */
export interface KeyDraft {
  /** Decrypted if a call of the round needs the value. */
  entry: StoredEntry | undefined
  /** Since when the entry is stale; `undefined` while it is live. */
  staleSince: number | undefined
  /** What has to be stored. */
  changed: 'nothing' | 'lifetime' | 'entry'
}

export interface Update<R> {
  /** True if the update needs the payload, or may store the entry anew. */
  readonly needsValue: boolean
  /** Whether it may store a value of its own, and with which tags. */
  readonly adds?: { readonly tags: readonly string[] | undefined } | undefined
  /** Leaves the draft as it was if it throws. */
  apply(draft: KeyDraft): MaybePromise<R>
}

interface Caller {
  readonly update: Update<unknown>
  resolve(result: unknown): void
  reject(error: unknown): void
}

interface Round {
  readonly callers: Caller[]
  readonly call: StoreCall
  hold: Hold | undefined
}

export class Updates<T> {
  /** The round of each key that has not begun. */
  readonly #gathering = new Map<string, Round>()

  constructor(private readonly entries: Entries<T>) {}

  /** @throws CacheTransactionError `'CONFLICT'` if other clients change the key until the call's time is over */
  run<R>(key: string, update: Update<R>, call: StoreCall): Promise<R> {
    this.entries.checkKey(key)
    this.entries.near?.drop(key)
    return new Promise<R>((resolve, reject) => {
      const caller = { update, resolve: resolve as Caller['resolve'], reject }
      const round = this.#gathering.get(key)
      const isAlike = round?.call.timeout === call.timeout && round.call.consistency === call.consistency
      if (!isAlike || round.hold!.isFollowed) return this.#open(key, caller, call)
      round.callers.push(caller)
      round.hold!.hasValue ||= update.adds !== undefined
    })
  }

  #open(key: string, first: Caller, call: StoreCall): void {
    const { order } = this.entries.client
    const fullKey = this.entries.fullKeyOf(key)
    const round: Round = { callers: [first], call, hold: undefined }
    const close = (): void => {
      if (this.#gathering.get(key) === round) this.#gathering.delete(key)
    }
    const begin = (): Promise<void> => {
      close()
      return this.#runRound(key, round)
    }
    const wait = order.before(fullKey, call)
    if (wait !== undefined) this.#gathering.set(key, round)
    const done = (wait?.then(begin) ?? begin()).catch((error: unknown) => {
      close()
      for (const { reject } of round.callers) reject(error)
    })
    round.hold = order.hold(fullKey, done, first.update.adds !== undefined)
  }

  async #runRound(key: string, { callers, call }: Round): Promise<void> {
    const { store, client } = this.entries
    const withValue = callers.some(({ update }) => update.needsValue)
    const tags = [...new Set(callers.flatMap(({ update }) => update.adds?.tags ?? []))]
    do {
      const found = await store.read(key, { withValue, purpose: 'change', tags }, call)
      const draft = this.#draftOf(key, found, withValue)
      const settlements: (() => void)[] = []
      for (const { update, resolve, reject } of callers) {
        try {
          const result = await update.apply(draft)
          settlements.push(() => resolve(result))
        } catch (error) {
          settlements.push(() => reject(error))
        }
      }
      if (!(await this.#store(key, draft, found, call))) continue
      for (const settle of settlements) settle()
      return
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
    return entries.changing(key, () => entries.store.replace(key, entry && entries.encrypt(key, entry), found, call))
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
