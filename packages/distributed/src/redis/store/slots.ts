/** Does something in every slot of a Redis Cluster, where each one has its own markers of namespaces. */
import type { CacheError } from '@mtaio/exceptions'
import type { KeySpace } from '../format/keys.js'
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import { scanNode } from '../replicas/walk.js'

/** A walk that takes more pages costs more than a command for every slot. */
const SHORT_WALK = { pages: 24, count: 4000 }

/** The slots in which the namespace may have a marker: all, unless a short walk over the Cluster finds out. Never rejects. */
export async function slotsOf(set: ReplicaSet, space: KeySpace, call: Call): Promise<readonly number[]> {
  const { layout, parts } = set
  const slots = new Set<number>()
  // A shard that is down must leave time for the others.
  const brief = { ...call, deadline: parts.clock.now() + (call.deadline - parts.clock.now()) / 4, patience: 0 }
  let pages = 0
  try {
    for await (const keys of scanNode(set, set.replicas[0]!, space.slotMarkerPattern, () => brief, SHORT_WALK.count)) {
      for (const key of keys) slots.add(layout.slotOf(key))
      if (++pages > SHORT_WALK.pages) return layout.slots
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
  set: ReplicaSet,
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
    const pause = set.retry(new Map([[set.replicas[0]!.id, failure]]), call, round, false)
    if (pause === undefined) return failure
    await pause
  }
}
