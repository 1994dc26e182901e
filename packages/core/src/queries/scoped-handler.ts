/**
 * The client of the application's only pool: SELECTs inside of a scope may be cached, and pg gets all else as it is.
 */
import { type Connection, type Handler, QueryCall } from './driver.js'
import { ConnectionWrites, type OwnWrites } from './on-demand/own-writes.js'
import type { QueryCacheState } from './read.js'
import { Router } from './router.js'
import { inThisContext, type Scopes, UNSCOPED_CALLER } from './scopes.js'

export class ScopedHandler implements Handler {
  readonly #router: Router
  readonly #writes: ConnectionWrites

  constructor(
    private readonly connection: Connection,
    private readonly queryCache: QueryCacheState,
    private readonly scopes: Scopes,
    ownWrites: OwnWrites,
  ) {
    this.#router = new Router(connection, queryCache)
    this.#writes = new ConnectionWrites(ownWrites)
    connection.onTransactionEnd(() => this.#writes.commit())
  }

  query(args: readonly unknown[]): unknown {
    const scope = this.scopes.current
    // pg calls back in the context of its socket. A callback has to stay in its scope, which so learns of its writes.
    const call = new QueryCall(scope === undefined ? args : args.map(withContext))
    if (this.#router.isIdle) this.#writes.clear()
    this.#writes.add(this.connection.textOf(call))
    if (scope?.state === 'cached') return this.#router.route(call, scope.caller)
    // That happens after `cached(() => next())` in Express, whose `next` returns before the request is answered.
    if (scope?.state === 'ended' && call.isSelect) this.queryCache.stats.countBypass('its scope has ended')
    return this.#router.pass(call, scope?.caller ?? UNSCOPED_CALLER)
  }

  sendWaiting(): void {
    this.#router.sendWaiting()
  }
}

function withContext(argument: unknown): unknown {
  return typeof argument === 'function' ? inThisContext(argument as (...args: unknown[]) => unknown) : argument
}
