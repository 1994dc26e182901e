/** The state shared by all removals of one cache. */

import type { Replica } from '../../per-server/replica.js'
import type { ReplicaSet } from '../replica-set.js'
import type { InvalidatedRecordSweeper } from '../scans/sweep.js'
import type { KeyFences } from './load-fences.js'
import type { SharedWalks } from './shared-walks.js'

export interface RemovalContext {
  readonly replicas: ReplicaSet
  readonly sweeper: InvalidatedRecordSweeper
  readonly keyFences: KeyFences
  /** The scans of `deleteByPrefix`. Each resolves to the servers that it missed. */
  readonly walks: SharedWalks<ReadonlySet<Replica>>
  /** Whether the cache has `inheritTags`, so that entries may be built from other entries. */
  readonly inheritsTags: boolean
}
