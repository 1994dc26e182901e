/**
 * Keeps `cachePut` from filling a full server further.
 *
 * A put invalidates its key's hidden tag alongside its commit, which saves a round trip. But a full server accepts every
 * invalidation, and keeps a marker for it. So after a rejected commit, the next puts wait for their own commits. If those
 * are rejected too, they only invalidate a tag that's in use.
 */
import { type CacheInternals, tagOfKey } from '@mtaio/core/engine'
import { type Address, exactPrefixOf } from '../keys/address.js'

/** For how many ms after a rejected commit the server is presumed to be full. */
const FULL_FOR = 10_000

/** When each cache last had a commit rejected. */
const rejectedAt = new WeakMap<object, number>()

export function noteFull({ namespace }: CacheInternals): void {
  rejectedAt.set(namespace.shared, namespace.clock.now())
}

export function isPresumedFull({ namespace }: CacheInternals): boolean {
  const at = rejectedAt.get(namespace.shared)
  return at !== undefined && namespace.clock.now() - at < FULL_FOR
}

/** Stops the loads of a result's exact keys. Resolves to whether that makes it needless to invalidate its hidden tag. */
export async function fenceExactKeys(internals: CacheInternals, address: Address): Promise<boolean> {
  if (internals.kind !== 'shared') return false
  return internals.fenceUnusedTag(tagOfKey(address.key), exactPrefixOf(address)).catch(() => false)
}
