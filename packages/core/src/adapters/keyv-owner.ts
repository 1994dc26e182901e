/**
 * Tracks which Keyv instance a store belongs to. Keyv keeps its namespace on the store, and its calls don't say which
 * instance made them, so instances with different namespaces would read and clear each other's entries.
 *
 * Keyv doesn't announce a new instance, but each version attaches to a store with its own sequence of steps:
 *
 * - Keyv 5 adds an error listener, assigns `namespace`, and reads `opts`.
 * - Keyv 6 reads `capabilities`, adds an error listener, and assigns `namespace`. If it has none, it reads it instead.
 *
 * Any other assignment means that the owner is renaming its namespace.
 */
import { CacheConfigError } from '@mtaio/exceptions'
import { quoted } from '../input/display.js'

interface Claim {
  /** The major version of the instance that's attaching, or `undefined` for a rename. */
  readonly version: 5 | 6 | undefined
  readonly namespace: string | undefined
}

const KEYV_5_DEFAULT_NAMESPACE = 'keyv'

export class KeyvOwner {
  #namespace: string | undefined
  #owner: Claim | undefined
  /** Whether several instances use the store. That's harmless as long as they have the same namespace. */
  #isShared = false
  /** A claim that the next step may still change. */
  #pending: Claim | undefined
  #lastStep: 'capabilities' | 'listener' | undefined
  #hasReadCapabilities = false

  get isKeyv6(): boolean {
    return this.#owner ? this.#owner.version === 6 : this.#hasReadCapabilities
  }

  readCapabilities(): void {
    this.#hasReadCapabilities = true
    this.#lastStep = 'capabilities'
  }

  addListener(): void {
    const isKeyv6 = this.#lastStep === 'capabilities'
    this.namespaceForCall()
    if (isKeyv6) this.#pending = { version: 6, namespace: undefined }
    else this.#lastStep = 'listener'
  }

  /** @throws `CacheConfigError` if the namespace belongs to a second instance. */
  assignNamespace(namespace: string | undefined): void {
    const mayBeKeyv5 = this.#lastStep === 'listener'
    this.#lastStep = undefined
    this.#pending = { version: this.#pending?.version, namespace }
    if (!mayBeKeyv5) this.#settle()
  }

  /** @throws `CacheConfigError` if a second Keyv 6 instance is about to adopt the owner's namespace. */
  readNamespace(): string | undefined {
    if (this.#pending?.version === 6) this.#settle()
    return this.#pending ? this.#pending.namespace : this.#namespace
  }

  /** @throws `CacheConfigError` if a second Keyv 5 instance has just assigned another namespace. */
  readOptions(): void {
    if (this.#pending === undefined || this.#pending.version !== undefined) return
    this.#pending = { version: 5, namespace: this.#pending.namespace }
    // cacheable creates Keyv 5 with the default namespace, and assigns the real one next.
    const mayChange = this.#owner !== undefined && this.#pending.namespace === KEYV_5_DEFAULT_NAMESPACE
    if (!mayChange) this.#settle()
  }

  /**
   * Returns the namespace for a read or write.
   *
   * @throws `CacheConfigError` on every call if it was too late to refuse a second instance, which may be the caller.
   */
  namespaceForCall(): string | undefined {
    this.#lastStep = undefined
    if (this.#pending) this.#checkClaim(this.#pending)
    this.#settle()
    return this.#namespace
  }

  /** Accepts the pending claim, or drops it and throws, which leaves the owner working. */
  #settle(): void {
    const claim = this.#pending
    if (claim === undefined) return
    this.#pending = undefined
    this.#checkClaim(claim)
    const { version, namespace } = claim
    if (version !== undefined) {
      this.#isShared = this.#owner !== undefined
      this.#owner = claim
    } else if (this.#owner) this.#owner = { ...this.#owner, namespace }
    // Without a namespace of its own, Keyv 6 uses the one that the application gave to the store.
    if (version !== 6 || namespace !== undefined) this.#namespace = namespace
  }

  #checkClaim({ version, namespace }: Claim): void {
    const owner = this.#owner
    if (owner === undefined || (version === undefined && !this.#isShared)) return
    if (namespace === owner.namespace && (version ?? owner.version) === owner.version) return
    const name = owner.namespace === undefined ? 'no namespace' : `the namespace ${quoted(owner.namespace)}`
    throw new CacheConfigError(
      `this KeyvStore already belongs to a Keyv ${owner.version} instance with ${name}: ` +
        'give each Keyv instance its own new KeyvStore(cache)',
    )
  }
}
