/** `set` and `delete`, for one key and for many, with their statistics and events. Arguments have been checked. */
import type { CheckedSetOptions, Fences } from '@mtaio/core/engine'
import { CacheConnectionError } from '@mtaio/exceptions'
import type { EncodedValue, StoreCall } from '../store/cache-store.js'
import { Batch, inBatch, WINDOW_SIZE, windowsOf } from './batch.js'
import { type ChangeKind, deleteOldValues, outdatesOldValue } from './clean-up.js'
import type { Entries } from './entries.js'
import type { Reporter } from './reporter.js'
import { fulfilled, Rounds, type Step, type StepResults } from './rounds.js'

/** A value that is ready to be stored. */
export interface NewValue<T> {
  readonly value: T
  readonly encoded: EncodedValue
  readonly options: CheckedSetOptions
}

interface Write<T> extends Step {
  /** `undefined` for a deletion. */
  readonly next: NewValue<T> | undefined
  readonly kind: ChangeKind
}

export class Writes<T> {
  readonly #rounds: Rounds<Write<T>>

  /** @param loads - a write breaks them at once: a store that cannot be reached cannot tell a load that it is out of date */
  constructor(
    private readonly entries: Entries<T>,
    private readonly reporter: Reporter<T>,
    private readonly loads: Fences,
  ) {
    this.#rounds = new Rounds(entries, (key, writes, call) => this.#apply(key, writes, call))
  }

  /** @param validation - an asynchronous schema's check of the value */
  set(key: string, next: NewValue<T>, call: StoreCall, validation?: Promise<unknown>): Promise<void> {
    const write = writeOf(next, validation)
    this.#breakLoads(key)
    return this.#rounds.run(key, write, call, (wasThere: boolean) => this.#report(key, write.next, wasThere))
  }

  /** Returns whether the key had a live value. */
  delete(key: string, call: StoreCall): Promise<boolean> {
    this.entries.checkKey(key)
    this.#breakLoads(key)
    return this.#rounds.run(key, writeOf(undefined), call, (wasThere: boolean) => {
      this.#report(key, undefined, wasThere)
      return wasThere
    })
  }

  /** @param validation - the check of all values: if it rejects, nothing is stored */
  async setMany(
    values: ReadonlyMap<string, NewValue<T>>,
    call: StoreCall,
    validation: Promise<unknown> | undefined,
  ): Promise<void> {
    const keys = [...values.keys()]
    const writeFor = (key: string): Write<T> => writeOf(values.get(key), validation)
    await this.#writeMany('setMany', keys, writeFor, call).catch(async (error: unknown) => {
      // The schema's own error says more than a list of all keys.
      await validation
      throw error
    })
  }

  deleteMany(keys: readonly string[], call: StoreCall): Promise<Map<string, boolean>> {
    return this.#writeMany('deleteMany', keys, () => writeOf(undefined), call)
  }

  /** For values that cannot be encoded. The caller has replaced the old values at their source, so those go before the call fails. */
  async refuse(keys: readonly string[], call: StoreCall, error: unknown): Promise<never> {
    if (outdatesOldValue('copy', call, error)) await this.deleteMany(keys, call).catch(() => undefined)
    throw error
  }

  async #writeMany(
    operation: string,
    keys: readonly string[],
    writeFor: (key: string) => Write<T>,
    call: StoreCall,
  ): Promise<Map<string, boolean>> {
    const { entries } = this
    const batch = new Batch<boolean>(entries.client, call)
    for (const key of keys) this.#breakLoads(key)
    const report = (key: string, wasThere: boolean): boolean => {
      this.#report(key, writeFor(key).next, wasThere)
      return wasThere
    }
    if (keys.length <= WINDOW_SIZE) {
      return inBatch(operation, keys, batch, (key) =>
        this.#rounds.run(key, writeFor(key), call, (wasThere: boolean) => report(key, wasThere)),
      )
    }
    // All windows take their place in the order now. One turn per window takes little memory while it waits.
    const turns = windowsOf(keys).map((window) => {
      const writes = window.map(writeFor)
      const tags = [...new Set(writes.flatMap((write) => write.tags ?? []))]
      return entries.reserve(window, { tags, usesEntry: writes.some((write) => write.usesEntry) })
    })
    const writeOne = async (key: string): Promise<boolean> => {
      const { next, validation, kind } = writeFor(key)
      if (validation !== undefined) await validation
      const wasThere = await this.#store(key, next, batch.call).catch(async (error: unknown) => {
        if (outdatesOldValue(kind, call, error)) await deleteOldValues(entries.store, [key], batch.call, error)
        throw error
      })
      return report(key, wasThere === true)
    }
    while (turns.length > 0) {
      // A window that another call waits for goes first.
      const urgent = turns.findIndex(({ isSealed }) => isSealed)
      const turn = turns.splice(Math.max(0, urgent), 1)[0]!
      const writeAll = () => Promise.allSettled(turn.keys.map(writeOne))
      const failAll = (reason: unknown) => turn.keys.map(() => ({ status: 'rejected', reason }) as const)
      batch.add(turn.keys, await entries.run(turn, batch.call, writeAll, () => turn.keys).catch(failAll))
    }
    const results = batch.finish(operation)
    return new Map(keys.map((key) => [key, results.get(key) === true]))
  }

  /**
   * Applies the writes of a round. Only the last one has to be stored, and only a deletion at the start has to ask the store what
   * the key held. Each result says whether the key had a value before that write; a `set` does not use it.
   */
  #apply(key: string, writes: readonly Write<T>[], call: StoreCall): Promise<StepResults> {
    if (writes.length > 1) return this.#applySeveral(key, writes, call)
    return this.#store(key, writes[0]!.next, call).then((wasThere) => [fulfilled(wasThere === true)])
  }

  async #applySeveral(key: string, writes: readonly Write<T>[], call: StoreCall): Promise<StepResults> {
    const wasThere = writes[0]!.next === undefined && (await this.#store(key, undefined, call))
    const results = writes.map((_, index) => fulfilled(index === 0 ? wasThere : writes[index - 1]!.next !== undefined))
    if (writes.every(({ next }) => next === undefined)) return results
    try {
      await this.#store(key, writes.at(-1)!.next, call)
      return results
    } catch (reason) {
      if (reason instanceof CacheConnectionError) throw reason
      // The store has refused the last value, which is no failure of the other calls.
      if (outdatesOldValue('copy', call, reason)) await deleteOldValues(this.entries.store, [key], call, reason)
      return [...results.slice(0, -1), { status: 'rejected', reason }]
    }
  }

  /** Resolves with `true` only for a deletion that found a live value. */
  #store(key: string, next: NewValue<T> | undefined, call: StoreCall): Promise<unknown> {
    const { entries } = this
    if (next === undefined) return entries.store.remove(key, call)
    return entries.withEntry(key, next.encoded, next.options, (entry) => entries.store.write(key, entry, call))
  }

  #breakLoads(key: string): void {
    if (this.loads.size !== 0) this.loads.breakKey(key)
  }

  #report(key: string, next: NewValue<T> | undefined, wasThere: boolean): void {
    if (next !== undefined) this.reporter.stored(key, next.value)
    else if (wasThere) this.reporter.deleted(key)
  }
}

/** A value whose lifetime is over already deletes its key. */
function writeOf<T>(given: NewValue<T> | undefined, validation?: Promise<unknown>): Write<T> {
  const next = given !== undefined && given.options.ttlMs > 0 ? given : undefined
  return { next, tags: next?.options.tags, usesEntry: next === undefined, validation, kind: next ? 'copy' : 'deletion' }
}
