/**
 * Remembers each key's most recent tags. A read must check whether the entry's tags have been invalidated, and knowing
 * them in advance lets it fetch that information along with the entry. A wrong guess only costs a second round trip.
 */
import { RecentMap } from '@mtaio/core/engine'
import { MAX_TAGS } from '../format/envelope.js'

/** The approximate memory limit: enough for 50,000 to 100,000 keys with one short tag each. */
const MAX_BYTES = 24 * 1024 * 1024
const ENTRY_BYTES = 160
const TAG_BYTES = 32

export class LastSeenTags {
  readonly #tags = new RecentMap<readonly string[]>(MAX_BYTES)

  of(key: string): readonly string[] | undefined {
    return this.#tags.isEmpty ? undefined : this.#tags.get(key)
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
