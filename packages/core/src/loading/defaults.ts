/** Applies the constructor's `load`, `loadMany` and `loading` to calls that pass no load function or omit options. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { GetOrSetOptions, Load, LoadMany } from '../cache.js'
import { checkFunction, checkLimit, checkLoader } from '../input/checks.js'
import type { TTLCacheOptions } from '../options/options.js'
import { batched } from './batches.js'
import { type CheckedLoading, checkLoading, isForMissOnly } from './options.js'

/**
 * The default load functions and options of a namespace.
 *
 * The methods take the arguments of `getOrSet` or `getOrSetMany` that follow the key. `load` is a load function, or the
 * options if the call passes no function. `more` is the options that follow a function.
 */
export class DefaultLoading<T> {
  readonly #one: Load<T> | undefined
  readonly #many: Load<T> | undefined

  constructor(
    {
      load,
      loadMany,
      maxBatchSize,
      loading = {},
    }: Pick<TTLCacheOptions<T>, 'load' | 'loadMany' | 'maxBatchSize' | 'loading'>,
    readonly defaults: CheckedLoading = checkLoading(loading),
  ) {
    if (maxBatchSize !== undefined && !loadMany) throw new CacheConfigError('maxBatchSize needs loadMany')
    const many = checkFunction(loadMany, 'loadMany') && batched(loadMany!, checkLimit(maxBatchSize, 'maxBatchSize'))
    this.#one = checkFunction(load, 'load') ?? many
    this.#many = many ?? load
  }

  /** Returns the function that loads the key of `getOrSet`. @throws CacheConfigError if there is none */
  one(load: unknown): Load<T> {
    return checkLoader(load, this.#one)
  }

  /** Returns the function that loads each key of `getOrSetMany`. @throws CacheConfigError if there is none */
  many(load: unknown): Load<T> {
    return typeof load === 'function' ? batched(load as LoadMany<T>) : checkLoader(load, this.#many)
  }

  /** Returns the checked options of a call, with defaults for those that it omits. */
  options(load: unknown, more: GetOrSetOptions | undefined): CheckedLoading {
    const given = givenOptions(load, more)
    try {
      return given === undefined ? this.defaults : checkLoading(given, this.defaults)
    } catch (error) {
      // The caller may have passed a loaded value instead of a load function. If the cache has no default function
      // either, `one` throws a more helpful error.
      this.one(load)
      throw error
    }
  }

  /**
   * Whether a call can use the fast path for hits, which reads the key without building the full options object.
   *
   * @throws CacheConfigError if an option is invalid
   */
  suitsHit(load: unknown, more: GetOrSetOptions | undefined): boolean {
    const given = givenOptions(load, more)
    // `refreshAhead` rules out the fast path, because the call's `ttl` can affect whether a refresh is due.
    return this.defaults.refreshAhead === 0 && (given === undefined || isForMissOnly(given))
  }
}

function givenOptions(load: unknown, more: GetOrSetOptions | undefined): GetOrSetOptions | undefined {
  return typeof load === 'function' ? more : (more ?? (load as GetOrSetOptions | undefined))
}
