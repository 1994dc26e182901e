/**
 * Removes the entries that one write has made stale, although some may be built from others, in an order that only the
 * application knows. Unless all removals take effect at the same instant, they race with other requests:
 *
 *   1. The list is removed.
 *   2. A visitor rebuilds it from the row, which is still cached.
 *   3. The row is removed, and the stale list stays.
 *
 * So the removals are repeated until one round is atomic, or there has been a round for each level of the longest
 * possible chain. After the first round, no row is stale. The second removes the lists that were built before then, and
 * stops their loads in flight. The third does the same for the pages that were built from those lists.
 */
import { allOf, andThen, type MaybePromise } from '../async/maybe-promise.js'
import type { CacheNamespace } from '../loading/load-target.js'
import { isPartTag } from '../runtime/scopes/part-tags.js'

/** What a write removes from one namespace. */
export interface Removal {
  readonly namespace: CacheNamespace<unknown>
  readonly keys: readonly string[]
  /** These include the hidden tags of memoized results. */
  readonly tags: readonly string[]
  readonly prefixes: readonly string[]
  /** Removes the entries, and returns whether that succeeded. It must handle its own errors. */
  run(isRepeat: boolean): MaybePromise<boolean>
}

/** A row, a list of rows, and a page of lists. Without a limit, a bulk write would take a round for each of its rows. */
const MAX_LEVELS = 3
/** The number of keys and tags that the Redis client sends in one script. */
const MAX_ATOMIC_NAMES = 256

/** Runs the removals concurrently, as often as needed. It's synchronous if they are. */
export function removeInRounds(removals: readonly Removal[]): MaybePromise<unknown> {
  const levels = removals.reduce((sum, removal) => sum + countNamed(removal), 0)
  if (levels < 2) return allOf(removals.map((removal) => removal.run(false)))
  return runRounds(removals, Math.min(levels, MAX_LEVELS), false)
}

function countNamed({ keys, tags, prefixes }: Removal): number {
  return keys.length + prefixes.length + tags.filter((tag) => !isPartTag(tag)).length
}

function runRounds(removals: readonly Removal[], rounds: number, isRepeat: boolean): MaybePromise<unknown> {
  const watches = removals.map(({ namespace, keys, tags }) => namespace.watchRemoval?.(keys, tags))
  return andThen(allOf(removals.map((removal) => removal.run(isRepeat))), (successes) => {
    const outcomes = watches.map((outcomeOf) => outcomeOf?.() ?? 'atomic')
    const wasAtomic = canBeAtomic(removals) && outcomes.every((outcome) => outcome === 'atomic')
    // A failed removal is in the retry queue, and repeating it would make the caller wait for another timeout.
    const healthy = removals.filter((_, index) => successes[index] && outcomes[index] !== 'interrupted')
    return wasAtomic || rounds === 1 || healthy.length === 0 ? undefined : runRounds(healthy, rounds - 1, true)
  })
}

/** Whether the removals fit in one step: one tick in memory, or one script on a server. */
function canBeAtomic(removals: readonly Removal[]): boolean {
  const first = removals[0]!.namespace
  // With `inheritTags`, parents are removed in a second step, and another namespace doesn't inherit their tags.
  const isBesideFirst = ({ namespace }: Removal): boolean =>
    first.shared.inheritance ? namespace === first : namespace.shared === first.shared
  if (!removals.every(isBesideFirst)) return false
  if (first.watchRemoval === undefined) return true
  const names = removals.reduce((sum, { keys, tags }) => sum + keys.length + tags.length, 0)
  return names <= MAX_ATOMIC_NAMES && removals.every(({ prefixes }) => prefixes.length === 0)
}
