/**
 * The entries of one namespace: values become encoded, compressed and encrypted entries and back, calls reach the store in their order,
 * and the near cache drops what this client changes. No statistics, events or loads.
 */
import { checkKey, type MaybePromise } from '@mtaio/core/engine'
import { CacheKeyError } from '@mtaio/exceptions'
import { NUMBER } from '../codec/encoded.js'
import { isWellFormed } from '../codec/utf8.js'
import type {
  EncodedValue,
  FillResult,
  Invalidation,
  Lookup,
  ReadOptions,
  StoreCall,
  StoredEntry,
  StoreNamespace,
} from '../store/cache-store.js'
import type { Client } from './client.js'
import { type EntryOptions, entryOf } from './lifetime.js'
import type { NearNamespace } from './near/near-namespace.js'

export const WHOLE: ReadOptions = { withValue: true, purpose: 'look' }
export const HEAD: ReadOptions = { withValue: false, purpose: 'look' }

export class Entries<T> {
  readonly store: StoreNamespace
  readonly near: NearNamespace<T> | undefined
  /** The names of the namespace, joined by `/`. */
  readonly path: string
  readonly #prefix: string

  constructor(
    readonly client: Client,
    readonly names: readonly string[],
  ) {
    this.store = client.store.namespace(names)
    this.path = names.join('/')
    this.near = client.near?.namespace<T>(this.path)
    this.#prefix = `${[client.options.namespace, ...names].join('/')}:`
  }

  /** ms since the epoch. */
  readonly now = (): number => this.client.store.now()

  /** The key with the names of the cache and the namespace. */
  fullKeyOf(key: string): string {
    return this.#prefix + key
  }

  /** @throws CacheKeyError if it is no valid key */
  checkKey(key: string): void {
    checkKey(key)
    if (isWellFormed(key)) return
    throw new CacheKeyError('a key must be well-formed Unicode: it has half of a surrogate pair', { key })
  }

  /** Runs `run` once the store is ready and the earlier calls for the key have reached it. */
  inTurn<R>(key: string, call: StoreCall, run: () => Promise<R>): Promise<R> {
    const wait = this.client.order.before(this.fullKeyOf(key), call)
    // Without a needless pause: what is called next must come after this.
    return wait === undefined ? run() : wait.then(run)
  }

  read(key: string, options: ReadOptions, call: StoreCall): Promise<Lookup> {
    this.checkKey(key)
    return this.inTurn(key, call, () => this.store.read(key, options, call))
  }

  /**
   * Returns the live entry that a read has found.
   *
   * @param withValue - true if the caller decrypts the entry next; otherwise its seal is checked here
   * @throws CacheSerializationError
   */
  liveIn(key: string, { entry, staleSince, error }: Lookup, withValue = true): StoredEntry | undefined {
    if (error !== undefined) throw error
    if (entry === undefined || staleSince !== undefined) return undefined
    if (!withValue && !isCounter(entry)) this.client.options.encryption.verify(this.fullKeyOf(key), entry)
    return entry
  }

  /** @throws CacheSerializationError if the entry cannot be decrypted */
  decrypt(key: string, entry: StoredEntry): StoredEntry {
    const { encryption } = this.client.options
    const isPlain = entry.seal === undefined && (!encryption.isOn || isCounter(entry))
    return isPlain ? entry : encryption.decrypt(this.fullKeyOf(key), entry)
  }

  encrypt(key: string, entry: StoredEntry): StoredEntry {
    const { encryption } = this.client.options
    return encryption.isOn ? encryption.encrypt(this.fullKeyOf(key), entry) : entry
  }

  /** Returns the value, or a promise if the entry is compressed. @throws CacheSerializationError if it cannot be decoded */
  decode(key: string, entry: StoredEntry): MaybePromise<T> {
    return this.client.options.codec.decode(key, this.decrypt(key, entry)) as MaybePromise<T>
  }

  /** @throws CacheKeyError; CacheSerializationError, CacheValueError for what cannot be stored */
  encode(key: string, value: T): EncodedValue {
    this.checkKey(key)
    return this.client.options.codec.encode(key, value)
  }

  /** Gives the entry that was found the lifetime of `changed`. */
  touch(key: string, changed: StoredEntry, found: Lookup, call: StoreCall): Promise<boolean> {
    const { expiresAt, staleFor, sliding } = changed
    const seal = this.client.options.encryption.reseal(this.fullKeyOf(key), found.entry!, changed)
    return this.changing(key, () => this.store.touch(key, { expiresAt, staleFor, sliding, seal }, found, call))
  }

  write(key: string, encoded: EncodedValue, options: EntryOptions, call: StoreCall): Promise<void> {
    const write = (entry: StoredEntry): Promise<void> => this.store.write(key, entry, call)
    return this.withEntry(key, encoded, options, call, write, true)
  }

  /** Stores a loaded value, unless the key has changed since `found` was read. */
  fill(key: string, encoded: EncodedValue, options: EntryOptions, found: Lookup, call: StoreCall): Promise<FillResult> {
    const fill = (entry: StoredEntry): Promise<FillResult> => this.store.fill(key, entry, found, call)
    return this.withEntry(key, encoded, options, call, fill, false)
  }

  /** Deletes a key, unless it has changed since `found` was read. */
  removeIfUnchanged(key: string, found: Lookup, call: StoreCall): Promise<boolean> {
    const remove = (): Promise<boolean> => this.store.replace(key, undefined, found, call)
    const removal = this.changing(key, () => this.inTurn(key, call, remove))
    this.client.order.hold(this.fullKeyOf(key), removal, false)
    return removal
  }

  /**
   * Passes an entry to `use` as soon as it is compressed and it is the call's turn.
   *
   * @param replaces - whether the older value has to go also if the store is away
   */
  withEntry<R>(
    key: string,
    encoded: EncodedValue,
    options: EntryOptions,
    call: StoreCall,
    use: (entry: StoredEntry) => Promise<R>,
    replaces: boolean,
  ): Promise<R> {
    const { order, options: own } = this.client
    const run = (value: EncodedValue): Promise<R> => use(this.encrypt(key, entryOf(value, options, this.now())))
    return this.changing(key, () => {
      const compressed = own.codec.compress(encoded)
      const wait = order.before(this.fullKeyOf(key), call)
      if (compressed === undefined && wait === undefined) return run(encoded)
      const turn =
        compressed === undefined ? wait!.then(() => encoded) : Promise.all([compressed, wait]).then(([value]) => value)
      const result = turn.then(run, (error: unknown) =>
        replaces ? this.discard(key, call, error) : Promise.reject(error),
      )
      order.hold(this.fullKeyOf(key), turn, true)
      return result
    })
  }

  /** Deletes a key; whether there was a live value. */
  remove(key: string, call: StoreCall): Promise<boolean> {
    this.checkKey(key)
    return this.changing(key, () => {
      const wait = this.client.order.before(this.fullKeyOf(key), call)
      const remove = (): Promise<boolean> => this.store.remove(key, call)
      return wait === undefined ? remove() : wait.then(remove, (error: unknown) => this.discard(key, call, error))
    })
  }

  /** For a call that has failed, and whose caller wants the key's value gone: lets the store queue its deletion. */
  async discard(key: string, call: StoreCall, error: unknown): Promise<never> {
    await this.store.remove(key, this.#over(call)).catch(() => undefined)
    throw error
  }

  async invalidate(invalidation: Invalidation, call: StoreCall): Promise<void> {
    const { near, order } = this.client
    near?.invalidate(this.path, invalidation)
    const queue = async (error: unknown): Promise<never> => {
      await this.store.invalidate(invalidation, this.#over(call)).catch(() => undefined)
      throw error
    }
    const run = (): Promise<void> => this.store.invalidate(invalidation, call)
    try {
      await (order.beforeInvalidation(call)?.then(run, queue) ?? run())
    } finally {
      near?.invalidate(this.path, invalidation)
    }
  }

  /** Runs a change of a key. The near cache drops it before, and afterwards what was read meanwhile. */
  changing<R>(key: string, run: () => Promise<R>): Promise<R> {
    const { near } = this
    if (near === undefined) return run()
    near.drop(key)
    return run().finally(() => near.drop(key))
  }

  #over(call: StoreCall): StoreCall {
    return { ...call, deadline: this.client.store.clock.now(), isOptional: true }
  }
}

/** A store adds to a counter by itself, so counters are never encrypted. */
function isCounter({ codec, seal, tags, sliding, fingerprint }: StoredEntry): boolean {
  return codec === NUMBER && seal === undefined && tags.length === 0 && !sliding && fingerprint === undefined
}
