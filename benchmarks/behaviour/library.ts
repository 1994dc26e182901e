/**
 * The interface through which probes call a cache library. If a library lacks a method, the probes that need it are
 * skipped. Adapters only forward calls, and use the library's default settings.
 */
import type { FakeTime } from './fake-time.js'

type Awaitable<T> = T | Promise<T>

/** The options that a probe may set. All others are the library's defaults. */
export interface Wishes {
  /** Maximum number of entries. */
  readonly max?: number
  /** The default TTL, in the library's own unit. */
  readonly ttl?: number
  /** Called for entries that are evicted or expire, with the reason if the library has one. */
  readonly onRemoved?: (key: string, reason: string | undefined) => void
}

/** The calls of a cache, synchronous or not. */
export interface Subject {
  get?(key: string): unknown
  /** @param ttl - in the library's own unit */
  set?(key: string, value: unknown, ttl?: number): unknown
  delete?(key: string): unknown
  clear?(): unknown
  has?(key: string): unknown
  size?(): Awaitable<number>
  keys?(): Awaitable<Iterable<string> | AsyncIterable<string>>
  getOrSet?(key: string, load: () => unknown): unknown
  close?(): Awaitable<unknown>
}

export type Memoized = (...args: unknown[]) => unknown

export interface Library {
  /** As the table has it. */
  readonly name: string
  /** The npm packages, the one asked first. */
  readonly packages: readonly string[]
  /** What a number for a TTL means by the documentation. */
  readonly unit?: 's' | 'ms'
  /** Whether a `set` takes a TTL or only the cache as a whole; absent where there is none. */
  readonly ttl?: 'set' | 'cache'
  /** A note for readers of the table. */
  readonly note?: string
  /** Whether it reports evicted and expired entries. */
  readonly removals?: true
  open?(wishes: Wishes, time: FakeTime | undefined): Awaitable<Subject>
  /** One function, cached by its arguments. */
  memoize?(fn: Memoized): Awaitable<Memoized>
  /** Two functions cached in one cache, where a cache can take several. */
  memoizeBoth?(one: Memoized, other: Memoized): Awaitable<readonly [Memoized, Memoized]>
  /** A cache on the Redis server at `url`, through the library's usual driver. */
  onRedis?(url: URL): Subject
  /** A cache with a listener to an event of each `set`. */
  listening?(listener: () => void): Awaitable<Subject>
}
