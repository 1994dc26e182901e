/** `repair()`: compares all copies of a cache, sends the missing ones, and removes entries from nodes where they do not belong. */
import { isGap } from '../format/envelope.js'
import { KeySpace, parseKey, spaceAt } from '../format/keys.js'
import type { Replica } from '../server/replica.js'
import { compareCopies, readRecord } from './read.js'
import { copyOf } from './read-repair.js'
import { deletionOf, removalOf } from './removal.js'
import type { ReplicaSet } from './replica-set.js'
import { pauseAfter, scan } from './walk.js'

/** How far a `repair` has come. */
export interface RepairReport {
  /** Keys that were compared. */
  readonly compared: number
  /** Copies that were missing or out of date and were sent. */
  readonly copied: number
  /** Entries that were removed from nodes where they no longer belong. */
  readonly removed: number
}

export async function repair(set: ReplicaSet, signal?: AbortSignal): Promise<RepairReport> {
  await set.ready(set.call())
  const before = set.repairs
  const { root } = set.parts
  const seen = new Set<string>()
  let removed = 0
  const repairKey = async (replica: Replica, key: string): Promise<void> => {
    const parsed = parseKey(root, key)
    if (parsed?.kind !== 'entry') return
    const space = spaceAt(root, parsed.path)
    const isMisplaced = !set.routeOf(parsed.name).owners.includes(replica)
    if (isMisplaced && (await moveHome(set, replica, space, parsed.name))) removed++
    if (seen.has(key)) return
    seen.add(key)
    await compareCopies(set, space, parsed.name)
  }
  for await (const { replica, keys } of scan(set, new KeySpace(root).patternBelow, () => set.call())) {
    signal?.throwIfAborted()
    await Promise.all(keys.map((key) => repairKey(replica, key)))
    await pauseAfter(set, keys.length)
  }
  await Promise.all(set.replicas.map((replica) => replica.isUp && afterWrites(set, replica)))
  return { compared: seen.size, copied: set.repairs - before, removed }
}

/** Comparisons send their copies in the background. A node answers a ping after it has applied them. */
function afterWrites(set: ReplicaSet, replica: Replica): Promise<unknown> {
  replica.flushWrites()
  return replica.request(['PING'], set.call())
}

/** Moves an entry to its owners, unless they have a newer one. Returns whether it is gone from where it was. */
async function moveHome(set: ReplicaSet, from: Replica, space: KeySpace, name: string): Promise<boolean> {
  const key = space.keyOf(name)
  const call = set.call()
  const alone = { ...call, quorums: { ...call.quorums, read: 1 } }
  const found = await readRecord(set, { space, name, key, from }, alone)
  const { record, version } = found
  if (record === undefined && found.copies[0]?.record === undefined) return false
  if (record !== undefined && !record.isTombstone && record.owner !== space.owner) return false
  // An invalid or damaged entry is only removed.
  const isKept = found.entry !== undefined && found.by === undefined
  const isDeletion = record?.isTombstone === true && !isGap(record.bytes)
  if (isKept || isDeletion) {
    const make = () =>
      isKept ? { ...copyOf(set, { space, name, key }, record!), flags: 0 } : deletionOf(set, key, version)
    const errors = await Promise.all(
      set.routeOf(name).owners.map((owner) => (owner.isUp ? owner.store(make) : owner.failure)),
    )
    // Where an owner has not received it, this may be the only copy.
    if (errors.some((error) => error !== undefined)) return false
  }
  return (await from.store(() => removalOf(set, key, version))) === undefined
}
