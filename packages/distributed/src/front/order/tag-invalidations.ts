/**
 * The tag invalidations of one namespace that are under way, for calls that depend on a stored entry.
 *
 * Only the store knows the tags of an entry. If such calls waited for every earlier invalidation, one slow invalidation would hold
 * up its whole namespace. So a call reads the entry at once, and waits and reads again only if the entry has an invalidated tag.
 */
import { FOREVER } from '@mtaio/core/engine'
import type { Lookup } from '../../store/cache-store.js'
import type { Turn } from './turn.js'

/** The list is linked from old to new, so an ended invalidation is kept only by the calls that overlap it. */
interface Link {
  readonly tags: ReadonlySet<string>
  readonly turn: Turn
  /** How many invalidations had ended with this one; `FOREVER` while it is open. */
  endNumber: number
  next: Link | undefined
}

export class TagInvalidations {
  #oldest: Link | undefined
  #newest: Link | undefined
  #ends = 0

  /** @param onEmpty - is called when the last invalidation has ended */
  constructor(private readonly onEmpty: () => void) {}

  add(tags: readonly string[], turn: Turn): void {
    const link: Link = { tags: new Set(tags), turn, endNumber: FOREVER, next: undefined }
    if (this.#newest !== undefined) this.#newest.next = link
    this.#newest = link
    this.#oldest ??= link
    turn.onEnd(() => {
      link.endNumber = ++this.#ends
      while (this.#oldest !== undefined && this.#oldest.endNumber < FOREVER) this.#oldest = this.#oldest.next
      if (this.#oldest === undefined) this.onEmpty()
    })
  }

  /** Returns a function that reads an entry as it is after the invalidations that are under way now. */
  snapshot(): ReadAfterInvalidations {
    const [oldest, newest] = [this.#oldest, this.#newest]
    return async (read, wait, moreTags = []) => {
      for (;;) {
        const endsBefore = this.#ends
        const found = await read()
        const overtaken = findOvertaken(oldest, newest, endsBefore, [...(found.entry?.tags ?? []), ...moreTags])
        if (overtaken === undefined) return found
        await wait(overtaken.ended)
      }
    }
  }
}

/**
 * @param wait - limits the wait for an invalidation
 * @param moreTags - the tags that the caller is going to give the entry
 */
export type ReadAfterInvalidations = (
  read: () => Promise<Lookup>,
  wait: (ended: Promise<void>) => Promise<unknown>,
  moreTags?: readonly string[],
) => Promise<Lookup>

/** Returns the first invalidation of one of the tags that was still open when a read began. */
function findOvertaken(
  oldest: Link | undefined,
  newest: Link | undefined,
  endsBeforeRead: number,
  tags: readonly string[],
): Turn | undefined {
  if (tags.length === 0) return undefined
  for (let link = oldest; link !== undefined; link = link === newest ? undefined : link.next) {
    const invalidated = link.tags
    if (link.endNumber > endsBeforeRead && tags.some((tag) => invalidated.has(tag))) return link.turn
  }
  return undefined
}
