/**
 * The stand-in for the module `pg`. pg runs callbacks in the async context of whoever has caused them, so its two
 * classes are changed to let no caller into the scope of another.
 */
import type { ClientClass, Driver } from './driver.js'
import { inThisContext, type Scopes } from './scopes.js'

type Callback = (...args: unknown[]) => unknown

export function scopedModuleOf(driver: Driver, Base: ClientClass, scopes: Scopes): Driver {
  class Client extends Base {
    /** All events of a client come in the context in which its socket was opened. */
    override connect(...args: readonly unknown[]): unknown {
      return scopes.outside(() => super.connect(...args))
    }
  }

  // The option `stream` may open the socket in the constructor already, as Google's Cloud SQL connector does.
  const ScopedClient = new Proxy(Client, {
    construct: (...args) => scopes.outside(() => Reflect.construct(...args)),
  })

  class Pool extends driver.Pool {
    constructor(options?: { readonly Client?: unknown }) {
      super(options)
      this.Client = options?.Client ?? ScopedClient
    }

    /** The pool calls a waiting caller back in the context of whoever frees a connection. `query` is such a caller. */
    override connect(callback?: Callback): unknown {
      return super.connect(callback && inThisContext(callback))
    }
  }

  return { ...driver, Client: ScopedClient, Pool }
}
