/** The calls that change one key, with their statistics and events. Arguments have been checked. */
import { type CheckedSetOptions, type Fences, sumOf } from '@mtaio/core/engine'
import { CacheConnectionError } from '@mtaio/exceptions'
import type { Counter, EncodedValue, StoreCall } from '../store/cache-store.js'
import type { Entries } from './entries.js'
import { entryOf, expired, expiryAfter, touched } from './lifetime.js'
import type { Reporter } from './reporter.js'
import { type KeyDraft, liveEntryOf, replaceEntry, Updates } from './updates.js'

export class Changes<T> {
  readonly #updates: Updates<T>

  /** @param loads - broken by `set` and `delete` at once: a store that is away cannot tell a load that it is out of date */
  constructor(
    private readonly entries: Entries<T>,
    private readonly reporter: Reporter<T>,
    private readonly loads: Fences,
  ) {
    this.#updates = new Updates(entries)
  }

  set(key: string, value: T, encoded: EncodedValue, options: CheckedSetOptions, call: StoreCall): Promise<void> {
    if (options.ttlMs <= 0) return this.delete(key, call).then(() => undefined)
    if (this.loads.size !== 0) this.loads.breakKey(key)
    return this.entries.write(key, encoded, options, call).then(() => this.reporter.stored(key, value))
  }

  async delete(key: string, call: StoreCall): Promise<boolean> {
    if (this.loads.size !== 0) this.loads.breakKey(key)
    const wasThere = await this.entries.remove(key, call)
    if (wasThere) this.reporter.deleted(key)
    return wasThere
  }

  async add(
    key: string,
    value: T,
    encoded: EncodedValue,
    options: CheckedSetOptions,
    call: StoreCall,
  ): Promise<boolean> {
    if (options.ttlMs <= 0) return false
    const { entries } = this
    const compressed = entries.client.options.codec.compress(encoded)
    const apply = async (draft: KeyDraft): Promise<boolean> => {
      if (liveEntryOf(draft) !== undefined) return false
      replaceEntry(draft, entryOf((await compressed) ?? encoded, options, entries.now()))
      return true
    }
    const isStored = await this.#updates.run(key, { needsValue: false, adds: { tags: options.tags }, apply }, call)
    if (isStored) this.reporter.stored(key, value)
    return isStored
  }

  /** Gives a live entry a fixed TTL; 0 or less deletes it. */
  touch(key: string, ttlMs: number, call: StoreCall): Promise<boolean> {
    if (ttlMs <= 0) return this.delete(key, call)
    const apply = (draft: KeyDraft): boolean => {
      const entry = liveEntryOf(draft)
      if (entry === undefined) return false
      draft.entry = touched(entry, ttlMs, this.entries.now())
      if (draft.changed === 'nothing') draft.changed = 'lifetime'
      return true
    }
    return this.#updates.run(key, { needsValue: false, apply }, call)
  }

  /** Deletes a key and returns its value. */
  async take(key: string, call: StoreCall): Promise<T | undefined> {
    const { codec } = this.entries.client.options
    const apply = async (draft: KeyDraft): Promise<T | undefined> => {
      const entry = liveEntryOf(draft)
      const value = entry && ((await codec.decode(key, entry)) as T)
      replaceEntry(draft, undefined)
      return value
    }
    const value = await this.#updates.run(key, { needsValue: true, apply }, call)
    this.reporter.count(key, value)
    if (value !== undefined) this.reporter.deleted(key)
    return value
  }

  /** Writes the key even if it is absent, so that loads under way are not stored. */
  expire(key: string, call: StoreCall): Promise<boolean> {
    const { entries } = this
    const apply = (draft: KeyDraft): boolean => {
      const wasLive = liveEntryOf(draft) !== undefined
      const stale = draft.entry && expired(draft.entry, draft.staleSince, entries.now())
      replaceEntry(draft, stale, stale?.expiresAt)
      return wasLive
    }
    return this.#updates.run(key, { needsValue: true, apply }, call).catch((error: unknown) => {
      if (error instanceof CacheConnectionError) return entries.discard(key, call, error)
      throw error
    })
  }

  /** Adds to a number, or to 0 if the key is absent. An existing entry keeps its TTL and tags. */
  async increment(key: string, by: number, ttlMs: number, call: StoreCall): Promise<Counter> {
    const { entries } = this
    const { store } = entries
    const addInStore = (): Promise<Counter | undefined> =>
      store.increment!(key, by, expiryAfter(ttlMs, entries.now()), call)
    const added = store.increment && (await entries.changing(key, () => entries.inTurn(key, call, addInStore)))
    const counter = added ?? (await this.#addHere(key, by, ttlMs, call))
    this.reporter.stored(key, counter.value as T)
    return counter
  }

  /** Adds in this process, for numbers that the store cannot add to: tagged and encrypted ones. */
  #addHere(key: string, by: number, ttlMs: number, call: StoreCall): Promise<Counter> {
    const { entries } = this
    const { codec } = entries.client.options
    const apply = async (draft: KeyDraft): Promise<Counter> => {
      const before = liveEntryOf(draft)
      const value = sumOf(key, before && (await codec.decode(key, before)), by)
      const encoded = codec.encode(key, value)
      const entry = before === undefined ? entryOf(encoded, { ttlMs }, entries.now()) : { ...before, ...encoded }
      replaceEntry(draft, entry)
      return { value, expiresAt: entry.expiresAt }
    }
    return this.#updates.run(key, { needsValue: true, apply }, call)
  }
}
