/**
 * The read and the write that make up a `cachePut` or a lock's update. They use a transaction's backend, so a store
 * can't tell the difference. They skip its staging, which only serves to order many unawaited calls on many keys.
 */
import type { Duration, SetOptions } from '@mtaio/core'
import {
  andThen,
  type ConditionalWrite,
  checkExpiry,
  checkSetOptions,
  checkValue,
  type MaybePromise,
  type TransactionRead,
  type TransactionWrite,
} from '@mtaio/core/engine'
import type { EncodedValue, Lookup } from '../../store/cache-store.js'
import { hidingKeys } from '../reporting/key-redaction.js'
import type { StoreBackend } from './transactions.js'

export class StoreConditionalWrite<T> implements ConditionalWrite<T> {
  readonly #reads = new Map<string, TransactionRead<T, Lookup>>()
  readonly #writes = new Map<string, TransactionWrite<T, EncodedValue>>()
  readonly #uses: string[] = []

  /** @param hasSecretKeys - Whether errors must not name the key. */
  constructor(
    private readonly backend: StoreBackend<T>,
    private readonly hasSecretKeys: boolean,
  ) {
    backend.checkOpen()
  }

  get(key: string): MaybePromise<T | undefined> {
    this.#uses.push(key)
    return this.#read(key, (value) => this.backend.present?.(key, value))
  }

  has(key: string): MaybePromise<boolean> {
    return this.#read(key, (value) => value !== undefined)
  }

  set(key: string, value: T, ttl: Duration | SetOptions): MaybePromise<void> {
    const { backend } = this
    return this.#call(() => {
      checkValue(key, value)
      const options = checkSetOptions(ttl, backend.defaultTtl, backend.now)
      return andThen(backend.prepare(key, value, options), (prepared) => {
        this.#writes.set(key, options.ttlMs > 0 ? { kind: 'set', options, ...prepared } : { kind: 'delete' })
      })
    })
  }

  touch(key: string, ttl: Duration): void {
    this.#writes.set(key, { kind: 'touch', ttlMs: checkExpiry(ttl, this.backend.defaultTtl) })
  }

  delete(key: string): void {
    this.#writes.set(key, { kind: 'delete' })
  }

  commit(): MaybePromise<void> {
    return this.#call(() => this.backend.commit({ reads: this.#reads, writes: this.#writes, uses: this.#uses }))
  }

  #read<R>(key: string, take: (value: T | undefined) => MaybePromise<R>): MaybePromise<R> {
    return this.#call(() =>
      andThen(this.backend.read(key), (read) => {
        this.#reads.set(key, read)
        return take(read.value)
      }),
    )
  }

  #call<R>(run: () => R): R {
    this.backend.checkOpen()
    return this.hasSecretKeys ? hidingKeys(run) : run()
  }
}
