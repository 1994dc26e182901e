/**
 * The interface through which probes call a cache library. If a library lacks a method, the probes that need it are
 * skipped. Adapters only forward calls, and use the library's default settings unless a method says otherwise.
 */
import type { FakeTime } from './fake-time.js'

type Awaitable<T> = T | Promise<T>

/** The options that a probe may set. All others are the library's defaults. */
export interface OpenOptions {
  /** Maximum number of entries. */
  readonly max?: number
  /** The default TTL, in the library's own unit. */
  readonly ttl?: number
  /** Called for entries that are evicted or expire, with the reason if the library has one. */
  readonly onRemoved?: (key: string, reason: string | undefined) => void
}

/** The methods of the cache under test. Each can be synchronous or asynchronous. */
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

/** One entry with one tag. */
export interface TaggedEntry {
  /** Returns the cached value, or loads and caches it. */
  read(): Promise<unknown>
  /** Invalidates the entry by its tag. */
  invalidate(): Promise<unknown>
}

export type Memoized = (...args: unknown[]) => unknown

export interface Library {
  /** The column heading in the results table. */
  readonly name: string
  /** The library's npm packages. The table shows the version of the first one. */
  readonly packages: readonly string[]
  /** The documented unit of a numeric TTL. */
  readonly unit?: 's' | 'ms'
  /**
   * Whether the TTL can be passed to `set`, or only configured for the whole cache. Omitted if TTLs are unsupported.
   */
  readonly ttl?: 'set' | 'cache'
  /** A note for readers of the table. */
  readonly note?: string
  /** Whether it reports evicted and expired entries. */
  readonly removals?: true
  open?(options: OpenOptions, time: FakeTime | undefined): Awaitable<Subject>
  /** Memoizes a function by its arguments. */
  memoize?(fn: Memoized): Awaitable<Memoized>
  /** Memoizes two functions in the same cache, if the library allows that. */
  memoizeBoth?(one: Memoized, other: Memoized): Awaitable<readonly [Memoized, Memoized]>
  /** Opens a cache with tags enabled, in which `load` fills an entry that has `tag`. */
  tagged?(tag: string, load: () => Promise<unknown>): Awaitable<TaggedEntry>
  /** A cache on the Redis server at `url`, through the library's usual driver. */
  onRedis?(url: URL): Subject
  /** Like `onRedis`, but commands fail during an outage instead of waiting in the client's offline queue. */
  withoutOfflineQueue?(url: URL): Subject
  /** Opens a cache that gives up on a load after `ms` milliseconds, using the library's best settings for that. */
  withTimeout?(ms: number, time: FakeTime): Awaitable<Subject>
  /** Opens a cache that calls `listener` on every `set`. */
  listening?(listener: () => void): Awaitable<Subject>
}
