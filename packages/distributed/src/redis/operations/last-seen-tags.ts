/**
 * Remembers each key's most recent tags. A read must check whether the entry's tags have been invalidated, and knowing
 * them in advance lets it fetch that information along with the entry. A wrong guess only costs a second round trip.
 *
 * It also remembers which tagged entries had no TTL, because their deletion has to free their tags' markers.
 */
import { RecentMap } from '@mtaio/core/engine'
import type { StoredEntry } from '../../store/cache-store.js'
import { MAX_TAGS } from '../format/envelope.js'

/** The approximate memory limit: enough for 50,000 to 100,000 keys with one short tag each. */
const MAX_BYTES = 24 * 1024 * 1024
const ENTRY_BYTES = 160
const TAG_BYTES = 32
/** The limit for the keys of entries without a TTL: enough for about 10,000. */
const MAX_LASTING_BYTES = 2 * 1024 * 1024

export class LastSeenTags {
  readonly #tags = new RecentMap<readonly string[]>(MAX_BYTES)
  readonly #lasting = new RecentMap<true>(MAX_LASTING_BYTES)

  of(key: string): readonly string[] | undefined {
    return this.#tags.isEmpty ? undefined : this.#tags.get(key)
  }

  /** Whether the key's entry had tags and no TTL when it was last seen. */
  isLasting(key: string): boolean {
    return !this.#lasting.isEmpty && this.#lasting.get(key) === true
  }

  noteEntry(key: string, { tags, expiresAt }: Pick<StoredEntry, 'tags' | 'expiresAt'>): void {
    this.note(key, tags)
    if (tags.length > 0 && expiresAt === Number.POSITIVE_INFINITY)
      this.#lasting.set(key, true, ENTRY_BYTES + key.length)
    else if (!this.#lasting.isEmpty) this.#lasting.delete(key)
  }

  note(key: string, tags: readonly string[]): void {
    // An entry with too many tags is never stored.
    if (tags.length === 0 || tags.length > MAX_TAGS) {
      if (!this.#tags.isEmpty) this.#tags.delete(key)
      return
    }
    let bytes = ENTRY_BYTES + key.length
    for (const tag of tags) bytes += TAG_BYTES + tag.length
    this.#tags.set(key, tags, bytes)
  }
}
