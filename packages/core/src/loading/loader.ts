/** One caller of `getOrSet` that found no value: which load it waits for, for how long, and what it gets instead. */
import { CacheLoadError } from '@mtaio/exceptions'
import { currentHeartbeat } from '#runtime'
import type { Load } from '../cache.js'
import { isPromise, quoted } from '../checks.js'
import { setWaitingTimer, withTimeout } from '../clock.js'
import { FOREVER } from '../duration.js'
import { closedError, type Handle } from '../handle.js'
import { andThen, type MaybePromise } from '../maybe-promise.js'
import { parseStored } from '../schema.js'
import { type LoadScope, scopes } from '../scope.js'
import { cycleOf } from './cycles.js'
import type { CheckedLoading } from './options.js'
import type { Answer, LoadOutcome } from './outcome.js'
import { isAbsence, matchesFingerprint } from './rules.js'
import type { LoadRequest } from './run.js'
import { type Caller, type Flight, SingleFlight } from './single-flight.js'
import type { LoadTarget, Stale } from './target.js'

/** A load that seems to wait for itself, but does not, is over within this time, ms. */
const CYCLE_TIMEOUT = 1000
/** A signal that ends a wait of this length counts as a timeout whatever its reason, ms. A shorter wait was cancelled. */
const LONG_WAIT = 1000

/** One call that waits for a load. */
interface Wait<T, Found> {
  readonly load: Load<T>
  request: LoadRequest<T, Found>
  flight: Flight<T, Found>
  caller: Caller<T, Found> | undefined
  /** The load that the call was made in. */
  readonly outer: LoadScope | undefined
  hasLeft?: true
  resolve(value: T): void
  reject(error: unknown): void
}

export class Loader<T, Found = undefined> {
  readonly #target: LoadTarget<T, Found>
  readonly #flights: SingleFlight<T, Found>
  #aborted: { readonly reason: unknown } | undefined

  constructor(target: LoadTarget<T, Found>) {
    this.#target = target
    this.#flights = new SingleFlight(target)
  }

  /**
   * Returns the value that `load` returns, or one that the options allow instead. Rejects with what `load` threw, the
   * signal's reason, or `CacheLoadError`. A load that is due begins in this turn. The value has passed the schema of the
   * call that loaded it, but is not transformed: see `parseValue`.
   *
   * @param handle - of the caller's namespace: closing it ends this wait
   */
  async load(key: string, ownLoad: Load<T>, given: CheckedLoading, found: Found, handle?: Handle): Promise<T> {
    const target = this.#target
    const outer = scopes.current?.load
    const options = outer?.run ? forPart(given) : given
    // React Native has no `throwIfAborted`.
    if (options.signal?.aborted) throw options.signal.reason
    const usable = this.#ifUsable(key, options, target.stale(key, found))
    const stale = isPromise(usable) ? await usable : usable
    this.#checkOpen(handle)
    const request = { key, options, found, stale: stale?.value }
    const load = scopes.tagGuard?.limit(target, request, ownLoad) ?? ownLoad
    if (options.force || target.isDisabled) {
      if (target.isDisabled) target.fences.breakKey(key)
      else if (!options.isPrivate) target.fences.beginForcedLoad(key)
    } else if (stale && stale.age < options.staleWhileRevalidate) {
      this.refresh(key, load, options, found, stale.value)
      return this.#serve(key, stale, outer)
    }
    try {
      return await this.#wait(load, request, handle, outer)
    } catch (error) {
      if (handle?.isClosed) throw error
      if (!isAbsence(error, key)) return this.#staleOr(error, request, outer)
      if (options.allowUndefined) return undefined as T
      throw error
    } finally {
      outer?.run?.usePart(target, options.tags)
    }
  }

  /** Loads a value in the background, unless that is happening or has just failed. */
  refresh(key: string, load: Load<T>, options: CheckedLoading, found: Found, value: T | undefined): void {
    this.#flights.refresh(load, { key, options, found, stale: value })
  }

  /** Aborts all loads, as the cache closes; callers get `reason`. */
  abortAll(reason: unknown): void {
    this.#aborted = { reason }
    this.#flights.abortAll(reason)
  }

  /** Waits for a load as long as the options say. */
  #wait(
    load: Load<T>,
    request: LoadRequest<T, Found>,
    handle: Handle | undefined,
    outer: LoadScope | undefined,
  ): Promise<T> {
    const { signal, timeout, softTimeout } = request.options
    const cycle = cycleOf(this.#target, request.key, false)
    let wait!: Wait<T, Found>
    const answer = new Promise<T>((resolve, reject) => {
      wait = { load, request, flight: this.#flights.flightOf(request), caller: undefined, outer, resolve, reject }
    })
    if (currentHeartbeat() || handle || cycle || signal || timeout < FOREVER || softTimeout < FOREVER) {
      return this.#waitOrLeave(wait, answer, handle, cycle)
    }
    this.#join(wait, false)
    return answer
  }

  /** The wait of a caller that may leave before the load is over. */
  async #waitOrLeave(
    wait: Wait<T, Found>,
    answer: Promise<T>,
    handle: Handle | undefined,
    cycle: CacheLoadError | undefined,
  ): Promise<T> {
    const { key, options } = wait.request
    const { signal, softTimeout } = options
    const { clock } = this.#target
    const timeout = cycle ? Math.min(options.timeout, CYCLE_TIMEOUT) : options.timeout
    const began = signal ? clock.now() : 0
    const forget = handle?.keep(() => handle.isClosed && wait.reject(closedError()))
    const stopWatching = currentHeartbeat()?.listen(() => this.#takeOverIfLost(wait))
    this.#join(wait, false, cycle)
    const timedOut = (): CacheLoadError => {
      wait.flight.isOverdue = true
      return cycle ?? new CacheLoadError(`loading ${quoted(key)} took over ${timeout} ms`, { key, code: 'TIMEOUT' })
    }
    const cancel = softTimeout < FOREVER ? setWaitingTimer(clock, () => this.#takeStale(wait), softTimeout) : undefined
    try {
      return await (signal || timeout < FOREVER ? withTimeout(clock, answer, timeout, timedOut, signal) : answer)
    } finally {
      cancel?.()
      forget?.()
      stopWatching?.()
      const { flight } = wait
      const wasWaiting = flight.callers.delete(wait.caller!)
      wait.hasLeft = true
      if (wasWaiting && signal?.aborted) {
        if (signal.reason?.name === 'TimeoutError' || clock.now() - began >= LONG_WAIT) flight.isAbandoned = true
        this.#abortIfUnwanted(flight, signal.reason)
      } else if (wasWaiting && handle?.isClosed) this.#abortIfUnwanted(flight, closedError())
    }
  }

  /** Makes a call one of the callers of its flight, and starts a load if none can be shared. */
  #join(wait: Wait<T, Found>, isRepeated: boolean, cycle?: CacheLoadError): void {
    const { flight, request } = wait
    // Most have no error, and need not know the time.
    if (flight.errorUntil > -FOREVER && flight.errorUntil > this.#target.clock.now()) {
      const outcome = (!isRepeated && this.#target.forJoiners?.(flight.failure, flight.found)) || flight.failure
      return this.#settleWhen(wait, Promise.resolve(outcome))
    }
    const newest = flight.runs.at(-1)
    // No caller times a load in the background. It is overdue when it has outlived the stale value, or a `timeout`.
    const isHung = newest?.isBackground && (request.stale === undefined || newest.isOverdueFor(request.options))
    const isOverdue = flight.isOverdue || flight.isAbandoned || isHung || newest?.heartbeat?.hasStopped
    if (cycle && (!newest || flight.isOverdue)) {
      // Here it would run forever.
      if (!newest) this.#flights.end(flight)
      return wait.reject(cycle)
    }
    const outcome = new Promise<LoadOutcome<T, Found>>((settle) => {
      wait.caller = this.#flights.join(flight, settle, isRepeated)
    })
    this.#settleWhen(wait, outcome)
    if (!newest || isOverdue) void this.#flights.start(flight, wait.load, request, false)
  }

  /** Starts the caller's own load if the one that it waits for has ended with its request. */
  #takeOverIfLost({ flight, caller, load, request }: Wait<T, Found>): void {
    const isLost = flight.callers.has(caller!) && flight.runs.at(-1)?.heartbeat?.hasStopped
    if (isLost) void this.#flights.start(flight, load, request, false)
  }

  /** Through a promise, so that a second load runs in the `AsyncLocalStorage` of its own caller. */
  #settleWhen(wait: Wait<T, Found>, outcome: Promise<LoadOutcome<T, Found>>): void {
    outcome.then((known) => this.#settle(wait, known)).catch(wait.reject)
  }

  #settle(wait: Wait<T, Found>, outcome: LoadOutcome<T, Found>): MaybePromise<void> {
    if (typeof outcome === 'function') return andThen(outcome(wait.request.found), (known) => this.#settle(wait, known))
    if (!('found' in outcome)) return this.#answer(wait, outcome)
    const target = this.#target
    const { key, options } = wait.request
    outcome.found ??= target.findAgain?.(key, wait.request.found)
    return andThen(outcome.found ?? wait.request.found, (found) => {
      return andThen(this.#ifUsable(key, options, target.stale(key, found)), (stale) => {
        this.#checkOpen()
        if (wait.hasLeft) return
        wait.request = { key, options, found, stale: stale?.value }
        wait.flight = this.#flights.flightOf(wait.request)
        this.#join(wait, true)
      })
    })
  }

  #answer(wait: Wait<T, Found>, answer: Answer<T>): void {
    if (!wait.hasLeft) wait.outer?.run?.usePart(this.#target, answer.tags, answer.isStale)
    if ('value' in answer) wait.resolve(answer.value)
    else wait.reject(answer.error)
  }

  #checkOpen(handle?: Handle): void {
    if (this.#aborted) throw this.#aborted.reason
    if (handle?.isClosed) throw closedError()
  }

  /** A load is aborted when all callers have left, unless a `timeout` has ended: that load may still fill the cache. */
  #abortIfUnwanted(flight: Flight<T, Found>, reason: unknown): void {
    const isWanted = flight.callers.size > 0 || flight.isOverdue || flight.runs.at(-1)?.isBackground
    if (!isWanted) this.#flights.end(flight, reason)
  }

  /** Ends a wait with the stale value, and lets the load go on. Where there is none, the caller goes on waiting. */
  #takeStale(wait: Wait<T, Found>): void {
    const take = (value: T): void => {
      for (const run of wait.flight.runs) run.isBackground = true
      wait.resolve(value)
      if (wait.flight.callers.has(wait.caller!)) this.#flights.passToWaitUntil(wait.flight, wait.request.options)
    }
    this.#staleOr(undefined, wait.request, wait.outer)
      .then(take)
      .catch(() => undefined)
  }

  /** Returns the stale value where the options allow it, else throws `error`. */
  async #staleOr(
    error: unknown,
    { key, options, found }: LoadRequest<T, Found>,
    outer: LoadScope | undefined,
  ): Promise<T> {
    const { staleIfError, signal, force } = options
    const target = this.#target
    if (staleIfError === 0 || signal?.aborted) throw error
    const kept = await (target.staleNow?.(key, found) ?? target.stale(key, found, force))
    const stale = await this.#ifUsable(key, options, kept)
    if (!stale || stale.age >= staleIfError) throw error
    return this.#serve(key, stale, outer)
  }

  /** Returns a stale value, and keeps the load around the call from being stored. */
  #serve(key: string, { value }: Stale<T>, outer: LoadScope | undefined): T {
    this.#target.servedStale(key)
    if (outer) outer.run?.usePart(this.#target, undefined, true)
    else scopes.servedStale?.()
    return value
  }

  /** Returns a stale value unless it has another fingerprint, or the schema refuses it. */
  #ifUsable(key: string, options: CheckedLoading, stale: Stale<T> | undefined): MaybePromise<Stale<T> | undefined> {
    const { schema } = options
    if (!stale || !matchesFingerprint(options, stale.fingerprint)) return undefined
    if (!schema) return stale
    const target = this.#target
    const presented = target.present ? target.present(key, stale.value, schema) : parseStored(schema, stale.value)
    return andThen(presented, (value) => (value === undefined ? undefined : stale))
  }
}

/** Returns the options of a call inside a load. It waits for a new value, and takes a stale one only if that fails. */
function forPart(options: CheckedLoading): CheckedLoading {
  const { staleWhileRevalidate, staleIfError } = options
  if (staleWhileRevalidate === 0) return options
  return { ...options, staleWhileRevalidate: 0, staleIfError: Math.max(staleIfError, staleWhileRevalidate) }
}
