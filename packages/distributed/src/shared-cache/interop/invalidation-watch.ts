/**
 * Tells `cachePut` whether any client invalidated its entry by tag, prefix, or `clear` while its function ran. A
 * transaction only notices that if the key already had an entry with the tag.
 *
 * It makes the same comparison of two reads that decides whether a caller can share a load. The key's own write would
 * count as a change, so it reads a longer key, which is never written and matches the same prefixes.
 */
import type { InvalidationCheck } from '@mtaio/core/engine'
import type { Lookup } from '../../store/cache-store.js'
import { watchedKeyOf } from '../../store/watched-key.js'
import type { CallSettings } from '../client.js'
import type { Entries } from '../entries.js'

export async function watchInvalidations<T>(
  entries: Entries<T>,
  settings: CallSettings,
  key: string,
  expectedTags: readonly string[],
): Promise<InvalidationCheck> {
  const { client, store } = entries
  const unusedKey = watchedKeyOf(key)
  const read = (tags: readonly string[] | undefined): Promise<Lookup> => {
    // There's no value to transfer, and unlike a header's read, this one can share a command with other reads.
    const options = { withValue: true, purpose: 'load', tags } as const
    return client.limit(entries.read(unusedKey, options, client.call(settings)), settings.signal)
  }
  const earlier = await read(expectedTags)
  return async (tags) => store.hasChanged(unusedKey, earlier, await read(tags))
}
