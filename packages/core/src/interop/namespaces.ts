/** Compares the namespaces of any mtaio caches. */
import type { NamespaceName } from '../async/scope.js'

/** Returns whether `inner` is the same namespace as `outer` or is nested inside it. */
export function isWithin(inner: NamespaceName, outer: NamespaceName): boolean {
  return inner.shared === outer.shared && (outer.path === '' || `${inner.path}/`.startsWith(`${outer.path}/`))
}
