/** What `SessionStore` needs of a shared cache to change an original without bringing back one that was deleted. */
import type { Duration } from './cache.js'
import type { Sighting, SightingCache } from './sighting.js'

/** The method by which a shared cache replaces a live value in one step. It stores nothing if the key is absent. */
export const REPLACE: unique symbol = Symbol.for('@mtaio/replace')

export interface ReplacingCache<T> extends SightingCache<T> {
  /** Calls that wait for the same key share one read and one write. `change` runs again after a conflict. */
  [REPLACE]?(key: string, change: (stored: T) => T, ttl: Duration | undefined): Promise<Sighting<T> | undefined>
}
