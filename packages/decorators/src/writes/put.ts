/**
 * Runs a `cachePut` function and stores its result.
 *
 * If two writes of a row overlap, the one that returns last may hold the older row. So a put watches its key while the
 * function runs. If anything has changed or invalidated the key by then, in any process, the put deletes it instead.
 */
import type { SetOptions } from '@mtaio/core'
import { CacheConfigError } from '@mtaio/exceptions'
import { deletionsOf, isInTransaction, removeChanged, takeAllSteps } from '../invalidation/changes.js'
import { type Address, fingerprintOf } from '../keys/address.js'
import { isObject } from '../keys/snapshot.js'
import { nameOf, throwWithoutArguments } from '../messages.js'
import type { Decorated } from '../wrapper/decorated.js'
import { isOutOfMemory, KeyWatch } from './key-watch.js'
import { expectedTagsOf, putOptionsOf } from './put-options.js'
import { runWrite } from './running-writes.js'
import { checkedTarget, keysOf, type Target, targetOf, UNKNOWN_INSTANCE } from './target.js'

export async function put(writer: Decorated, self: unknown, args: unknown[]): Promise<unknown> {
  const target = checkedTarget(targetOf(writer, self), args)
  const { cache, internals } = target
  const obstacle = obstacleTo(target)
  if (internals.isOriginal && obstacle !== undefined) throw cannotStore(writer, obstacle)
  const keyNow = (): string | undefined => writer.keyIfAny(self, args, target.prefix)
  const keyBefore = keyNow()
  const changedKeys = (): string[] => [...new Set([keyBefore, keyNow()])].filter((key) => key !== undefined)

  // An `originals` namespace has no source to reload from, so its last write wins.
  const needsWatch = !internals.isOriginal && obstacle === undefined && !isInTransaction(cache)
  const watch = needsWatch ? new KeyWatch(cache, keyBefore, () => expectedTagsOf(target, args)) : undefined
  try {
    // A local cache reads synchronously, so the function needn't wait.
    if (watch && keyBefore !== undefined && internals.kind === 'shared') await watch.started
    const changes = () => ({ keys: changedKeys() })
    const result = await runWrite(cache, changes, () => writer.original.apply(self, args))
    const entry = (): Promise<Entry | undefined> => entryOf(target, args, result, keyBefore)
    if (internals.isOriginal) await storeOriginal(target, await entry(), result)
    else if (watch === undefined) await remove(target, changedKeys(), args)
    else await storeOrRemove(target, changedKeys(), watch, result, entry())
    return result
  } finally {
    await watch?.end()
  }
}

interface Entry {
  readonly address: Address
  readonly options: SetOptions
}

/** Says why the result can't be stored as its reader would store it, if that's clear before the function runs. */
function obstacleTo({ writer, readers }: Target): string | undefined {
  const last = readers.at(-1)
  if (last === undefined) {
    const { ttl, tags } = writer.options
    if (ttl !== undefined && tags !== undefined) return undefined
    return "its memoized function isn't in this process: repeat that function's `ttl` and `tags`, or pass `tags: []`"
  }
  // Only a load computes those tags, and marks its entry as having them.
  if (readers.some(({ reader }) => reader.options.resultTags))
    return 'its memoized function has `resultTags`: use `tags`'
  if (last.self !== UNKNOWN_INSTANCE) return undefined
  if (last.reader.hasResultsPerInstance) return 'each instance has its own results: give the memoized method `keyThis`'
  const isAmbiguous = last.reader.options.namespace === undefined && (readers.length > 1 || last.reader.isMethod)
  return isAmbiguous ? "it can't tell whose result it is: give the memoized function a `namespace`" : undefined
}

/** Returns the address that the reader's call for this result would have. */
function addressOf({ writer, self, prefix, readers }: Target, args: unknown[]): Address {
  const last = readers.at(-1)
  const reader = last?.reader
  const [identity] = writer.identityOf(self, args)
  const isSpread = reader && !reader.options.key && reader.original.length !== 1 && Array.isArray(identity)
  const spelling = (reader ?? writer).spell(isSpread ? identity : [identity])
  // If the reader is elsewhere, an inherited writer's result still belongs to its subclass.
  const isMember = last !== undefined && last.self !== UNKNOWN_INSTANCE
  const ofWriter = (): string => (writer.isMethod || isObject(self) ? writer.owners.of(self).mark : '')
  const mark = isMember ? last.reader.owners.of(last.self).mark : (reader?.owners.of(undefined).mark ?? '') + ofWriter()
  return writer.addressFrom({ prefix, mark }, self, spelling)
}

/** Returns where and how to store the result, or `undefined` if it can't be stored. */
async function entryOf(
  target: Target,
  args: unknown[],
  result: unknown,
  keyBefore: string | undefined,
): Promise<Entry | undefined> {
  if (keysOf(target, args).length === 0) return undefined
  const address = addressOf(target, args)
  const options = await putOptionsOf(target, { args, key: address.key, result })
  // If the key changed, the caller may have reused the argument objects, so it's unclear which key the result belongs to.
  const isSameKey =
    (keyBefore ?? address.key) === address.key &&
    target.writer.keyIfAny(target.self, args, target.prefix) === address.key
  if (options === undefined || !isSameKey) return undefined
  if (address.signature === '') return { address, options }
  return { address, options: { ...options, fingerprint: fingerprintOf(address.signature, false) } }
}

async function remove(target: Target, keys: readonly string[], args: unknown[]): Promise<void> {
  await removeChanged(target.cache, { keys })
  // This throws if the function has left the call without a valid key.
  keysOf(target, args)
}

/** Commits the new result. If that fails for any reason, the stale one must still be deleted. */
async function storeOrRemove(
  { cache, internals, readers }: Target,
  keys: readonly string[],
  watch: KeyWatch,
  result: unknown,
  pending: Promise<Entry | undefined>,
): Promise<void> {
  /** The key that needs no delete. */
  let settledKey: string | undefined
  const store = async (): Promise<void> => {
    const entry = await pending
    if (entry === undefined) return
    const { key } = entry.address
    try {
      if (!(await watch.store(key, result, entry.options))) return
      settledKey = key
      for (const { reader } of readers) reader.conflicts.resolve(entry.address)
    } catch (error) {
      // A rejected commit changes nothing, but the row has changed. `delete` would add a tombstone to a full server.
      if (isOutOfMemory(error) && internals.kind === 'shared') {
        const [cleanUp] = await Promise.allSettled([internals.cleanUpRejected(key, error)])
        if (cleanUp.status === 'fulfilled') settledKey = key
      }
      throwWithoutArguments(error, key)
    }
  }
  const replace = async (): Promise<void> => {
    const stored = store()
    await Promise.allSettled([stored])
    const outdated = keys.filter((key) => key !== settledKey)
    await takeAllSteps([() => stored, ...deletionsOf(cache, outdated)])
  }
  // The results under exact keys are deleted in the meantime, which saves a round trip.
  await removeChanged(cache, { keys }, [replace])
}

/** Stores a result that can't be reloaded. If that fails, the previous one stays. */
async function storeOriginal(
  { writer, cache, readers }: Target,
  entry: Entry | undefined,
  result: unknown,
): Promise<void> {
  if (entry === undefined) {
    throw cannotStore(writer, 'the result is uncacheable, its key changed, or its tags are unknown: use cacheEvict')
  }
  const { key } = entry.address
  await cache.set(key, result, entry.options).catch((error: unknown) => throwWithoutArguments(error, key))
  for (const { reader } of readers) reader.conflicts.resolve(entry.address)
  await removeChanged(cache, { keys: [key] }, [])
}

function cannotStore(writer: Decorated, reason: string): CacheConfigError {
  return new CacheConfigError(
    `cachePut can't store the result of ${nameOf(writer)} in \`originals\`, because ${reason}`,
  )
}
