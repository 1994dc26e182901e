/**
 * Warns when a second instance shares a method's cached results. Most memoizers, including Python's, cache per
 * instance, so a method such as `me()` that's ported from one of them would leak one user's result to another.
 */
import type { Cache } from '@mtaio/core'
import { quoted, warn } from '@mtaio/core/engine'
import { unwrapped } from '../keys/call.js'
import { readsThis } from '../keys/function-source.js'
import { isPlainObject } from '../keys/plain-objects.js'
import { isObject } from '../keys/snapshot.js'
import { nameOf, warnAbout } from '../messages.js'
import type { Subject } from '../names/members.js'
import type { Prefix } from '../names/prefixes.js'
import { contentsOf } from '../names/registry.js'

/** Limits the key prefixes that are tracked for a class's fields, because each instance may have its own. */
const MAX_PREFIXES = 1000
/** Adding `keyThis` only to a reader changes its keys, so that its writers would miss them. */
const ABOUT_WRITERS =
  '. Any cachePut or cacheEvict needs the same `keyThis`. If instances read the same rows, invalidate by tag instead'

/**
 * For each cache's contents, class, and key prefix: the latest instance that memoized a function in a field, and that
 * function.
 */
const fieldOwners = new WeakMap<object, WeakMap<object, Map<string, WeakSet<object>>>>()

export class SharingWarning {
  readonly #subject: Subject
  /**
   * The first instance that called the method since the last `clear()`, by cache and class. A single-member `WeakSet`
   * doesn't keep the instance alive. A `WeakRef` would keep it until the next event loop turn, and isn't available in
   * some Workers runtimes.
   */
  readonly #firstInstances = new WeakMap<object, WeakMap<object, WeakSet<object>>>()

  constructor(subject: Subject) {
    this.#subject = subject
  }

  /** Warns if the call comes from a second instance, and returns whether it did. */
  check(cache: Cache, self: unknown, prefix: Prefix): boolean {
    // Fast path: most calls come from the first instance and only need this one lookup.
    return !prefix.firstInstance?.has(self as object) && this.#checkUnknown(cache, self, prefix)
  }

  #checkUnknown(cache: Cache, self: unknown, prefix: Prefix): boolean {
    // Skip static methods. Their `this` is a class, and classes don't share results.
    if (!isObject(self)) return false
    prefix.firstInstance = this.#firstInstanceOf(cache, self, prefix)
    if (prefix.firstInstance.has(self)) return false
    const text = `instances of ${classNameOf(self)} share the results of ${nameOf(this.#subject)}`
    warn(
      text,
      `${text}: pass \`keyThis\` to tell them apart, or \`keyThis: null\` to allow sharing${ABOUT_WRITERS}`,
      'MTAIO_SHARED_RESULTS',
    )
    return true
  }

  #firstInstanceOf(cache: Cache, self: object, { named }: Prefix): WeakSet<object> {
    const { original } = this.#subject
    const [contents, home] = [contentsOf(cache), named.find((each) => each !== original) ?? original]
    const byClass = this.#firstInstances.get(contents) ?? new WeakMap()
    const first = byClass.get(home) ?? new WeakSet([self])
    this.#firstInstances.set(contents, byClass.set(home, first))
    return first
  }
}

/**
 * Whether instances could share results by accident: the result may depend on `this`, and neither `key` nor `keyThis`
 * is set.
 */
export function mayShareByMistake({ options, member, original }: Subject): boolean {
  if (options.key !== undefined || options.keyThis !== undefined) return false
  if (member !== undefined) return true
  // Treat a wrapped function as a method only if it reads `this`. Others can receive one incidentally, as in
  // `api.findUser()`.
  return readsThis(unwrapped(original))
}

/**
 * Warns if another instance of the caller's class has memoized its own function with the same key prefix, as the field
 * `find = memoize(cache, (id) => this.load(id), { namespace })` does. `SharingWarning` can't see that, because each
 * wrapper only has one caller.
 */
export function warnIfFieldIsShared(subject: Subject, cache: Cache, self: object, { namespace }: Prefix): void {
  // A plain object may be the exports of a module that a development server has reloaded.
  if (isPlainObject(self)) return
  const prototype: object = Object.getPrototypeOf(self)
  const contents = contentsOf(cache)
  const byClass = fieldOwners.get(contents) ?? new WeakMap<object, Map<string, WeakSet<object>>>()
  const byPrefix = byClass.get(prototype) ?? new Map<string, WeakSet<object>>()
  fieldOwners.set(contents, byClass.set(prototype, byPrefix))
  const earlier = byPrefix.get(namespace)
  if (byPrefix.size === MAX_PREFIXES) byPrefix.clear()
  byPrefix.set(namespace, new WeakSet([self, subject.original]))
  if (earlier === undefined || earlier.has(self)) return
  // One function that doesn't read `this` gives every instance the same results anyway.
  if (earlier.has(subject.original) && !mayShareByMistake(subject)) return
  const problem = `instances of ${classNameOf(self)} share the results of`
  warnAbout(
    subject,
    problem,
    `${problem} ${quoted(namespace)}: tell them apart, as in \`keyThis: () => this.tenant\`, or pass ` +
      `\`keyThis: null\` to allow sharing${ABOUT_WRITERS}`,
    'MTAIO_SHARED_RESULTS',
  )
}

function classNameOf(instance: object): string {
  // The class may be anonymous, or a static member may shadow its `name`.
  const name: unknown = instance.constructor?.name
  return typeof name === 'string' && name !== '' ? name : 'a class'
}
