/** A client of one server: connect, a few calls, disconnect. */
import type { Duration } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import type { NodeInput } from '../transport/node-address.js'
import { DistributedCache } from './distributed-cache.js'
import type { DistributedCacheOptions } from './options.js'

/** Options of `DistributedCache` that concern a single server. */
export type CacheClientOptions<T = any> = Omit<
  DistributedCacheOptions<T>,
  'nodes' | 'replicationFactor' | 'readQuorum' | 'writeQuorum' | 'quorum'
>

/**
 * Talks to one server, which holds the same entries as for a `DistributedCache` of the same namespace.
 *
 * @example
 * const client = new CacheClient<string>()
 * await client.connect('localhost:5000')
 * await client.set('key', 'value', '1m')
 * await client.disconnect()
 */
export class CacheClient<T = any> {
  readonly #options: CacheClientOptions<T>
  #cache: DistributedCache<T> | undefined

  constructor(options: CacheClientOptions<T> = {}) {
    this.#options = options
  }

  /** Connects to a server, and disconnects from the previous one. @throws CacheConnectionError when it does not answer in time */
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

  disconnect(): Promise<void> {
    return this.#use(undefined)
  }

  async #use(cache: DistributedCache<T> | undefined): Promise<void> {
    const previous = this.#cache
    this.#cache = cache
    await previous?.close()
  }

  /** Returns the value, else `fallback`, else `undefined`. */
  get(key: string): Promise<T | undefined>
  get<D>(key: string, fallback: D): Promise<T | D>
  async get(key: string, fallback?: unknown): Promise<unknown> {
    return this.#connected.get(key, fallback)
  }

  /** Stores a value for `ttl`: seconds, or a string with a unit. */
  async set(key: string, value: T, ttl?: Duration): Promise<void> {
    await this.#connected.set(key, value, ttl)
  }

  /** Removes a key; returns whether it was there. */
  async delete(key: string): Promise<boolean> {
    return this.#connected.delete(key)
  }

  /** Starts a new TTL; returns `false` if the key is absent. */
  async touch(key: string, ttl?: Duration): Promise<boolean> {
    return this.#connected.touch(key, ttl)
  }

  /** Removes all entries of the namespace. */
  async clear(): Promise<void> {
    await this.#connected.clear()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.disconnect()
  }

  get #connected(): DistributedCache<T> {
    if (this.#cache !== undefined) return this.#cache
    const text = 'this client is not connected: await client.connect(address) first'
    throw new CacheConnectionError(text, { code: 'NOT_CONNECTED' })
  }
}
