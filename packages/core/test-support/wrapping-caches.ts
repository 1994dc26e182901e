/** Caches whose hooks really change values, so that a call that skips a hook or applies it twice returns a wrong result. */
import type { Cache } from '../src/api/cache.js'
import type { LoadContext } from '../src/api/options.js'
import { TTLCache } from '../src/local/ttl-cache.js'

class Wrapped {
  constructor(readonly value: unknown) {}
}

/** A result that isn't stored skips `preSet`, so it may arrive without a wrapper. */
function unwrap(stored: unknown): unknown {
  return stored instanceof Wrapped ? stored.value : stored
}

function withUnwrappedStale(context: LoadContext<unknown>): LoadContext<unknown> {
  return Object.defineProperty(context, 'stale', { value: unwrap(context.stale) })
}

/** Listeners and a loader's `stale` get the stored form by design, so this class unwraps those as an application would. */
export class WrappingCache extends TTLCache {
  override on: Cache['on'] = (event, listener) =>
    super.on(event, (...args) => listener(...(args.map(unwrap) as typeof args)))

  override getOrSet(key: string, load?: unknown, options?: unknown): Promise<never> {
    const unwrapping =
      typeof load === 'function' ? (context: LoadContext<unknown>) => load(withUnwrappedStale(context)) : load
    return Reflect.apply(super.getOrSet, this, [key, unwrapping, options])
  }

  protected override preSet(_key: string, value: unknown): unknown {
    return new Wrapped(value)
  }

  protected override postGet(_key: string, stored: unknown): unknown {
    return unwrap(stored)
  }
}

export class AsyncWrappingCache extends WrappingCache {
  protected override async preSet(_key: string, value: unknown): Promise<unknown> {
    return new Wrapped(value)
  }

  protected override async postGet(_key: string, stored: unknown): Promise<unknown> {
    return unwrap(stored)
  }
}
