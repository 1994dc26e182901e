/** Tracks in-flight writes by key. Frameworks often don't await a write, but still expect the next read to see it. */
export class PendingWrites {
  readonly #byKey = new Map<string, Promise<void>>()

  /**
   * Returns a promise that resolves once the key's current writes have succeeded or failed, or `undefined` if there are
   * none.
   */
  of(key: string): Promise<void> | undefined {
    return this.#byKey.get(key)
  }

  /** Tracks `write` until it settles, and returns it unchanged. */
  add<R>(key: string, write: Promise<R>): Promise<R> {
    const all: Promise<void> = Promise.allSettled([this.of(key), write]).then(() => {
      if (this.of(key) === all) this.#byKey.delete(key)
    })
    this.#byKey.set(key, all)
    return write
  }
}
