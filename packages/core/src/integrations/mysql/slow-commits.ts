/**
 * Repeats the invalidations of large one-phase commits, at growing intervals.
 *
 * MariaDB reports a one-phase commit as done before InnoDB has made it visible, and the follower can't see when it has
 * (see `mariadb-visibility.ts`). The cursor waits two seconds for that. But InnoDB updates full-text indexes during the
 * commit, so a large one can take much longer, and a load in that time caches the old row.
 *
 * Holding the cursor that long would keep every later change from being cached, too. Instead, the cursor moves on and
 * carries a list of the commit's changes, so that whichever process polls next repeats them. For that reason, times are
 * wall-clock milliseconds.
 */
import type { Poll } from '../cdc/source.js'

/**
 * The slowest commit that's allowed for, in logged bytes per millisecond. Full-text indexing usually handles several
 * megabytes per second, which is tens of times as fast.
 */
const SLOWEST_RATE = 100
/** Smaller commits finish, even at that rate, within the two seconds that the cursor waits. */
export const MIN_SLOW_COMMIT_BYTES = 2000 * SLOWEST_RATE
const MAX_DURATION = 3_600_000
/** Each pause is this fraction of the time since the commit, so an hour takes about 20 repeats. */
const PAUSE_FRACTION = 0.5
const MIN_PAUSE = 1000
/** Above this many row keys, the whole table is invalidated, which keeps the cursor small. */
const MAX_KEYS = 100

type Changes = NonNullable<Poll['changes']>
type Keys = Changes[string]

export interface SlowCommit {
  /** The transaction's size in the log. */
  readonly bytes: number
  readonly changes: Changes
}

interface Repeat {
  readonly keys: Keys
  /** When a poll last found the commit in the log. */
  readonly seenAt: number
  readonly dueAt: number
  /** When the commit is assumed to be visible. The first poll after that repeats it for the last time. */
  readonly until: number
}

/** The pending repeats, by table. */
export type Repeats = Readonly<Record<string, Repeat>>

/** Adds the commits that a poll has just read, and so invalidates anyway. */
export function withCommits(repeats: Repeats, commits: readonly SlowCommit[], now: number): Repeats {
  const next = { ...repeats }
  for (const { bytes, changes } of commits) {
    const until = now + Math.min(Math.ceil(bytes / SLOWEST_RATE), MAX_DURATION)
    for (const [relation, changed] of Object.entries(changes)) {
      const keys = union(next[relation]?.keys, changed)
      next[relation] = {
        keys: keys !== null && keys.length <= MAX_KEYS ? keys : null,
        seenAt: now,
        dueAt: now + MIN_PAUSE,
        until: Math.max(until, next[relation]?.until ?? 0),
      }
    }
  }
  return next
}

/**
 * Adds the repeats that are due to a poll's changes, and returns them with the remaining repeats.
 *
 * @param isSync - Makes all repeats due, because the caller of `sync()` may have just seen the commit finish.
 */
export function takeDue(
  repeats: Repeats,
  polled: Changes,
  now: number,
  isSync: boolean,
): { changes: Changes; remaining: Repeats } {
  const changes = { ...polled }
  const remaining = { ...repeats }
  for (const [relation, repeat] of Object.entries(repeats)) {
    if (!isSync && now < Math.min(repeat.dueAt, repeat.until)) continue
    changes[relation] = union(changes[relation], repeat.keys)
    const pause = Math.max(MIN_PAUSE, Math.round(PAUSE_FRACTION * (now - repeat.seenAt)))
    if (now >= repeat.until) delete remaining[relation]
    else if (now >= repeat.dueAt) remaining[relation] = { ...repeat, dueAt: now + pause }
  }
  return { changes, remaining }
}

function union(known: Keys | undefined, added: Keys): Keys {
  return known === null || added === null ? null : [...new Set([...(known ?? []), ...added])]
}
