/**
 * Handles queries for the application's main pool. SELECTs inside `cached` may use the cache, and everything else goes
 * directly to pg.
 */
import { type Connection, type Handler, QueryCall } from '../driver.js'
import { ConnectionWrites, type OwnWrites } from '../on-demand/own-writes.js'
import type { QueryCacheState } from '../read.js'
import { inThisContext, type Scopes, UNSCOPED_CALLER } from '../scopes.js'
import { Router } from './router.js'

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
    // pg runs callbacks in its socket's async context. Bind them to the caller's context, so that the scope sees any
    // writes they make.
    const call = new QueryCall(scope === undefined ? args : args.map(withContext))
    if (this.#router.isIdle) this.#writes.clear()
    this.#writes.add(this.connection.textOf(call))
    if (scope?.state === 'cached') return this.#router.route(call, scope.caller)
    // Queries can outlive their scope, as with `cached(() => next())` in Express, where `next` returns before the
    // request is handled.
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
