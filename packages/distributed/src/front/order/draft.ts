/** A key as the steps of one round see and change it, in the client. No I/O. */
import { sumOf } from '@mtaio/core/engine'
import type { Counter, EncodedValue, StoredEntry } from '../../store/cache-store.js'
import { type EntryOptions, entryOf, expired, touched } from '../lifetime.js'

/** The codec of one key. Unlike `ValueCodec` it is synchronous: a round decodes a compressed entry beforehand. */
export interface DraftCodec {
  encode(value: unknown): EncodedValue
  decode(entry: StoredEntry): unknown
}

/** What has to be stored for the steps so far. */
export interface PendingWrite {
  /** Neither encrypted nor newly compressed. `undefined` deletes the key. */
  readonly entry: StoredEntry | undefined
  /** `'sum'` if the value that was found has only been added to. */
  readonly value: 'same' | 'sum' | 'new'
  readonly isRenewed: boolean
  /** True for a number that the store can add to. It is stored without encryption. */
  readonly isCounter: boolean
}

export class Draft {
  /** The entry that the next step sees. Unlike `write`, it reflects the invalidations that the store has yet to apply. */
  entry: StoredEntry | undefined
  /** Since when that entry is stale; `undefined` while it is live. */
  staleSince: number | undefined
  write: PendingWrite
  /** The position of the step that has created the entry; 0 for an entry that was found in the store. */
  createdBy = 0
  /** The position and the time of the step that is being applied. */
  #position = 0
  #now = 0

  constructor(
    private readonly key: string,
    private readonly codec: DraftCodec,
    entry?: StoredEntry,
    staleSince?: number,
    isCounter = false,
  ) {
    this.entry = entry
    this.staleSince = staleSince
    this.write = { entry, value: 'same', isRenewed: false, isCounter }
  }

  get isLive(): boolean {
    return this.entry !== undefined && this.staleSince === undefined
  }

  /** Returns the live value. @throws CacheSerializationError */
  value(): unknown {
    return this.isLive ? this.codec.decode(this.entry!) : undefined
  }

  /** Moves on to the next step. The entry may have expired by the time of its call. */
  beginStep(position: number, now: number): void {
    this.#position = position
    this.#now = now
    if (this.entry === undefined || this.entry.expiresAt > now) return
    this.staleSince ??= this.entry.expiresAt
    if (this.entry.expiresAt + this.entry.staleFor <= now) this.entry = undefined
  }

  /** Shows the effect of an invalidation, which needs no write: the store applies it by itself. */
  invalidate(effect: 'delete' | 'expire', now: number): void {
    if (effect === 'delete') this.entry = undefined
    else this.staleSince ??= now
  }

  set(encoded: EncodedValue, options: EntryOptions): void {
    this.#replace(entryOf(encoded, options, this.#now))
    this.createdBy = this.#position
  }

  /** Returns whether the key had a live value. */
  delete(): boolean {
    const { isLive } = this
    this.#replace(undefined)
    return isLive
  }

  /** Returns whether the key had a live value. An absent key is written, too, so that loads under way are not stored. */
  expire(): boolean {
    const { isLive, entry } = this
    this.#replace(entry && expired(entry, this.staleSince, this.#now))
    this.staleSince = this.entry?.expiresAt
    return isLive
  }

  /**
   * Gives a live entry a fixed TTL, and returns whether there was one.
   *
   * @param tolerance - ms. An entry whose expiry would move by less than this is left as it is
   */
  touch(ttlMs: number, tolerance: number): boolean {
    if (!this.isLive) return false
    const { expiresAt, sliding } = this.entry!
    const renewed = touched(this.entry!, ttlMs, this.#now)
    if (sliding === undefined && Math.abs(renewed.expiresAt - expiresAt) < tolerance) return true
    this.entry = renewed
    this.write = { ...this.write, entry: this.entry, isRenewed: true }
    return true
  }

  /** An existing entry keeps its TTL and tags. @throws CacheValueError if the value is no number */
  increment(by: number, ttlMs: number): Counter {
    const value = sumOf(this.key, this.value(), by)
    const encoded = this.codec.encode(value)
    if (this.isLive) {
      this.entry = { ...this.entry!, ...encoded }
      this.write = { ...this.write, entry: this.entry, value: this.write.value === 'new' ? 'new' : 'sum' }
    } else {
      this.set(encoded, { ttlMs })
      this.write = { ...this.write, isCounter: true }
    }
    return { value, expiresAt: this.entry!.expiresAt }
  }

  #replace(entry: StoredEntry | undefined): void {
    this.entry = entry
    this.staleSince = undefined
    this.write = { entry, value: 'new', isRenewed: false, isCounter: false }
  }
}
