/**
 * Removes the results that nobody can read anymore. On a plain cache, a result may belong to one instance or one wrapped
 * function (`../names/receivers.ts`), and an application may create those for every request.
 *
 * It scans the cache after a garbage collection has freed such an object. Tracking each object's keys instead would
 * make long-lived functions pay for every entry.
 */
import { type CacheInternals, type CacheNamespace, expireByFingerprint } from '@mtaio/core/engine'
import { isObject } from '../keys/snapshot.js'
import { markOfObject, objectMarksIn } from '../names/marks.js'
import type { Subject } from '../names/members.js'

const orphansByCache = new WeakMap<CacheNamespace<unknown>, Orphans>()

/** Makes the results of a call's instance or function end with it, unless others can read them. */
export function removeOnceCollected(reader: Subject, self: unknown, { namespace, isOriginal }: CacheInternals): void {
  const hasOwnResults = reader.hasResultsPerInstance && isObject(self)
  if (!hasOwnResults && reader.options.namespace !== undefined) return
  // Some Cloudflare Workers don't have `FinalizationRegistry`.
  if (isOriginal || typeof FinalizationRegistry !== 'function') return
  const orphans = orphansByCache.getOrInsertComputed(namespace, () => new Orphans(namespace))
  orphans.watch(hasOwnResults ? self : reader)
}

class Orphans {
  readonly #cache: CacheNamespace<unknown>
  readonly #watched = new WeakSet<object>()
  readonly #collectedMarks = new Set<string>()
  readonly #registry = new FinalizationRegistry<string>((mark) => {
    // One garbage collection reports many objects in a row, and they share a scan.
    if (this.#collectedMarks.size === 0) void Promise.resolve().then(() => this.#remove())
    this.#collectedMarks.add(mark)
  })

  constructor(cache: CacheNamespace<unknown>) {
    this.#cache = cache
  }

  watch(object: object): void {
    if (this.#watched.has(object)) return
    this.#watched.add(object)
    this.#registry.register(object, markOfObject(object))
  }

  #remove(): void {
    const collected = this.#collectedMarks
    // A long-lived function's entries mostly have the same fingerprint, so parse it only once.
    let lastKept: string | undefined
    expireByFingerprint(this.#cache, (fingerprint) => {
      if (fingerprint === lastKept) return false
      const isOrphan = objectMarksIn(fingerprint).some((mark) => collected.has(mark))
      if (!isOrphan) lastKept = fingerprint
      return isOrphan
    })
    collected.clear()
  }
}
