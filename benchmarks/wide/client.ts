/** The methods that both sides of a comparison provide, so that each operation is written once. */
import type { Store as LimitStore } from 'express-rate-limit'
import type { Store as SessionStore } from 'express-session'

export const TTL_SECONDS = 3600

/** The methods that are measured on every backend. mtaio's caches already have them. */
export interface BasicClient {
  get(key: string): Promise<unknown>
  set(key: string, value: unknown): Promise<unknown>
  getOrSet(key: string, load: () => Promise<unknown>): Promise<unknown>
  delete(key: string): Promise<boolean>
  getMany(keys: string[]): Promise<{ values(): Iterable<unknown> }>
  setMany(entries: Map<string, unknown>): Promise<unknown>
}

/** The features that are only measured on Redis. */
export interface Features {
  has(key: string): Promise<boolean>
  touch(key: string): Promise<boolean>
  add(key: string, value: unknown): Promise<boolean>
  take(key: string): Promise<unknown>
  increment(key: string): Promise<number>
  deleteMany(keys: string[]): Promise<unknown>
  withLock<R>(key: string, work: () => Promise<R>): Promise<R>
  memoize<A>(load: (argument: A) => Promise<unknown>): Memoized<A>
  sessionStore(): SessionStore
  limitStore(): LimitStore
}

export interface Memoized<A> {
  find(argument: A): Promise<unknown>
  invalidate(argument: A): Promise<unknown>
  /** A write that invalidates the argument's result, like a function with `cacheEvict`. */
  evict(argument: A): Promise<unknown>
  /** A write whose result replaces the argument's, like a function with `cachePut`. */
  put(argument: A, value: unknown): Promise<unknown>
}

export interface Client extends AsyncDisposable {
  readonly cache: BasicClient
  readonly features?: Features
}
