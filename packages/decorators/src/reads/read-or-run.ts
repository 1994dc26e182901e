/** Runs a memoized function, either as the loader of a `getOrSet` call or without the cache. */
import type { Cache, GetOrSetOptions, Load } from '@mtaio/core'
import { internalsOf, isPromise, parseValue, scopes, tagsOf, tagsOfChangedParts } from '@mtaio/core/engine'
import { isInTransaction } from '../invalidation/deletions.js'
import { noteMiss, warnIfWriteMisses } from '../invalidation/missed-results.js'
import { followResult, inheritsTags, removeParentsQuietly } from '../invalidation/parent-entries.js'
import { addReader } from '../invalidation/readers.js'
import { signalsOf, withSignal } from '../keys/call.js'
import { throwWithoutArguments } from '../messages.js'
import { warnIfSplit } from '../names/warnings.js'
import type { Decorated } from '../wrapper/decorated.js'
import { streamIn } from '../wrapper/read-once.js'
import { resultTagsOf, tagsFor } from '../wrapper/tags.js'
import type { Outcome, PinnedCall } from './pinned-call.js'

const MAX_WITHHELD_KEYS = 1000

/**
 * The keys whose loads have recently withheld a result, because only one caller could use it: it was a stream, or the
 * arguments changed. Such a load resolves to `undefined`, and this tells the callers that shared it to run the function
 * themselves. They may have called another wrapper, so the keys can't be kept per function.
 */
let withheldKeys = new Set<string>()

/**
 * Runs the function without caching its result. A parent entry that uses the result may still be cached, so with
 * `inheritTags`, the parent is linked to this call's key and tags.
 *
 * @param resolved - The call's cache, if it's known. A cache callback isn't called just to find the schema, because
 *   `when` may exist to keep it from connecting.
 */
export function runUncached(decorated: Decorated, self: unknown, args: unknown[], resolved?: Cache): unknown {
  const { source, original, options } = decorated
  const outer = scopes.inheritsTags ? scopes.load : undefined
  let passTagsOn: ((pending: unknown) => Promise<unknown>) | undefined
  if (outer?.target.shared.inheritsTags) {
    try {
      const cache = decorated.cacheOf(self)
      const [namespace, key] = [internalsOf(cache).namespace, decorated.keyIfAny(cache, self, args)]
      if (key !== undefined) followResult(cache, key)
      if (namespace && options.resultTags) {
        passTagsOn = async (pending) => {
          const result = await pending
          outer.usePart(namespace, await resultTagsOf(options, self, result, false))
          return result
        }
      }
      if (namespace) outer.usePart(namespace, tagsOf(tagsFor(options.tags, self, args) ?? []))
    } catch {
      // Ignore the error: `when` may exist to guard `tags` against arguments that it can't handle, such as a missing
      // user.
    }
  }
  const cache = typeof source === 'function' ? resolved : (source as Cache)
  const schema = schemaOf(decorated, cache)
  const returned = original.apply(self, args)
  const result = passTagsOn?.(returned) ?? returned
  // An override parses the result of `super` as part of its own, and transforms mustn't run twice.
  if (schema === undefined || decorated.isPartOfAnother(self, cache)) return result
  return parsed(schema, options.namespace ?? original.name, result)
}

function schemaOf({ options }: Decorated, cache: Cache | undefined): GetOrSetOptions['schema'] {
  return (options as GetOrSetOptions).schema ?? (cache && internalsOf(cache).loading.schema)
}

/** Applies the schema to a result that doesn't pass through `getOrSet`. Callers may rely on it to strip secrets. */
async function parsed(schema: GetOrSetOptions['schema'], key: string, pending: unknown): Promise<unknown> {
  const result = await pending
  const advice = ' (it also checks results that are not cached: if this one is expected, allow it in the schema)'
  return schema && result !== undefined ? parseValue(schema, key, result, advice) : result
}

/**
 * Returns the cached result or runs the function, for calls that the synchronous in-memory lookup didn't serve. It uses
 * `getOrSet`, which handles database transactions, hooks, and `verifyHits`.
 */
export function readOrRun(pinned: PinnedCall, loading: GetOrSetOptions | undefined): Promise<unknown> {
  const { decorated, self, args } = pinned
  const { original, options } = decorated
  const { cache, key, fingerprint, tags } = pinned
  const signals = signalsOf(args)
  if (loading?.force) {
    warnIfSplit(decorated, cache, self)
    warnIfWriteMisses({ writer: decorated, args, keys: [key] })
  } else decorated.recentKeys.add(key)
  /** The outcome of this call's own run, if it gave `getOrSet` no value. */
  let own: Outcome | undefined
  const load: Load<unknown> = async (context) => {
    addReader(cache, options.namespace ?? decorated.prefixes.of(cache, self).namespace, decorated)
    noteMiss(decorated, args, key)
    const invoke = (given: unknown[]): unknown =>
      original.apply(self, signals.length === 0 ? given : withSignal(given, context.signal))
    const outcome = pinned.mayChange ? await pinned.run(invoke) : { result: await invoke(args), isForKey: true }
    const { result, isForKey } = outcome
    const chosen = isForKey ? decorated.ttlOf(self, result) : 0
    const ttl = isPromise(chosen) ? await chosen : chosen
    if (ttl !== undefined) context.setTtl(ttl)
    if (options.resultTags) context.setTags(await resultTagsOf(options, self, result, ttl !== 0))
    const isWithheld = ttl === 0 && (!isForKey || streamIn(result) !== undefined)
    if (isWithheld) noteWithheld(key)
    else if (result !== undefined) return result
    own = outcome
    return undefined
  }
  const signal = signals.length > 1 ? AbortSignal.any(signals) : signals[0]
  // Pass the tags up front, so that a call made after they're invalidated doesn't join an older in-flight load.
  const how = (signal ?? fingerprint ?? tags) === undefined ? loading : { ...loading, signal, fingerprint, tags }
  const withheldBefore = withheldKeys
  const answer = scopes.inheritsTags ? getOrSetPart(cache, key, load, how) : cache.getOrSet(key, load, how)
  const fail = (error: unknown): never => throwWithoutArguments(error, key)
  return Promise.resolve(answer).then((result) => {
    if (result !== undefined) return result
    const mayBeWithheld = withheldKeys !== withheldBefore || withheldKeys.has(key)
    if (own === undefined && !mayBeWithheld) return undefined
    const pending = own ? own.result : original.apply(self, pinned.originalArguments())
    return parsed(schemaOf(decorated, cache), key, pending).catch(fail)
  }, fail)
}

function noteWithheld(key: string): void {
  // Replace a full set instead of clearing it, so that waiting callers can tell that their key may have been dropped.
  if (withheldKeys.size === MAX_WITHHELD_KEYS) withheldKeys = new Set()
  withheldKeys.add(key)
}

/**
 * Calls `getOrSet` when `inheritTags` is in use. If another entry's loader made this call, that parent entry is
 * recorded as depending on the result. For `refresh`, the entries that depend on the result are invalidated instead.
 */
function getOrSetPart(
  cache: Cache,
  key: string,
  load: Load<unknown>,
  how: GetOrSetOptions | undefined,
): Promise<unknown> {
  if (how?.force && inheritsTags(cache)) return refreshPart(cache, key, load, how)
  followResult(cache, key)
  return cache.getOrSet(key, load, how)
}

async function refreshPart(cache: Cache, key: string, load: Load<unknown>, how: GetOrSetOptions): Promise<unknown> {
  let hasSourceFailed = false
  const watched: Load<unknown> = async (context) => {
    try {
      return await load(context)
    } catch (error) {
      hasSourceFailed = true
      throw error
    }
  }
  try {
    return await cache.getOrSet(key, watched, how)
  } finally {
    // Invalidate the entries that were built from the previous result. That's unnecessary if the function failed,
    // because the result then stays cached (except in a transaction, which always deletes it).
    //
    // If the refresh times out, this runs before the new result is stored, so an entry that's rebuilt in between keeps
    // the stale value. For slow functions, `invalidate` avoids this race.
    if (!hasSourceFailed || isInTransaction(cache)) await removeParentsQuietly(cache, tagsOfChangedParts([key]))
  }
}
