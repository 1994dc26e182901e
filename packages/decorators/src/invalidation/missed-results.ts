/** Warns about invalidations that probably miss the memoized results that they're meant to remove. */
import type { Cache } from '@mtaio/core'
import { internalsOf, warn } from '@mtaio/core/engine'
import { withoutSignals } from '../keys/call.js'
import { destructuredFieldsOf } from '../keys/function-source.js'
import type { Aspect } from '../keys/recent-keys.js'
import { isObject } from '../keys/snapshot.js'
import type { Decorated } from '../wrapper/decorated.js'

/** Limits each kind of warning, because an application may generate namespaces, such as one per tenant. */
const MAX_WARNINGS = 10
const clearWarnings = new Set<string>()
const writeWarnings = new Set<string>()

const SHARE_A_KEY =
  'give it and any cachePut or cacheEvict a `key` with everything that the result depends on, such as ' +
  '(id) => String(id) or ({ tenant, id }) => [tenant, String(id)]'

/** Matches the keys that may contain an encoded object or array, including hashed keys. */
const OBJECT_IN_KEY = /[[{#]/

/** The arguments that a memoized function has received in its misses. */
interface SeenArguments {
  /** How many of the parameters without a default have been passed in every miss. */
  fewest: number
  /** The largest number of arguments in any miss. */
  most: number
  /** Whether the key of any miss may have contained an object, or `undefined` before the first with arguments. */
  hasObjectKeys: boolean | undefined
}

const seenByReader = new WeakMap<Decorated, SeenArguments>()

/** Makes `cache.namespace(name).clear()` warn if that namespace is unused and `name` is one of the key prefixes. */
export function watchClears(cache: Cache, prefixes: ReadonlyMap<string, unknown>): void {
  const namespace = internalsOf(cache).namespace
  if (!namespace) return
  namespace.isClaimed = true
  namespace.onUnusedCleared = (name) => {
    if (!prefixes.has(name)) return
    warnWithinLimit(
      clearWarnings,
      `namespace('${name}').clear() does not remove the results of memoized functions, whose \`namespace\` is a key prefix: ` +
        'use invalidateAll(fn) from @mtaio/decorators. If the two are unrelated, rename one',
    )
  }
}

/** Records what a memoized function's keys look like. Only misses are recorded, so that hits don't get slower. */
export function noteMiss(reader: Decorated, args: unknown[], key: string): void {
  const count = withoutSignals(args).length
  let seen = seenByReader.get(reader)
  if (seen === undefined) {
    seen = { fewest: reader.original.length, most: 0, hasObjectKeys: undefined }
    seenByReader.set(reader, seen)
  }
  seen.fewest = Math.min(seen.fewest, count)
  seen.most = Math.max(seen.most, count)
  if (count > 0) seen.hasObjectKeys ||= OBJECT_IN_KEY.test(key)
}

/** A call to `invalidate`, `refresh`, `cachePut`, or `cacheEvict`. For the first two, the writer is also the reader. */
interface Write {
  readonly writer: Decorated
  readonly args: unknown[]
  /** The keys that it changes, starting with its own. There are none if its arguments bypass the cache. */
  readonly keys: readonly string[]
}

/** Checks `invalidate` and `refresh`. */
export function warnIfWriteMisses(write: Write): void {
  warnIfNearMiss(write, [write.writer], 'spelling')
  if (fieldsFit(write, write.writer)) return
  warnOfMiss(write, `gets other arguments: pass the same ones, or ${SHARE_A_KEY}`)
}

/** Checks `cachePut`. It always stores the result for one argument, so the reader may have more that are optional. */
export function warnIfPutMisses(write: Write, readers: readonly Decorated[]): void {
  warnIfNearMiss(write, readers, 'spelling')
  warnIfNoReaderFits(write, readers, (reader) => fieldsFit(write, reader))
}

/** Checks `cacheEvict`. */
export function warnIfEvictionMisses(write: Write, readers: readonly Decorated[]): void {
  warnIfNearMiss(write, readers, 'spelling')
  warnIfNoReaderFits(write, readers, (reader) => fieldsFit(write, reader) && argumentsFit(write, reader))
}

/**
 * Checks a write whose key doesn't have to fit, because it may rely on its tags, or the readers may be unrelated. A key
 * that fits apart from the type of an ID is still a mistake.
 */
export function warnIfTypesDiffer(write: Write, readers: readonly Decorated[]): void {
  warnIfNearMiss(write, readers, 'types')
}

function warnIfNearMiss(write: Write, readers: readonly Decorated[], aspect: Aspect): void {
  for (const { recentKeys } of readers) {
    const miss = recentKeys.nearMissOf(write.keys, aspect)
    if (miss === undefined) continue
    const advice = `pass the same arguments, with one type of ID, or ${SHARE_A_KEY}`
    warnOfMiss(write, `gets ${miss.read} instead of ${miss.written}: ${advice}`)
  }
}

function warnIfNoReaderFits(write: Write, readers: readonly Decorated[], fits: (reader: Decorated) => boolean): void {
  if (readers.length === 0) return
  const hasKeyThis = ({ options }: Decorated): boolean => Boolean(options.keyThis)
  const reachable = readers.filter((reader) => hasKeyThis(reader) === hasKeyThis(write.writer))
  if (reachable.length === 0) {
    warnOfMiss(
      write,
      'has another `keyThis`: give both the same one. If several instances read the same row, give the memoized ' +
        'function `tags` instead, and use cacheEvict with only those `tags`',
    )
  } else if (!reachable.some(fits)) {
    warnOfMiss(
      write,
      "gets other arguments: pass a `key` that returns that function's argument, such as (id) => id or " +
        `(user) => user.id. If it has several, or the keys already match, ${SHARE_A_KEY}. To remove every result, ` +
        'as for a list, use cacheEvict with `all: true`. To remove results only by tag, omit `namespace` and `key`',
    )
  }
}

/**
 * Whether a write could match a reader that destructures its argument. If `find({ id })` has only received an `id`,
 * neither a whole row nor a bare ID does.
 */
function fieldsFit(write: Write, reader: Decorated): boolean {
  const fields = reader.options.key ? undefined : destructuredFieldsOf(reader.original)
  if (fields === undefined || write.keys.length === 0 || !reader.recentKeys.haveOnly(fields)) return true
  const [first] = keyedArgumentsOf(write)
  if (isObject(first)) return Object.keys(first).every((name) => fields.includes(name))
  return hasObjectInKey(write)
}

/**
 * Whether a write has the number and kind of arguments that a reader gets. `rename(id, name)` has too many for
 * `find(id)`, and `save(user)` has an object where `find` has only received IDs.
 */
function argumentsFit(write: Write, reader: Decorated): boolean {
  const { writer } = write
  const own = keyedArgumentsOf(write)
  const seen = seenByReader.get(reader)
  if (isObject(own[0]) && hasObjectInKey(write) && seen?.hasObjectKeys === false) return false
  if (reader.options.key) return own.length === 1
  if (own.length !== reader.visibleOf(own).length) return false
  // With the same number of parameters, the calls so far probably differ only in their optional arguments.
  if (!writer.options.key && writer.original.length === reader.original.length) return true
  return seen === undefined || (own.length >= seen.fewest && own.length <= Math.max(1, seen.most))
}

/** Returns the arguments in a write's key. The result of the `key` option counts as one, for which the key stands in. */
function keyedArgumentsOf({ writer, args, keys }: Write): unknown[] {
  return writer.options.key ? [keys[0]] : [...withoutSignals(writer.visibleOf(args))]
}

function hasObjectInKey({ keys }: Write): boolean {
  return keys.some((key) => OBJECT_IN_KEY.test(key))
}

/** Warns once per namespace, so only the first cause that's found is reported. */
function warnOfMiss({ keys: [key] }: Write, cause: string): void {
  if (key === undefined) return
  const problem = `a write may miss results in '${key.split(/[:~]/, 1)}'`
  warnWithinLimit(writeWarnings, `${problem}, because the memoized function ${cause}`, problem)
}

function warnWithinLimit(emitted: Set<string>, text: string, kind = text): void {
  if (emitted.size === MAX_WARNINGS) return
  emitted.add(kind)
  warn(kind, text, 'MTAIO_MISSED_INVALIDATION')
}
