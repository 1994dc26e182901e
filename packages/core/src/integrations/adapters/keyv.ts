/**
 * `@mtaio/core/keyv`: a store for Keyv 5 and 6. Through Keyv, it also works with cache-manager and
 * `@nestjs/cache-manager`.
 */

import type { Cache } from '../../api/cache.js'
import { internalsOf } from '../../interop/internals.js'
import { KeyvInstances, sharedStoreError } from './keyv-instances.js'
import { lifetime, namespaceFor } from './namespace.js'

interface KeyvEntry {
  key: string
  value: any
  /** The TTL in milliseconds, as passed by Keyv 5. */
  ttl?: number | undefined
  /** The expiration time in milliseconds since the epoch, as passed by Keyv 6. */
  expires?: number | undefined
}

/**
 * A store for Keyv 5 and 6 that keeps entries in the cache's `keyv` namespace. Create a separate store for each Keyv
 * instance, or calls that could affect another's entries fail with a `CacheConfigError`. Several stores can share one
 * cache, and `disconnect` leaves it open.
 *
 * @example
 * import Keyv from 'keyv'
 * const keyv = new Keyv({ store: new KeyvStore(cache), namespace: 'users' })
 * keyv.on('error', console.error)
 */
export class KeyvStore {
  readonly #options = { dialect: 'redis', url: '' }
  readonly #instances = new KeyvInstances()
  readonly #root: Cache
  readonly #listeners: ((error: unknown) => void)[] = []
  /**
   * Counts how many times an iterator has advanced, so that `delete` can tell whether an iterator continued without
   * awaiting it.
   */
  #steps = 0

  /**
   * Creates a store that keeps entries in the `keyv` namespace of `cache`.
   *
   * @throws `CacheConfigError` if you pass any options. Pass `namespace` and `ttl` to Keyv instead.
   */
  constructor(cache: Cache, options?: Record<string, never>) {
    this.#root = namespaceFor(cache, 'keyv', options)
  }

  /**
   * Tells Keyv 6 to pass expiration timestamps instead of TTLs. Only Keyv 6 reads this property, so reading it switches
   * the store to Keyv 6 behavior, which includes leaving all error handling to Keyv.
   */
  get capabilities(): any {
    this.#instances.readCapabilities()
    return { expires: true }
  }

  /** Identifies the store as Redis, because Keyv 5 only supports iteration for dialects that it recognizes. */
  get opts(): any {
    this.#instances.readOptions()
    return this.#options
  }

  /** The namespace of the Keyv instance that owns this store. Keyv sets it for you. */
  get namespace(): string | undefined {
    return this.#instances.readNamespace()
  }

  set namespace(name: string | undefined) {
    this.#instances.assignNamespace(name)
  }

  /** Adds a listener for `'error'` events. Other events are ignored. */
  on(event: string, listener: (...args: any[]) => void): this {
    if (event !== 'error') return this
    this.#instances.addListener()
    this.#listeners.push(listener)
    return this
  }

  /**
   * Returns the value for a key, or `undefined` on a miss. With Keyv 5, a cache failure emits `'error'` and counts as a
   * miss.
   */
  get(key: string): Promise<any> {
    return this.#read(key, (entries) => entries.get(key))
  }

  /** Returns the values in the same order as `keys`, with `undefined` for each miss. */
  async getMany(keys: string[]): Promise<any[]> {
    const found = await this.#read(keys[0], (entries) => entries.getMany(keys))
    return keys.map((key) => found?.get(key))
  }

  /** Returns whether a key has an unexpired entry. */
  async has(key: string): Promise<boolean> {
    return !!(await this.#read(key, (entries) => entries.has(key)))
  }

  /** Returns whether each key has an unexpired entry, in the same order as `keys`. */
  hasMany(keys: string[]): Promise<boolean[]> {
    return Promise.all(keys.map((key) => this.has(key)))
  }

  /**
   * Stores a value and returns `true`.
   *
   * @param expiry - A TTL in milliseconds (Keyv 5) or a time in milliseconds since the epoch (Keyv 6). If it's omitted,
   *   the entry doesn't expire, regardless of the cache's `defaultTtl`.
   */
  async set(key: string, value: any, expiry?: number): Promise<boolean> {
    await this.#entriesOf(key).set(key, value, this.#lifetime(expiry))
    return true
  }

  /** Stores several entries and returns `true` for each of them. */
  async setMany(entries: KeyvEntry[]): Promise<any> {
    const each = entries.map(({ key, value, ttl, expires }) => [key, value, this.#lifetime(expires ?? ttl)] as const)
    await this.#entriesOf(entries[0]?.key).setMany(each)
    return entries.map(() => true)
  }

  /**
   * Deletes a key and returns whether it existed.
   *
   * With Keyv 5, if an iterator advances while the deletion is in flight, a failure emits `'error'` instead of
   * rejecting. The Keyv 5.0 iterator deletes expired entries without awaiting the result, so a rejection would crash
   * the process.
   */
  async delete(key: string): Promise<boolean> {
    const steps = this.#steps
    try {
      return await this.#entriesOf(key).delete(key)
    } catch (error) {
      if (this.#instances.isKeyv6 || this.#steps === steps) throw error
      // Keyv's own listener may throw if the application hasn't registered an error listener.
      await Promise.allSettled(this.#listeners.map(async (listener) => listener(error)))
      return false
    }
  }

  /** Deletes several keys. Returns whether each key existed (Keyv 6) or whether all of them did (Keyv 5). */
  async deleteMany(keys: string[]): Promise<any> {
    const deleted = await this.#entriesOf(keys[0]).deleteMany(keys, { each: true })
    return this.#instances.isKeyv6 ? keys.map((key) => deleted.get(key)) : keys.every((key) => deleted.get(key))
  }

  /** Deletes all entries in this store's Keyv namespace. Without a namespace, it has to scan for them. */
  async clear(): Promise<void> {
    const entries = this.#entriesOf(undefined)
    // The other instances' namespaces are nested in the root, so `clear` would empty them too.
    return entries === this.#root ? internalsOf(entries).deleteOwnKeys() : entries.clear()
  }

  /**
   * Iterates over the `[key, value]` pairs in this store's namespace. It's a getter because Keyv 5 reads it while
   * attaching, which shows whose iterator it is.
   */
  get iterator(): () => AsyncGenerator<[key: string, value: any], void> {
    const instance = this.#instances.newest
    return () => this.#iterate(instance)
  }

  /** Does nothing. The code that created the cache is responsible for closing it. */
  async disconnect(): Promise<void> {}

  /** Returns the entries of the Keyv instance that made a call with this key. */
  #entriesOf(key: string | undefined): Cache {
    return this.#entriesIn(this.#instances.namespaceOf(key))
  }

  #entriesIn(namespace: string | undefined): Cache {
    return namespace ? this.#root.namespace(encodeURIComponent(namespace)) : this.#root
  }

  async *#iterate(instance: object | undefined): AsyncGenerator<[key: string, value: any], void> {
    const { namespace } = this
    const { areMixed, isKeyv6, newest } = this.#instances
    // Keyv 5 filters the entries by the store's namespace, so only the newest instance can iterate over its own.
    if (areMixed && (isKeyv6 || instance !== newest)) throw sharedStoreError()
    for await (const entry of this.#entriesIn(namespace).entries()) {
      yield entry
      this.#steps++
    }
  }

  #lifetime(expiry: number | undefined) {
    return lifetime(expiry !== undefined && this.#instances.isKeyv6 ? expiry - Date.now() : expiry)
  }

  /**
   * Runs a read. Keyv 5 lets some store errors reach its caller, so for that version a failure becomes a miss and an
   * `'error'` event.
   */
  async #read<R>(key: string | undefined, read: (entries: Cache) => Promise<R>): Promise<R | undefined> {
    try {
      return await read(this.#entriesOf(key))
    } catch (error) {
      if (this.#instances.isKeyv6) throw error
      for (const listener of this.#listeners) listener(error)
      return undefined
    }
  }
}
