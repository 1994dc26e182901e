/**
 * Tracks the memoized functions (readers) for each key prefix, so that `cachePut` and `cacheEvict` (the writers) can
 * find their options.
 */
import type { Cache } from '@mtaio/core'
import { internalsOf } from '@mtaio/core/engine'
import { membersAt } from '../names/members.js'
import { identityOf } from '../names/registry.js'
import type { Decorated } from '../wrapper/decorated.js'
import { watchClears } from './missed-results.js'

/**
 * Only the most recent namespaces and memoized functions are tracked, because an application may wrap a new function on
 * every request.
 */
const MAX_NAMESPACES = 1000
const MAX_READERS = 8

/**
 * The `this` for a reader's callbacks when the writer is on a different class. Using it throws a `TypeError`, which
 * reveals that the callback needs an instance.
 */
export const UNKNOWN_INSTANCE: object = /* @__PURE__ */ revokedProxy()

/**
 * The readers that have used each cache namespace. Those that get it from a callback are also listed under the whole
 * cache, because they may serve a namespace per tenant, and an unused namespace's state is freed.
 */
const readersByCache = new WeakMap<object, Map<string, Decorated[]>>()

/**
 * The readers that get their cache from a callback, which can't be called yet when they're defined. A writer may run
 * before their first miss. The references are weak, because a callback usually retains its cache.
 */
const callbackReaders = new Map<string, WeakRef<Decorated>[]>()

/** A call to a writer. */
export interface Write {
  readonly cache: Cache
  readonly self: unknown
}

export interface Readers {
  readonly all: readonly Decorated[]
  /**
   * Whether no reader is known for certain. `all` then has those whose cache callback picks the writer's cache when it
   * gets the writer's instance, although their own instances may belong to an unrelated class.
   */
  readonly isGuess: boolean
}

export interface ClassReader {
  readonly reader: Decorated
  /** The class for a static reader. Otherwise, the writer's instance, or the prototype if the writer is static. */
  readonly calledOn: unknown
}

/** Registers a reader with a cache that it uses. */
export function addReader(cache: Cache, namespace: string, reader: Decorated): void {
  const namespaces = addTo(identityOf(cache), namespace, reader)
  if (!namespaces) return
  watchClears(cache, namespaces)
  const whole = typeof reader.source === 'function' && internalsOf(cache).namespace?.shared
  if (whole) addTo(whole, namespace, reader)
}

/** Registers a reader whose cache isn't known yet. */
export function addCallbackReader(namespace: string, reader: Decorated): void {
  // Some Cloudflare Workers don't have `WeakRef`. There, the reader is only found after its first miss.
  if (typeof WeakRef === 'function') append(callbackReaders, namespace, new WeakRef(reader))
}

/** Returns the readers that are registered under `identity`, or `undefined` if this one already was. */
function addTo(identity: object, namespace: string, reader: Decorated): Map<string, Decorated[]> | undefined {
  const namespaces = readersByCache.get(identity) ?? new Map<string, Decorated[]>()
  if (namespaces.get(namespace)?.includes(reader)) return undefined
  readersByCache.set(identity, namespaces)
  append(namespaces, namespace, reader)
  return namespaces
}

function append<R>(namespaces: Map<string, R[]>, namespace: string, reader: R): void {
  namespaces.set(namespace, [...(namespaces.get(namespace) ?? []), reader].slice(-MAX_READERS))
  if (namespaces.size > MAX_NAMESPACES) namespaces.delete(namespaces.keys().next().value!)
}

/**
 * Returns the readers that have the writer's key prefix and cache.
 *
 * @param earlier - The result from before the write. A callback that picks the current tenant may pick another by now.
 */
export function readersOf(writer: Decorated, { cache, self }: Write, earlier?: Readers): Readers {
  const { namespace } = writer.options
  const known = new Set([
    ...(earlier?.isGuess === false ? earlier.all : []),
    ...registeredWith(identityOf(cache), writer),
  ])
  const addIfUsing = (reader: Decorated | undefined, instance: unknown): void => {
    if (reader && !known.has(reader) && handleOf(reader, instance, cache)) known.add(reader)
  }
  // A method isn't registered with its cache until its first miss if it gets the cache from the instance, or if it has
  // the default namespace.
  for (const { reader, calledOn } of classReadersOf(self, namespace!)) {
    addIfUsing(reader, calledOn === self ? self : UNKNOWN_INSTANCE)
  }
  const ofOtherTenants = registeredWith(internalsOf(cache).namespace?.shared, writer)
  const defined = (callbackReaders.get(namespace!) ?? []).map((reference) => reference.deref())
  for (const reader of new Set([...ofOtherTenants, ...defined])) addIfUsing(reader, UNKNOWN_INSTANCE)
  if (known.size > 0) return { all: [...known], isGuess: false }
  return { all: ofOtherTenants.filter((reader) => handleOf(reader, self, cache)), isGuess: true }
}

/**
 * Returns the readers that the class of `self` declares or inherits for a namespace. Static and instance members both
 * count, because one can read what the other writes, as in `User.find(7)` and `user.save()`.
 */
export function classReadersOf(self: unknown, namespace: string): ClassReader[] {
  const type: unknown = typeof self === 'function' ? self : Object(self).constructor
  const otherSide = typeof self === 'function' ? self.prototype : type
  return [self, otherSide].flatMap((calledOn) =>
    membersAt<Decorated>(calledOn)
      .filter((member) => member.keepsResults && hasNamespace(member, type, namespace))
      .map((reader) => ({ reader, calledOn })),
  )
}

/** Whether `namespace` is the reader's option or, if it has none, `Class.method` for `type` or one of its bases. */
function hasNamespace({ options, member }: Decorated, type: unknown, namespace: string): boolean {
  if (options.namespace !== undefined) return options.namespace === namespace
  for (let at = type; typeof at === 'function'; at = Object.getPrototypeOf(at)) {
    // A static member can shadow a class's `name`.
    if (typeof at.name === 'string' && `${at.name}.${String(member)}` === namespace) return true
  }
  return false
}

function registeredWith(identity: object | undefined, writer: Decorated): readonly Decorated[] {
  return (identity && readersByCache.get(identity)?.get(writer.options.namespace!)) ?? []
}

/** Returns the handle that a call to the reader on `self` would get, if it's known to belong to this cache. */
export function handleOf(reader: Decorated, self: unknown, cache: Cache): Cache | undefined {
  try {
    const handle = reader.cacheOf(self)
    return identityOf(handle) === identityOf(cache) ? handle : undefined
  } catch {
    // The cache callback needs another instance, or a request's context. That's no reason to fail the write.
    return undefined
  }
}

function revokedProxy(): object {
  const { proxy, revoke } = Proxy.revocable({}, {})
  revoke()
  return proxy
}
