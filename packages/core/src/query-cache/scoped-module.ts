/**
 * Builds the replacement for the `pg` module. pg runs callbacks in the async context of whichever caller triggered
 * them, so `Client` and `Pool` are subclassed to keep one caller's `cached` scope from leaking to another.
 */
import type { ClientClass, Driver } from './driver.js'
import { inThisContext, type Scopes } from './scopes.js'

type Callback = (...args: unknown[]) => unknown

export function scopedModuleOf(driver: Driver, Base: ClientClass, scopes: Scopes): Driver {
  class Client extends Base {
    /** Connects outside any scope, because all of a client's events run in the async context that opened its socket. */
    override connect(...args: readonly unknown[]): unknown {
      return scopes.outside(() => super.connect(...args))
    }
  }

  // Construct clients outside any scope too, because the `stream` option can open the socket in the constructor, as
  // Google's Cloud SQL connector does.
  const ScopedClient = new Proxy(Client, {
    construct: (...args) => scopes.outside(() => Reflect.construct(...args)),
  })

  class Pool extends driver.Pool {
    constructor(options?: { readonly Client?: unknown }) {
      super(options)
      this.Client = options?.Client ?? ScopedClient
    }

    /**
     * Binds the callback to its caller's async context. Otherwise, it would run in the context of whoever releases a
     * connection. `pool.query` also uses this method.
     */
    override connect(callback?: Callback): unknown {
      return super.connect(callback && inThisContext(callback))
    }
  }

  return { ...driver, Client: ScopedClient, Pool }
}
