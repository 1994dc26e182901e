/**
 * `deleteByPrefix` first fences the loads under way on every server, and then scans for the entries and deletes them.
 */

import type { CacheError } from '@mtaio/exceptions'
import type { InvalidationProgress, StoreCall } from '../../store/cache-store.js'
import { NO_TAGS } from '../format/envelope.js'
import { type KeySpace, unusedKeyBeside } from '../format/keys.js'
import { Action, markerStep, NO_MARKERS } from '../format/plan.js'
import { encodePrefix } from '../format/prefix-log.js'
import { NO_VERSION } from '../format/version.js'
import { tooFew } from '../replicas/failures.js'
import { deletionOf } from '../replicas/removal.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { firstAnswer } from '../replicas/retry.js'
import { scan, scanServer } from '../replicas/walk.js'
import type { Call } from '../server/call.js'
import type { Replica } from '../server/replica.js'
import { versionOfFailure } from '../server/version-of-failure.js'
import { callOf, nextStepOf, type RedisContext } from './context.js'
import { isOutage } from './outage-queue.js'

/** @param remove - deletes one entry */
export async function deleteByPrefix(
  { replicas }: RedisContext,
  space: KeySpace,
  prefix: string,
  call: StoreCall,
  progress: InvalidationProgress | undefined,
  remove: (name: string, call: Call) => Promise<void>,
): Promise<void> {
  try {
    const first = callOf(replicas, call)
    await replicas.readiness.wait(first)
    await replicas.formats.current.invalidations.fenceLoads(space, first, () =>
      fenceLoads(replicas, space, prefix, first),
    )
    const visit = progress?.beginWalk() ?? ((_name, run) => run())
    const seen = new Set<string>()
    for await (const { keys } of scan(replicas, space.patternOf(prefix), () => nextStepOf(replicas, call))) {
      const names = [...new Set(keys.flatMap((key) => space.nameOf(key) ?? []))].filter((name) => !seen.has(name))
      // Remembering the names pays only on independent servers, where each copy of an entry is found.
      if (replicas.all.length > 1) for (const name of names) seen.add(name)
      const step = nextStepOf(replicas, call)
      await Promise.all(names.map((name) => visit(name, () => remove(name, step))))
    }
  } catch (error) {
    if (isOutage(error)) queue(replicas, space, prefix)
    throw error
  }
}

/** Logs the prefix on as many servers as any invalidation needs. The other servers get it when they are back. */
async function fenceLoads(replicas: ReplicaSet, space: KeySpace, prefix: string, call: Call): Promise<void> {
  const { read, write, isStrict } = call.quorums
  const needed = isStrict ? replicas.all.length - Math.min(read, write) + 1 : 1
  const errors = new Map<string, CacheError>()
  // The number is the same on all servers, so a load that has seen it on one recognizes it on the others.
  const number = replicas.time.now() * 1000
  const fence = async (replica: Replica): Promise<void> => {
    try {
      if (!replica.isUp && needed === 1 && replicas.all.some(({ isUp }) => isUp)) throw replica.failure
      const maxWaitWhileDown = replicas.all.length > needed ? 0 : call.maxWaitWhileDown
      await firstAnswer(replicas, [replica], { ...call, maxWaitWhileDown }, () =>
        fenceLoadsOn(replicas, replica, space, prefix, number, call),
      )
    } catch (error) {
      errors.set(replica.id, error as CacheError)
      const send = () => fenceLoadsOn(replicas, replica, space, prefix, number, replicas.call())
      replica.missedWrites.add({ id: `${space.prefixLog}:${prefix}`, send })
    }
  }
  await Promise.all(replicas.all.map(fence))
  const done = replicas.all.length - errors.size
  if (done < needed)
    throw tooFew(replicas, `${done} of ${needed} nodes have taken note of the prefix`, needed, done, errors)
}

async function fenceLoadsOn(
  replicas: ReplicaSet,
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
  // The format has changed, and the new one fences the loads in its own way.
  if (logged.kind !== 'done' || logged.number === undefined) return undefined
  const mark = async (markers: readonly string[], { deadline }: Call): Promise<CacheError | undefined> => {
    const group = { spaces: [markers[0]!, markers.at(-1)!], tags: NO_TAGS, watched: NO_TAGS }
    const step = markerStep(Action.markPrefix, unusedKeyBeside(markers[0]!), NO_VERSION, group, logged.number)
    const outcome = await replica.apply(step, deadline)
    return 'error' in outcome ? outcome.error : undefined
  }
  return replicas.layout.forEachMarkerSet(space, call, mark)
}

/** Queues the deletion: each server is scanned when it is back. Entries that were written since the failure stay. */
function queue(replicas: ReplicaSet, space: KeySpace, prefix: string): void {
  const version = versionOfFailure(replicas.time)
  const start = space.keyOf(prefix)
  for (const replica of replicas.all) {
    const send = async (): Promise<CacheError | undefined> => {
      const number = replicas.time.now() * 1000
      const callNow = (): Call => replicas.call(undefined, undefined, 0)
      try {
        const unfenced = await fenceLoadsOn(replicas, replica, space, prefix, number, callNow())
        if (unfenced !== undefined) return unfenced
        for await (const keys of scanServer(replicas, replica, space.patternOf(prefix), callNow)) {
          const errors = await Promise.all(keys.map((key) => replica.store(() => deletionOf(replicas, key, version()))))
          if (errors.some((error) => error !== undefined)) return errors.find((error) => error !== undefined)
        }
        return undefined
      } catch (error) {
        return error as CacheError
      }
    }
    replica.missedWrites.add({ id: `${space.prefixLog}:${prefix}`, concerns: (key) => key.startsWith(start), send })
  }
}
