/**
 * With `inheritTags`, keeps pages up to date with the results that they are made of. A page is any load that calls a function with
 * `withCache`. It follows the result through internal tags, which `part-tags.ts` in the core describes.
 */
import type { Cache } from '@mtaio/core'
import { findNamespace, scopes, tagsOfPart } from '@mtaio/core/engine'
import { takeAllSteps } from './steps.js'

export function inheritsTags(cache: Cache): boolean {
  return scopes.inheritsTags && findNamespace(cache)?.shared.inheritsTags === true
}

/** Makes the page that the caller is loading, if there is one, follow the result under this key. */
export function followResult(cache: Cache, key: string): void {
  const page = scopes.load
  const namespace = page && findNamespace(cache)
  if (namespace?.shared.inheritsTags) page?.usePart(namespace, tagsOfPart(key))
}

/**
 * Waits for a change of results, and then removes the pages that are made of them. The pages are also removed if the change fails.
 *
 * @param tagsOfPages - returns the internal tags of those results
 * @throws the error of the change, or else that of the removal
 */
export function thenRemovePages<R>(cache: Cache, change: Promise<R>, tagsOfPages: () => readonly string[]): Promise<R> {
  if (!inheritsTags(cache)) return change
  const remove = (): unknown => {
    const tags = tagsOfPages()
    return tags.length > 0 && cache.deleteByTag(tags)
  }
  return Promise.allSettled([change])
    .then(() => takeAllSteps([() => change, remove]))
    .then(() => change)
}

/** Removes pages after `refresh`, which returns its result also while the cache is down. The removal is queued then, and reported. */
export async function removePagesQuietly(cache: Cache, tags: readonly string[]): Promise<void> {
  await cache.deleteByTag(tags).catch((error: unknown) => findNamespace(cache)?.reportError(error))
}
