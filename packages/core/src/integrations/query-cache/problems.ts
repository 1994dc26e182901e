/** Reports problems that prevent query caching. Queries still work, so each kind of problem is only reported once. */

type Cause = 'setup' | 'catalog' | 'schema' | 'server' | 'role' | 'cache' | 'prune'

export class Problems {
  readonly #reported = new Set<Cause>()

  constructor(private readonly cache: { reportError(error: unknown): void }) {}

  hasReported(cause: Cause): boolean {
    return this.#reported.has(cause)
  }

  /** Marks these problems as resolved, so they're reported again if they recur. */
  forget(...causes: Cause[]): void {
    for (const cause of causes) this.#reported.delete(cause)
  }

  report(cause: Cause, error: unknown): void {
    if (this.#reported.has(cause)) return
    this.#reported.add(cause)
    this.cache.reportError(error)
  }
}
