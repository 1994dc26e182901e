/** Gives helpers access to the internal namespace state of any mtaio cache. */
import { CacheConfigError } from '@mtaio/exceptions'
import type { NamespaceName } from '../async/scope.js'
import type { CacheNamespace } from '../loading/load-target.js'

interface Inside extends Partial<CacheNamespace<unknown>> {
  readonly loads?: Inside
}

/**
 * Returns the internal state of the cache's namespace, or `undefined` for a custom cache implementation. It uses
 * `Symbol.for` and duck typing, so it works across the CommonJS and ESM builds.
 */
export function findNamespace(cache: unknown): CacheNamespace<unknown> | undefined {
  const { [Symbol.for('@mtaio/namespace')]: state, view } = Object(cache) as Record<string | symbol, Inside | undefined>
  const inside = state?.loads ?? state ?? view
  return typeof inside?.reportError === 'function' ? (inside as CacheNamespace<unknown>) : undefined
}

/**
 * Like `findNamespace`, but throws instead of returning `undefined`.
 *
 * @param caller - The function name to show in the error message.
 * @throws `CacheConfigError` if `cache` isn't an mtaio cache, one of its namespaces, or its `sync` API.
 */
export function namespaceOf(cache: unknown, caller: string): CacheNamespace<unknown> {
  const namespace = findNamespace(cache)
  if (namespace) return namespace
  // Leave the argument out of the message, because it could be a URL that contains a password.
  throw new CacheConfigError(`the first argument of ${caller} must be an mtaio cache or one of its namespaces`)
}

/** Returns whether `inner` is the same namespace as `outer` or is nested inside it. */
export function isWithin(inner: NamespaceName, outer: NamespaceName): boolean {
  return inner.shared === outer.shared && (outer.path === '' || `${inner.path}/`.startsWith(`${outer.path}/`))
}
