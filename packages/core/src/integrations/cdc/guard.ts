/**
 * The tag guard is a process-wide registry of which follower invalidates which tags in each namespace.
 *
 * Caches check `scopes.tagGuard` before storing a loaded value, so it's never cached under a table tag that no follower
 * invalidates. They check `scopes.lag` before serving an entry, so it's treated as stale while its follower is lagging.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import type { Load } from '../../api/options.js'
import { type Lag, type NamespaceName, type ScopedNamespace, scopes, type TagGuard } from '../../async/scope.js'
import { quoted } from '../../input/display.js'
import type { LoadTarget } from '../../loading/load-target.js'
import type { LoadRequest } from '../../loading/run.js'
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

interface Registration extends NamespaceName {
  /** Maps each table's tag to its name. */
  readonly tables: ReadonlyMap<string, string>
  readonly follower: Guarded
}

interface FollowedCache {
  readonly registrations: Set<Registration>
  /** Maps each namespace path to the tags of all tables that have ever been followed there. */
  readonly everFollowed: Map<string, Set<string>>
}

class FollowedTags implements TagGuard, Lag {
  readonly #caches = new WeakMap<object, FollowedCache>()
  /**
   * Maps the tag of every table ever followed in this process to `'followPostgres'` or `'followMysql'`, for error
   * messages. `admits` looks tags up here instead of matching their prefix, because the application's own tags can also
   * start with `pg:`.
   */
  readonly #tableTags = new Map<string, string>()
  readonly #lagging = new Set<Registration>()
  readonly #limitedLoads = new LimitedLoads()

  register({ shared, path }: NamespaceName, names: readonly string[], follower: Guarded): GuardHandle {
    const cache = this.#caches.get(shared) ?? { registrations: new Set(), everFollowed: new Map() }
    this.#caches.set(shared, cache)
    const { tagPrefix, caller } = follower.dialect
    const tables = new Map(names.map((name) => [tableTag(tagPrefix, name), name]))
    for (const tag of tables.keys()) this.#tableTags.set(tag, caller)
    cache.everFollowed.set(path, new Set([...(cache.everFollowed.get(path) ?? []), ...tables.keys()]))
    const registration = { shared, path, tables, follower }
    cache.registrations.add(registration)
    const setLagging = (isLagging: boolean): void => {
      if (isLagging) this.#lagging.add(registration)
      else this.#lagging.delete(registration)
      scopes.lag = this.#lagging.size > 0 ? this : undefined
    }
    return { setLagging, unregister: () => cache.registrations.delete(registration) }
  }

  beforeLookup({ shared }: NamespaceName): void {
    for (const { follower } of this.#caches.get(shared)?.registrations ?? []) follower.checkLag()
  }

  /**
   * Returns how long an entry with these tags has been stale because of follower lag, in milliseconds, or `undefined`
   * if none of its followers is lagging.
   */
  ageOf(namespace: NamespaceName | undefined, tags: readonly string[] | undefined): number | undefined {
    let age: number | undefined
    for (const each of this.#lagging) {
      const isThere = namespace === undefined || (each.shared === namespace.shared && each.path === namespace.path)
      if (isThere && concerns(each, tags)) age = Math.max(age ?? 0, each.follower.excessLag())
    }
    return age
  }

  /**
   * Wraps `load` to wait for a `LoadLimit` slot if it's tagged with a table whose follower is currently throttling
   * loads.
   */
  limit<L>(namespace: ScopedNamespace, loadRequest: object, load: L): L {
    const request = loadRequest as LoadRequest<unknown, unknown>
    const { key, options, found } = request
    const outerLoad = scopes.load
    if (outerLoad) this.#limitedLoads.release(outerLoad)
    // Never delay a load with `force: true`. It's either being used to overwrite the entry, or running inside a
    // database transaction, where it holds a connection that the other loads may be waiting for.
    if (options.force) return load
    for (const each of this.#caches.get(namespace.shared)?.registrations ?? []) {
      const { loadLimit } = each.follower
      if (each.path !== namespace.path || !loadLimit.isActive()) continue
      // Tags that come from nested loads or `setTags` aren't known until the loader runs, so also check the tags of the
      // entry that's being reloaded.
      const replacedTags = (namespace as LoadTarget<unknown, unknown>).replacedTags?.(key, found)
      if (concerns(each, options.tags) || concerns(each, replacedTags)) {
        return this.#limitedLoads.wrap(loadLimit, namespace, request, load as Load<unknown>) as L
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
  admits(namespace: NamespaceName, tags: readonly string[] | undefined): boolean {
    if (tags === undefined) return true
    const { shared, path } = namespace
    const cache = this.#caches.get(shared)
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
  scopes.tagGuard ??= new FollowedTags()
}

/** Registers a follower as responsible for these tables in a namespace. Call `installGuard` first. */
export function register(namespace: NamespaceName, tables: readonly string[], follower: Guarded): GuardHandle {
  // Cast instead of using `instanceof`, because the CommonJS and ESM builds share one guard but have separate classes.
  return (scopes.tagGuard as FollowedTags).register(namespace, tables, follower)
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
