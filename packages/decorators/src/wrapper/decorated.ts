/** Represents a decorated function or member. It determines each call's cache, key (`namespace:arguments`), and TTL. */
import type { Cache, Duration } from '@mtaio/core'
import { andThen, internalsOf, isPromise, type MaybePromise, quoted, warn } from '@mtaio/core/engine'
import { CacheConfigError, CacheKeyError, CacheValueError } from '@mtaio/exceptions'
import {
  argumentKey,
  ClassNames,
  type Encoding,
  encodeList,
  HiddenStateError,
  simpleKey,
  TooLargeError,
} from '../keys/argument-key.js'
import { countVisibleArguments, isArrayCallback, withoutSignals } from '../keys/call.js'
import { lacksSource } from '../keys/function-source.js'
import type { Copy } from '../keys/literal-key.js'
import { isPlainObject } from '../keys/plain-objects.js'
import { RecentKeys } from '../keys/recent-keys.js'
import { isObject } from '../keys/snapshot.js'
import { sortOrderOf } from '../keys/sort-order.js'
import { plainEncodingsOf } from '../keys/variants.js'
import { nameOf, warnAbout } from '../messages.js'
import { CodeIdentity } from '../names/code-identity.js'
import { hasMemberBefore } from '../names/members.js'
import { namingOf } from '../names/namespace.js'
import { type Prefix, Prefixes } from '../names/prefixes.js'
import { type Contents, contentsOf, identityOf } from '../names/registry.js'
import type { AnyFunction, CallOptions } from '../types.js'
import type { CollisionWarning } from './namespace-collisions.js'
import { streamIn } from './read-once.js'
import { type SharingWarning, warnIfFieldIsShared } from './shared-instances.js'

/** Where a result is stored. */
export interface Address {
  readonly key: string
  /**
   * A hash that's stored with the result to identify the code that produced it. It's set if a function or class name in
   * the key could refer to different code in another process, and also records the order of a sort argument.
   */
  readonly fingerprint: string | undefined
}

export class Decorated {
  /** Whether this is a memoized function, as opposed to `cachePut` or `cacheEvict`. */
  keepsResults = false
  /** Detects instances that share results by accident. It's cleared after the first warning. */
  sharingWarning: SharingWarning | undefined
  /** Detects other functions that use the same keys. */
  collisionWarning: CollisionWarning | undefined
  /**
   * Set if this may be an instance's field that shares results by accident. It holds the cache's contents at the last
   * check, and the next check is due once they've ended.
   */
  fieldCheck: Contents | undefined
  /** The keys of the latest calls, except for in-memory hits, which must stay fast. */
  readonly recentKeys: RecentKeys = new RecentKeys()
  /** Whether the key may depend on the instance, which can change during a call. */
  readonly keyReadsInstance: boolean
  /** The wrapper that replaces the original function. */
  wrapper: AnyFunction | undefined
  /** The prototype or class that declares the member, once it's known. */
  owner: object | undefined
  readonly #code: CodeIdentity = new CodeIdentity(this)
  readonly prefixes: Prefixes = new Prefixes(this, this.#code)
  readonly #visible: number
  /** Whether the key depends only on the arguments (no `key` or `keyThis`), and the function can read at least one. */
  readonly #isKeyedByArguments: boolean
  readonly #classNames = new ClassNames()

  /**
   * @param source - the cache, or a function of `this` that returns it
   * @param member - the name of a method or getter
   */
  constructor(
    readonly source: unknown,
    readonly options: CallOptions<any, any[], any, any, true>,
    readonly original: AnyFunction,
    readonly member: string | symbol | undefined,
  ) {
    this.#visible = countVisibleArguments(original)
    this.#isKeyedByArguments = this.#visible > 0 && options.key === undefined && !options.keyThis
    const { key, keyThis } = options
    this.keyReadsInstance =
      Boolean(keyThis) || (key !== undefined && (lacksSource(key) || /\bthis\b/.test(String(key))))
  }

  cacheOf(self: unknown): Cache {
    const cache: Cache = typeof this.source === 'function' ? this.source.call(self, self) : this.source
    if (typeof cache?.getOrSet === 'function') return cache
    throw new CacheConfigError(`the cache callback for ${nameOf(this)} did not return a cache`)
  }

  /** Whether a call on `self` would use this cache. A callback may return a new handle to it each time. */
  usesCache(self: unknown, cache: Cache): boolean {
    return identityOf(this.cacheOf(self)) === identityOf(cache)
  }

  keyOf(cache: Cache, self: unknown, args: unknown[], encoding?: Encoding): string {
    const own = this.argumentKeyOf(self, args, encoding)
    return this.prefixOf(cache, self, encoding) + own
  }

  /**
   * Computes a call's cache key and fingerprint.
   *
   * @param copies - Receives copies of the argument objects, if they're plain data and the key is built from them.
   * @param known - The result of `prefixes.known`, if the caller already has it.
   */
  addressOf(cache: Cache, self: unknown, args: unknown[], copies?: Copy[], known?: Prefix): Address {
    const only = args.length === 1 && this.#isKeyedByArguments ? args[0] : undefined
    if (typeof only === 'string' || typeof only === 'number') {
      // Fast path: a single string or number has no signals or class instances to handle, and nothing to copy.
      const { text, fingerprint } = this.#prefixOfCall(cache, self, known)
      return { key: text + argumentKey(args, this.#classNames), fingerprint }
    }
    const classes: object[] = []
    const visible = this.visibleOf(args)
    const identity = this.#identityOf(self, args, visible)
    const own = this.#encode(identity, visible, { classes, copies })
    const instance = this.#instanceKeyOf(self, { classes })
    const { text, named, fingerprint } = this.#prefixOfCall(cache, self, known)
    const ofCode = classes.length === 0 ? fingerprint : this.#code.fingerprintOf(cache, named, classes)
    let sortOrders = ''
    if (this.keepsResults) for (const part of identity) sortOrders += sortOrderOf(part)
    return { key: text + instance + own, fingerprint: sortOrders === '' ? ofCode : (ofCode ?? '') + sortOrders }
  }

  /**
   * Returns the part of the key after the prefix for the simplest calls: those keyed by a single number, or by a string
   * that needs no encoding. Otherwise, returns `undefined`.
   */
  simpleKeyOf(args: unknown[]): string | undefined {
    return args.length === 1 && this.#isKeyedByArguments ? simpleKey(args[0]) : undefined
  }

  #prefixOfCall(cache: Cache, self: unknown, known: Prefix | undefined): Prefix {
    const prefix = known ?? this.prefixes.of(cache, self)
    this.warnIfShared(cache, self, prefix)
    if (this.fieldCheck?.hasEnded && isObject(self)) {
      this.fieldCheck = contentsOf(cache)
      warnIfFieldIsShared(this, cache, self, prefix)
    }
    return prefix
  }

  /** Warns once if a second instance uses the same keys. */
  warnIfShared(cache: Cache, self: unknown, prefix: Prefix): void {
    if (this.sharingWarning?.check(cache, self, prefix)) this.sharingWarning = undefined
  }

  /** Returns the call's cache key, or `undefined` if computing it throws. */
  keyIfAny(cache: Cache, self: unknown, args: unknown[]): string | undefined {
    try {
      return this.keyOf(cache, self, args)
    } catch {
      return undefined
    }
  }

  /**
   * Returns the call's key, followed by the keys for other kinds of plain object.
   *
   * @param plain - The kinds of plain object to cover.
   */
  keysToRemove(
    cache: Cache,
    self: unknown,
    args: unknown[],
    plain: readonly Encoding[] = plainEncodingsOf(args),
  ): string[] {
    if (!this.#mayIgnoreSomeOf(args)) return this.#keysOf(cache, self, args, plain)
    // It's unknown which of the extra arguments the reader got. Frameworks append one, such as a context or an event.
    const counts = new Set([args.length, args.length - 1, this.original.length])
    return [...counts].flatMap((count) => {
      const some = args.slice(0, count)
      const isUnusable = this.#mayIgnoreSomeOf(some) && this.keyIfAny(cache, self, some) === undefined
      return isUnusable ? [] : this.#keysOf(cache, self, some, plain)
    })
  }

  /** Without the function's source, the key includes arguments that it may ignore, such as a button's event. */
  #mayIgnoreSomeOf(args: unknown[]): boolean {
    return this.options.key === undefined && args.length > this.original.length && lacksSource(this.original)
  }

  #keysOf(cache: Cache, self: unknown, args: unknown[], plain: readonly Encoding[]): string[] {
    const key = unlessUncacheable(cache, () => this.keyOf(cache, self, args))
    if (key === undefined) return []
    const mayHaveObjects = /[{#]/.test(key)
    // Only the arguments vary, because the reader and the writer build the instance's part with the same `keyThis`.
    const plainKeyIn = (encoding: Encoding): string =>
      this.prefixOf(cache, self) + this.argumentKeyOf(self, args, encoding)
    const plainKeys = mayHaveObjects ? unlessUncacheable(cache, () => plain.map(plainKeyIn)) : undefined
    return [...new Set([key, ...(plainKeys ?? [])])]
  }

  /** Returns the part of the key that comes from the arguments or the `key` option. */
  argumentKeyOf(self: unknown, args: unknown[], encoding?: Encoding): string {
    const visible = this.visibleOf(args)
    return this.#encode(this.#identityOf(self, args, visible), visible, encoding)
  }

  /** Returns the values that identify a call: its `visible` arguments without signals, or the result of `key`. */
  #identityOf(self: unknown, args: unknown[], visible: unknown[]): readonly unknown[] {
    const { key } = this.options
    if (key === undefined && isArrayCallback(visible) && this.original.length < 3) this.#warnAboutArrayCallback()
    const identity = key === undefined ? withoutSignals(visible) : [key.apply(self, args)]
    const own = identity[0]
    if (key !== undefined && (own === undefined || isPromise(own))) {
      throw new CacheKeyError(`\`key\` of ${nameOf(this)} returned ${quoted(own)}, which is not a valid key`)
    }
    return identity
  }

  #encode(identity: readonly unknown[], visible: unknown[], encoding: Encoding | undefined): string {
    // `copies` is used to restore the arguments if the caller mutates them. Don't collect copies when encoding derived
    // values, such as the result of `key`, because they aren't the argument objects.
    const used = identity === visible ? encoding : { ...encoding, copies: undefined }
    try {
      return argumentKey(identity, this.#classNames, used)
    } catch (error) {
      // An argument that the function ignores mustn't fail the call.
      const mayBeIgnored = this.#mayIgnoreSomeOf(visible)
      throw mayBeIgnored && error instanceof CacheKeyError ? new HiddenStateError(error.message) : error
    }
  }

  /**
   * Warns that a call such as `ids.map(fn)` has made the index and the array part of the cache key. Dropping them isn't
   * safe, because the function may use them.
   */
  #warnAboutArrayCallback(): void {
    const { namespace } = this.options
    const name = this.original.name ? `${this.original.name}()` : 'an anonymous function'
    const label = namespace === undefined ? name : `${name} in the namespace ${quoted(namespace)}`
    warn(
      `${name} as an array callback`,
      `the cache keys of ${label} include the index and array that \`map\` passes, so \`invalidate(id)\` misses them: ` +
        'write ids.map((id) => fn(id)), or pass the `key` option',
      'MTAIO_MISSED_INVALIDATION',
    )
  }

  visibleOf(args: unknown[]): unknown[] {
    return args.length > this.#visible ? args.slice(0, this.#visible) : args
  }

  /** Returns the prefix that all keys for this function and instance share. */
  prefixOf(cache: Cache, self: unknown, encoding?: Encoding): string {
    const instance = this.#instanceKeyOf(self, encoding)
    return `${namingOf(this, cache, self).namespace}:${instance}`
  }

  #instanceKeyOf(self: unknown, encoding?: Encoding): string {
    const { keyThis } = this.options
    return keyThis ? encodeList([keyThis.call(self, self)], this.#classNames, encoding) : ''
  }

  /**
   * Whether `keyThis` fails to identify the instance, for example because it returns an unset field. Warns once if so.
   */
  isInstanceUnknown(self: unknown): boolean {
    const { keyThis } = this.options
    if (!keyThis || !isBlank(keyThis.call(self, self))) return false
    const text = `\`keyThis\` of ${nameOf(this)} returned undefined`
    warnAbout(
      this,
      'unknown instance',
      `${text}, so the call does not use the cache: return an ID for the instance, or null to share results`,
      'MTAIO_UNCACHED_CALL',
    )
    return true
  }

  /**
   * Returns a result's TTL, or 0 if it shouldn't be cached.
   *
   * @throws `CacheValueError` if the result can only be read once, such as a stream.
   */
  ttlOf(self: unknown, result: unknown): MaybePromise<Duration | undefined> {
    const { unless } = this.options
    if (result === undefined) return 0
    if (!unless) return this.#ttlOfKept(self, result)
    return andThen<unknown, Duration | undefined>(unless.call(self, result), (isRefused) =>
      isRefused ? 0 : this.#ttlOfKept(self, result),
    )
  }

  /** Returns the TTL of a result that the `unless` option hasn't excluded. */
  #ttlOfKept(self: unknown, result: unknown): Duration | undefined {
    const { ttl } = this.options
    const stream = streamIn(result)
    if (stream === 'standard') {
      throw new CacheValueError('an iterator, a stream or a Response can be read only once: return its contents')
    }
    // Unlike other streams, an SDK's doesn't reject the call, because programs that never repeat a call work.
    if (stream === 'sdk') {
      const text = `${nameOf(this)} returned a stream, which can be read only once, so it is not cached`
      warnAbout(this, 'stream', `${text}: read it in the function, and return its contents`, 'MTAIO_STREAM_RESULT')
      return 0
    }
    if (stream === 'runner') {
      const text = `${nameOf(this)} returned an unfinished stream, whose chunks later callers will miss`
      warnAbout(
        this,
        'stream',
        `${text}: await its final result in the function, and return that`,
        'MTAIO_STREAM_RESULT',
      )
    }
    const chosen = typeof ttl === 'function' ? ttl.call(self, result) : ttl
    return typeof chosen === 'number' && chosen <= 0 ? 0 : chosen
  }

  /**
   * Whether an outer call already caches its result in the same cache: either an override that calls this method
   * through `super`, or a second `withCache` on the same method. The inner result must not be cached, because it would
   * survive invalidation of the outer one.
   *
   * @param cache - If it's unknown, any cache counts.
   */
  isPartOfAnother(self: unknown, cache: Cache | undefined): boolean {
    return hasMemberBefore<Decorated>(
      this,
      self,
      (other) => other.keepsResults && other.member === this.member && (!cache || other.usesCache(self, cache)),
    )
  }
}

/**
 * Runs `derive`, which computes a key. If the arguments are too large, or have hidden state that can't be encoded, reports
 * the reason and returns `undefined` so that the call bypasses the cache.
 */
export function unlessUncacheable<R>(cache: Cache, derive: () => R): R | undefined {
  try {
    return derive()
  } catch (error) {
    const isTooLarge = error instanceof TooLargeError
    if (!isTooLarge && !(error instanceof HiddenStateError)) throw error
    const namespace = isTooLarge ? internalsOf(cache).namespace : undefined
    if (namespace) namespace.reportError(error)
    else
      warn(
        isTooLarge ? 'large arguments' : 'hidden state',
        `a call does not use the cache, because ${error.message}`,
        'MTAIO_UNCACHED_CALL',
      )
    return undefined
  }
}

/** Whether a value is `undefined`, or a non-empty array or object that contains only `undefined`. */
function isBlank(identity: unknown): boolean {
  const parts = Array.isArray(identity) || isPlainObject(identity) ? Object.values(identity) : [identity]
  return parts.length > 0 && parts.every((part) => part === undefined)
}
