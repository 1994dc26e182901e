/**
 * What replication needs to know of a record format: which keys are read with a record, and how a write is sent. `format-2.ts` is
 * today's. While a key space still holds records of an older format, `../legacy` puts another one in its place.
 */

import type { CacheError } from '@mtaio/exceptions'
import type { StoredEntry } from '../../store/cache-store.js'
import type { RecordPlace, StoredRecord } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import type { Markers } from '../format/marker.js'
import type { MarkerGroup, Step, StepFence } from '../format/plan.js'
import type { Instant, Version } from '../format/version.js'
import type { SendOptions } from '../transport/transport.js'
import type { InvalidationFormat } from './invalidation-format.js'
import type { RemoteServer } from './remote-server.js'

/** Holds a write to what a read saw. */
export interface WriteFence {
  /** When the read ended, ms since the epoch. */
  readonly at: number
  /** Whether the read has found a live value. */
  readonly followsValue: boolean
  /** @param markers - those of one command; the first one counts the invalidations of the others */
  on(server: RemoteServer, markers: MarkerGroup): StepFence
  /** The newest invalidation of these markers that was known when the read ended. */
  knownOf(keys: readonly string[]): Instant
  /** Whether the write may go on although the server's markers are now these. If so, `on` lets it pass them. */
  allows(server: RemoteServer, markers: Markers): Promise<boolean>
}

/** A step on its way to servers. */
export interface Write extends Step {
  readonly fence?: WriteFence | undefined
  /** Another server has stored it already, so no invalidation may keep it from replacing an older record. */
  readonly isCopy?: boolean | undefined
}

/** What has become of a write on one server. */
export type WriteOutcome =
  /** @param isImmortal - an invalidation has hit records that never expire */
  | { readonly kind: 'done'; readonly isImmortal?: boolean; readonly number?: number; readonly markers?: Markers }
  /** The key holds a newer record. For an invalidation, which is applied all the same: its marker has stamped one. */
  | { readonly kind: 'newer'; readonly version: Version }
  /** One of its markers was invalidated after its version, by the client `writer` if that is known. */
  | { readonly kind: 'older'; readonly version: Version; readonly writer?: number }
  /** The write's fence has refused it. */
  | { readonly kind: 'invalidated' }
  /** There is no record to patch. */
  | { readonly kind: 'missing' }
  /** Nothing was done: the format is another one now. */
  | { readonly kind: 'format-changed' }

export const DONE: WriteOutcome = { kind: 'done' }

export interface Failure {
  readonly error: CacheError
  readonly mayHaveRun: boolean
}

/** An outcome for each write. */
export type Applied = { readonly outcomes: readonly WriteOutcome[]; readonly error?: undefined } | Failure

export interface ApplyOptions extends SendOptions {
  /** All writes take effect, or none. */
  readonly isAtomic?: boolean | undefined
  readonly onSlow?: (() => void) | undefined
}

export interface IncrementRequest {
  readonly space: KeySpace
  readonly name: string
  readonly key: string
  readonly by: number
  /** When a new counter expires, ms since the epoch. */
  readonly expiresAt: number
  /** Only a live number is added to, and it gets that expiry. */
  readonly touches?: boolean | undefined
}

export type Incremented =
  | { readonly kind: 'sum'; readonly record: StoredRecord }
  /** The server may have lost a number that others have; it must be asked again. */
  | { readonly kind: 'missing' | 'again' }
  /** Nothing was changed, because the value is no plain number, or the server cannot add to it now. The caller adds by itself. */
  | { readonly kind: 'read-and-replace' }
  | ({ readonly kind: 'failed' } & Failure)

export interface RecordFormat {
  /** Whether the head of a record can be read and replaced alone. */
  readonly hasHeads: boolean
  readonly invalidations: InvalidationFormat
  /** Whether `touch` can change the lifetime of this record in place. If not, the whole record is written again. */
  canPatch(record: StoredRecord): boolean
  /** The markers of namespaces that will stamp a value that is loaded now. */
  markersForLoad(space: KeySpace, key: string): readonly string[]
  /** The keys that are read with every entry of a namespace. Returns the same array each time, if possible. */
  keysToRead(space: KeySpace, key: string): readonly string[]
  tagKeysToRead(space: KeySpace, tags: readonly string[]): readonly string[]
  /** @param values - of `keys`, and perhaps more after them */
  decodeMarkers(keys: readonly string[], values: readonly (Uint8Array | null)[]): Markers
  /** @throws CacheSerializationError if the bytes are no record of this key */
  decode(bytes: Uint8Array, key: string, server: string): StoredRecord
  /** The markers that must have stamped a record, in the order of its stamps. */
  stampingKeys(space: KeySpace, key: string, record: StoredRecord): readonly string[]
  /** The markers whose invalidations concern it. */
  rulingKeys(space: KeySpace, key: string, record: StoredRecord): readonly string[]
  encode(entry: StoredEntry, version: Version, place: RecordPlace): Uint8Array
  /** @param watched - tags that only fence it; `undefined` unless it is a loaded value */
  markersForWrite(space: KeySpace, key: string, tags: readonly string[], watched?: readonly string[]): MarkerGroup
  /** For a record that is sent on as it was read. */
  markersForCopy(space: KeySpace, key: string, record: StoredRecord): MarkerGroup
  /** Sends writes that one command may have together. Never rejects. */
  apply(server: RemoteServer, writes: readonly Write[], options: ApplyOptions): Promise<Applied>
  /** Never rejects. @param mayStart - whether a counter that this server lacks is absent everywhere */
  increment(server: RemoteServer, request: IncrementRequest, deadline: number, mayStart: boolean): Promise<Incremented>
}
