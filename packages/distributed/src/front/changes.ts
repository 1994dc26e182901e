/** The calls that change one key depending on what it holds, with their statistics and events. Arguments have been checked. */
import { type Fences, sumOf } from '@mtaio/core/engine'
import type { Counter, StoreCall } from '../store/cache-store.js'
import type { Entries } from './entries.js'
import { entryOf, expired, expiryAfter, touched } from './lifetime.js'
import type { Reporter } from './reporter.js'
import { Rounds, type Step, type StepResults } from './rounds.js'
import { type KeyDraft, liveEntryOf, replaceEntry, type Update, Updates } from './updates.js'
import type { NewValue } from './writes.js'

interface Increment extends Step {
  readonly by: number
  /** Of a counter that does not exist yet. */
  readonly ttlMs: number
}

export class Changes<T> {
  readonly #updates: Updates<T>
  readonly #updateRounds: Rounds<Update<unknown>>
  readonly #incrementRounds: Rounds<Increment>

  /** @param loads - a change of the value breaks them, because a store that is away cannot tell a load that it is out of date */
  constructor(
    private readonly entries: Entries<T>,
    private readonly reporter: Reporter<T>,
    private readonly loads: Fences,
  ) {
    this.#updates = new Updates(entries)
    this.#updateRounds = new Rounds(entries, (key, updates, call) => this.#updates.apply(key, updates, call))
    this.#incrementRounds = new Rounds(entries, (key, increments, call) => this.#incrementAll(key, increments, call))
  }

  /** @param validation - an asynchronous schema's check of the value */
  async add(key: string, next: NewValue<T>, call: StoreCall, validation?: Promise<unknown>): Promise<boolean> {
    const { entries } = this
    const { value, encoded, options } = next
    if (options.ttlMs <= 0) {
      await validation
      return false
    }
    const compressed = entries.client.options.codec.compress(encoded)
    const apply = async (draft: KeyDraft): Promise<boolean> => {
      if (liveEntryOf(draft) !== undefined) return false
      replaceEntry(draft, entryOf((await compressed) ?? encoded, options, entries.now()))
      return true
    }
    const isStored = await this.#update(key, { needsValue: false, tags: options.tags, validation, apply }, call)
    if (isStored) this.#stored(key, value)
    return isStored
  }

  /** Gives a live entry a fixed TTL above 0. */
  touch(key: string, ttlMs: number, call: StoreCall): Promise<boolean> {
    const apply = (draft: KeyDraft): boolean => {
      const entry = liveEntryOf(draft)
      if (entry === undefined) return false
      draft.entry = touched(entry, ttlMs, this.entries.now())
      if (draft.changed === 'nothing') draft.changed = 'lifetime'
      return true
    }
    return this.#update(key, { needsValue: false, apply }, call)
  }

  /** Deletes a key and returns its value. */
  async take(key: string, call: StoreCall): Promise<T | undefined> {
    this.entries.checkKey(key)
    const { codec } = this.entries.client.options
    const apply = async (draft: KeyDraft): Promise<T | undefined> => {
      const entry = liveEntryOf(draft)
      const value = entry && ((await codec.decode(key, entry)) as T)
      replaceEntry(draft, undefined)
      return value
    }
    this.loads.breakKey(key)
    const value = await this.#update(key, { needsValue: true, kind: 'commit', apply }, call)
    this.reporter.count(key, value)
    if (value !== undefined) this.reporter.deleted(key)
    return value
  }

  /** Writes the key even if it is absent, so that loads under way are not stored. */
  expire(key: string, call: StoreCall): Promise<boolean> {
    const { entries } = this
    entries.checkKey(key)
    const apply = (draft: KeyDraft): boolean => {
      const wasLive = liveEntryOf(draft) !== undefined
      const stale = draft.entry && expired(draft.entry, draft.staleSince, entries.now())
      replaceEntry(draft, stale, stale?.expiresAt)
      return wasLive
    }
    this.loads.breakKey(key, false)
    return this.#update(key, { needsValue: true, kind: 'copy', apply }, call)
  }

  /** Adds to a number, or to 0 if the key is absent. An existing entry keeps its TTL and tags. */
  increment(key: string, by: number, ttlMs: number, call: StoreCall): Promise<Counter> {
    return this.#incrementRounds.run(key, { by, ttlMs, usesEntry: true }, call, (counter: Counter) => {
      this.#stored(key, counter.value as T)
      return counter
    })
  }

  #stored(key: string, value: T): void {
    this.loads.breakKey(key)
    this.reporter.stored(key, value)
  }

  #update<R>(key: string, update: Update<R>, call: StoreCall): Promise<R> {
    this.entries.checkKey(key)
    return this.#updateRounds.run(key, { ...update, usesEntry: true }, call, (result: R) => result)
  }

  /** The store adds where it can. The other increments are applied here, as for tagged and encrypted numbers. */
  async #incrementAll(key: string, increments: readonly Increment[], call: StoreCall): Promise<StepResults> {
    const { store, now } = this.entries
    const results = await Promise.allSettled(
      increments.map(({ by, ttlMs }) => store.increment?.(key, by, expiryAfter(ttlMs, now()), call)),
    )
    const isLeft = (result: (typeof results)[number]): boolean => result.status === 'fulfilled' && !result.value
    if (!results.some(isLeft)) return results
    const updates = increments.filter((_, index) => isLeft(results[index]!)).map((each) => this.#addition(key, each))
    const added = await this.#updates
      .apply(key, updates, call)
      .catch((reason: unknown) => updates.map(() => ({ status: 'rejected', reason }) as const))
    let next = 0
    return results.map((result) => (isLeft(result) ? added[next++]! : result))
  }

  #addition(key: string, { by, ttlMs }: Increment): Update<Counter> {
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
    return { needsValue: true, apply }
  }
}
