/**
 * A name in a key could refer to different code in another process. Results therefore get a fingerprint that identifies
 * the code: its build if the name is minified (`fingerprint.ts`), and its origin if the cache is shared (`origin.ts`).
 */
import type { Cache } from '@mtaio/core'
import { internalsOf, ORIGIN_MARK } from '@mtaio/core/engine'
import { unwrapped } from '../keys/call.js'
import { Build, hasMinifiedName } from './fingerprint.js'
import type { Subject } from './members.js'
import { originOf } from './origin.js'
import { warnOfMinifiedName } from './warnings.js'

/** Identifies one function's code. It must be created when the function is wrapped, because `Build` reads the stack. */
export class CodeIdentity {
  readonly #subject: Subject
  readonly #build = new Build()
  /** Memoizes `#originIn` by function, or by the class that the method is called on. */
  readonly #origins = new WeakMap<object, string>()

  constructor(subject: Subject) {
    this.#subject = subject
  }

  /**
   * Returns a fingerprint that identifies the code behind the names in a key, or `undefined` if none is needed.
   *
   * @param inNamespace - The functions and classes whose names are in the namespace.
   * @param classes - The classes of the call's arguments.
   */
  fingerprintOf(cache: Cache, inNamespace: readonly object[], classes: readonly object[]): string | undefined {
    // An entry from `cachePut` or an earlier build lacks the result's tags, so it must count as a miss.
    let fingerprint = this.#subject.options.resultTags ? 'tagged' : ''
    for (const named of inNamespace) {
      if (!hasMinifiedName(named)) continue
      const { text, isOfProcess } = this.#build.fingerprintOf(named)
      if (isOfProcess) {
        warnOfMinifiedName(this.#subject, cache, 'the build is not known, so processes do not share its results')
      }
      fingerprint += text
    }
    for (const named of classes.length === 0 ? classes : new Set(classes)) {
      if (hasMinifiedName(named)) fingerprint += this.#build.fingerprintOfArgument(named)
    }
    return fingerprint + this.#originIn(cache, inNamespace) || undefined
  }

  /**
   * Returns the fingerprint suffix that distinguishes same-named functions in different services. It's empty for local
   * caches, where names are unique, and for an explicit `namespace`, which is meant to be shared.
   */
  #originIn(cache: Cache, inNamespace: readonly object[]): string {
    if (this.#subject.options.namespace !== undefined || internalsOf(cache).kind === 'local') return ''
    const home = inNamespace.find((named) => named !== this.#subject.original) ?? unwrapped(this.#subject.original)
    let origin = this.#origins.get(home)
    if (origin === undefined) {
      origin = ORIGIN_MARK + originOf([home, unwrapped(this.#subject.original)], this.#build.scripts)
      this.#origins.set(home, origin)
    }
    return origin
  }
}
