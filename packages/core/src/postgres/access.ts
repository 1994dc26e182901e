/** What `cacheQueries` may use of a follower. The follower itself knows nothing of cached queries, and sends no query for them. */
import type { Cache } from '../cache.js'
import type { Follower, Started } from '../follow/follow.js'
import type { FollowedTables } from '../follow/tables.js'
import type { Queries } from './queries.js'
import type { TriggerSource } from './source.js'

/** Registered, because the follower may be from the CommonJS build and `cacheQueries` from the ES module. */
const ACCESS = Symbol.for('@mtaio/postgres-follower')

export interface FollowerAccess extends Pick<Started<FollowedTables, unknown>, 'settings' | 'poller'> {
  readonly cache: Cache
  readonly queries: Pick<Queries, 'ask'>
  /** Returns the tags of a whole table. */
  tagsOf(table: string): string[]
  /** Each `sync()` also calls these functions, and waits for them. */
  readonly onSync: (() => Promise<void>)[]
}

/** Returns the follower that the application gets. */
export function withAccess<Tables extends FollowedTables>(
  cache: Cache,
  { follower, source, settings, poller }: Started<Tables, TriggerSource>,
): Follower<Tables> {
  const access: FollowerAccess = {
    cache,
    settings,
    poller,
    queries: source.queries,
    tagsOf: follower.table,
    onSync: [],
  }
  const sync = async (): Promise<void> => {
    await Promise.all([follower.sync(), ...access.onSync.map((step) => step())])
  }
  // A function keeps the cache out of the output of `console.log(follower)`.
  return Object.assign({ ...follower, sync }, { [ACCESS]: () => access })
}

/** Returns `undefined` for anything but a follower of `followPostgres`. */
export function accessOf(follower: unknown): FollowerAccess | undefined {
  return Object(follower)[ACCESS]?.()
}
