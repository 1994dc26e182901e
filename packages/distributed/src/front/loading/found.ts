/** What the steps of `getOrSet` pass to each other: the call, and what its read found. */
import type { Load } from '@mtaio/core'
import type { CheckedLoading, Handle } from '@mtaio/core/engine'
import type { FillResult, Lookup, StoredEntry } from '../../store/cache-store.js'
import type { CallSettings } from '../client.js'
import type { EntryFacts, NearEntry } from '../near/near-namespace.js'

/** One call of `getOrSet` or `getOrSetMany`. */
export interface LoadCall<T> {
  readonly load: Load<T>
  readonly options: CheckedLoading
  readonly settings: CallSettings
  readonly handle: Handle | undefined
}

/** The fields of an entry that decide whether a call may use it, and whether a refresh is due. */
export type Freshness = Pick<StoredEntry, 'expiresAt' | 'sliding' | 'fingerprint' | 'loadedTtl'>

/** What a read found out about a key. If a load follows, the load keeps its state here, too. */
export interface LoadLookup<T> {
  readonly key: string
  readonly call: LoadCall<T>
  /** The store's answer. Without one, as in an outage, a loaded value is not stored. */
  lookup: Lookup | undefined
  /** The live value as it is stored, whether or not this call can use it. */
  live: { readonly value: T; readonly entry: Freshness } | undefined
  /** The live value after the call's schema; `undefined` if the call has to load. */
  hit: T | undefined
  stale: { readonly value: T; readonly since: number; readonly fingerprint: string | undefined } | undefined
  /** Set if the store did not answer: keeps the loaded value in the near cache instead. */
  keepInOutage?: ((value: T, entry: EntryFacts) => void) | undefined
  /** True once another caller has considered joining the load that began with this read. */
  mayHaveJoiners?: boolean
  /** Set while this client holds the key's lease: lets other clients load the key. */
  releaseLease?: (() => void) | undefined
  /** True if the holder of the lease has stored the value, and this client has read it. */
  wasLoadedElsewhere?: boolean
  /** Set while the store looks for writes of the key. */
  stopWatching?: (() => void) | undefined
  /** What the store has said to the loaded value. */
  fillResult?: FillResult
  /** The removal of a value that the load has outdated and does not replace, by the load itself or by a later call. */
  removal?: Promise<unknown>
  /** Set once the result of a forced load is on its way to the store: lets the loads that it has overtaken return. */
  endDelivery?: () => void
}

export function nothingFound<T>(key: string, call: LoadCall<T>): LoadLookup<T> {
  return { key, call, lookup: undefined, live: undefined, hit: undefined, stale: undefined }
}

export function foundNear<T>(key: string, call: LoadCall<T>, entry: NearEntry<T>): LoadLookup<T> {
  return { ...nothingFound(key, call), live: { value: entry.value, entry } }
}
