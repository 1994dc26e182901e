/**
 * Makes loads wait for a `LoadLimit` slot. If the follower catches up during the wait and the cached entry is still
 * valid, the load skips the database query.
 */

import type { Load, LoadContext } from '../../api/options.js'
import { type ScopedRun, scopes, withinThisLoad } from '../../async/scope.js'
import type { CacheNamespace, LiveEntry, LoadRequest } from '../../loading/load-target.js'
import { matchesFingerprint } from '../../loading/options/rules.js'
import { probeOf } from '../../local/internal-access.js'
import { parseStored } from '../../options/schema.js'
import type { LoadLimit, Slot } from './load-limit.js'

/**
 * The loads that share one concurrency slot: either a single load, or all keys in a `getOrSetMany` call, which must
 * start together to be batched into one query.
 */
interface Group<T> {
  readonly namespace: CacheNamespace<T>
  readonly load: Load<T>
  readonly tags: readonly string[] | undefined
  readonly slot: Slot
  readonly requests: LoadRequest<T, unknown>[]
  /**
   * Resolves when the loads can start. For each item in `requests`, it holds the cached entry if that can be served
   * instead.
   */
  readonly ready: Promise<(LiveEntry<T> | undefined)[]>
  /** The number of unfinished loads in this group. */
  open: number
}

export class LimitedLoads {
  readonly #slots = new WeakMap<ScopedRun, Slot>()
  /** The most recently created group. More keys can join it until a microtask clears this field. */
  #newest: Group<never> | undefined

  /**
   * Releases the slot of a parent load (`page`) that's waiting for a nested load. Otherwise, parents could hold every
   * slot and their children would never start.
   */
  release(page: ScopedRun): void {
    this.#slots.get(page)?.release()
  }

  /** Returns a function that calls `load` once it has a slot. */
  wrap<T>(limit: LoadLimit, namespace: CacheNamespace<T>, request: LoadRequest<T, unknown>, load: Load<T>): Load<T> {
    return async (context: LoadContext<T>) => {
      const run = scopes.load
      if (run === undefined) return load(context)
      const within = withinThisLoad()
      const group = this.#groupFor(limit, namespace, request, load, run.outer?.run !== undefined)
      const place = group.requests.push(request) - 1
      this.#slots.set(run, group.slot)
      group.open++
      try {
        const entry = (await group.ready)[place]
        // The load was aborted while queued: its callers gave up, or got their result from another load.
        if (context.signal.aborted) throw context.signal.reason
        if (entry === undefined) return await within(() => load(context))
        // Mark the result as stale so it isn't written back, which would reset the existing entry's TTL.
        run.addTags(entry.tags)
        run.usePart(namespace, undefined, true)
        return entry.value
      } finally {
        if (--group.open === 0) group.slot.release()
      }
    }
  }

  #groupFor<T>(
    limit: LoadLimit,
    namespace: CacheNamespace<T>,
    { options: { tags } }: LoadRequest<T, unknown>,
    load: Load<T>,
    isPart: boolean,
  ): Group<T> {
    const newest = this.#newest as Group<T> | undefined
    if (newest?.namespace === namespace && newest.load === load && newest.tags === tags) return newest
    void Promise.resolve().then(() => {
      this.#newest = undefined
    })
    const slot = limit.take(isPart)
    const requests: Group<T>['requests'] = []
    const ready = slot.granted.then(() => Promise.all(requests.map((each) => servableEntry(namespace, each))))
    const group = { namespace, load, tags, slot, requests, ready, open: 0 }
    this.#newest = group as unknown as Group<never>
    return group
  }
}

/**
 * Returns the entry that a queued load was going to replace, if the follower has since caught up without invalidating
 * it. Never rejects.
 */
async function servableEntry<T>(
  namespace: CacheNamespace<T>,
  { key, options, stale }: LoadRequest<T, unknown>,
): Promise<LiveEntry<T> | undefined> {
  const isWithheld = (tags: readonly string[] | undefined): boolean =>
    namespace.shared.lag?.ageOf(namespace.path, tags) !== undefined
  if (stale === undefined || isWithheld(options.tags)) return undefined
  try {
    const entry = await probeOf(namespace).liveEntry(key)
    if (entry === undefined || isWithheld(entry.tags) || !matchesFingerprint(options, entry.fingerprint))
      return undefined
    return options.schema && (await parseStored(options.schema, entry.value)) === undefined ? undefined : entry
  } catch {
    // The cache is down or the entry is unreadable, so fall back to the database.
    return undefined
  }
}
