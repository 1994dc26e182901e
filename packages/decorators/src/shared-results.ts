/**
 * Warns when a second instance gets the results of a method. The memoizers of Python and of most packages keep instances
 * apart, so a method such as `me()` that has moved from there would give one user the result of another.
 */
import type { Cache } from '@mtaio/core'
import { warn } from '@mtaio/core/engine'
import { unwrapped } from './keys/call.js'
import { readsThis } from './keys/function-source.js'
import { isObject } from './keys/snapshot.js'
import { identityOf, type Prefix, type Subject } from './names/naming.js'

export class SharingWarning {
  readonly #subject: Subject
  /**
   * The first instance, by the cache and by the class whose name is in the keys. A `WeakSet` of one member keeps no instance
   * alive. A `WeakRef` would keep it until the event loop turns, and some Workers have none.
   */
  readonly #firstInstances = new WeakMap<object, WeakMap<object, WeakSet<object>>>()

  constructor(subject: Subject) {
    this.#subject = subject
  }

  /** Notes a call that uses the cache. Returns whether it has warned. */
  check(cache: Cache, self: unknown, prefix: Prefix): boolean {
    // Most calls come from the first instance, and a hit should pay for no more than this lookup.
    return !prefix.firstInstance?.has(self as object) && this.#checkUnknown(cache, self, prefix)
  }

  #checkUnknown(cache: Cache, self: unknown, prefix: Prefix): boolean {
    // The `this` of a static method is a class, and classes share no results.
    if (!isObject(self)) return false
    prefix.firstInstance ??= this.#firstInstanceOf(cache, self, prefix)
    if (prefix.firstInstance.has(self)) return false
    const { member, original } = this.#subject
    // A class may have no name, or a static member called `name`.
    const name: unknown = self.constructor?.name
    const owner = typeof name === 'string' && name !== '' ? name : 'a class'
    const text = `instances of ${owner} share the results of ${String(member ?? original.name)}()`
    warn(text, `${text}: pass \`keyThis\` to tell them apart, or \`keyThis: null\` if sharing is meant`)
    return true
  }

  #firstInstanceOf(cache: Cache, self: object, { named }: Prefix): WeakSet<object> {
    const { original } = this.#subject
    const [identity, home] = [identityOf(cache), named.find((each) => each !== original) ?? original]
    const byClass = this.#firstInstances.get(identity) ?? new WeakMap()
    const first = byClass.get(home) ?? new WeakSet([self])
    this.#firstInstances.set(identity, byClass.set(home, first))
    return first
  }
}

/** Whether a result may depend on the instance, while no option says what the key has to do with the instance. */
export function mayShareByMistake({ options, member, original }: Subject): boolean {
  if (options.key !== undefined || options.keyThis !== undefined) return false
  if (member !== undefined) return true
  // A wrapped function may be a method, too. One that ignores its `this` gets one by chance, as in `api.findUser()`.
  return readsThis(unwrapped(original))
}
