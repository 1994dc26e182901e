/** Which keys have writes that are not committed yet, so that a read can tell whether it has to wait for one. */

/** The keys that a job concerns. With none of these, it is in no order with reads. */
export interface Scope {
  readonly keys?: readonly string[] | undefined
  /** All keys that start with it. */
  readonly prefix?: string | undefined
  /** For a write: all keys whose entries have one of them. */
  readonly tags?: readonly string[] | undefined
}

export class PendingWrites {
  /** How many writes each has. */
  readonly #keys = new Map<string, number>()
  readonly #prefixes = new Map<string, number>()
  readonly #tags = new Map<string, number>()

  add(scope: Scope): void {
    this.#count(scope, 1)
  }

  delete(scope: Scope): void {
    this.#count(scope, -1)
  }

  overlaps({ keys, prefix }: Scope): boolean {
    if (this.#keys.size === 0 && this.#prefixes.size === 0 && this.#tags.size === 0) return false
    // A walk is rare, and waits for all writes.
    if (prefix !== undefined) return true
    return keys?.some((key) => this.#keys.has(key) || this.#hasPrefixOf(key)) ?? false
  }

  get hasTags(): boolean {
    return this.#tags.size > 0
  }

  hasTag(tag: string): boolean {
    return this.#tags.has(tag)
  }

  #hasPrefixOf(key: string): boolean {
    for (const prefix of this.#prefixes.keys()) if (key.startsWith(prefix)) return true
    return false
  }

  #count({ keys, prefix, tags }: Scope, change: number): void {
    if (tags !== undefined) for (const tag of tags) addTo(this.#tags, tag, change)
    if (keys !== undefined) for (const key of keys) addTo(this.#keys, key, change)
    if (prefix !== undefined) addTo(this.#prefixes, prefix, change)
  }
}

function addTo(counts: Map<string, number>, name: string, change: number): void {
  const count = (counts.get(name) ?? 0) + change
  if (count === 0) counts.delete(name)
  else counts.set(name, count)
}
