/** Removes everything that one write has changed, in any caches, so that no result is rebuilt from a stale one. */
import type { Cache } from '@mtaio/core'
import { internalsOf, type Removal, removeInRounds, scopes } from '@mtaio/core/engine'
import { type CacheChanges, isInTransaction, removeChanged, tagsOfChanges, takeAllSteps } from './changes.js'

/**
 * @param removed - The changes that the write has applied already, such as those of a decorator below this one.
 * @throws The first error, after all removals have settled.
 */
export async function removeAll(pending: readonly CacheChanges[], removed: readonly CacheChanges[]): Promise<void> {
  const all = [...removed, ...pending]
  const errors: unknown[] = []
  const removals = all.map((changes, index): Removal => {
    const { cache, keys, prefix } = changes
    const run = async (isRepeat: boolean): Promise<boolean> => {
      if ((isRepeat || index < removed.length) && !isRepeatable(cache)) return true
      try {
        await removeChanged(cache, changes)
        return true
      } catch (error) {
        errors.push(error)
        return false
      }
    }
    const { namespace } = internalsOf(cache)
    return { namespace, keys, tags: tagsOfChanges(changes), prefixes: prefix === undefined ? [] : [prefix], run }
  })
  await removeInRounds(removals)
  if (all.some(({ cache }) => isInTransaction(cache))) await repeatAtCommit(all)
  if (errors.length > 0) throw errors[0]
}

/**
 * Nothing rebuilds an original, so one that exists after its removal is new, such as the token that a `cachePut` has
 * stored. A transaction repeats its own removals when it ends.
 */
function isRepeatable(cache: Cache): boolean {
  const { isOriginal, isClosed } = internalsOf(cache)
  return !isOriginal && !isClosed && !isInTransaction(cache)
}

/** A cache that the transaction doesn't cover can be refilled from one that it does, whose results stay until it ends. */
function repeatAtCommit(all: readonly CacheChanges[]): Promise<void> {
  const { current } = scopes
  const transaction = current!.transaction!
  const uncovered = all.filter(({ cache }) => isRepeatable(cache))
  const overAllCaches = {
    over: () => transaction,
    innermostOpen: transaction.innermostOpen,
    defer: transaction.defer.bind(transaction),
  }
  return scopes.run({ ...current, transaction: overAllCaches }, () =>
    takeAllSteps(uncovered.map((changes) => () => removeChanged(changes.cache, changes))),
  )
}
