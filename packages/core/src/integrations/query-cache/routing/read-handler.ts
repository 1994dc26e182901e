/**
 * Handles queries for a second pool that behaves like a read replica: it rejects writes, and any SELECT may be cached.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { type Connection, type Handler, QueryCall } from '../driver.js'
import type { Caller, QueryCacheState } from '../read.js'
import { Router } from './router.js'

const WRITES = new Set<string | undefined>(['INSERT', 'UPDATE', 'DELETE', 'MERGE'])

export class ReadHandler implements Handler {
  readonly #router: Router

  constructor(
    private readonly connection: Connection,
    queryCache: QueryCacheState,
    private readonly caller: Caller,
  ) {
    this.#router = new Router(connection, queryCache)
  }

  query(args: readonly unknown[]): unknown {
    const call = new QueryCall(args)
    const word = call.firstWord
    if (!WRITES.has(word)) return this.#router.route(call, this.caller)
    const error = new CacheConfigError(`ReadClient is read-only: send ${word} through the plain pool`)
    return this.connection.refuse(call, error)
  }

  sendWaiting(): void {
    this.#router.sendWaiting()
  }
}
