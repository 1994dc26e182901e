/**
 * Keeps results in the cache, and keeps the cache's troubles away from queries.
 *
 * A result is stored as the JSON of its fields and of the text that the server has sent for its rows. So it suits every
 * codec, each caller parses it with its own parsers, and nobody can change it.
 */
import { Buffer } from 'node:buffer'
import { CacheClosedError } from '@mtaio/exceptions'
import { runDetached } from '#runtime'
import { systemClock } from '../async/clock.js'
import type { Cache, Duration, GetOrSetOptions, LoadContext } from '../cache.js'
import { LONG_AGO } from '../input/duration.js'
import { digestOf } from './digest.js'
import type { TextResult } from './driver.js'
import type { Problems } from './problems.js'

export interface ResultOptions {
  readonly ttl: Duration | undefined
  /** Bytes. */
  readonly maxResultSize: number
  /** Ms. */
  readonly timeout: number
}

/**
 * After a miss the caller asks the database, and must then call `fill`, also if it has no result. Other callers with
 * the same key wait for that. `fill` returns whether the result is small enough to be stored.
 */
export type Lookup =
  | { readonly kind: 'hit'; readonly result: TextResult }
  | { readonly kind: 'miss'; fill(result: TextResult | undefined): boolean }
  | { readonly kind: 'bypass'; readonly reason: string }

/**
 * The load needs its caller's connection, so it must never run in the background, whatever the cache's defaults are.
 */
const FOREGROUND = {
  staleWhileRevalidate: 0,
  staleIfError: 0,
  refreshAhead: 0,
  errorTtl: 0,
  singleFlight: 'process',
} as const
/**
 * Stands for the form of stored results in their keys. With another number, releases that share a cache miss each
 * other's results.
 */
const RESULT_FORM = 1
/** What a load returns that has nothing to store. */
const NO_RESULT = ''
/** The pause between two checks of a cache that is late, ms. */
const CHECK_INTERVAL = 1000

export const CACHE_HAS_FAILED = 'the cache has failed'
export const CACHE_IS_LATE = 'the cache is late'
const SHARED_LOAD_FAILED = 'the same query has not filled the cache in time'

export class Results {
  /** How many callers are asking the database for each key. */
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

  /** With the tags in the key, no process reads an entry that its own follower would not invalidate. */
  keyOf(session: string, statement: string, values: readonly unknown[], tags: readonly string[]): string {
    // JSON would make a number of each byte. The array keeps bytes apart from a text with the same digits.
    const texts = values.map((value) => (Buffer.isBuffer(value) ? [value.toString('hex')] : value))
    return `sql:${digestOf(JSON.stringify([RESULT_FORM, session, statement, texts, tags]))}`
  }

  /**
   * Whether a query may wait for the cache. Once one has waited in vain, none does until the cache has answered a check
   * in time.
   */
  isAvailable(): boolean {
    if (this.#isLate && systemClock.now() >= this.#nextCheckAt) void runDetached(() => this.#check())
    return !this.#isLate
  }

  /** Notes that a lookup has not ended in time, and returns the reason. */
  timedOut(key: string): string {
    if (this.#loading.has(key)) return SHARED_LOAD_FAILED
    this.#isLate = true
    return CACHE_IS_LATE
  }

  /** Never rejects. */
  lookUp(key: string, tags: readonly string[]): Promise<Lookup> {
    return new Promise((resolve) => {
      let isDecided = false
      const decide = (lookup: Lookup): void => {
        isDecided = true
        resolve(lookup)
      }
      // `verifyHits` calls the load again after a hit, when no caller is left to ask the database.
      const load = async (context: LoadContext<string>): Promise<string> => {
        const stored = isDecided ? undefined : await this.#awaitFill(key, decide)
        if (stored === undefined) context.noStore()
        return stored ?? NO_RESULT
      }
      // Outside of the caller's scopes, no load around the query inherits its tags, and `aroundTransaction` does not
      // apply.
      runDetached(() => this.cache.getOrSet(key, load, { ...this.#loadingOptions, tags }))
        .then((stored: string) => isDecided || decide(lookupOf(stored)))
        .catch((error: unknown) => {
          const isTimeout = Object(error).code === 'TIMEOUT'
          if (!isTimeout && !(error instanceof CacheClosedError)) this.problems.report('cache', error)
          if (!isDecided) decide({ kind: 'bypass', reason: isTimeout ? this.timedOut(key) : CACHE_HAS_FAILED })
        })
    })
  }

  /** Tells the caller of its miss, and resolves with the text to store once the caller has asked the database. */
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

/** Returns `undefined` for a result that is too large. A huge one never gets here, so it is not copied into JSON. */
function textOf({ fields, rows }: TextResult, maxSize: number): string | undefined {
  const text = JSON.stringify([fields, rows])
  return Buffer.byteLength(text) > maxSize ? undefined : text
}
