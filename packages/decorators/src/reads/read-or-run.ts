/** Runs a memoized function, either as the loader of a `getOrSet` call or without the cache. */
import type { Cache, GetOrSetOptions, Load } from '@mtaio/core'
import {
  internalsOf,
  isPromise,
  PASSED_OVER,
  parseValue,
  scopes,
  streamIn,
  tagOfKey,
  tagsOf,
  tagsOfPart,
  UNMARKED,
} from '@mtaio/core/engine'
import { type Changes, isInTransaction, removeChanged } from '../invalidation/changes.js'
import { exactKeyOf, fingerprintOf, isConflict } from '../keys/address.js'
import { signalsOf, withSignal } from '../keys/call.js'
import { throwWithoutArguments } from '../messages.js'
import { refuseClashes } from '../wrapper/clashes.js'
import { type Decorated, kindOfArgument } from '../wrapper/decorated.js'
import { addReader } from '../wrapper/readers.js'
import { resultTagsOf, tagsFor } from '../wrapper/tags.js'
import { ownChangesIn } from '../writes/running-writes.js'
import { isChanged } from './own-changes.js'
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
      const [namespace, key] = [internalsOf(cache).namespace, decorated.keyIfAny(self, args)]
      if (key !== undefined) followResult(cache, key)
      if (options.resultTags) {
        passTagsOn = async (pending) => {
          const result = await pending
          outer.usePart(namespace, await resultTagsOf(options, self, result, false))
          return result
        }
      }
      outer.usePart(namespace, tagsOf(tagsFor(options.tags, self, args) ?? []))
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

/** With `inheritTags`, links the entry that's being loaded to a result, so that changing the result invalidates it too. */
export function followResult(cache: Cache, key: string): void {
  const parent = scopes.load
  const namespace = parent && internalsOf(cache).namespace
  if (namespace?.shared.inheritsTags) parent?.usePart(namespace, tagsOfPart(key))
}

/**
 * Returns the cached result or runs the function, for calls that the synchronous in-memory lookup didn't serve. It uses
 * `getOrSet`, which handles database transactions, hooks, and `verifyHits`.
 */
export function readOrRun(pinned: PinnedCall, loading: GetOrSetOptions | undefined): Promise<unknown> {
  const { decorated, cache, self, args, address } = pinned
  // Don't leave these to the loader, because a process may only get hits on results that others have loaded.
  refuseClashes(decorated, cache, self, address)
  const kind = kindOfArgument(args[0], address.key)
  if (kind !== undefined) decorated.argumentKinds.add(kind)

  if (loading?.force) return refresh(pinned, loading)
  const changes = ownChangesIn(internalsOf(cache).namespace)
  return changes.length === 0 ? read(pinned, loading) : readInWrite(pinned, loading, changes)
}

async function readInWrite(
  pinned: PinnedCall,
  loading: GetOrSetOptions | undefined,
  changes: readonly Changes[],
): Promise<unknown> {
  const { decorated, cache, self, address } = pinned
  const key = decorated.conflicts.has(address) ? exactKeyOf(address) : address.key
  if (!(await isChanged(pinned, key, changes))) return read(pinned, loading)
  return runUncached(decorated, self, pinned.originalArguments(), cache)
}

function read(pinned: PinnedCall, loading: GetOrSetOptions | undefined): Promise<unknown> {
  const { decorated, cache, address } = pinned
  if (scopes.inheritsTags) followResult(cache, address.key)
  if (isLoadedByOuterCall(pinned)) {
    decorated.conflicts.add(address)
    return getOrLoad(pinned, loading, true)
  }
  // Another process's `cachePut` stores under the plain key. An original can't be reloaded, so always look there first.
  return getOrLoad(pinned, loading, decorated.conflicts.has(address) && !internalsOf(cache).isOriginal)
}

/**
 * Whether an enclosing call with another signature is loading the same key, as when a method calls itself on another
 * instance. The cache would mistake that for a cycle.
 */
function isLoadedByOuterCall({ decorated, address }: PinnedCall): boolean {
  for (let run = scopes.load; run; run = run.outer?.run) {
    if (run.key !== address.key) continue
    return (
      (run.fingerprint ?? UNMARKED) !== fingerprintOf(address.signature, decorated.options.resultTags !== undefined)
    )
  }
  return false
}

/** Replaces the result under the plain key, and then removes those of other spellings and the entries built from any. */
async function refresh(pinned: PinnedCall, loading: GetOrSetOptions): Promise<unknown> {
  const { decorated, cache, address } = pinned
  let hasSourceFailed = false
  try {
    return await getOrLoad(pinned, loading, false, () => (hasSourceFailed = true))
  } finally {
    // If the function failed, the previous result stays cached, except in a transaction, which always deletes it.
    //
    // If the refresh times out, this runs before the new result is stored, so an entry that's rebuilt in between keeps
    // the stale value. For slow functions, `invalidate` avoids this race.
    if (!hasSourceFailed || isInTransaction(cache)) {
      decorated.conflicts.resolve(address)
      // `refresh` must return its result even during a cache outage. The invalidation is then queued.
      const report = (error: unknown): void => internalsOf(cache).namespace.reportError(error)
      await removeChanged(cache, { keys: [address.key] }, []).catch(report)
    }
  }
}

/**
 * @param isExact - Whether to use the call's exact key, because another spelling has held the plain one.
 * @param onFailure - Called if the function throws.
 */
function getOrLoad(
  pinned: PinnedCall,
  loading: GetOrSetOptions | undefined,
  isExact: boolean,
  onFailure?: () => void,
): Promise<unknown> {
  const { decorated, self, args, cache, address } = pinned
  const { options, conflicts } = decorated
  const key = isExact ? exactKeyOf(address) : address.key
  const signals = signalsOf(args)
  /** The outcome of this call's own run, if it gave `getOrSet` no value. */
  let own: Outcome | undefined
  const load: Load<unknown> = async (context) => {
    if (!isExact && isConflict((context as { [PASSED_OVER]?: string })[PASSED_OVER], address)) {
      // Leave the other call's result alone. This load's callers try again with the exact key.
      conflicts.add(address)
      noteWithheld(key)
      return context.noStore()
    }
    try {
      // A method's default namespace isn't known before its first call, and the registry may have dropped any reader.
      addReader(decorated, internalsOf(cache), decorated.owners.of(self).namespace)
      const invoke = (given: unknown[]): unknown =>
        decorated.load(self, signals.length === 0 ? given : withSignal(given, context.signal))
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
    } catch (error) {
      onFailure?.()
      throw error
    }
  }
  const signal = signals.length > 1 ? AbortSignal.any(signals) : signals[0]
  const fingerprint = fingerprintToStore(pinned)
  // Pass the tags up front, so that a call made after they're invalidated doesn't join an older in-flight load.
  const tags = isExact
    ? [...(pinned.tags ?? internalsOf(cache).loading.tags ?? []), tagOfKey(address.key)]
    : pinned.tags
  const withheldBefore = withheldKeys
  const answer = cache.getOrSet(key, load, { ...loading, signal, fingerprint, tags })
  const fail = (error: unknown): never => throwWithoutArguments(error, key)
  return Promise.resolve(answer).then((result) => {
    if (result !== undefined) return result
    if (own === undefined && !isExact && !loading?.force && conflicts.has(address))
      return getOrLoad(pinned, loading, true)
    const mayBeWithheld = withheldKeys !== withheldBefore || withheldKeys.has(key)
    if (own === undefined && !mayBeWithheld) return undefined
    const pending = own ? own.result : decorated.original.apply(self, pinned.originalArguments())
    return parsed(schemaOf(decorated, cache), key, pending).catch(fail)
  }, fail)
}

/** Reuses the owner's string if it's equal. That saves memory, and lets a hit compare two pointers instead of texts. */
function fingerprintToStore({ decorated, self, address }: PinnedCall): string {
  const fingerprint = fingerprintOf(address.signature, decorated.options.resultTags !== undefined)
  const { ofString, ofNumber } = decorated.owners.of(self)
  if (fingerprint === ofString) return ofString
  return fingerprint === ofNumber ? ofNumber : fingerprint
}

function noteWithheld(key: string): void {
  // Replace a full set instead of clearing it, so that waiting callers can tell that their key may have been dropped.
  if (withheldKeys.size === MAX_WITHHELD_KEYS) withheldKeys = new Set()
  withheldKeys.add(key)
}
