/** A test helper that wraps one store client with shorthand methods for string values. */

import { decodeUtf8 } from '../codec/utf8.js'
import type {
  CacheStore,
  FillResult,
  Invalidation,
  Lookup,
  ReadOptions,
  StoreCall,
  StoredEntry,
  StoreNamespace,
} from '../store/cache-store.js'

/** @param advance - Advances both clients' clocks by the given number of milliseconds. */
export type StoreCheck = (a: StoreClient, b: StoreClient, advance: (ms: number) => void) => Promise<void>
export type StoreChecks = Readonly<Record<string, StoreCheck>>

/**
 * The timeout for each store call, in milliseconds. It's generous, so that it catches hung stores without failing on
 * slow machines.
 */
export const TIMEOUT = 20_000
/** The default TTL for test entries, in milliseconds. */
export const TTL = 600_000
const TEXT_CODEC = 1

export function callTo(store: CacheStore): StoreCall {
  const deadline = store.clock.now() + TIMEOUT
  return { deadline, timeout: TIMEOUT, isOptional: false, consistency: undefined, signal: undefined }
}

export class StoreClient {
  readonly space: StoreNamespace

  constructor(
    readonly store: CacheStore,
    names: readonly string[] = [],
  ) {
    this.space = store.namespace(names)
  }

  get call(): StoreCall {
    return callTo(this.store)
  }

  in(...names: string[]): StoreClient {
    return new StoreClient(this.store, names)
  }

  /** Returns the timestamp `ms` milliseconds from now, in the store's time. */
  after(ms: number): number {
    return Math.floor(this.store.now()) + ms
  }

  entry(text: string, fields: Partial<StoredEntry> = {}): StoredEntry {
    return {
      codec: TEXT_CODEC,
      compressed: false,
      payload: new Uint8Array(Buffer.from(text)),
      expiresAt: this.after(TTL),
      staleFor: 0,
      sliding: undefined,
      seal: undefined,
      tags: [],
      fingerprint: undefined,
      loadedTtl: undefined,
      ...fields,
    }
  }

  read(key: string, purpose: ReadOptions['purpose'] = 'look'): Promise<Lookup> {
    return this.space.read(key, { withValue: true, purpose }, this.call)
  }

  /** Returns the key's value, or `undefined` if it's missing or stale. */
  async get(key: string): Promise<string | undefined> {
    const { entry, staleSince } = await this.read(key)
    return entry && staleSince === undefined ? decodeUtf8(entry.payload) : undefined
  }

  write(key: string, text: string, fields?: Partial<StoredEntry>): Promise<void> {
    return this.space.write(key, this.entry(text, fields), this.call)
  }

  fill(key: string, text: string, found: Lookup, tags: readonly string[] = []): Promise<FillResult> {
    return this.space.fill(key, this.entry(text, { tags }), found, this.call)
  }

  remove(key: string): Promise<boolean> {
    return this.space.remove(key, this.call)
  }

  invalidate(invalidation: Invalidation): Promise<void> {
    return this.space.invalidate(invalidation, this.call)
  }

  clear(): Promise<void> {
    return this.invalidate({ kind: 'clear' })
  }

  deleteTag(tag: string): Promise<void> {
    return this.invalidate({ kind: 'delete-tags', tags: [tag] })
  }

  expireTag(tag: string): Promise<void> {
    return this.invalidate({ kind: 'expire-tags', tags: [tag] })
  }

  /** Returns the keys that were reported as deleted, sorted. */
  async deletePrefix(prefix: string): Promise<string[]> {
    const deleted: string[] = []
    await this.invalidate({ kind: 'prefix', prefix, onDeleted: (key) => void deleted.push(key) })
    return deleted.sort()
  }
}
