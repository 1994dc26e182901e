/**
 * The entries of one namespace: values become encoded, compressed and encrypted entries and back, calls reach the store in their order,
 * and the near cache drops what this client changes. No statistics, events or loads.
 */
import { checkKey, type MaybePromise } from '@mtaio/core/engine'
import { CacheKeyError } from '@mtaio/exceptions'
import { NUMBER } from '../codec/encoded.js'
import { isWellFormed } from '../codec/utf8.js'
import type {
  EncodedValue,
  FillResult,
  Invalidation,
  Lookup,
  ReadOptions,
  StoreCall,
  StoredEntry,
  StoreNamespace,
} from '../store/cache-store.js'
import { cleanUpCall, deleteOldValues } from './clean-up.js'
import type { Client } from './client.js'
import { type EntryOptions, entryOf } from './lifetime.js'
import type { NearNamespace } from './near/near-namespace.js'
import type { ChangeTurn, Footprint, Scope } from './order/key-order.js'

export { HEAD } from './order/key-order.js'
export const WHOLE: ReadOptions = { withValue: true, purpose: 'look' }

/** Returns the keys whose old values must go, after a change has failed with `error`. */
export type KeysToDiscard = (error: unknown) => readonly string[]

export class Entries<T> implements Scope {
  readonly store: StoreNamespace
  readonly near: NearNamespace<T> | undefined
  /** The names of the namespace, joined by `/`. */
  readonly path: string
  readonly keyPrefix: string

  constructor(
    readonly client: Client,
    readonly names: readonly string[],
  ) {
    this.store = client.store.namespace(names)
    this.path = names.join('/')
    this.near = client.near?.namespace<T>(this.path)
    this.keyPrefix = `${[client.options.namespace, ...names].join('/')}:`
  }

  /** ms since the epoch. */
  readonly now = (): number => this.client.store.now()

  /** The key with the names of the cache and the namespace. */
  fullKeyOf(key: string): string {
    return this.keyPrefix + key
  }

  /** @throws CacheKeyError if it is no valid key */
  checkKey(key: string): void {
    checkKey(key)
    if (isWellFormed(key)) return
    throw new CacheKeyError('a key must be well-formed Unicode: it has half of a surrogate pair', { key })
  }

  /** Reads a key after this client's earlier changes of the key. */
  read(key: string, options: ReadOptions, call: StoreCall): Promise<Lookup> {
    this.checkKey(key)
    return this.client.keepAlive(this.client.order.read(this, key, options, call))
  }

  /**
   * Returns the live entry that a read has found.
   *
   * @param withValue - true if the caller decrypts the entry next; otherwise its seal is checked here
   * @throws CacheSerializationError
   */
  liveIn(key: string, { entry, staleSince, error }: Lookup, withValue = true): StoredEntry | undefined {
    if (error !== undefined) throw error
    if (entry === undefined || staleSince !== undefined) return undefined
    if (!withValue && !isCounter(entry)) this.client.options.encryption.verify(this.fullKeyOf(key), entry)
    return entry
  }

  /** @throws CacheSerializationError if the entry cannot be decrypted */
  decrypt(key: string, entry: StoredEntry): StoredEntry {
    const { encryption } = this.client.options
    const isPlain = entry.seal === undefined && (!encryption.isOn || isCounter(entry))
    return isPlain ? entry : encryption.decrypt(this.fullKeyOf(key), entry)
  }

  encrypt(key: string, entry: StoredEntry): StoredEntry {
    const { encryption } = this.client.options
    return encryption.isOn ? encryption.encrypt(this.fullKeyOf(key), entry) : entry
  }

  /** Returns the value, or a promise if the entry is compressed. @throws CacheSerializationError if it cannot be decoded */
  decode(key: string, entry: StoredEntry): MaybePromise<T> {
    return this.client.options.codec.decode(key, this.decrypt(key, entry)) as MaybePromise<T>
  }

  /** @throws CacheKeyError; CacheSerializationError, CacheValueError for what cannot be stored */
  encode(key: string, value: T): EncodedValue {
    this.checkKey(key)
    return this.client.options.codec.encode(key, value)
  }

  /** Passes the entry of a value to `use`: at once, or when the value is compressed. */
  withEntry<R>(
    key: string,
    encoded: EncodedValue,
    options: EntryOptions,
    use: (entry: StoredEntry) => Promise<R>,
  ): Promise<R> {
    const run = (value: EncodedValue): Promise<R> => use(this.encrypt(key, entryOf(value, options, this.now())))
    return this.client.options.codec.compress(encoded)?.then(run) ?? run(encoded)
  }

  // Changes. The near cache drops a key before its change, and afterwards drops what was read in between.

  /** Gives a change its place in the order of calls. `run` has to follow. */
  reserve(keys: readonly string[], footprint: Footprint): ChangeTurn {
    this.#dropNear(keys)
    return this.client.order.reserve(this, keys, footprint)
  }

  /** Adds a change to a turn that has not begun. Returns `false` if the change needs a turn of its own. */
  join(turn: ChangeTurn, footprint: Footprint): boolean {
    this.#dropNear(turn.keys)
    return this.client.order.join(turn, footprint)
  }

  /** Calls `change` in its turn. If the change fails or never begins, the keys that `toDiscard` names are deleted in the same turn. */
  run<R>(turn: ChangeTurn, call: StoreCall, change: () => Promise<R>, toDiscard?: KeysToDiscard): Promise<R> {
    const giveUp = toDiscard && ((error: unknown) => deleteOldValues(this.store, toDiscard(error), call, error))
    const result = this.client.order.run(turn, call, change, giveUp)
    return this.near === undefined ? result : result.finally(() => this.#dropNear(turn.keys))
  }

  /** Stores a loaded value, unless the key has changed since `found` was read. The store refuses it if its tags were invalidated. */
  fill(
    key: string,
    encoded: EncodedValue,
    options: EntryOptions,
    found: Lookup,
    call: StoreCall,
    toDiscard?: KeysToDiscard,
  ): Promise<FillResult> {
    const fill = (entry: StoredEntry): Promise<FillResult> => {
      // The load may have added tags.
      this.client.checkEntryNames(entry)
      return this.store.fill(key, entry, found, call)
    }
    return this.run(this.reserve([key], {}), call, () => this.withEntry(key, encoded, options, fill), toDiscard)
  }

  /** Deletes a key, unless it has changed since `found` was read. */
  removeIfUnchanged(key: string, found: Lookup, call: StoreCall, toDiscard?: KeysToDiscard): Promise<boolean> {
    return this.run(this.reserve([key], {}), call, () => this.store.replace(key, undefined, found, call), toDiscard)
  }

  /** Deletes a key, and returns whether it had a live value. */
  remove(key: string, call: StoreCall): Promise<boolean> {
    this.checkKey(key)
    const remove = (): Promise<boolean> => this.store.remove(key, call)
    return this.client.track(this.run(this.reserve([key], { usesEntry: true }), call, remove, () => [key]))
  }

  /** Gives the entry that was found the lifetime of `changed`. Needs no turn: the store refuses it after any other change. */
  touch(key: string, changed: StoredEntry, found: Lookup, call: StoreCall): Promise<boolean> {
    const { near } = this
    const { expiresAt, staleFor, sliding } = changed
    const seal = this.client.options.encryption.reseal(this.fullKeyOf(key), found.entry!, changed)
    near?.drop(key)
    const result = this.store.touch(key, { expiresAt, staleFor, sliding, seal }, found, call)
    return near === undefined ? result : result.finally(() => near.drop(key))
  }

  async invalidate(invalidation: Invalidation, call: StoreCall): Promise<void> {
    const { near, order } = this.client
    near?.invalidate(this.path, invalidation)
    // The store has to hear of an invalidation even if the call's time is over, so that it can queue the invalidation.
    const queue = (): Promise<void> => this.store.invalidate(invalidation, cleanUpCall(call))
    try {
      await this.client.track(order.invalidate(this, invalidation, call, queue))
    } finally {
      near?.invalidate(this.path, invalidation)
    }
  }

  #dropNear(keys: readonly string[]): void {
    const { near } = this
    if (near !== undefined) for (const key of keys) near.drop(key)
  }
}

/** A store adds to a counter by itself, so counters are never encrypted. */
function isCounter({ codec, seal, tags, sliding, fingerprint }: StoredEntry): boolean {
  return codec === NUMBER && seal === undefined && tags.length === 0 && !sliding && fingerprint === undefined
}
