/**
 * Reports the causes that keep queries from being cached. Queries go on working, so each cause is an event only once.
 */

type Cause = 'setup' | 'catalog' | 'schema' | 'server' | 'role' | 'cache' | 'prune'

export class Problems {
  readonly #reported = new Set<Cause>()

  constructor(private readonly cache: { reportError(error: unknown): void }) {}

  hasReported(cause: Cause): boolean {
    return this.#reported.has(cause)
  }

  /** Lets these causes be reported again, after they have ended. */
  forget(...causes: Cause[]): void {
    for (const cause of causes) this.#reported.delete(cause)
  }

  report(cause: Cause, error: unknown): void {
    if (this.#reported.has(cause)) return
    this.#reported.add(cause)
    this.cache.reportError(error)
  }
}
