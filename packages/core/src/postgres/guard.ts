/**
 * Knows which follower invalidates which tags in which namespace, for all caches of the process. Caches ask it through `scopes.tagGuard`,
 * so that no entry is stored under a tag that nobody invalidates.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { quoted } from '../checks.js'
import { type NamespaceName, scopes, type TagGuard } from '../scope.js'
import { tableTag, tableTagIn } from './tags.js'

/** A follower, as far as the guard needs it. */
export interface Guarded {
  /** Whether it hears of each change of the table at present. */
  isCurrent(table: string): boolean
  /** Expires the followed entries if they may be out of date. */
  checkLag(): void
}

interface Registration {
  readonly path: string
  /** Names of tables by their tags. */
  readonly tables: ReadonlyMap<string, string>
  readonly follower: Guarded
}

interface FollowedCache {
  readonly registrations: Set<Registration>
  /** The tags of the tables that are or were followed, by the path of the namespace. */
  readonly everFollowed: Map<string, Set<string>>
}

class FollowedTags implements TagGuard {
  readonly #caches = new WeakMap<object, FollowedCache>()
  /** The tags of all tables that any cache follows. The application's own tags may look alike, and are not judged. */
  readonly #tableTags = new Set<string>()

  register({ shared, path }: NamespaceName, names: readonly string[], follower: Guarded): () => void {
    const cache = this.#caches.get(shared) ?? { registrations: new Set(), everFollowed: new Map() }
    this.#caches.set(shared, cache)
    const tables = new Map(names.map((name) => [tableTag(name), name]))
    for (const tag of tables.keys()) this.#tableTags.add(tag)
    cache.everFollowed.set(path, new Set([...(cache.everFollowed.get(path) ?? []), ...tables.keys()]))
    const registration = { path, tables, follower }
    cache.registrations.add(registration)
    return () => cache.registrations.delete(registration)
  }

  beforeLookup({ shared }: NamespaceName): void {
    for (const { follower } of this.#caches.get(shared)?.registrations ?? []) follower.checkLag()
  }

  admits(namespace: NamespaceName, tags: readonly string[] | undefined): boolean {
    if (tags === undefined) return true
    const { shared, path } = namespace
    const cache = this.#caches.get(shared)
    let isAdmitted = true
    for (const tag of new Set(tags.map(tableTagIn))) {
      if (!this.#tableTags.has(tag)) continue
      // After `close` it is no mistake: loads may still be under way.
      if (!cache?.everFollowed.get(path)?.has(tag)) throw notFollowed(tag, path)
      // Tables of one name in two databases have the same tags, so the entry may depend on any of these followers.
      const followers = [...cache.registrations].filter((each) => each.path === path && each.tables.has(tag))
      isAdmitted &&=
        followers.length > 0 && followers.every(({ tables, follower }) => follower.isCurrent(tables.get(tag)!))
    }
    return isAdmitted
  }
}

/** Makes a follower known for the tables of a namespace. Returns a function that undoes this. */
export function register(namespace: NamespaceName, tables: readonly string[], follower: Guarded): () => void {
  scopes.tagGuard ??= new FollowedTags()
  // It may be from the other build of this module, CommonJS or ESM.
  return (scopes.tagGuard as FollowedTags).register(namespace, tables, follower)
}

function notFollowed(tag: string, path: string): CacheConfigError {
  const where = path === '' ? 'this cache' : `the namespace ${quoted(path)}`
  return new CacheConfigError(`nobody invalidates the tags of ${quoted(tag)} in ${where}: pass it to followPostgres`)
}
