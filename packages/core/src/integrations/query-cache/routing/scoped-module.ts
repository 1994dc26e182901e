/**
 * Builds the replacement for the `pg` module. pg runs callbacks in the async context of whichever caller triggered
 * them, so `Client` and `Pool` are subclassed to keep one caller's `cached` scope from leaking to another.
 */
import process from 'node:process'
import { CacheConfigError } from '@mtaio/exceptions'
import { type ClientClass, type Driver, isPoolOptions } from '../driver.js'
import { inThisContext, type Scopes } from '../scopes.js'

type Callback = (...args: unknown[]) => unknown

/** The options of every `driver.Pool`. A pool passes that same object to each client that it creates. */
const scopedPoolOptions = new WeakSet<object>()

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
      scopedPoolOptions.add(this.options)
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

/**
 * Returns a subclass that fails to connect if pg's own `Pool` created it. That pool runs a queued query in the context
 * of whoever frees a connection, so a loader could get a stale result and keep it for its entry's whole TTL. Throwing in
 * the constructor wouldn't work, because the pool also creates clients in its own callbacks.
 */
export function refusingPlainPools(Base: ClientClass): ClientClass {
  return class Client extends Base {
    readonly #isInPlainPool: boolean

    constructor(config?: unknown) {
      super(config)
      this.#isInPlainPool = isPoolOptions(config) && !scopedPoolOptions.has(config)
    }

    override connect(...args: readonly unknown[]): unknown {
      if (!this.#isInPlainPool) return super.connect(...args)
      const error = new CacheConfigError(
        "cachedDriver's clients can't be used with pg.Pool, which can give a query another caller's stale result: create the pool with driver.Pool",
      )
      const [callback] = args
      return typeof callback === 'function' ? process.nextTick(callback, error) : Promise.reject(error)
    }
  }
}
