/**
 * Records which follower invalidates which tags in each namespace.
 *
 * A cache asks the tag guard before storing a value, so it's never cached under a table tag that no follower
 * invalidates. It checks its own `lag` before serving an entry, so it's treated as stale while its follower is lagging.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Load } from '../../api/options.js'
import { scopes } from '../../async/scope.js'
import { quoted } from '../../input/display.js'
import type { Followed, Followers, Lag } from '../../isolation/followers.js'
import type { CacheNamespace, LoadRequest, LoadTarget } from '../../loading/load-target.js'
import { cdc, type TagGuard } from '../../loading/tag-guard.js'
import { LimitedLoads } from './limited-loads.js'
import type { LoadLimit } from './load-limit.js'
import type { Dialect } from './source.js'
import { tableTag, tableTagIn } from './tags.js'

/** The follower's members that this registry uses to decide whether a tagged entry can be cached or served. */
export interface Guarded {
  readonly loadLimit: LoadLimit
  readonly dialect: Pick<Dialect, 'tagPrefix' | 'caller'>
  /** Whether the database is set up to log every change to the table. */
  isRecorded(table: string): boolean
  /** Compares the lag with `maxLag` now, without waiting for the follower's timer. */
  checkLag(): void
  /** Returns how far the lag exceeds `maxLag`, in milliseconds. It's negative while the lag is below the limit. */
  excessLag(): number
}

/** The handle that a registered follower uses to report its state to the tag guard. */
export interface GuardHandle {
  /**
   * Reports whether the lag exceeds `maxLag`. While it does, this process treats entries tagged with the follower's
   * tables as stale.
   */
  setLagging(isLagging: boolean): void
  /** Removes the follower. Loads tagged with its tables are no longer cached, unless another follower covers them. */
  unregister(): void
}

type Namespace = Pick<CacheNamespace<unknown>, 'shared' | 'path'>

interface Registration {
  readonly path: string
  /** Maps each table's tag to its name. */
  readonly tables: ReadonlyMap<string, string>
  readonly follower: Guarded
}

/** The followers of one cache. */
class CacheFollowers implements Followers, Lag {
  readonly registrations = new Set<Registration>()
  /** Maps each namespace path to the tags of all tables that have ever been followed there. */
  readonly everFollowed = new Map<string, Set<string>>()
  readonly #lagging = new Set<Registration>()

  constructor(private readonly cache: Followed) {}

  add(registration: Registration): GuardHandle {
    const { path, tables } = registration
    this.everFollowed.set(path, new Set([...(this.everFollowed.get(path) ?? []), ...tables.keys()]))
    this.registrations.add(registration)
    const setLagging = (isLagging: boolean): void => {
      if (isLagging) this.#lagging.add(registration)
      else this.#lagging.delete(registration)
      this.cache.lag = this.#lagging.size > 0 ? this : undefined
    }
    return { setLagging, unregister: () => this.registrations.delete(registration) }
  }

  checkLag(): void {
    for (const { follower } of this.registrations) follower.checkLag()
  }

  ageOf(path: string | undefined, tags: readonly string[] | undefined): number | undefined {
    let age: number | undefined
    for (const each of this.#lagging) {
      const isThere = path === undefined || each.path === path
      if (isThere && concerns(each, tags)) age = Math.max(age ?? 0, each.follower.excessLag())
    }
    return age
  }
}

/** The one tag guard of the process. */
class FollowedTags implements TagGuard {
  /**
   * Maps the tag of every table ever followed in this process to `'followPostgres'` or `'followMysql'`, for error
   * messages. `admits` looks tags up here instead of matching their prefix, because the application's own tags can also
   * start with `pg:`.
   */
  readonly #tableTags = new Map<string, string>()
  readonly #limitedLoads = new LimitedLoads()

  register({ shared, path }: Namespace, names: readonly string[], follower: Guarded): GuardHandle {
    const { tagPrefix, caller } = follower.dialect
    const tables = new Map(names.map((name) => [tableTag(tagPrefix, name), name]))
    for (const tag of tables.keys()) this.#tableTags.set(tag, caller)
    const followers = followersOf(shared) ?? new CacheFollowers(shared)
    shared.followers = followers
    return followers.add({ path, tables, follower })
  }

  /**
   * Wraps `load` to wait for a `LoadLimit` slot if it's tagged with a table whose follower is currently throttling
   * loads.
   */
  limit<T, Found>(namespace: LoadTarget<T, Found>, request: LoadRequest<T, Found>, load: Load<T>): Load<T> {
    const { key, options, found } = request
    const outerLoad = scopes.load
    if (outerLoad) this.#limitedLoads.release(outerLoad)
    // Never delay a load with `force: true`. It's either being used to overwrite the entry, or running inside a
    // database transaction, where it holds a connection that the other loads may be waiting for.
    if (options.force) return load
    for (const each of followersOf(namespace.shared)?.registrations ?? []) {
      const { loadLimit } = each.follower
      if (each.path !== namespace.path || !loadLimit.isActive()) continue
      // Tags that come from nested loads or `setTags` aren't known until the loader runs, so also check the tags of the
      // entry that's being reloaded.
      const replacedTags = namespace.replacedTags?.(key, found)
      if (concerns(each, options.tags) || concerns(each, replacedTags)) {
        return this.#limitedLoads.wrap(loadLimit, namespace, request, load)
      }
    }
    return load
  }

  /**
   * Whether a loaded value with these tags can be cached. Each tagged table must have an open follower, and the
   * database must be recording its changes.
   *
   * @throws `CacheConfigError` if a tag belongs to a table that was only ever followed in other namespaces or caches.
   */
  admits(namespace: Namespace, tags: readonly string[] | undefined): boolean {
    if (tags === undefined) return true
    const { shared, path } = namespace
    const cache = followersOf(shared)
    let isAdmitted = true
    for (const tag of new Set(tags.map(tableTagIn))) {
      const caller = this.#tableTags.get(tag)
      if (caller === undefined) continue
      // Throw only if the table was never followed in this namespace, because loads can still be in flight after a
      // follower closes.
      if (!cache?.everFollowed.get(path)?.has(tag)) throw notFollowed(tag, path, caller)
      // Tables with the same name in different databases share tags, so the entry could depend on any of these
      // followers.
      const followers = [...cache.registrations].filter((each) => each.path === path && each.tables.has(tag))
      isAdmitted &&=
        followers.length > 0 && followers.every(({ tables, follower }) => follower.isRecorded(tables.get(tag)!))
    }
    return isAdmitted
  }
}

/** Installs the process-wide tag guard, unless one is already installed. */
export function installGuard(): void {
  cdc.tagGuard ??= new FollowedTags()
}

/** Registers a follower as responsible for these tables in a namespace. Call `installGuard` first. */
export function register(namespace: Namespace, tables: readonly string[], follower: Guarded): GuardHandle {
  // Cast instead of using `instanceof`, because the CommonJS and ESM builds share one guard but have separate classes.
  return (cdc.tagGuard as FollowedTags).register(namespace, tables, follower)
}

function followersOf(cache: Followed): CacheFollowers | undefined {
  return cache.followers as CacheFollowers | undefined
}

/** Whether any of the tags refers to one of the follower's tables. */
function concerns({ tables }: Registration, tags: readonly string[] = []): boolean {
  return tags.some((tag) => tables.has(tableTagIn(tag)))
}

function notFollowed(tag: string, path: string, caller: string): CacheConfigError {
  const where = path === '' ? 'this cache' : `the namespace ${quoted(path)}`
  const text = `no follower invalidates ${quoted(tag)} tags in ${where}: pass ${where} to ${caller}`
  if (path === '') return new CacheConfigError(text)
  return new CacheConfigError(
    `${text}. Each follower polls separately, so if tenants share a database, ` +
      "use one namespace and one follower for all of them instead, and put the tenant's ID in every key " +
      '(for a memoized function, declare it as a parameter)',
  )
}
