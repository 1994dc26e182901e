/**
 * Chooses the namespace (key prefix) of a decorated function or member, so that different functions don't share results
 * by accident.
 *
 * | Called as                         | Default        | With `namespace: 'user'` |
 * | --------------------------------- | -------------- | ------------------------ |
 * | A function                        | `find`         | `user`                   |
 * | A decorated method                | `Users.find`   | `user`                   |
 * | That method, on a subclass        | `Admins.find`  | `user:#Admins`           |
 * | A wrapped function, on a subclass | `find:#Admins` | `user:#Admins`           |
 *
 * With `:#Admins`, the keys still start with the base class's namespace, so deleting by that prefix covers both. They
 * can't collide with the base class's keys, because arguments are never encoded as `#` followed by a name.
 */
import type { Cache } from '@mtaio/core'
import { internalsOf } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { declareIn, findOwner, homeOf, isUsedAbove, type Subject } from './members.js'
import { labelOf } from './registry.js'

export interface Naming {
  readonly namespace: string
  /** The functions and classes whose names are in the namespace. */
  readonly named: readonly object[]
}

/**
 * Returns the namespace for calls on `self`, and the functions and classes that it's named after.
 *
 * @throws `CacheConfigError` if the cache is shared and the function or class doesn't have a unique name.
 */
export function namingOf(subject: Subject, cache: Cache, self?: unknown): Naming {
  return subject.member === undefined ? namingOfFunction(subject, cache, self) : namingOfMember(subject, cache, self)
}

function namingOfFunction(subject: Subject, cache: Cache, self: unknown): Naming {
  const { original, options } = subject
  const namespace = options.namespace ?? labelOf(cache, original)
  const named = options.namespace === undefined ? [original] : []
  // A wrapped function can still be installed as a method, as is common in JavaScript without decorator syntax.
  const owner = self === undefined ? undefined : findOwner(subject, self)
  const home = owner && homeOf(self, owner)
  if (home === owner) return { namespace, named }
  const subclass = classOf(home!)
  return { namespace: `${namespace}:#${labelOf(cache, subclass, options.namespace)}`, named: [...named, subclass] }
}

function namingOfMember(subject: Subject, cache: Cache, self: unknown): Naming {
  // Register the member now in case the constructor never ran, as with some ORM entities.
  declareIn(subject, self)
  const { member, original, owner } = subject
  const { namespace } = subject.options
  if (owner === undefined && (namespace !== undefined || internalsOf(cache).kind === 'shared')) {
    throw new CacheConfigError(
      `other decorators hide which class declares ${String(member)}(): put them below the cache decorator`,
    )
  }
  const home = homeOf(self, owner) ?? original
  if (namespace !== undefined && !isUsedAbove(home, namespace)) return { namespace, named: [] }

  const type = classOf(home)
  const label = labelOf(cache, type, namespace)
  if (namespace !== undefined) return { namespace: `${namespace}:#${label}`, named: [type] }
  // A symbol can't be used in `Class.method`, because its description may be missing or not unique.
  const isClear = typeof member === 'string' && !member.includes(':') && owner !== undefined
  if (isClear) return { namespace: `${label}.${member}`, named: [type] }
  return { namespace: `${label}/${labelOf(cache, original)}`, named: [type, original] }
}

/** Returns a prototype's class. A static member's home is already a class. */
function classOf(home: object): object {
  return typeof home === 'function' ? home : home.constructor
}
