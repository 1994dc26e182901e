/**
 * Refuses a call that could get another method's or class's result, although its function has `keyThis`. That option
 * lets functions share a `namespace`, and classes a name, but only a call shows whether its values tell them apart.
 */
import type { Cache } from '@mtaio/core'
import { internalsOf, quoted } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import type { Address } from '../keys/address.js'
import { nameOf } from '../messages.js'
import type { Owner } from '../names/owners.js'
import type { Decorated } from './decorated.js'
import { isPlain } from './readers.js'

/** Limits the claims of one function, because it may have any number of tenants. */
const MAX_CLAIMS = 1000

/** For each function, the mark of the class that has used a name with a `keyThis` value. */
const claimsByFunction = new WeakMap<Decorated, Map<string, string>>()

export function refuseClashes(decorated: Decorated, cache: Cache, self: unknown, address: Address): void {
  const owner = decorated.owners.of(self)
  for (const rival of owner.rivals as readonly Decorated[]) {
    if (!rival.usesCache(self, cache) || rival.instanceOf(self).plain !== decorated.instanceOf(self).plain) continue
    throw new CacheConfigError(
      `${nameOf(decorated)} and ${nameOf(rival)} both have the namespace ${quoted(owner.namespace)}, so they would get ` +
        "each other's results: give each method its own. To invalidate them together, give both a tag",
    )
  }
  if (owner.subclass !== undefined && !isPlain(internalsOf(cache))) claimName(decorated, owner, owner.subclass, address)
}

/** The first class with a name gets the portable mark, and another process may have seen the other class first. */
function claimName(
  decorated: Decorated,
  { mark }: Owner,
  { name, portableMark }: NonNullable<Owner['subclass']>,
  { key, prefixLength }: Address,
): void {
  const claims = claimsByFunction.get(decorated) ?? new Map<string, string>()
  const claim = portableMark + key.slice(0, prefixLength)
  const holder = claims.get(claim)
  if (holder === mark) return
  if (holder !== undefined) {
    throw new CacheConfigError(
      `two classes named ${quoted(name)} have ${nameOf(decorated)}, and processes can't tell them apart: give each a ` +
        'unique name, or identify them with `keyThis`, as in `keyThis: (self) => [self.table, self.tenant]`',
    )
  }
  claimsByFunction.set(decorated, claims.set(claim, mark))
  if (claims.size > MAX_CLAIMS) claims.delete(claims.keys().next().value!)
}
