/** The statistics and events of one namespace. */
import type { CacheEvents } from '@mtaio/core'
import { Emitter, NO_COUNTS, systemClock } from '@mtaio/core/engine'
import type { ClientState } from '../client.js'
import { hideKeys } from './key-redaction.js'
import { warnOfUnhandled } from './unhandled-errors.js'

/** The standard cache events, plus any store-specific ones. */
export type Events<T> = CacheEvents<T> & { [name: string]: unknown[] }

/** Identical errors within this many milliseconds are reported only once. */
const DUPLICATE_WINDOW = 100

export class Reporter<T> {
  counts = { ...NO_COUNTS }
  degradedCalls = 0
  /**
   * Whether to redact keys from errors, because they may be session IDs. Set once the namespace is opened with
   * `originals: true`.
   */
  hasSecretKeys = false
  readonly events: Emitter<Events<T>>
  /** The errors that were reported in the current `DUPLICATE_WINDOW`, and when it began. */
  #reported: { readonly texts: Set<string>; readonly at: number } | undefined

  constructor(
    private readonly client: ClientState,
    private readonly parent: Reporter<unknown> | undefined,
  ) {
    this.events = new Emitter(parent?.events)
  }

  get hitRate(): number {
    const { hits, misses } = this.counts
    return hits === 0 ? 0 : hits / (hits + misses)
  }

  /** Records a hit, or a miss if `value` is `undefined`. */
  countRead(key: string, value: T | undefined): void {
    if (value === undefined) {
      this.counts.misses++
      if (this.events.size !== 0) this.events.emit('miss', key)
    } else {
      this.counts.hits++
      if (this.events.size !== 0) this.events.emit('hit', key, value)
    }
  }

  stored(key: string, value: T): void {
    if (!this.client.options.isEnabled) return
    this.counts.sets++
    if (this.events.size !== 0) this.events.emit('set', key, value)
  }

  deleted(key: string): void {
    this.counts.deletes++
    if (this.events.size !== 0) this.events.emit('delete', key)
  }

  /**
   * Counts and reports a cache failure that didn't fail the operation. If many keys fail with the same error, as in
   * `getOrSetMany`, it's reported once.
   *
   * @param key - See `reportError`.
   */
  countDegraded(error: unknown, key?: string): void {
    // Operations that `close` interrupts don't count as failures.
    if (this.client.isClosed) return
    this.degradedCalls++
    if (this.#isNew(String(error))) this.reportError(error, key)
  }

  /** Repeats are detected in the namespace whose listeners get the error, or each tenant would report one outage. */
  #isNew(text: string): boolean {
    if (this.parent !== undefined && !this.events.has('error')) return this.parent.#isNew(text)
    const now = systemClock.now()
    if (!this.#reported || now >= this.#reported.at + DUPLICATE_WINDOW) this.#reported = { texts: new Set(), at: now }
    const { texts } = this.#reported
    if (texts.has(text)) return false
    texts.add(text)
    return true
  }

  /**
   * Emits an `'error'` event in the nearest namespace that has a listener, or else a process warning.
   *
   * @param key - The key that the error is about, if the error doesn't name one. It may contain a token, so a listener
   *   gets it as a property that logs omit.
   */
  reportError(error: unknown, key?: string): void {
    if (this.hasSecretKeys) hideKeys(error)
    if (this.events.has('error')) {
      if (key !== undefined) Reflect.defineProperty(error as object, 'key', { value: key, writable: true })
      return this.events.emit('error', error)
    }
    if (this.parent !== undefined) return this.parent.reportError(error, this.hasSecretKeys ? undefined : key)
    warnOfUnhandled(error)
  }

  reset(): void {
    this.counts = { ...NO_COUNTS }
    this.degradedCalls = 0
  }
}
