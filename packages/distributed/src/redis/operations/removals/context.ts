/** The state shared by all removals of one cache. */

import type { Server } from '../../per-server/server.js'
import type { InvalidatedRecordSweeper } from '../scans/sweep.js'
import type { ServerSet } from '../server-set.js'
import type { KeyFences } from './load-fences.js'
import type { SharedWalks } from './shared-walks.js'

export interface RemovalContext {
  readonly servers: ServerSet
  readonly sweeper: InvalidatedRecordSweeper
  readonly keyFences: KeyFences
  /** The scans of `deleteByPrefix`. Each resolves to the servers that it missed. */
  readonly walks: SharedWalks<ReadonlySet<Server>>
  /** Whether the cache has `inheritTags`, so that entries may be built from other entries. */
  readonly inheritsTags: boolean
}
