/**
 * Stops other clients' in-flight loads from caching their results, where no record would. The key or prefix goes into the
 * namespace's log (`../format/prefix-log.ts`), and the namespace's marker tells loads to check that log.
 */
import type { CacheError } from '@mtaio/exceptions'
import { NO_TAGS } from '../format/envelope.js'
import { type KeySpace, unusedKeyBeside } from '../format/keys.js'
import { encodePrefix } from '../format/prefix-log.js'
import { markerOperation, NO_MARKERS, Opcode } from '../format/script-arguments.js'
import { NO_VERSION } from '../format/version.js'
import type { OperationContext } from '../per-server/operation-context.js'
import type { Replica } from '../per-server/replica.js'
import type { SendToMarkers } from '../per-server/slot-strategy.js'
import type { ReplicaSet } from '../replicas/replica-set.js'

/** Stops the loads of all keys with a prefix on one server. Resolves to an error on failure. */
export async function fenceLoadsOn(
  replicas: ReplicaSet,
  replica: Replica,
  space: KeySpace,
  prefix: string,
  number: number,
  call: OperationContext,
): Promise<CacheError | undefined> {
  const mark = await logPrefix(replica, space, prefix, number, call)
  return typeof mark === 'function' ? replicas.slotStrategy.forEachMarkerSet(space, call, mark) : mark
}

/**
 * Stops the loads of one key on the cache's only server, along with those of longer keys that start with it. Unlike a
 * tombstone for each key, the log has a bounded size, so this suits a full server. Resolves to an error on failure.
 */
export async function fenceLoadsOfKey(
  replicas: ReplicaSet,
  space: KeySpace,
  name: string,
  call: OperationContext,
): Promise<CacheError | undefined> {
  const mark = await logPrefix(replicas.all[0]!, space, name, replicas.time.now() * 1000, call)
  return typeof mark === 'function' ? mark(replicas.slotStrategy.spaceMarkersOf(space, space.keyOf(name)), call) : mark
}

/** Adds a prefix to the log, and returns a function that points a namespace's marker to the new item. */
async function logPrefix(
  replica: Replica,
  space: KeySpace,
  prefix: string,
  number: number,
  call: OperationContext,
): Promise<SendToMarkers | CacheError | undefined> {
  const envelope = encodePrefix(prefix)
  const item = { action: Opcode.logPrefix, key: space.prefixLog, envelope, ttl: number, markers: NO_MARKERS }
  const logged = await replica.apply(item, call.deadline)
  if ('error' in logged) return logged.error
  if (logged.kind !== 'done' || logged.number === undefined) return undefined
  return async (markers, { deadline }) => {
    const group = { spaces: [markers[0]!, markers.at(-1)!], tags: NO_TAGS, watched: NO_TAGS }
    const step = markerOperation(Opcode.markPrefix, unusedKeyBeside(markers[0]!), NO_VERSION, group, logged.number)
    const outcome = await replica.apply(step, deadline)
    return 'error' in outcome ? outcome.error : undefined
  }
}
