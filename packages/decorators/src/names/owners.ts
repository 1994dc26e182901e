/**
 * Decides whose result a call gets. All callers of a function use the same keys, so a write reaches them all, but each
 * *owner* has its own mark, and gets only the results that carry it:
 *
 * | The call is to                         | The mark identifies |
 * | -------------------------------------- | ------------------- |
 * | A function without a `namespace`       | That function       |
 * | An instance method without `keyThis`   | The instance        |
 * | An inherited or overriding method      | The subclass        |
 * | A wrapped function, as a static method | The class           |
 *
 * The first two marks mean nothing to another process, so those calls need a plain cache (see
 * `../wrapper/readers.ts`).
 */
import { ShortcutOwner } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { fingerprintOf } from '../keys/address.js'
import { NUMBER_SIGNATURE } from '../keys/argument-key.js'
import { isObject } from '../keys/snapshot.js'
import { type ClassMarks, classNameOf, uniqueMark } from './marks.js'
import {
  declarations,
  declareIn,
  findOwner,
  hasMemberBefore,
  homeOf,
  isUsedAbove,
  membersAt,
  type Subject,
} from './members.js'

/** The default name of every function that has none. */
export const ANONYMOUS = 'anonymous'

export interface Owner {
  readonly namespace: string
  /** The namespace followed by `:`. */
  readonly prefix: string
  readonly mark: string
  /** The fingerprints of the most common calls, whose only argument is a string or a number. */
  readonly ofString: string
  readonly ofNumber: string
  /** Keeps this owner's shortcuts in an in-memory cache apart from every other's. */
  readonly shortcuts: ShortcutOwner
  /** The caller's subclass, if other processes identify it by its name, which another class may have too. */
  readonly subclass: { readonly name: string; readonly portableMark: string } | undefined
  /** The other memoized methods of the caller's class that could have this one's keys. */
  readonly rivals: readonly Subject[]
  /**
   * Whether this member has no decorated override and no outer cache decorator. If so, calls can skip the
   * `isPartOfAnother` check.
   */
  readonly isOutermost: boolean
  /** The value of `declarations` when this was computed. */
  readonly declarations: number
}

const instanceMarks = new WeakMap<object, string>()

/** Caches the owners of one function's calls, because computing one takes longer than a hit. */
export class Owners {
  readonly #subject: Subject
  readonly #classes: ClassMarks
  readonly #known = new WeakMap<object, Owner>()
  /** The owner of calls whose `this` doesn't matter. */
  #common: Owner | undefined
  #functionMark: string | undefined

  constructor(subject: Subject, classes: ClassMarks) {
    this.#subject = subject
    this.#classes = classes
  }

  of(self: unknown): Owner {
    const basis = this.#basisOf(self)
    const known = basis === undefined ? this.#common : this.#known.get(basis)
    if (known?.declarations === declarations) return known
    const owner = this.#compute(basis && self)
    if (basis === undefined) this.#common = owner
    else this.#known.set(basis, owner)
    return owner
  }

  /** Returns the object that determines the owner: an instance, its prototype, or a class. */
  #basisOf(self: unknown): object | undefined {
    if (typeof self === 'function') return self
    if (!isObject(self)) return undefined
    const { isMethod, hasResultsPerInstance, options } = this.#subject
    if (hasResultsPerInstance) return self
    if (!isMethod && options.keyThis === undefined && this.#subject.keepsResults) return undefined
    return Object.hasOwn(self, 'constructor') ? self : (Object.getPrototypeOf(self) ?? undefined)
  }

  #compute(self: unknown): Owner {
    const subject = this.#subject
    const { member, options } = subject
    // Register the member now in case the constructor never ran, as with some ORM entities.
    if (member !== undefined) declareIn(subject, self)
    const namespace = options.namespace ?? defaultNamespaceOf(subject)
    let mark = ''
    let subclass: Owner['subclass']
    if (options.namespace === undefined) {
      this.#functionMark ??= uniqueMark()
      mark = this.#functionMark
    }
    if (subject.hasResultsPerInstance && isObject(self)) mark += markOfInstance(self)
    else {
      const type = subclassOf(subject, self)
      if (type !== undefined) mark += this.#classes.of(type)
      const portableMark = type && this.#classes.portableMarkOf(type)
      if (type && portableMark) subclass = { name: classNameOf(type), portableMark }
    }
    const isOutermost = member === undefined || !hasMemberBefore(subject, self, (other) => other.member === member)
    const hasResultTags = options.resultTags !== undefined
    const [ofString, ofNumber] = [
      fingerprintOf(mark, hasResultTags),
      fingerprintOf(mark + NUMBER_SIGNATURE, hasResultTags),
    ]
    const rivals = rivalsOf(subject, self)
    const shortcuts = new ShortcutOwner()
    return {
      namespace,
      prefix: `${namespace}:`,
      mark,
      ofString,
      ofNumber,
      shortcuts,
      subclass,
      rivals,
      isOutermost,
      declarations,
    }
  }
}

/** A method with a `key` isn't a rival, because the `key` can tell its calls apart. */
function rivalsOf({ member, options }: Subject, self: unknown): Subject[] {
  if (member === undefined || options.namespace === undefined || options.key !== undefined) return []
  return membersAt(self).filter(
    (other) =>
      other.keepsResults &&
      other.member !== member &&
      other.options.namespace === options.namespace &&
      other.options.key === undefined,
  )
}

function markOfInstance(instance: object): string {
  const mark = instanceMarks.get(instance) ?? uniqueMark()
  instanceMarks.set(instance, mark)
  return mark
}

/** Returns the function's name, or `Class.method` for the topmost class that decorates the method. */
export function defaultNamespaceOf({ member, original, owner }: Subject): string {
  let name = classNameOf(original) || ANONYMOUS
  if (member !== undefined) {
    const topmost = membersAt(owner).findLast((other) => other.member === member && other.keepsResults)?.owner
    name = `${(topmost && classNameOf(classOf(topmost))) || ANONYMOUS}.${String(member)}`
  }
  // The first `:` in a key marks the end of the namespace.
  return name.replaceAll(':', '%3A')
}

/** Returns the class of `self` if the result may differ from that of the class that first declared the function. */
function subclassOf(subject: Subject, self: unknown): object | undefined {
  if (self === undefined) return undefined
  const { member, options, isMethod } = subject
  if (member === undefined) {
    if (typeof self === 'function') return self
    // A wrapped function can be installed as a method, as is common in JavaScript without decorator syntax. A private
    // method's declaring class can't be found, so every class counts as a subclass.
    const owner = findOwner(subject, self)
    const home = owner || isMethod ? homeOf(self, owner) : undefined
    return home === owner ? undefined : classOf(home!)
  }
  if (subject.owner === undefined && options.namespace !== undefined) {
    throw new CacheConfigError(
      `other decorators hide which class declares ${String(member)}(): put them below the cache decorator`,
    )
  }
  const home = homeOf(self, subject.owner)
  if (home === undefined) return undefined
  const isFirst = options.namespace === undefined ? home === subject.owner : !isUsedAbove(home, options.namespace)
  return isFirst ? undefined : classOf(home)
}

/** Returns a prototype's class. A static member's home is already a class. */
function classOf(home: object): object {
  return typeof home === 'function' ? home : home.constructor
}
