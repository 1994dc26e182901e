/** `deleteByPrefix`: first the loads under way are fenced, on every node. Then a walk deletes the entries. */

import type { CacheError } from '@mtaio/exceptions'
import type { StoreCall } from '../../store/cache-store.js'
import { NO_TAGS } from '../format/envelope.js'
import { type KeySpace, unusedKeyBeside } from '../format/keys.js'
import { Action, markerStep, NO_MARKERS } from '../format/plan.js'
import { encodePrefix } from '../format/prefix-log.js'
import { NO_VERSION } from '../format/version.js'
import { deletionOf } from '../replicas/removal.js'
import type { Call, ReplicaSet } from '../replicas/replica-set.js'
import { scan, scanNode } from '../replicas/walk.js'
import type { Replica } from '../server/replica.js'
import { versionOfFailure } from '../server/version-of-failure.js'
import { callOf, nextStepOf, type RedisContext } from './context.js'
import { isOutage } from './outage-queue.js'
import { forEachSlot, slotsOf } from './slots.js'

/** So many slots are one step of a call, with the time of a call. */
const SLOTS_PER_STEP = 1024

/** @param remove - deletes one entry */
export async function deleteByPrefix(
  { set }: RedisContext,
  space: KeySpace,
  prefix: string,
  call: StoreCall,
  remove: (name: string, call: Call) => Promise<void>,
): Promise<void> {
  try {
    const first = callOf(set, call)
    await set.ready(first)
    await set.formats.current.invalidations.fenceLoads(space, first, () => fenceLoads(set, space, prefix, first))
    const seen = new Set<string>()
    for await (const { keys } of scan(set, space.patternOf(prefix), () => nextStepOf(set, call))) {
      const names = [...new Set(keys.flatMap((key) => space.nameOf(key) ?? []))].filter((name) => !seen.has(name))
      // Only copies come twice so often that it pays.
      if (set.replicas.length > 1) for (const name of names) seen.add(name)
      const step = nextStepOf(set, call)
      await Promise.all(names.map((name) => remove(name, step)))
    }
  } catch (error) {
    if (isOutage(error)) queue(set, space, prefix)
    throw error
  }
}

/** Needs as many nodes as any invalidation does. The others get it later. */
async function fenceLoads(set: ReplicaSet, space: KeySpace, prefix: string, call: Call): Promise<void> {
  const { read, write, isStrict } = call.quorums
  const needed = isStrict ? set.replicas.length - Math.min(read, write) + 1 : 1
  const errors = new Map<string, CacheError>()
  // The same on all nodes, so that a load that has seen it on one knows it on the others.
  const number = set.time.now() * 1000
  const fence = async (replica: Replica): Promise<void> => {
    try {
      if (!replica.isUp && needed === 1 && set.replicas.some(({ isUp }) => isUp)) throw replica.failure
      const patience = set.replicas.length > needed ? 0 : call.patience
      await set.firstAnswer([replica], { ...call, patience }, () =>
        fenceLoadsOn(set, replica, space, prefix, number, call),
      )
    } catch (error) {
      errors.set(replica.id, error as CacheError)
      const send = () => fenceLoadsOn(set, replica, space, prefix, number, set.call())
      replica.hints.add({ id: `${space.prefixLog}:${prefix}`, send })
    }
  }
  await Promise.all(set.replicas.map(fence))
  const done = set.replicas.length - errors.size
  if (done < needed) throw set.tooFew(`${done} of ${needed} nodes have taken note of the prefix`, needed, done, errors)
}

async function fenceLoadsOn(
  set: ReplicaSet,
  replica: Replica,
  space: KeySpace,
  prefix: string,
  number: number,
  call: Call,
): Promise<CacheError | undefined> {
  const entry = {
    action: Action.logPrefix,
    key: space.prefixLog,
    envelope: encodePrefix(prefix),
    ttl: number,
    markers: NO_MARKERS,
  }
  const logged = await replica.apply(entry, call.deadline)
  if ('error' in logged) return logged.error
  // A client of format 1 has turned up, and its timestamp follows.
  if (logged.kind !== 'done' || logged.number === undefined) return undefined
  const mark = async (markers: readonly string[], { deadline }: Call): Promise<CacheError | undefined> => {
    const group = { spaces: [markers[0]!, markers.at(-1)!], tags: NO_TAGS, watched: NO_TAGS }
    const step = markerStep(Action.markPrefix, unusedKeyBeside(markers[0]!), NO_VERSION, group, logged.number)
    const outcome = await replica.apply(step, deadline)
    return 'error' in outcome ? outcome.error : undefined
  }
  if (!set.layout.isSlotted) return mark(space.markers, call)
  const slots = await slotsOf(set, space, call)
  for (let from = 0; from < slots.length; from += SLOTS_PER_STEP) {
    const step = from === 0 ? call : { ...call, deadline: set.call().deadline }
    const some = new Set(slots.slice(from, from + SLOTS_PER_STEP))
    const error = await forEachSlot(set, some, step, (slot) => mark(space.markersIn(slot), step))
    if (error !== undefined) return error
  }
  return undefined
}

/** Each node is walked when it is back. What was written since the failure stays. */
function queue(set: ReplicaSet, space: KeySpace, prefix: string): void {
  const version = versionOfFailure(set.time)
  const start = space.keyOf(prefix)
  for (const replica of set.replicas) {
    const send = async (): Promise<CacheError | undefined> => {
      const number = set.time.now() * 1000
      const callNow = (): Call => set.call(undefined, undefined, 0)
      try {
        const unfenced = await fenceLoadsOn(set, replica, space, prefix, number, callNow())
        if (unfenced !== undefined) return unfenced
        for await (const keys of scanNode(set, replica, space.patternOf(prefix), callNow)) {
          const errors = await Promise.all(keys.map((key) => replica.store(() => deletionOf(set, key, version()))))
          if (errors.some((error) => error !== undefined)) return errors.find((error) => error !== undefined)
        }
        return undefined
      } catch (error) {
        return error as CacheError
      }
    }
    replica.hints.add({ id: `${space.prefixLog}:${prefix}`, concerns: (key) => key.startsWith(start), send })
  }
}
