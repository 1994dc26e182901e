/**
 * A `deleteByPrefix` that the store carries out key by key. Such a walk can take minutes, so later calls do not wait for its end.
 * Instead a call for a key with the prefix has that key deleted ahead of the walk, and the walk then leaves the key alone.
 */
export class PrefixWalk {
  /** The deletions that later calls have asked for. Kept to the end, because the walk can meet a key at any time, and twice. */
  readonly #early = new Map<string, Promise<void>>()
  /** The deletions that are under way: the early ones, and the walk's own. */
  readonly #running = new Map<string, Promise<void>>()
  #isOver = false

  /** @param remove - deletes one key of the namespace */
  constructor(
    private readonly prefix: string,
    private readonly remove: (key: string) => Promise<void>,
  ) {}

  /** Returns a promise unless the walk is done with the key. It never rejects: the store queues a deletion that fails. */
  deleteAhead(key: string): Promise<void> | undefined {
    if (!key.startsWith(this.prefix)) return undefined
    if (!this.#isOver && !this.#early.has(key)) {
      const deletion = this.visit(key, () => this.remove(key))
      this.#early.set(key, deletion)
    }
    return this.#running.get(key)?.catch(() => undefined)
  }

  /**
   * Begins no further deletion, and resolves when those under way have ended. The store does not wait for a deletion of a key that it
   * has not met, which could otherwise remove what is written after the `deleteByPrefix`.
   */
  async finish(): Promise<void> {
    this.#isOver = true
    await Promise.allSettled(this.#running.values())
  }

  /** For the store: runs `remove`, unless the key is dealt with already. */
  readonly visit = (key: string, remove: () => Promise<void>): Promise<void> => {
    const known = this.#early.get(key) ?? this.#running.get(key)
    if (known !== undefined) return known
    const deletion = remove().finally(() => this.#running.delete(key))
    this.#running.set(key, deletion)
    return deletion
  }
}
