/** Tracks the current scope without `AsyncLocalStorage`, for browsers. The scope is lost at the first `await`. */
import type { Scope, ScopedRun, Scopes } from './types.js'

export class SynchronousScopes implements Scopes {
  inheritsTags = false
  transactions = 0
  #current: Scope | undefined

  get current(): Scope | undefined {
    return this.#current
  }

  get load(): ScopedRun | undefined {
    return this.current?.load?.run
  }

  run<R>(scope: Scope | undefined, call: () => R): R {
    const outer = this.#current
    this.#current = scope
    try {
      return call()
    } finally {
      this.#current = outer
    }
  }
}
