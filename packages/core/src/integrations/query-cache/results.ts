/**
 * Caches query results and shields queries from cache failures.
 *
 * A result is stored as a JSON string of its field descriptions and unparsed rows. That format works with every codec,
 * lets each caller apply its own type parsers, and can't be mutated.
 */
import { Buffer } from 'node:buffer'
import { CacheClosedError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import type { Cache } from '../../api/cache.js'
import type { GetOrSetOptions, LoadContext } from '../../api/options.js'
import type { Duration } from '../../api/values.js'
import { systemClock } from '../../async/clock.js'
import { LONG_AGO } from '../../input/duration.js'
import { digestOf } from './digest.js'
import type { TextResult } from './driver.js'
import type { Problems } from './problems.js'

export interface ResultOptions {
  readonly ttl: Duration | undefined
  /** The largest result to cache, in bytes. */
  readonly maxResultSize: number
  /** How long a query waits for the cache, in milliseconds. */
  readonly timeout: number
}

/**
 * The outcome of a cache lookup. After a miss, the caller must query the database and call `fill`, even without a
 * result, because other callers with the same key are waiting. `fill` returns whether the result is small enough to
 * cache.
 */
export type Lookup =
  | { readonly kind: 'hit'; readonly result: TextResult }
  | { readonly kind: 'miss'; fill(result: TextResult | undefined): boolean }
  | { readonly kind: 'bypass'; readonly reason: string }

/**
 * Overrides any cache defaults that would run the loader in the background, because it needs its caller's connection.
 */
const FOREGROUND = {
  staleWhileRevalidate: 0,
  staleIfError: 0,
  refreshAhead: 0,
  errorTtl: 0,
  singleFlight: 'process',
} as const
/**
 * The storage format version, which is part of each key. Changing it stops releases that share a cache from reading
 * each other's results.
 */
const RESULT_FORM = 1
/** The loader's return value when there's nothing to cache. */
const NO_RESULT = ''
/** Milliseconds between health checks of a slow cache. */
const CHECK_INTERVAL = 1000

export const CACHE_HAS_FAILED = 'the cache has failed'
export const CACHE_IS_LATE = 'the cache is late'
const SHARED_LOAD_FAILED = 'the same query has not filled the cache in time'

export class QueryResultCache {
  /** The number of in-flight database queries for each key. */
  readonly #loading = new Map<string, number>()
  readonly #loadingOptions: GetOrSetOptions
  #isLate = false
  #nextCheckAt = LONG_AGO

  constructor(
    private readonly cache: Cache,
    readonly options: ResultOptions,
    private readonly problems: Problems,
  ) {
    // With a timeout, callers do not pile up behind a load that hangs.
    this.#loadingOptions = { ...FOREGROUND, ttl: options.ttl, timeout: `${Math.ceil(options.timeout)}ms` }
  }

  /**
   * Builds a result's cache key. It includes the tags, so a process never reads an entry that its own follower wouldn't
   * invalidate.
   */
  keyOf(session: string, statement: string, values: readonly unknown[], tags: readonly string[]): string {
    // Encode buffers as hex, which is shorter than their JSON form. The array distinguishes them from strings with the
    // same digits.
    const texts = values.map((value) => (Buffer.isBuffer(value) ? [value.toString('hex')] : value))
    return `sql:${digestOf(JSON.stringify([RESULT_FORM, session, statement, texts, tags]))}`
  }

  /** Whether queries should try the cache. After a lookup times out, they bypass it until it passes a health check. */
  isAvailable(): boolean {
    if (this.#isLate && systemClock.now() >= this.#nextCheckAt) void runDetached(() => this.#check())
    return !this.#isLate
  }

  /** Records a lookup timeout and returns the bypass reason. */
  timedOut(key: string): string {
    if (this.#loading.has(key)) return SHARED_LOAD_FAILED
    this.#isLate = true
    return CACHE_IS_LATE
  }

  /** Looks up a cached result. It never rejects, because cache errors become bypasses. */
  lookUp(key: string, tags: readonly string[]): Promise<Lookup> {
    return new Promise((resolve) => {
      let isDecided = false
      const decide = (lookup: Lookup): void => {
        isDecided = true
        resolve(lookup)
      }
      // `verifyHits` can also call the loader after a hit. By then, the caller has its result and won't run the query,
      // so the loader must not wait for it.
      const load = async (context: LoadContext<string>): Promise<string> => {
        const stored = isDecided ? undefined : await this.#awaitFill(key, decide)
        if (stored === undefined) context.noStore()
        return stored ?? NO_RESULT
      }
      // Leave the caller's async context, so that an enclosing loader doesn't inherit the query's tags and
      // `aroundTransaction` doesn't apply.
      runDetached(() => this.cache.getOrSet(key, load, { ...this.#loadingOptions, tags }))
        .then((stored: string) => isDecided || decide(lookupOf(stored)))
        .catch((error: unknown) => {
          const isTimeout = Object(error).code === 'TIMEOUT'
          if (!isTimeout && !(error instanceof CacheClosedError)) this.problems.report('cache', error)
          if (!isDecided) decide({ kind: 'bypass', reason: isTimeout ? this.timedOut(key) : CACHE_HAS_FAILED })
        })
    })
  }

  /** Reports a miss to the caller, and resolves to the text to cache once the caller has queried the database. */
  #awaitFill(key: string, decide: (lookup: Lookup) => void): Promise<string | undefined> {
    this.#loading.set(key, (this.#loading.get(key) ?? 0) + 1)
    return new Promise((resolve) => {
      const fill = (result: TextResult | undefined): boolean => {
        const others = this.#loading.get(key)! - 1
        if (others === 0) this.#loading.delete(key)
        else this.#loading.set(key, others)
        const stored = result && textOf(result, this.options.maxResultSize)
        resolve(stored)
        return stored !== undefined
      }
      decide({ kind: 'miss', fill })
    })
  }

  async #check(): Promise<void> {
    const began = systemClock.now()
    this.#nextCheckAt = Number.POSITIVE_INFINITY
    const hasAnswered = await this.cache.has('sql:check').then(
      () => true,
      () => false,
    )
    this.#isLate = !hasAnswered || systemClock.now() - began > this.options.timeout
    this.#nextCheckAt = this.#isLate ? systemClock.now() + CHECK_INTERVAL : LONG_AGO
  }
}

function lookupOf(stored: string): Lookup {
  if (stored === NO_RESULT) return { kind: 'bypass', reason: SHARED_LOAD_FAILED }
  const [fields, rows] = JSON.parse(stored)
  return { kind: 'hit', result: { fields, rows } }
}

/**
 * Serializes a result, or returns `undefined` if it's too large. `sendAndRecord` drops huge results before they're
 * serialized here.
 */
function textOf({ fields, rows }: TextResult, maxSize: number): string | undefined {
  const text = JSON.stringify([fields, rows])
  return Buffer.byteLength(text) > maxSize ? undefined : text
}
