/** Runs a command in each slot of a Redis Cluster, because each slot has its own markers of namespaces. */
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../format/keys.js'
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import { scanNode } from '../replicas/walk.js'

/** A longer scan costs more than one command per slot. */
const MAX_SCAN = { pages: 24, count: 4000 }

/**
 * Returns the slots in which the namespace may have a marker: all slots, unless a short scan finds them. Never rejects.
 */
export async function slotsOf(replicas: ReplicaSet, space: KeySpace, call: Call): Promise<readonly number[]> {
  const { layout, parts } = replicas
  const slots = new Set<number>()
  // A shard that is down must leave time for the others.
  const brief = { ...call, deadline: parts.clock.now() + (call.deadline - parts.clock.now()) / 4, patience: 0 }
  let pages = 0
  try {
    for await (const keys of scanNode(
      replicas,
      replicas.replicas[0]!,
      space.slotMarkerPattern,
      () => brief,
      MAX_SCAN.count,
    )) {
      for (const key of keys) slots.add(layout.slotOf(key))
      if (++pages > MAX_SCAN.pages) return layout.slots
    }
  } catch {
    return layout.slots
  }
  return [...slots]
}

/**
 * Sends a command for each slot, and again for those that fail while that can help.
 *
 * @param left - the slots to do; those that are done are taken out
 * @returns the error of one that is left
 */
export async function forEachSlot(
  replicas: ReplicaSet,
  left: Set<number>,
  call: Call,
  send: (slot: number) => Promise<CacheError | undefined>,
): Promise<CacheError | undefined> {
  for (let round = 0; ; round++) {
    let failure: CacheError | undefined
    const sendOne = async (slot: number): Promise<void> => {
      const error = await send(slot)
      if (error === undefined) left.delete(slot)
      else failure = error
    }
    await Promise.all([...left].map(sendOne))
    if (failure === undefined) return undefined
    const pause = replicas.retry(new Map([[replicas.replicas[0]!.id, failure]]), call, round, false)
    if (pause === undefined) return failure
    await pause
  }
}
