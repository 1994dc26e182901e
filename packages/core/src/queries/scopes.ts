/**
 * With `cachedDriver`, one pool serves the whole application, and only the SELECTs inside of `cached(…)` may be cached.
 */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import { scopes as loads } from '../async/scope.js'
import type { Caller } from './read.js'

/** A caller that is in no scope. */
export const UNSCOPED_CALLER: Caller = {
  // The loader's entry would keep a result that is a moment old for all of its TTL.
  whyNoHit: () => (loads.load === undefined ? undefined : 'it is in the loader of another entry'),
  noteWrite() {},
}

/** A scope and all scopes inside of it are one caller, so a write in any of them ends caching in all. */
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
  /** Timers keep the async context in which they were set, so calls can come after a scope's work has ended. */
  state: 'cached' | 'uncached' | 'ended'
  readonly caller: ScopedCaller
}

export class Scopes {
  readonly #storage = new AsyncLocalStorage<Scope | undefined>()

  /** The caller of `ReadClient` needs no scope, but one that it is in can still forbid a hit. */
  readonly callerOfReadClient: Caller = {
    whyNoHit: () => {
      const scope = this.current
      if (scope?.state === 'uncached') return 'it is inside of uncached'
      return (scope?.state === 'cached' ? scope.caller : UNSCOPED_CALLER).whyNoHit()
    },
    noteWrite() {},
  }

  constructor() {
    // Before Node 24, a load is otherwise known only until its first `await`.
    loads.follow?.()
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

  /** The scope around still learns of the writes in `work`. */
  uncached<T>(work: () => T): Promise<Awaited<T>> {
    return this.#run({ state: 'uncached', caller: this.current?.caller ?? new ScopedCaller() }, work)
  }

  /** Calls a function outside of all scopes. */
  outside<T>(call: () => T): T {
    return this.#storage.run(undefined, call)
  }

  #run<T>(scope: Scope, work: () => T): Promise<Awaited<T>> {
    // Drizzle, Knex and Prisma start a query when it is awaited, so that has to happen inside.
    return this.#storage.run(scope, async (): Promise<Awaited<T>> => await work())
  }
}

/** Returns a callback that runs in the present async context. `AsyncResource.bind` costs several times as much. */
export function inThisContext(callback: (...args: unknown[]) => unknown): (...args: unknown[]) => unknown {
  const context = new AsyncResource('mtaio')
  return function (this: unknown, ...args) {
    return context.runInAsyncScope(callback, this, ...args)
  }
}
