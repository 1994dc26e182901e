/** Handles misses for `cache.sync.getOrSet`. Synchronous loads never wait for other loads or share their results. */

import type { SyncLoadContext } from '../api/sync-cache.js'
import type { MaybePromise } from '../async/maybe-promise.js'
import { scopes } from '../async/scope.js'
import { atOnce, checkLoader } from '../input/checks.js'
import { cycleOf } from './cycles.js'
import type { LoadTarget } from './load-target.js'
import type { CheckedLoading } from './options/options.js'
import { isAbsence } from './results/absence.js'
import { Run } from './run.js'

/** Loads and caches a value synchronously. The value isn't cached if `load` itself changes or invalidates the key. */
export function loadSync<T>(
  target: LoadTarget<T>,
  key: string,
  load: (context: SyncLoadContext<T>) => T,
  options: CheckedLoading,
): MaybePromise<T> {
  checkLoader(load)
  const cycle = cycleOf(target, key, true)
  if (cycle) throw cycle
  const run = new Run<T, undefined>(target, { key, options, found: undefined, stale: undefined })
  run.isSync = true
  const fence = target.fences.open(key)
  fence.kind = 'load'
  if (options.isPrivate) fence.isBroken = fence.isOvertaken = true
  try {
    const value = atOnce<T>('load', run.call(load))
    atOnce('schema', run.validate(value))
    run.accept(value)
    if (run.leavesNoValue(fence) && run.mustRemoveOld(fence)) target.removeOutdated(key)
    return target.fill(key, value, run, fence, undefined)
  } catch (error) {
    const isAbsent = isAbsence(error, key)
    run.outdatesOld ||= isAbsent
    if (run.mustRemoveOld(fence)) target.removeOutdated(key)
    if (isAbsent && options.allowUndefined) return undefined as T
    if (!run.isInCheck) target.loadFailed(key, error, run.seconds, false)
    throw error
  } finally {
    run.leaveScope()
    scopes.load?.usePart(target, run.tags, run.parts.isStale)
    target.fences.close(fence)
  }
}
