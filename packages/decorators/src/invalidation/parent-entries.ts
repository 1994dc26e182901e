/**
 * With `inheritTags`, invalidates parent entries when a memoized result that they depend on changes. A parent entry is
 * any entry whose loader calls a memoized function. It's linked to the result (a "part") by internal tags, as described
 * in core's `part-tags.ts`.
 */
import type { Cache } from '@mtaio/core'
import { internalsOf, scopes, tagsOfPart } from '@mtaio/core/engine'
import { takeAllSteps } from './deletions.js'

export function inheritsTags(cache: Cache): boolean {
  return scopes.inheritsTags && internalsOf(cache).namespace?.shared.inheritsTags === true
}

/**
 * If a parent entry is being loaded, links it to this key so that invalidating the result also invalidates the parent.
 */
export function followResult(cache: Cache, key: string): void {
  const parent = scopes.load
  const namespace = parent && internalsOf(cache).namespace
  if (namespace?.shared.inheritsTags) parent?.usePart(namespace, tagsOfPart(key))
}

/**
 * Waits for a cache write or delete, then invalidates the parent entries that depend on the changed results, even if
 * the change failed.
 *
 * @param tagsOfParents - Returns the internal tags that link parent entries to those results.
 * @throws The error from `change` if it failed, and otherwise any error from the invalidation.
 */
export function thenRemoveParents<R>(
  cache: Cache,
  change: Promise<R>,
  tagsOfParents: () => readonly string[],
): Promise<R> {
  if (!inheritsTags(cache)) return change
  const remove = (): unknown => {
    const tags = tagsOfParents()
    return tags.length > 0 && cache.deleteByTag(tags)
  }
  return Promise.allSettled([change])
    .then(() => takeAllSteps([() => change, remove]))
    .then(() => change)
}

/**
 * Invalidates parent entries without rejecting, because `refresh` must return its result even during a cache outage. In
 * that case, the invalidation is queued and the error is reported.
 */
export async function removeParentsQuietly(cache: Cache, tags: readonly string[]): Promise<void> {
  await cache.deleteByTag(tags).catch((error: unknown) => internalsOf(cache).namespace?.reportError(error))
}
