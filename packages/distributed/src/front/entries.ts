/**
 * Reads and changes the entries of one namespace. `Entries` encodes, compresses and encrypts values, and reverses that
 * for reads. It passes calls to the store through `CallOrder`, and drops from the near cache what this client changes.
 * Statistics, events and loads belong to its callers.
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
import type { ChangeKind } from './clean-up.js'
import type { ClientState } from './client.js'
import { type EntryOptions, entryOf } from './lifetime.js'
import type { NearNamespace } from './near/near-namespace.js'
import { CallOrder } from './order/call-order.js'

export { WITHOUT_VALUE } from './order/round.js'
/** The options of a read that returns the value, and that no conditional write follows. */
export const WITH_VALUE: ReadOptions = { withValue: true, purpose: 'look' }

export class Entries<T> {
  readonly store: StoreNamespace
  readonly near: NearNamespace<T> | undefined
  /** The names of the namespace, joined by `/`. */
  readonly path: string
  /** What the namespace's keys start with among all keys of the client: its names joined by `/`, then `:`. */
  readonly keyPrefix: string
  readonly callOrder: CallOrder

  constructor(
    readonly client: ClientState,
    readonly names: readonly string[],
    parent?: Entries<unknown>,
  ) {
    this.store = client.store.namespace(names)
    this.path = names.join('/')
    this.near = client.near?.namespace<T>(this.path)
    this.keyPrefix = `${[client.options.namespace, ...names].join('/')}:`
    this.callOrder = new CallOrder(this, parent?.callOrder)
  }

  /** Returns the store's time, in ms since the epoch. */
  readonly now = (): number => this.client.store.now()

  /**
   * Returns the time with which a user's `expiresAt` is compared, in ms since the epoch. It may differ from `now`,
   * because `expiresAt` becomes a TTL before the store has been able to correct its clock.
   */
  readonly date = (): number => this.client.dependencies.date?.() ?? this.now()

  /** Returns the key, prefixed with the names of the cache and the namespace. */
  fullKeyOf(key: string): string {
    return this.keyPrefix + key
  }

  /** @throws CacheKeyError if it is no valid key */
  checkKey(key: string): void {
    checkKey(key)
    if (isWellFormed(key)) return
    throw new CacheKeyError('a key must be well-formed Unicode: it has half of a surrogate pair', { key })
  }

  /** Reads a key after this client's earlier changes of the key. */
  read(key: string, options: ReadOptions, call: StoreCall): Promise<Lookup> {
    this.checkKey(key)
    return this.client.keepAlive(this.callOrder.read(key, options, call))
  }

  /**
   * Returns the live entry that a read has found.
   *
   * @param withValue - true if the caller decrypts the entry next. Otherwise this method verifies the entry's seal,
   *   which authenticates its metadata
   * @throws CacheSerializationError
   */
  liveIn(key: string, { entry, staleSince, error }: Lookup, withValue = true): StoredEntry | undefined {
    if (error !== undefined) throw error
    if (entry === undefined || staleSince !== undefined) return undefined
    if (!withValue && !this.isCounter(entry)) this.client.options.encryption.verify(this.fullKeyOf(key), entry)
    return entry
  }

  /** Whether an entry is a bare number. The store increments such a counter itself, so counters are never encrypted. */
  isCounter({ codec, seal, tags, sliding, fingerprint }: StoredEntry): boolean {
    return codec === NUMBER && seal === undefined && tags.length === 0 && !sliding && fingerprint === undefined
  }

  /** @throws CacheSerializationError if the entry cannot be decrypted */
  decrypt(key: string, entry: StoredEntry): StoredEntry {
    const { encryption } = this.client.options
    const isUnencrypted = entry.seal === undefined && (!encryption.isOn || this.isCounter(entry))
    return isUnencrypted ? entry : encryption.decrypt(this.fullKeyOf(key), entry)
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

  /**
   * Builds the entry for a value, and passes it to `use`: synchronously, unless the value has to be compressed first.
   */
  withEntry<R>(
    key: string,
    encoded: EncodedValue,
    options: EntryOptions,
    use: (entry: StoredEntry) => Promise<R>,
  ): Promise<R> {
    const run = (value: EncodedValue): Promise<R> => use(this.encrypt(key, entryOf(value, options, this.now())))
    return this.client.options.codec.compress(encoded)?.then(run) ?? run(encoded)
  }

  /** Stores a loaded value, unless the key has changed since `found` was read. The store refuses it if its tags were invalidated. */
  fill(
    key: string,
    encoded: EncodedValue,
    options: EntryOptions,
    found: Lookup,
    call: StoreCall,
    cleanUp?: ChangeKind,
  ): Promise<FillResult> {
    const send = (limits: StoreCall): Promise<FillResult> =>
      this.withEntry(key, encoded, options, (entry) => {
        // The load may have added tags.
        this.client.checkEntryNames(entry)
        return this.store.fill(key, entry, found, limits)
      })
    const refuse = (): FillResult => 'changed'
    return this.callOrder.change(key, { kind: 'conditional', hasRead: true, cleanUp, send, refuse }, call)
  }

  /** Deletes a key, unless it has changed since `found` was read. */
  removeIfUnchanged(key: string, found: Lookup, call: StoreCall, cleanUp?: ChangeKind): Promise<boolean> {
    const send = (limits: StoreCall): Promise<boolean> => this.store.replace(key, undefined, found, limits)
    const refuse = (): boolean => false
    return this.callOrder.change(key, { kind: 'conditional', hasRead: true, cleanUp, send, refuse }, call)
  }

  /** Deletes a key, and returns whether it had a live value. */
  remove(key: string, call: StoreCall): Promise<boolean> {
    this.checkKey(key)
    return this.callOrder.change(key, { kind: 'delete', cleanUp: 'deletion' }, call)
  }

  /**
   * Gives the entry in `found` the lifetime of `changed`. The write bypasses the key's queue, because the store refuses
   * it after any other change.
   */
  touch(key: string, changed: StoredEntry, found: Lookup, call: StoreCall): Promise<boolean> {
    const { near } = this
    const { expiresAt, staleFor, sliding } = changed
    const seal = this.client.options.encryption.reseal(this.fullKeyOf(key), found.entry!, changed)
    near?.drop(key)
    const result = this.store.touch(key, { expiresAt, staleFor, sliding, seal }, found, call)
    return near === undefined ? result : result.finally(() => near.drop(key))
  }

  /**
   * Invalidates entries in the store and in the near cache. The near cache is invalidated again at the end, because a
   * read may have put an old value back meanwhile.
   */
  async invalidate(invalidation: Invalidation, call: StoreCall): Promise<void> {
    const { near } = this.client
    near?.invalidate(this.path, invalidation)
    try {
      await this.callOrder.invalidate(invalidation, call)
    } finally {
      near?.invalidate(this.path, invalidation)
    }
  }
}
