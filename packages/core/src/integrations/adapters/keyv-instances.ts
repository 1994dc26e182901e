/**
 * Tracks the Keyv instances that use a store. Keyv keeps its namespace on the store, and its calls don't say which
 * instance made them, so instances with different namespaces would read and clear each other's entries.
 *
 * A second namespace is refused if possible. Keyv 5's test suite for stores requires one, but that version starts each
 * key with its namespace, so only the calls without such a key are refused.
 *
 * Keyv doesn't announce a new instance, but each version attaches to a store with its own sequence of steps:
 *
 * - Keyv 5 adds an error listener, assigns `namespace`, and reads `opts`.
 * - Keyv 6 reads `capabilities`, adds an error listener, and assigns `namespace`. If it has none, it reads it instead.
 *
 * Any other assignment means that an instance is renaming its namespace. It's taken to be the newest one, because
 * cacheable renames each instance right after creating it.
 */
import { CacheConfigError } from '@mtaio/exceptions'

type Namespace = string | undefined

interface Instance {
  readonly version: 5 | 6
  /** The instance's own namespace. Without one, Keyv 6 uses the one that the application gave to the store. */
  namespace: Namespace
}

/** An assignment that may be a rename or a new instance's, depending on the next step. */
interface Assignment {
  readonly namespace: Namespace
}

export class KeyvInstances {
  #namespace: Namespace
  #newest: Instance | undefined
  /** The namespaces of the instances before the newest. */
  readonly #earlier = new Set<Namespace>()
  #lastStep: 'capabilities' | 'listener' | 'listener of Keyv 6' | Assignment | undefined
  #hasReadCapabilities = false

  get isKeyv6(): boolean {
    return this.#newest ? this.#newest.version === 6 : this.#hasReadCapabilities
  }

  /** Identifies the instance that attached last. */
  get newest(): object | undefined {
    return this.#newest
  }

  /** Whether the instances have different namespaces. */
  get areMixed(): boolean {
    return this.#earlier.size > (this.#earlier.has(this.#newest?.namespace) ? 1 : 0)
  }

  readCapabilities(): void {
    this.#finishSteps()
    this.#hasReadCapabilities = true
    this.#lastStep = 'capabilities'
  }

  addListener(): void {
    const isKeyv6 = this.#lastStep === 'capabilities'
    this.#finishSteps()
    this.#lastStep = isKeyv6 ? 'listener of Keyv 6' : 'listener'
  }

  assignNamespace(namespace: Namespace): void {
    if (this.#lastStep === 'listener of Keyv 6') this.#attach({ version: 6, namespace })
    else if (this.#lastStep === 'listener') this.#lastStep = { namespace }
    else {
      this.#finishSteps()
      this.#rename(namespace)
    }
  }

  readNamespace(): Namespace {
    this.#finishSteps()
    return this.#namespace
  }

  readOptions(): void {
    if (typeof this.#lastStep === 'object') this.#attach({ version: 5, namespace: this.#lastStep.namespace })
  }

  /**
   * Returns the namespace of the instance that made a call.
   *
   * @param key - One of the call's keys, if it has any.
   * @throws `CacheConfigError` if that could be more than one namespace.
   */
  namespaceOf(key?: string): Namespace {
    this.#finishSteps()
    if (!this.areMixed) return this.#namespace
    const names = [...new Set(this.#earlier).add(this.#namespace)]
    const matches = names.filter((name) => key?.startsWith(`${name}:`))
    if (this.isKeyv6 || names.includes(undefined) || matches.length !== 1) throw sharedStoreError()
    return matches[0]
  }

  /** Applies the last step, once it's clear that no related step follows. */
  #finishSteps(): void {
    const step = this.#lastStep
    this.#lastStep = undefined
    if (step === 'listener of Keyv 6') this.#attach({ version: 6, namespace: undefined })
    else if (typeof step === 'object') this.#rename(step.namespace)
  }

  /** @throws `CacheConfigError` if the instance can't be told from the others, which then keep working. */
  #attach(instance: Instance): void {
    this.#lastStep = undefined
    const previous = this.#newest
    if (previous) {
      const hasPrefixedKeys = instance.version === 5 && !!instance.namespace && !!previous.namespace
      const isCompatible = hasPrefixedKeys || instance.namespace === previous.namespace
      if (instance.version !== previous.version || !isCompatible) throw sharedStoreError()
      this.#earlier.add(previous.namespace)
    }
    this.#newest = instance
    if (instance.version === 5 || instance.namespace !== undefined) this.#namespace = instance.namespace
  }

  #rename(namespace: Namespace): void {
    if (this.#newest) this.#newest.namespace = namespace
    this.#namespace = namespace
  }
}

export function sharedStoreError(): CacheConfigError {
  return new CacheConfigError(
    "this KeyvStore can't keep several Keyv instances apart: give each one its own new KeyvStore(cache)",
  )
}
