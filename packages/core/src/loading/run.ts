/**
 * A run is one invocation of a loader. It provides the loader's context argument, and decides how the result is stored.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { currentHeartbeat } from '#runtime'
import type { MaybePromise } from '../async/maybe-promise.js'
import { type LoadScope, type NamespaceName, type Parts, type Scope, type ScopedRun, scopes } from '../async/scope.js'
import type { Duration, LoadContext, SetOptions } from '../cache.js'
import { isPromise, quoted, tagsOf } from '../input/checks.js'
import { parseDurationOrZero } from '../input/duration.js'
import type { Fence } from '../isolation/fences.js'
import { type GivenSetOptions, mergeSetOptions, ttlOf } from '../options/options.js'
import { parseValue } from '../options/schema.js'
import type { CheckedLoading } from './options.js'
import { NoValueError } from './rules.js'
import type { LoadTarget, Storing } from './target.js'

/**
 * The key and options that a caller wants loaded.
 *
 * This is a class because V8 may decide to allocate every object of an object literal in the old generation. Each
 * finished request would then keep its options and `found` alive until the next full garbage collection.
 */
export class LoadRequest<T, Found> {
  constructor(
    readonly key: string,
    readonly options: CheckedLoading,
    readonly found: Found,
    /** The stale value that the load will replace, if it can still be served. */
    readonly stale: T | undefined,
  ) {}
}

export class Run<T, Found> implements Storing, ScopedRun {
  readonly key: string
  /** The TTL requested by the call's options or by the loader, in milliseconds. */
  ttlMs: number | undefined
  /** The final TTL for the stored value, in milliseconds, as computed by `accept`. */
  ttl = 0
  slidingMs: number | undefined
  tags: readonly string[] | undefined
  weight: number | undefined
  fingerprint: string | undefined
  readonly staleFor: number
  readonly refreshAhead: number
  isStored = true
  wasInvalidated: boolean | undefined
  /** Whether the load's result shows that the old value is outdated, even if no new value is stored. */
  outdatesOld = false
  /**
   * Whether this is a background refresh, or a load that continues after `softTimeout` gave its caller a stale value.
   */
  isBackground = false
  isSync = false
  readonly scope: LoadScope = { run: undefined }
  /** The load whose function made this call and waits for its value. */
  outer: LoadScope | undefined
  /** All keys in this load's `loadMany` batch. */
  together: ReadonlyMap<string, unknown> | undefined
  /** What the cache calls inside the load function have reported: their tags, and whether any value was stale. */
  parts: Parts = {}
  /** In Cloudflare Workers, shows whether the HTTP request that's running this load is still alive. */
  readonly heartbeat = currentHeartbeat()
  readonly #startedAt: number
  #controller: AbortController | undefined

  constructor(
    readonly target: Pick<LoadTarget<T>, 'clock' | 'defaultTtl' | 'shared' | 'path' | 'reportError'>,
    readonly request: LoadRequest<T, Found>,
    /**
     * The number of callers that arrived before this run started. Later callers may have to reload if the run was
     * invalidated.
     */
    readonly callersBefore = 0,
  ) {
    const { key, options } = request
    this.key = key
    this.ttlMs = options.ttl
    this.slidingMs = options.sliding
    this.tags = options.tags
    this.fingerprint = options.fingerprint
    this.staleFor = Math.max(options.staleWhileRevalidate, options.staleIfError)
    this.refreshAhead = options.refreshAhead
    this.#startedAt = target.clock.now()
  }

  get seconds(): number {
    return (this.target.clock.now() - this.#startedAt) / 1000
  }

  get isInCheck(): boolean | undefined {
    return this.request.options.isInCheck
  }

  /** Whether the run has outlasted its own `timeout` or the given one, or, in a Worker, its HTTP request has ended. */
  isOverdueFor({ timeout }: CheckedLoading): boolean {
    if (this.heartbeat?.hasStopped) return true
    const limit = Math.min(timeout, this.request.options.timeout)
    return this.target.clock.now() - this.#startedAt >= limit
  }

  get controller(): AbortController {
    this.#controller ??= new AbortController()
    return this.#controller
  }

  abort(reason?: unknown): void {
    try {
      this.controller.abort(reason)
    } catch {
      // Older workerd versions only let the request that created a signal abort it. The load's result is discarded
      // either way.
    }
  }

  /** Calls the loader in a new async context, which stays active until `leaveScope`. */
  call<R>(load: (context: LoadContext<T>) => MaybePromise<R>): MaybePromise<R> {
    const context = new Context<T>(this)
    return scopes.run(this.#openScope(), () => {
      const loading = load(context)
      // This inlines `started()`. V8 needs 40 kB of stack to compile a function on its first call, and a stack overflow
      // here would leave the loader's promise unhandled.
      return isPromise(loading) ? Promise.resolve(loading) : loading
    })
  }

  #openScope(): Scope {
    const { current } = scopes
    if (!this.isBackground) this.outer = current?.load
    // Call `open` before setting `scope.run`, so that a stack overflow in `open` doesn't make `leaveScope` close an
    // unopened scope.
    scopes.open?.(this)
    this.scope.run = this
    return { load: this.scope, transaction: current?.transaction, check: current?.check }
  }

  addTags(tags: Iterable<string> | undefined): void {
    if (tags) this.tags = [...new Set([...(this.tags ?? []), ...tags])]
  }

  /** Records a cache call that the load function has made: its tags, and whether its value was stale. */
  usePart(from: NamespaceName, tags: readonly string[] | undefined, isStale = false): void {
    this.parts.isStale ||= isStale
    scopes.inherit?.(this, from, tags)
  }

  /** @throws CacheValueError if the loaded value fails the call's schema */
  validate(value: unknown): MaybePromise<unknown> {
    const { schema } = this.request.options
    return schema && value !== undefined ? parseValue(schema, this.key, value) : undefined
  }

  /**
   * Ends the load's scope, and decides whether its value is stored and with which TTL.
   *
   * @throws NoValueError if the value is `undefined` and would be stored
   */
  accept(value: unknown): void {
    this.leaveScope()
    this.ttl = ttlOf(this, this.target.defaultTtl)
    if (this.ttl <= 0) this.isStored = false
    if (this.isStored && value === undefined) throw new NoValueError(this.key)
    const { parts } = this
    // A result built from a stale child entry is no fresher than the cached value, so keep that value unless the load
    // was forced.
    this.outdatesOld = !parts.isStale || this.request.options.force
    if (scopes.tagGuard?.admits(this.target, this.tags) === false || parts.isStale) this.isStored = false
    if (this.isStored && scopes.hasTooManyTags?.(this)) this.isStored = false
    const { jitter } = this.request.options
    // Jitter only shortens the TTL, because the value may have a real expiry, as an access token does.
    if (jitter > 0) this.ttl *= 1 - jitter * Math.random()
  }

  /**
   * Whether the load ends without storing a value, so that `mustRemoveOld` must decide what happens to the previous
   * one. This is true if storing was turned off, as with `noStore()`, or if a forced load was invalidated. It's false
   * for an ordinary load that was only invalidated, because that load doesn't touch the key.
   */
  leavesNoValue(fence: Fence): boolean {
    return !this.isStored || (this.request.options.force && (this.wasInvalidated ?? !fence.holds(this.tags)))
  }

  /**
   * Whether the old value must be removed if the load stores no new one. An ordinary load removes it only if its fence
   * is unbroken. A forced load also removes it after an invalidation, but not if the entry may be newer than the one
   * that the load found (`Fence.isOvertaken`).
   */
  mustRemoveOld(fence: Fence): boolean {
    return this.outdatesOld && !(this.request.options.force ? fence.isOvertaken : fence.isBroken)
  }

  /** Ends the load's scope. With `inheritTags`, the load receives the tags of the cache calls inside it here. */
  leaveScope(): void {
    if (!this.scope.run) return
    // `AsyncLocalStorage` keeps the scope alive for as long as any connection that the load has opened. The scope must
    // not keep the run, and so the cache, in memory too.
    this.scope.run = undefined
    scopes.close?.(this)
  }
}

/** The argument of a load function. Its functions are bound, so that the load function can destructure it. */
export class Context<T> implements LoadContext<T> {
  readonly key: string
  readonly stale: T | undefined
  readonly #run: Run<T, unknown>

  constructor(run: Run<T, unknown>) {
    this.key = run.key
    this.stale = run.request.stale
    this.#run = run
  }

  get signal(): AbortSignal {
    return this.#run.controller.signal
  }

  get setTtl(): (ttl: Duration) => void {
    return (ttl) => this.#change({ ttlMs: +ttl < 0 ? 0 : parseDurationOrZero(ttl, 'ttl') })
  }

  get setTags(): (tags: readonly string[]) => void {
    return (tags) => this.#running().addTags(tagsOf(tags))
  }

  get noStore(): () => void {
    return () => this.#change({ isStored: false })
  }

  /** Applies the options that `loadMany` has returned with this key's entry. */
  take(options: SetOptions): void {
    const { ttlMs, slidingMs, fingerprint } = this.#run
    const { tags, ...others } = mergeSetOptions(options, { ttlMs, slidingMs, fingerprint })
    this.#change(others)
    this.#run.addTags(tags)
  }

  #change(storing: GivenSetOptions | { isStored: false }): void {
    Object.assign(this.#running(), storing)
  }

  #running(): Run<T, unknown> {
    if (this.#run.scope.run) return this.#run
    throw new CacheConfigError(`loading ${quoted(this.key)} has ended: set TTL and tags earlier`)
  }
}
