/** A minimal single-server wrapper around `DistributedCache`. */
import type { Duration } from '@mtaio/core'
import { refuseExtraArguments } from '@mtaio/core/engine'
import { CacheConnectionError } from '@mtaio/exceptions'
import type { NodeInput } from '../transport/addresses/node-address.js'
import { DistributedCache } from './distributed-cache.js'
import type { DistributedCacheOptions } from './options.js'

/** Options for `CacheClient`: the `DistributedCache` options that apply to a single server. */
export type CacheClientOptions<T = any> = Omit<
  DistributedCacheOptions<T>,
  'nodes' | 'replicationFactor' | 'readQuorum' | 'writeQuorum' | 'quorum'
>

/**
 * A minimal client for a single server. It shares its entries with any `DistributedCache` that uses the same server and
 * `namespace` option. Until you call `connect`, operations reject with a `CacheConnectionError` (code `NOT_CONNECTED`).
 *
 * @example
 * const client = new CacheClient<string>()
 * await client.connect('127.0.0.1:5000')
 * await client.set('key', 'value', '1m')
 * await client.disconnect()
 */
export class CacheClient<T = any> {
  static {
    refuseExtraArguments(CacheClient.prototype, 'async')
  }

  readonly #options: CacheClientOptions<T>
  #cache: DistributedCache<T> | undefined

  /** Creates a disconnected client. The options are validated when you call `connect`. */
  constructor(options: CacheClientOptions<T> = {}) {
    this.#options = options
  }

  /**
   * Closes the current connection, if any, and connects to the given server.
   *
   * @throws `CacheConnectionError` if the server doesn't respond in time.
   */
  async connect(address: NodeInput): Promise<void> {
    await this.disconnect()
    const cache = new DistributedCache<T>({ ...this.#options, nodes: [address] })
    try {
      await cache.start()
    } catch (error) {
      await cache.close()
      throw error
    }
    await this.#use(cache)
  }

  /** Waits for in-flight writes and closes the connection. You can call `connect` again afterward. */
  disconnect(): Promise<void> {
    return this.#use(undefined)
  }

  async #use(cache: DistributedCache<T> | undefined): Promise<void> {
    const previous = this.#cache
    this.#cache = cache
    await previous?.close()
  }

  /** Returns the cached value for a key, or `undefined` on a cache miss. */
  get(key: string): Promise<T | undefined>
  /** Returns the cached value for a key, or `fallback` on a cache miss. */
  get<D>(key: string, fallback: D): Promise<T | D>
  async get(key: string, fallback?: unknown): Promise<unknown> {
    return this.#connected.get(key, fallback)
  }

  /**
   * Stores a value, overwriting any existing entry for the key.
   *
   * @param ttl - The time to live, in **seconds** or as a string such as `'5m'`. Defaults to `defaultTtl`.
   */
  async set(key: string, value: T, ttl?: Duration): Promise<void> {
    await this.#connected.set(key, value, ttl)
  }

  /** Deletes a key, and returns whether it existed. */
  async delete(key: string): Promise<boolean> {
    return this.#connected.delete(key)
  }

  /**
   * Resets an entry's TTL without changing its value. Returns `false` if the key is missing.
   *
   * @param ttl - The new time to live, in **seconds** or as a string such as `'5m'`. Defaults to `defaultTtl`.
   */
  async touch(key: string, ttl?: Duration): Promise<boolean> {
    return this.#connected.touch(key, ttl)
  }

  /** Deletes all entries in the client's namespace. */
  async clear(): Promise<void> {
    await this.#connected.clear()
  }

  /** Disconnects at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.disconnect()
  }

  get #connected(): DistributedCache<T> {
    if (this.#cache !== undefined) return this.#cache
    const text = 'this client is not connected: await client.connect(address) first'
    throw new CacheConnectionError(text, { code: 'NOT_CONNECTED' })
  }
}
