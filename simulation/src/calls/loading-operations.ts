/** Runs and records the operations that may call a loader, including the decorators. */

import type { GetOrSetOptions, LoadMany } from '@mtaio/core'
import { UNMARKED, WITH_RESULT_TAGS } from '@mtaio/core/engine'
import { cacheEvict, cachePut, invalidateAll, withCache } from '@mtaio/decorators'
import { scopes } from '../../../packages/core/src/async/scope.js'
import type { Call } from '../recording/call.js'
import { isInOriginalsNamespace } from '../recording/call.js'
import { CallerAborted, invalidationsOf, SCAN_BUDGETS, writeOf } from '../recording/recorded-client.js'
import { type LoadScript, RecordedLoad, type ScriptedLoad, staleWindowOf } from '../recording/recorded-load.js'
import type { CallStart } from '../recording/recorder.js'
import type { Operation } from './plain-operations.js'
import { type Actor, formOf, isValueOf, type Step, valueFor } from './step.js'

type Reads = Promise<readonly Call[]>

/** The calls that a loader can make to read a child entry. */
const CHILD_READERS = { getOrSet, getOrSetMany, withCache: callCached, get: getChild }
export const CHILD_OPERATIONS = Object.keys(CHILD_READERS) as (keyof typeof CHILD_READERS)[]

export const LOADING_OPERATIONS = {
  getOrSet,
  force(actor, step) {
    const forced = { ...step, loading: { ...step.loading, force: true } }
    // Use a batch only if the load reads no child entry, because the batch might include the child's key.
    return step.load.part === undefined
      ? formOf(step, getOrSet, getOrSet, getOrSetMany)(actor, forced)
      : getOrSet(actor, forced)
  },
  getOrSetMany,
  getOrSetByCache: (actor, step) => loadByCache(actor, step, [step.key], () => actor.client.cache.getOrSet(step.key)),
  getOrSetManyByCache: (actor, step) =>
    loadByCache(actor, step, step.keys, () => actor.client.cache.getOrSetMany(step.keys)),
  withCache: callCached,
  refresh(actor, step) {
    const options = { ...cachedOptionsOf(step), force: true }
    const load = new RecordedLoad(actor.client, [step.key], plainScriptOf(actor, step), options)
    return load.run((run) => cachedFunction(actor, step, run).refresh(idOf(step)))
  },
  invalidate: (actor, step) =>
    actor.client.record([removalOf(actor, step)], () => cachedFunction(actor, step).invalidate(idOf(step))),
  cachePut: put,
  cacheEvict: evict,
} satisfies Record<string, Operation>

function getOrSet(actor: Actor, step: Step): Reads {
  const { client } = actor
  const options = optionsOf(actor, step)
  return new RecordedLoad(client, [step.key], scriptOf(actor, step), options).run((load) =>
    client.cache.getOrSet(step.key, load, ttlOrOptions(step, options)),
  )
}

function getOrSetMany(actor: Actor, step: Step): Reads {
  const { client } = actor
  const options = optionsOf(actor, step)
  return new RecordedLoad(client, step.keys, scriptOf(actor, step), options).run((load) =>
    client.cache.getOrSetMany(step.keys, manyOf(load), ttlOrOptions(step, options)),
  )
}

async function getChild({ client }: Actor, { key }: Step): Reads {
  let reads: readonly Call[] = []
  await client.record([{ kind: 'read', key, renews: true }], (calls) => {
    reads = calls
    return client.cache.get(key)
  })
  return reads
}

/** Returns a batch loader that runs `load` for each key. */
export function manyOf(load: ScriptedLoad): LoadMany<unknown> {
  return async (keys, { of }) => {
    const pairs = await Promise.all(keys.map(async (key) => [key, await load(of(key))] as const))
    return pairs.filter(([, value]) => value !== undefined)
  }
}

/** Runs a call that uses the constructor's loader. Namespaces don't have one, so they use `getOrSet` instead. */
function loadByCache(actor: Actor, step: Step, keys: readonly string[], call: () => Promise<unknown>): Reads {
  if (step.namespace !== '') return getOrSet(actor, step)
  // Don't read a child entry, because the loader may get the child's key in the same batch.
  const script = scriptOf(actor, { ...step, load: { ...step.load, part: undefined } })
  return new RecordedLoad(actor.client, keys, { ...script, usesCacheLoader: true }, {}).run((load) => {
    for (const key of keys) actor.loads.set(key, load)
    return call()
  })
}

function scriptOf(actor: Actor, step: Step): LoadScript {
  const { takes, part, ...script } = step.load
  const work = async (): Reads => {
    const reads = part && (await CHILD_READERS[part.operation as keyof typeof CHILD_READERS](actor, part))
    await actor.sleep(takes)
    return reads ?? []
  }
  return { ...script, value: `v${step.number}`, work, isCheck }
}

/** Whether `verifyHits` started the current load. Only the async scope distinguishes it from a refresh. */
function isCheck(): boolean {
  return scopes.current?.check !== undefined
}

/**
 * Returns the script for a decorated function. It has no load context, so it can't set a TTL, and only `resultTags` can
 * add tags.
 */
function plainScriptOf(actor: Actor, step: Step): LoadScript {
  return { ...scriptOf(actor, step), lateTags: step.resultTags, lateTtl: undefined, isDecorated: true }
}

/** Returns the options that a decorated function loads with. Its fingerprint says whether it has `resultTags`. */
function cachedOptionsOf({ cached, resultTags }: Step): GetOrSetOptions {
  return { ...cached, fingerprint: resultTags === undefined ? UNMARKED : WITH_RESULT_TAGS }
}

function optionsOf(actor: Actor, step: Step): GetOrSetOptions {
  return step.leavesAfter === undefined ? step.loading : { ...step.loading, signal: signalOf(actor, step.leavesAfter) }
}

/** Whether the step uses a call's short form. This is independent of `variant`, so that every variant gets both. */
function isShort({ number }: Step): boolean {
  return number % 2 === 1
}

/** In the short form, replaces options that set at most a TTL with a string such as `'5s'`. */
function ttlOrOptions(step: Step, options: GetOrSetOptions): string | GetOrSetOptions {
  const { ttl, ...others } = options
  if (!isShort(step) || Object.values(others).some(Boolean)) return options
  // Like the cache's default, two days outlast the history.
  return ttl === undefined ? '2d' : `${ttl}s`
}

function tagsOptionOf(step: Step, tags: readonly string[]): readonly string[] | (() => readonly string[]) {
  return isShort(step) ? tags : () => tags
}

export function signalOf({ sleep }: Actor, abortsAfter: number): AbortSignal {
  const controller = new AbortController()
  void sleep(abortsAfter).then(() => controller.abort(new CallerAborted('the caller has left')))
  return controller.signal
}

function callCached(actor: Actor, step: Step): Reads {
  const isUsed = formOf(step, true, true, true, true, false)
  const script = { ...plainScriptOf(actor, step), isPrivate: step.load.isPrivate || !isUsed }
  // A call that bypasses the cache because of `when` can't be aborted.
  const { signal } = isUsed ? optionsOf(actor, step) : step.cached
  return new RecordedLoad(actor.client, [step.key], script, cachedOptionsOf(step)).run((load) =>
    cachedFunction(actor, step, load, isUsed)(idOf(step), signal),
  )
}

/** Returns the `withCache` function for the step's key. */
function cachedFunction({ client }: Actor, step: Step, load?: ScriptedLoad, isUsed = true) {
  const { resultTags } = step
  const { tags, ...options } = step.cached
  const decorate = withCache(client.cache, {
    ...options,
    ...keyOptionsOf(step),
    // Each step wraps its own copy of the function.
    keyThis: null,
    tags: tags && tagsOptionOf(step, tags),
    resultTags: resultTags && (() => resultTags),
    when: () => isUsed,
    unless: (result) => load !== undefined && step.load.outcome === 'noStore' && isValueOf(step, result),
  })
  return decorate(async (_id: string, _signal?: AbortSignal) => load!({ key: step.key }))
}

function put(actor: Actor, step: Step): Promise<void> {
  const { client } = actor
  const { key, cached } = step
  const { ttl, tags = [] } = step.writing
  // In `originals`, `cachePut` never evicts, so it refuses a result of `undefined`.
  const hasRow = step.load.outcome !== 'no row' || isInOriginalsNamespace(step.namespace)
  const value = valueFor(step, key)
  const storing = { ...cached, ttl: ttl ?? cached.ttl, tags: [...(cached.tags ?? []), ...tags] }
  const write = { ...writeOf(key, value, storing), staleFor: staleWindowOf(cached) }
  // Wrap the reader first, because `cachePut` uses the options of the matching `withCache` function in its process.
  cachedFunction(actor, step)
  const save = cachePut(client.cache, { ...keyOptionsOf(step), ttl, tags: tagsOptionOf(step, tags) })
  const removal = removalOf(actor, step)
  // `cachePut` deletes instead of storing if another change overlaps it, or if the old entry has inherited tags.
  // In an `originals` namespace, a failed call may therefore have been a write, which doesn't queue a delete.
  const possibleRemoval = { ...removal, isQueued: !isInOriginalsNamespace(step.namespace) }
  const changes = hasRow ? [write, possibleRemoval] : [removal]
  const starts = changes.map((start) => ({ ...start, isOrdered: false, budgets: 6 }))
  return client.record(starts, () => save(async (_id: string) => (hasRow ? value : undefined))(idOf(step)))
}

function evict(actor: Actor, step: Step): Promise<void> {
  const { client } = actor
  const { tags } = step
  const { namespace } = keyOptionsOf(step)
  const keyRemoval = removalOf(actor, step)
  const [options, starts] = formOf<[object, CallStart[]]>(
    step,
    [keyOptionsOf(step), [keyRemoval]],
    [{ tags: tagsOptionOf(step, tags) }, invalidationsOf(tags)],
    [{ ...keyOptionsOf(step), tags: tagsOptionOf(step, tags) }, [keyRemoval, ...invalidationsOf(tags)]],
    [
      { namespace, all: true },
      [{ kind: 'clear', prefix: `${namespace}:`, affectsParents: client.traits.inheritsTags }],
    ],
  )
  const remove = cacheEvict(client.cache, options)(async (_id: string) => undefined)
  return client.record(
    starts.map((start) => ({ ...start, isOrdered: false, budgets: SCAN_BUDGETS })),
    () => ('all' in options && isShort(step) ? invalidateAll(cachedFunction(actor, step)) : remove(idOf(step))),
  )
}

/** A decorator's removal of the step's key. */
function removalOf({ client }: Actor, { key }: Step): CallStart {
  const affectsParents = client.traits.inheritsTags
  // Invalidating the parent entries is a second operation, with its own timeout.
  return { kind: 'delete', key, affectsParents, budgets: affectsParents ? 2 : 1 }
}

/** Returns the decorator options that produce the step's key. */
function keyOptionsOf({ key }: Step): { namespace: string; key: (id: string) => string } {
  return { namespace: key.slice(0, key.indexOf(':')), key: (id) => id }
}

function idOf({ key }: Step): string {
  return key.slice(key.indexOf(':') + 1)
}
