/**
 * The conditional write of a `cachePut`, which must notice if any client invalidated its entry by tag, prefix, or `clear`
 * while its function ran. An ordinary transaction only notices that if the key already had an entry with the tag.
 *
 * A store that can guard commits checks for those invalidations as it commits. For any other, the cache makes the same
 * comparison of two reads that decides whether a caller can share a load. The key's own write would count as a change,
 * so it reads a longer key, which is never written and matches the same prefixes.
 */
import { conflictError } from '@mtaio/core/engine'
import type { Lookup } from '../../store/cache-store.js'
import { watchedKeyOf } from '../../store/watched-key.js'
import { BEFORE_COMMIT, type StoreBackend, storeBackend, type TransactionScope } from './transactions.js'

/** The backend of a `SharedInternals.conditionalWrite` that has `expectedTags`. */
export function guardedBackend<T>(scope: TransactionScope<T>, expectedTags: readonly string[]): StoreBackend<T> {
  const guardsCommit = scope.state.entries.store.canGuardCommits?.()
  const backend = storeBackend(scope, { ...BEFORE_COMMIT, tags: expectedTags, guardsCommit })
  return guardsCommit ? backend : checkingAfterCommit(backend, scope, expectedTags)
}

function checkingAfterCommit<T>(
  backend: StoreBackend<T>,
  { state: { entries }, settings }: TransactionScope<T>,
  expectedTags: readonly string[],
): StoreBackend<T> {
  const { client, store } = entries
  // If this threw synchronously, as `client.call` does after an abort, nothing would handle the read beside it.
  const readWatched = async (key: string, tags: readonly string[]): Promise<Lookup> => {
    // There's no value to transfer, and unlike a header's read, this one can share a command with other reads.
    const options = { withValue: true, purpose: 'load', tags } as const
    return client.limit(entries.read(watchedKeyOf(key), options, client.call(settings)), settings.signal)
  }
  let earlier: Lookup | undefined
  const wasInvalidated = async (key: string, tags: readonly string[]): Promise<boolean> =>
    earlier !== undefined && store.hasChanged(watchedKeyOf(key), earlier, await readWatched(key, tags))
  return {
    ...backend,
    async read(key) {
      const [read, watched] = await Promise.all([backend.read(key), readWatched(key, expectedTags)])
      earlier = watched
      return read
    },
    async commit(changes) {
      await backend.commit(changes)
      for (const [key, write] of changes.writes) {
        if (write.kind !== 'set') continue
        const { tags = [] } = write.options
        const read = changes.reads.get(key)
        // Updating a cached row is the usual case, and there the commit has already checked for every invalidation.
        if (read?.value !== undefined && tags.every((tag) => read.token.entry!.tags.includes(tag))) continue
        // Ask after the commit, or an invalidation could arrive between the two. A later one removes the entry itself.
        if (await wasInvalidated(key, tags).catch(() => true)) throw conflictError([key])
      }
    },
  }
}
