/** Brings the replicas up to date that have answered a read with less than the others, in the background. */
import { isGap, isTombstone, type StoredRecord, VERSION_AT } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { Action, Flag } from '../format/plan.js'
import { firstUnvouched, invalidationOf } from '../format/verdict.js'
import { compareVersions, copyVersion, NO_VERSION, predecessorOf } from '../format/version.js'
import { Fence } from '../server/fence.js'
import type { Write, WriteFence } from '../server/format.js'
import type { Copy, Found } from '../server/found.js'
import type { Replica } from '../server/replica.js'
import { deletionOf, gapOf, removalOf } from './removal.js'
import type { ReplicaSet } from './replica-set.js'

interface Entry {
  readonly space: KeySpace
  readonly name: string
  readonly key: string
}

export function repairCopies(
  set: ReplicaSet,
  entry: Entry,
  found: Found,
  copies: readonly Copy<Replica>[],
  owners: readonly Replica[],
): void {
  const { record } = found
  if (record === undefined) return
  const { key } = entry
  for (const copy of copies) {
    const { node } = copy
    const order = copy.record === undefined ? -1 : compareVersions(copy.record, record.version, VERSION_AT)
    if (order < 0 && !owners.includes(node)) {
      if (copy.record !== undefined) void node.storeOrHint(() => removalOf(set, key, record.version))
    } else if (order < 0) replaceOlder(set, entry, found, copy)
    else if (!record.isTombstone) repairSame(set, entry, found, copy)
  }
}

function replaceOlder(set: ReplicaSet, entry: Entry, found: Found, copy: Copy<Replica>): void {
  const { key } = entry
  const { node, record: old } = copy
  const record = found.record!
  if (record.isTombstone && !isGap(record.bytes)) {
    set.repairs++
    void node.storeOrHint(() => deletionOf(set, key, record.version))
  } else if (canCopy(found)) {
    // Where there was no value, one may have been loaded and taken back since.
    const isEmpty = old === undefined || isTombstone(old)
    sendCopy(set, entry, found, node, isEmpty ? (old ? copyVersion(old, VERSION_AT) : NO_VERSION) : undefined)
  } else if (old !== undefined && !isTombstone(old)) {
    // The newest record cannot be copied, but the older one must not be read.
    void node.storeOrHint(() => gapOf(set, key, record.isTombstone ? record.version : predecessorOf(record.version)))
  }
}

/** For a node that has the newest record: it may have lost a marker, or missed an invalidation. */
function repairSame(set: ReplicaSet, entry: Entry, found: Found, copy: Copy<Replica>): void {
  const { space, key } = entry
  const record = found.record!
  const format = set.formats.current
  if (found.by !== undefined && found.state !== 'unvouched') {
    const own = invalidationOf(record.version, format.rulingKeys(space, key, record), [copy])
    const isBehind = own === undefined || (found.state === 'invalidated' && own.staleSince !== undefined)
    if (isBehind) void copy.node.storeOrHint(() => removalOf(set, key, record.version))
  } else if (canCopy(found) && firstUnvouched(copy.record!, format.stampingKeys(space, key, record), copy)) {
    sendCopy(set, entry, found, copy.node, undefined)
  }
}

/** Only what a node vouches for, and no node has invalidated: another one may lack the markers that say so. */
function canCopy({ entry, by }: Found): boolean {
  return entry?.hasPayload === true && by === undefined
}

function sendCopy(set: ReplicaSet, entry: Entry, found: Found, to: Replica, expected: Write['expected']): void {
  set.repairs++
  const fence = new Fence(found, entry.space, entry.name, set.known, to.probeDeadline)
  const write = { ...copyOf(set, entry, found.record!, fence), expected }
  void to.store(() => write)
}

/** The write of a record as it was read. The node that stores it fills in its own stamps. */
export function copyOf(set: ReplicaSet, { space, key }: Entry, record: StoredRecord, fence?: WriteFence): Write {
  const markers = set.formats.current.markersForCopy(space, key, record)
  const envelope = record.bytes.slice()
  return { action: Action.store, flags: Flag.RESTAMPS, key, envelope, ttl: set.ttlOf(record), markers, fence }
}
