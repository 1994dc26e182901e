/**
 * Tracks `cached` and `uncached` scopes. With `cachedDriver`, one pool serves the whole application, and only SELECTs
 * inside `cached(…)` can use the cache.
 */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import { scopes as loads } from '../../async/scope.js'
import type { Caller } from './read.js'

/** Represents code that runs outside any `cached` or `uncached` scope. */
export const UNSCOPED_CALLER: Caller = {
  // Queries in a cache loader can't get hits, because the loaded entry would keep a slightly stale result for its whole
  // TTL.
  whyNoHit: () => (loads.load === undefined ? undefined : 'it is in the loader of another entry'),
  noteWrite() {},
}

/** State shared by a scope and its nested scopes, so that a write in any of them disables caching in all of them. */
class ScopedCaller implements Caller {
  openScopes = 0
  #mayHaveWritten = false

  whyNoHit(): string | undefined {
    return this.#mayHaveWritten
      ? 'an earlier statement of its scope is not known to only read'
      : UNSCOPED_CALLER.whyNoHit()
  }

  noteWrite(): void {
    this.#mayHaveWritten = true
  }
}

export interface Scope {
  /**
   * The `'ended'` state is needed because timers keep their async context, so queries can arrive after a scope has
   * finished.
   */
  state: 'cached' | 'uncached' | 'ended'
  readonly caller: ScopedCaller
}

export class Scopes {
  readonly #storage = new AsyncLocalStorage<Scope | undefined>()

  /** `ReadClient` queries don't need a scope, but an enclosing scope can still make them bypass the cache. */
  readonly callerOfReadClient: Caller = {
    whyNoHit: () => {
      const scope = this.current
      if (scope?.state === 'uncached') return 'it is inside of uncached'
      return (scope?.state === 'cached' ? scope.caller : UNSCOPED_CALLER).whyNoHit()
    },
    noteWrite() {},
  }

  get current(): Scope | undefined {
    return this.#storage.getStore()
  }

  async cached<T>(work: () => T): Promise<Awaited<T>> {
    const outer = this.current?.caller
    const scope: Scope = { state: 'cached', caller: outer?.openScopes ? outer : new ScopedCaller() }
    scope.caller.openScopes++
    try {
      return await this.#run(scope, work)
    } finally {
      scope.state = 'ended'
      scope.caller.openScopes--
    }
  }

  /** Runs `work` without the cache. Its writes still disable caching in the enclosing scope. */
  uncached<T>(work: () => T): Promise<Awaited<T>> {
    return this.#run({ state: 'uncached', caller: this.current?.caller ?? new ScopedCaller() }, work)
  }

  /** Calls a function outside of all scopes. */
  outside<T>(call: () => T): T {
    return this.#storage.run(undefined, call)
  }

  #run<T>(scope: Scope, work: () => T): Promise<Awaited<T>> {
    // Await inside the scope, because Drizzle, Knex, and Prisma don't start a query until it's awaited.
    return this.#storage.run(scope, async (): Promise<Awaited<T>> => await work())
  }
}

/** Binds a callback to the current async context. `AsyncResource.bind` is several times slower. */
export function inThisContext(callback: (...args: unknown[]) => unknown): (...args: unknown[]) => unknown {
  const context = new AsyncResource('mtaio')
  return function (this: unknown, ...args) {
    return context.runInAsyncScope(callback, this, ...args)
  }
}
