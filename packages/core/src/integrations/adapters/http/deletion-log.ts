/**
 * Lets the HTTP stores prevent this race condition:
 *
 * 1. A request misses, and reads version 1 from its source.
 * 2. Another request writes version 2, and deletes the cached response.
 * 3. The first request finishes, and version 1 is cached.
 *
 * Each deletion records a random ID. A response is only valid if that ID hasn't changed since its request started.
 */
import { randomUUID } from 'node:crypto'
import type { Cache } from '../../../api/cache.js'
import { bookkeepingFor } from '../bookkeeping.js'
import { lifetime } from '../namespace.js'

/** How long a deletion is remembered, in milliseconds (twice undici's default `headersTimeout`). */
export const DELETION_TTL = 600_000

export class DeletionLog {
  readonly #ids: Cache<string>

  constructor(cache: Cache, name: string) {
    this.#ids = bookkeepingFor(cache, name)
  }

  /** Returns the ID of the key's latest deletion, or `null` if it hasn't been deleted recently. */
  async latest(key: string): Promise<string | null> {
    return (await this.#ids.peek(key)) ?? null
  }

  /**
   * Records a deletion. Call this before removing the responses, so that a request that stores its response just after
   * the removal sees the record, and discards that response.
   */
  async record(key: string): Promise<void> {
    await this.#ids.set(key, randomUUID(), lifetime(DELETION_TTL))
  }
}
