/** Refuses a writer with a `namespace` whose keys wouldn't match its readers'. */
import { quoted } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { exampleEntryOf, propertyMissingFrom, takesNothing } from '../invalidation/impossible-calls.js'
import { countVisibleArguments, unwrapped, withoutSignals } from '../keys/call.js'
import { nameOf } from '../messages.js'
import { type Decorated, kindOfArgument } from '../wrapper/decorated.js'
import type { KnownReader } from '../wrapper/readers.js'
import { attempt, type Target, type TargetReader, UNKNOWN_INSTANCE } from './target.js'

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
        `differ: ${nameTheCall(ofInstance[0]!.reader)}, or ${SAME_KEY_THIS}`,
    )
  }
  const checked = { ...target, readers: matching }
  refuseImpossibleKey(checked, args)
  return checked
}

const SAME_KEY_THIS =
  'give both the same one. If several instances read the same row, give the memoized function `tags`, and use ' +
  'cacheEvict with only those `tags`'

/** Without `keyThis`, `all` covers every instance's keys. */
function coversAllInstances({ options }: Decorated): boolean {
  return Boolean((options as { all?: boolean }).all) && !options.keyThis
}

/** Returns advice that replaces `namespace` and `key` with a call that the compiler checks. */
function nameTheCall(reader: Decorated, args = reader.original.length === 0 ? '' : '…'): string {
  return `name the call, as in (self, …) => ${exampleEntryOf(reader, args)}`
}

/** Refuses a call whose key none of the readers can have. */
function refuseImpossibleKey({ writer, self, readers }: Target, args: unknown[]): void {
  const identity = attempt(() => writer.identityOf(self, args))
  const last = readers.at(-1)?.reader
  if (identity === undefined || last === undefined || (writer.options as { all?: boolean }).all) return
  const problem = (): string => `${nameOf(writer)} would miss the results of ${nameOf(last)}`
  const hasKey = writer.options.key !== undefined
  // A `key` of `[]` or `{}` is spelled like no arguments.
  const isEmpty = (): boolean => attempt(() => writer.spell(identity).plain) === writer.spell([]).plain
  if (hasKey && readers.every(({ reader }) => takesNothing(reader)) && !isEmpty()) {
    throw new CacheConfigError(`${problem()}, which has no parameters: ${nameTheCall(last)}, or pass \`key: () => []\``)
  }
  const first = hasKey && Array.isArray(identity[0]) ? identity[0][0] : identity[0]
  const missing = readers.map(({ reader }) => propertyMissingFrom(reader, first))
  if (missing.includes(undefined)) return
  throw new CacheConfigError(
    `${problem()}, which takes an object, not a ${typeof first}: ${nameTheCall(last, `{ ${missing.at(-1)} }`)}, or pass a ` +
      '`key` that returns the same object as its callers pass',
  )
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
  const problem = (): string => `${nameOf(writer)} would miss the results in ${quoted(namespace)}`
  const coversAll = coversAllInstances(writer)
  const reachable = readers.filter(({ reader }) => coversAll || Boolean(reader.options.keyThis) === Boolean(keyThis))
  if (reachable.length === 0) {
    throw new CacheConfigError(
      `${problem()}, because only one of the two functions has \`keyThis\`: ${nameTheCall(readers.at(-1)!.reader)}, or ${SAME_KEY_THIS}`,
    )
  }
  if (all || key !== undefined || reachable.some((known) => takesSameArguments(writer, known, args))) return
  throw new CacheConfigError(
    `${problem()}, because the memoized function takes other arguments: ${nameTheCall(reachable.at(-1)!.reader)}, or ` +
      'pass a `key` that returns them, such as ' +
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
