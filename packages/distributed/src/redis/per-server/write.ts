/** A write to one server, and the ways in which it can end. */

import type { CacheError } from '@mtaio/exceptions'
import type { Markers } from '../format/marker.js'
import type { MarkerGroup, OperationFence, ScriptOperation } from '../format/script-arguments.js'
import type { Instant, Version } from '../format/version.js'
import type { SendOptions } from '../transport/transport.js'
import type { RemoteServer } from './remote-server.js'

/** Makes a write conditional on there being no relevant invalidation since an earlier read. */
export interface WriteFence {
  /** When the read that the write is based on finished, in ms since the epoch. */
  readonly at: number
  /** Whether the read that the write is based on was a cache hit. */
  readonly followsValue: boolean
  /** Whether the read found a live or stale entry, and this marker. */
  hasFoundEntryWith(marker: string): boolean
  /**
   * Returns the conditions that the write script must check on this server to detect an invalidation since the read.
   *
   * @param markers - the namespace and tag markers to check; the first holds the counter that numbers invalidations
   */
  on(server: RemoteServer, markers: MarkerGroup): OperationFence
  /**
   * Given the markers of tags or namespaces, returns their latest invalidation that was known at the time of the read.
   */
  knownOf(keys: readonly string[]): Instant
  /** Whether the server's current markers show that a tag or namespace may have been invalidated since the read. */
  isBroken(server: RemoteServer, markers: Markers): boolean
  /**
   * Decides whether a write that the script rejected can be retried, given the server's current markers. If so, `on`
   * relaxes its conditions so that the same invalidations don't reject the write again.
   */
  allows(server: RemoteServer, markers: Markers): Promise<boolean>
}

/** One operation for the `APPLY` Lua script, plus the client-side state needed to send it. */
export interface Write extends ScriptOperation {
  readonly fence?: WriteFence | undefined
  /**
   * True if this write replicates a record that another server has already stored. It must replace the previous record
   * even if the new one has been invalidated in the meantime.
   */
  readonly isCopy?: boolean | undefined
}

/** The result of a write on one server. */
export type WriteOutcome =
  /** The write was applied. `isImmortal` means that an invalidation affected records that have no TTL. */
  | { readonly kind: 'done'; readonly isImmortal?: boolean; readonly number?: number; readonly markers?: Markers }
  /**
   * The key already holds a newer record. If the write is an invalidation, it was applied, but the tag or namespace may
   * have records with newer versions, which it didn't cover. `isInvalidation` means that the newest version belongs to
   * another client's invalidation of the tag. `isFenced` means that the write's `WriteFence` is broken as well.
   */
  | {
      readonly kind: 'newer'
      readonly version: Version
      readonly isInvalidation?: boolean
      readonly isFenced?: boolean
    }
  /**
   * One of the record's tags or namespaces has an invalidation newer than the write. `clientId` identifies the
   * invalidating client, if known.
   */
  | { readonly kind: 'older'; readonly version: Version; readonly clientId?: number }
  /** The value was invalidated after the read that it's based on, so its `WriteFence` rejected it. */
  | { readonly kind: 'invalidated' }
  /** The write updates a record's header or requires a record, but the server doesn't have that record. */
  | { readonly kind: 'missing' }

export const DONE: WriteOutcome = { kind: 'done' }

export interface Failure {
  readonly error: CacheError
  readonly mayHaveRun: boolean
}

/** The result of a batch: one outcome per write, or a failure of the whole batch. */
export type Applied = { readonly outcomes: readonly WriteOutcome[]; readonly error?: undefined } | Failure

export interface ApplyOptions extends SendOptions {
  /** All writes take effect, or none. */
  readonly isAtomic?: boolean | undefined
  readonly onSlow?: (() => void) | undefined
}
