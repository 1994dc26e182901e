/** A cache as the commands see it, wherever its entries are. */
import type { ClientState } from '../../front/client.js'

/**
 * With `'read'` and `'survey'`, nothing that changes the store is sent to it. `'read'` goes on without a node that is slow, and the
 * others give each node the whole timeout.
 */
export type Access = 'read' | 'survey' | 'write'

/** A key, and the namespace that it is in. */
export interface StoredKey {
  /** From the outermost name inward, without that of the cache. */
  readonly names: readonly string[]
  readonly key: string
}

export interface Namespaces {
  /** Those that have entries, of all caches in the store: `mtaio`, `mtaio/users`, `shop`. */
  readonly paths: readonly string[]
  /** Whether there are no others. */
  readonly isComplete: boolean
  /** Whether something is known to be stored under a key. */
  has(path: string, key: string): boolean
}

export interface OpenStore {
  readonly client: ClientState
  /** The keys of a namespace and of those within it, in batches. It may name a key twice, and keys without a live entry. */
  scan(names: readonly string[]): AsyncIterable<readonly StoredKey[]>
  /** Splits keys into slices whose values a server can send at once. */
  slicesOf?(keys: readonly StoredKey[]): Promise<(readonly StoredKey[])[]>
  /** Takes about a second at most. */
  findNamespaces(): Promise<Namespaces>
  /** A sentence for each part of the store that the calls so far may not have reached. */
  findGaps(): Promise<string[]>
  /** Removes the invalidated entries of a namespace from the servers that have no room, and would not evict them. */
  freeMemory(names: readonly string[]): Promise<void>
  close(): Promise<void>
}
