/**
 * The `loadMany` option. Each call keeps its own load, key, and tags, and only the query is shared.
 *
 * A batch runs with its first call's `this`, other arguments, and async context, so it takes only calls that differ in
 * nothing but an ID. Wherever it has no clear result for an ID, the function itself decides.
 */
import type { Load, LoadContext, LoadManyContext } from '@mtaio/core'
import { batchedAcrossCalls, internalsOf, leaveBatch, scopes } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { signalsOf, withSignal } from '../keys/call.js'
import { hasFixedParameters } from '../keys/function-source.js'
import { isObject } from '../keys/snapshot.js'
import { nameOf } from '../messages.js'
import { markOfObject } from '../names/marks.js'
import type { AnyFunction } from '../types.js'
import type { Decorated } from '../wrapper/decorated.js'
import { attempt } from '../writes/target.js'
import type { PinnedCall } from './pinned-call.js'

/** Databases limit a query's parameters, and with `inheritTags`, each result inherits the whole batch's tags. */
const MAX_BATCH_SIZE = 100

type Pair = readonly [id: unknown, result: unknown]

/** A call that has joined a batch. */
interface Member {
  readonly pinned: PinnedCall
  readonly args: unknown[]
  /** The result of `batchNameOf` when it joined. */
  readonly batchName: string
  /** The result of `spellId` when it joined. */
  readonly id: string
}

/** The loaders that are still collecting calls, by cache and batch name. Each resolves to the results for one ID. */
const collecting = new WeakMap<object, Map<string, () => Load<unknown[]>>>()
const members = new WeakMap<LoadContext<unknown[]>, Member>()
/** Each function's calls whose batch has started, and whose load hasn't ended, by key. */
const started = new WeakMap<Decorated, Map<string, Member>>()

/** Returns a call's result from a batch if it can, and otherwise from the function. */
export async function loadInBatch(
  pinned: PinnedCall,
  context: LoadContext<any>,
  args: unknown[],
  loadMany: AnyFunction,
): Promise<unknown> {
  const { decorated, cache, self } = pinned
  const [first] = decorated.visibleOf(args)
  const batchName = first === undefined || first === null ? undefined : batchNameOf(pinned, args, loadMany)
  if (batchName === undefined) return decorated.load(self, args)
  refuseComposite(decorated, first)

  const loaders = collecting.getOrInsertComputed(internalsOf(cache).namespace, () => new Map())
  const createLoader = loaders.getOrInsertComputed(batchName, () =>
    batchedAcrossCalls<unknown[]>((keys, batch) => {
      loaders.delete(batchName)
      return resultsByKey(keys, batch, loadMany)
    }, MAX_BATCH_SIZE),
  )
  const member: Member = { pinned, args, batchName, id: spellId(decorated, first) }
  members.set(context, member)
  try {
    const results = await createLoader()(context)
    if (results.length === 1 && results[0] !== undefined) return results[0]
    if (context.signal.aborted) throw context.signal.reason
    leaveBatch(context)
    return await decorated.load(self, args)
  } finally {
    const calls = started.get(decorated)
    if (calls?.get(context.key) === member) calls.delete(context.key)
  }
}

/**
 * Whether a batch is calling its own function for a key that's in a batch too, as for a category's parent. That may be
 * the same batch, or one that's waiting for this one, so the call mustn't wait for it.
 */
export function mayAwaitOwnBatch(decorated: Decorated, key: string): boolean {
  const calls = started.get(decorated)
  if (!calls?.has(key)) return false
  for (let run = scopes.load; run; run = run.outer?.run) if (calls.has(run.key)) return true
  return false
}

/**
 * Returns a text that's equal for calls that may share a batch, or `undefined` if the arguments have changed so that
 * they can't be part of a key. Core's batches already keep `aroundTransaction` calls apart.
 */
function batchNameOf(
  { decorated, self, elementKey }: PinnedCall,
  args: unknown[],
  loadMany: AnyFunction,
): string | undefined {
  // Instances with one `keyThis` value may have different connections.
  const instance = Object(self) === self ? markOfObject(self as object) : ''
  // A writer may be in a database transaction that the cache doesn't know about.
  const writer = scopes.current?.writes?.at(-1)
  // The calls of `ids.map(fn)` differ in their index too, which can't affect a `loadMany` that takes only the IDs.
  const ignoresIndex = elementKey !== undefined && loadMany.length === 1 && hasFixedParameters(loadMany)
  const shared = ignoresIndex ? args.with(1, null) : args
  return attempt(() => {
    const { key, signature } = decorated.addressOf(self, shared.with(0, null))
    // The ID 7 and the slug '7' may have different results.
    const idType = [typeof args[0], decorated.spell([args[0]]).signature]
    return JSON.stringify([decorated.number, instance, writer && markOfObject(writer), key, signature, idType])
  })
}

/** IDs are matched as keys are, because a driver may return `'7'` for 7, or a copy of an `ObjectId`. */
function spellId(decorated: Decorated, id: unknown): string {
  return decorated.spell([id]).plain
}

/** `{ tenant, id }` would put several tenants in one batch, which runs on the first one's connection. */
function refuseComposite(decorated: Decorated, first: unknown): void {
  if (!isObject(first) || ArrayBuffer.isView(first)) return
  // An ID object, such as an `ObjectId` or a `Date`, is spelled as its text, and any other as a list or its hash.
  if (!Array.isArray(first) && !/^[(#]/.test(spellId(decorated, first))) return
  throw new CacheConfigError(
    `${nameOf(decorated)} has \`loadMany\`, so its first argument must be only an ID: pass anything else, such as a ` +
      'tenant, in further arguments, so that calls with different values get different batches',
  )
}

/** Runs one batch, and returns all the results that it has for each call's ID. */
async function resultsByKey(
  keys: readonly string[],
  batch: LoadManyContext<unknown[]>,
  loadMany: AnyFunction,
): Promise<[key: string, results: unknown[]][]> {
  const calls = keys.map((key) => members.get(batch.of(key))!)
  const { pinned, args, batchName } = calls[0]!
  const startedCalls = started.getOrInsertComputed(pinned.decorated, () => new Map())
  for (const [index, key] of keys.entries()) startedCalls.set(key, calls[index]!)
  // The first caller may change its arguments or its instance, which the other calls can't notice.
  const isIntact = (): boolean => batchNameOf(pinned, args, loadMany) === batchName
  const pairs = isIntact() ? await query(calls, batch, loadMany) : []
  const byId = Map.groupBy(isIntact() ? pairs : [], ([id]) => spellId(pinned.decorated, id))
  return keys.map((key, index) => [key, byId.get(calls[index]!.id)?.map(([, result]) => result) ?? []])
}

/** Calls `loadMany`. If it fails, there are no results, because one caller's malformed ID mustn't fail the others. */
async function query(
  calls: readonly Member[],
  batch: LoadManyContext<unknown[]>,
  loadMany: AnyFunction,
): Promise<Pair[]> {
  const { pinned, args } = calls[0]!
  const { decorated, cache, self } = pinned
  const ids = calls.map((call) => call.args[0])
  const given = decorated.visibleOf(args).slice(1)
  const others = signalsOf(given).length > 0 ? withSignal(given, batch.signal) : given
  try {
    return pairsIn(decorated, await decorated.load(self, [ids, ...others], loadMany))
  } catch (error) {
    if (error instanceof CacheConfigError || batch.signal.aborted) throw error
    internalsOf(cache).namespace.reportError(error)
    return []
  }
}

function pairsIn(decorated: Decorated, answer: unknown): Pair[] {
  const items = isObject(answer) && Symbol.iterator in answer ? [...(answer as Iterable<unknown>)] : undefined
  if (items?.every(isPair)) return items
  // The message leaves out the result, which may hold other visitors' rows.
  throw new CacheConfigError(
    `\`loadMany\` of ${nameOf(decorated)} must return a Map or [id, result] pairs, as in rows.map((row) => [row.id, row])`,
  )
}

function isPair(item: unknown): item is Pair {
  return Array.isArray(item) && item.length === 2 && item[0] !== undefined
}
