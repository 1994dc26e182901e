/** Finds the readers and keys that a writer affects, and refuses a writer whose keys wouldn't match its readers'. */
import type { Cache } from '@mtaio/core'
import { type CacheInternals, internalsOf, quoted } from '@mtaio/core/engine'
import { CacheConfigError, CacheKeyError } from '@mtaio/exceptions'
import { countVisibleArguments, unwrapped, withoutSignals } from '../keys/call.js'
import { WAY_OUT } from '../keys/refusals.js'
import { nameOf } from '../messages.js'
import { hasMinifiedName } from '../names/builds.js'
import { classNameOf } from '../names/marks.js'
import { membersAt } from '../names/members.js'
import { type Decorated, kindOfArgument } from '../wrapper/decorated.js'
import { callbackReadersOf, type KnownReader, readersIn } from '../wrapper/readers.js'

/**
 * The `this` for a reader's callbacks when the writer is on a different class. Using it throws a `TypeError`, which
 * reveals that the callback needs an instance.
 */
export const UNKNOWN_INSTANCE: object = /* @__PURE__ */ revokedProxy()

export interface TargetReader extends KnownReader {
  /** The writer's instance or class, if the reader is a member of it. Otherwise, `UNKNOWN_INSTANCE`. */
  readonly self: unknown
}

/** Where one call to a writer takes effect. */
export interface Target {
  readonly writer: Decorated
  readonly self: unknown
  readonly cache: Cache
  readonly internals: CacheInternals
  /** The readers' namespace, followed by `:`. */
  readonly prefix: string
  /** The readers that this process knows. Those of the writer's own class come last. */
  readonly readers: readonly TargetReader[]
}

/** Returns the target of a writer that has a `namespace`. */
export function targetOf(writer: Decorated, self: unknown): Target {
  const cache = writer.cacheOf(self)
  const internals = internalsOf(cache)
  const members = classReadersOf(writer, self, internals)
  // A subclass's default name, such as `Admins.find`, stands for that of its base class.
  const namespace = members[0]?.namespace ?? writer.options.namespace!
  const registered = readersIn(internals.namespace, namespace)
  const uncalled = callbackReadersOf(namespace).flatMap((reader) => {
    if (registered.some((known) => known.reader === reader)) return []
    const picked = attempt(() => internalsOf(reader.cacheOf(UNKNOWN_INSTANCE)))
    return picked?.namespace === internals.namespace ? [{ reader, loading: picked.loading }] : []
  })
  const others = [...uncalled, ...registered]
    .filter(({ reader }) => !members.some((member) => member.reader === reader))
    .map((known) => ({ ...known, self: UNKNOWN_INSTANCE }))
  const readers = [...others, ...members.reverse()]
  if (readers.length === 0) refuseMinifiedName(writer, self, namespace)
  return { writer, self, cache, internals, prefix: `${namespace}:`, readers }
}

/** Refuses a writer that names its class's reader by default name, as `Users.find`, in a build that renamed the class. */
function refuseMinifiedName(writer: Decorated, self: unknown, namespace: string): void {
  if (self === undefined || self === null || callbackReadersOf(namespace).length > 0) return
  const type = typeof self === 'function' ? self : Object.getPrototypeOf(self)?.constructor
  if (typeof type !== 'function' || !hasMinifiedName(type)) return
  const reader = [...membersAt<Decorated>(type), ...membersAt<Decorated>(type.prototype)].find(
    ({ keepsResults, options, member }) =>
      keepsResults && options.namespace === undefined && namespace.endsWith(`.${String(member)}`),
  )
  if (reader === undefined) return
  throw new CacheConfigError(
    `${nameOf(writer)} would miss the results of ${nameOf(reader)}, because the name of their class is minified: give ` +
      `${nameOf(reader)} the option { namespace: ${quoted(namespace)} }`,
  )
}

/**
 * Checks a call to a writer, and drops the readers whose `keyThis` has another value, such as the closures that a
 * factory has created for other tenants. Their tags and TTLs don't apply.
 *
 * @throws `CacheConfigError` if the writer's keys can't match its readers'.
 */
export function checkedTarget(target: Target, args: unknown[]): Target {
  const { writer, self, cache, readers } = target
  checkWriter(writer, readers, args)
  if (coversAllInstances(writer)) return target
  const own = writer.instanceOf(self).plain
  const matching = readers.filter((each) => (attempt(() => each.reader.instanceOf(each.self).plain) ?? own) === own)
  const ofInstance = readers.filter((each) => each.self === self && !each.reader.isPartOfAnother(self, cache))
  if (ofInstance.length > 0 && !ofInstance.some((each) => matching.includes(each))) {
    throw new CacheConfigError(
      `${nameOf(writer)} would miss the results of ${nameOf(ofInstance[0]!.reader)}, because their \`keyThis\` values ` +
        `differ: ${SAME_KEY_THIS}`,
    )
  }
  return { ...target, readers: matching }
}

const SAME_KEY_THIS =
  'give both the same one. If several instances read the same row, give the memoized function `tags`, and use ' +
  'cacheEvict with only those `tags`'

/** Without `keyThis`, `all` covers every instance's keys. */
function coversAllInstances({ options }: Decorated): boolean {
  return Boolean((options as { all?: boolean }).all) && !options.keyThis
}

/**
 * Returns the readers that the class of `self` declares or inherits, nearest first. They may not be registered yet,
 * because they haven't been called. Static and instance members both count, as in `User.find(7)` and `user.save()`.
 */
function classReadersOf(
  writer: Decorated,
  self: unknown,
  { namespace: cache }: CacheInternals,
): (TargetReader & { readonly namespace: string })[] {
  if (self === undefined || self === null) return []
  const type: unknown = typeof self === 'function' ? self : Object.getPrototypeOf(self)?.constructor
  const otherSide = typeof self === 'function' ? self.prototype : type
  return [self, otherSide].flatMap((calledOn) =>
    membersAt<Decorated>(calledOn).flatMap((reader) => {
      if (!reader.keepsResults || !hasNamespace(reader, type, writer.options.namespace!)) return []
      // A prototype lacks the fields that an instance method's callbacks expect.
      const instance = calledOn === self || typeof calledOn === 'function' ? calledOn : UNKNOWN_INSTANCE
      const internals = attempt(() => internalsOf(reader.cacheOf(instance)))
      if (internals?.namespace !== cache) return []
      return [{ reader, self: instance, loading: internals.loading, namespace: reader.owners.of(calledOn).namespace }]
    }),
  )
}

/** Whether `namespace` is the reader's option or, if it has none, `Class.method` for `type` or one of its bases. */
function hasNamespace({ options, member }: Decorated, type: unknown, namespace: string): boolean {
  if (options.namespace !== undefined) return options.namespace === namespace
  for (let at = type; typeof at === 'function'; at = Object.getPrototypeOf(at)) {
    if (`${classNameOf(at)}.${String(member)}` === namespace) return true
  }
  return false
}

/**
 * Checks a writer's options against its readers. Call it without `args` when the writer is defined, to refuse it early.
 *
 * @throws `CacheConfigError` if the writer's keys can't match any reader's.
 */
export function checkWriter(
  writer: Decorated,
  readers: readonly (KnownReader | TargetReader)[],
  args?: unknown[],
): void {
  if (readers.length === 0) return
  const { namespace, key, keyThis, all } = writer.options as Decorated['options'] & { all?: boolean }
  const problem = `${nameOf(writer)} would miss the results in ${quoted(namespace)}`
  const coversAll = coversAllInstances(writer)
  const reachable = readers.filter(({ reader }) => coversAll || Boolean(reader.options.keyThis) === Boolean(keyThis))
  if (reachable.length === 0) {
    throw new CacheConfigError(`${problem}, because only one of the two functions has \`keyThis\`: ${SAME_KEY_THIS}`)
  }
  if (all || key !== undefined || reachable.some((known) => takesSameArguments(writer, known, args))) return
  throw new CacheConfigError(
    `${problem}, because the memoized function takes other arguments: pass a \`key\` that returns them, such as ` +
      '(id) => id, (user) => user.id, or (tenant, id) => [tenant, id]. If that function has a `key`, return the same ' +
      'value. To remove every result, pass `all: true`. To remove results only by tag, omit `namespace`. In a database ' +
      'transaction, also use `aroundTransaction`',
  )
}

/** Whether a writer without `key` can use its own arguments as the reader's. */
function takesSameArguments(
  writer: Decorated,
  known: KnownReader | TargetReader,
  args: unknown[] | undefined,
): boolean {
  const { reader } = known
  const hasKey = reader.options.key !== undefined
  const [own, wanted] = [countParameters(writer), countParameters(reader)]
  if (!hasKey && own !== undefined && wanted !== undefined && own !== wanted) return false
  if (args === undefined) return true
  const keyed = withoutSignals(writer.visibleOf(args))
  const plain = attempt(() => writer.spell(keyed).plain)
  if (plain === undefined) return true
  if (hasKey) {
    // A `key` such as `(user) => user.id` fails for a writer that takes the ID itself, which is the right argument.
    const self = 'self' in known ? known.self : UNKNOWN_INSTANCE
    const ofReader = attempt(() => reader.spell(reader.identityOf(self, args)).plain)
    return ofReader === undefined ? keyed.length === 1 : ofReader === plain
  }
  // `save(user)` has as many parameters as `find(id)`, so only the calls so far can show that they differ.
  const kind = kindOfArgument(keyed[0], plain)
  const isOtherKind = kind !== undefined && reader.argumentKinds.size > 0 && !reader.argumentKinds.has(kind)
  return !isOtherKind && reader.visibleOf([...keyed]).length === keyed.length
}

/** Returns the number of required parameters, or `undefined` for a wrapper, such as a spy, that doesn't show them. */
function countParameters({ original }: Decorated): number | undefined {
  const { length } = unwrapped(original)
  return length > 0 || countVisibleArguments(original) === 0 ? length : undefined
}

/** Returns the keys of a write. Its error mustn't suggest `when`, as a reader's does, because that skips the invalidation. */
export function keysOf({ writer, self, cache, prefix }: Target, args: unknown[]): string[] {
  try {
    return writer.keysToRemove(cache, self, args, prefix)
  } catch (error) {
    if (!(error instanceof CacheKeyError) || !error.message.endsWith(WAY_OUT)) throw error
    const wayOut =
      "pass a `key` that returns the memoized function's argument, such as `key: (id) => id`. If the call is in a " +
      'database transaction, also wrap the whole transaction in `aroundTransaction(cache, () => …)` from @mtaio/core'
    throw new CacheKeyError(error.message.replace(WAY_OUT, wayOut), { cause: error.cause })
  }
}

/** Returns `undefined` if a callback throws, as it does if it needs another instance, other arguments, or a request. */
export function attempt<R>(compute: () => R): R | undefined {
  try {
    return compute()
  } catch {
    return undefined
  }
}

function revokedProxy(): object {
  const { proxy, revoke } = Proxy.revocable({}, {})
  revoke()
  return proxy
}
