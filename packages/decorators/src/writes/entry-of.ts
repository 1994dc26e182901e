/**
 * `entryOf` names a memoized call for a writer. The reader computes the cache and key, so the two can't disagree.
 * `entriesTagged` names the results whose calls the writer can't list.
 */
import type { Cache } from '@mtaio/core'
import { isPromise, tagsOf } from '@mtaio/core/engine'
import { CacheConfigError } from '@mtaio/exceptions'
import { nameOf } from '../messages.js'
import { membersAt } from '../names/members.js'
import { sharedState } from '../shared-state.js'
import type { AnyFunction } from '../types.js'
import { checkCache, type Decorated } from '../wrapper/decorated.js'
import { memoizedIn, readersBehind } from '../wrapper/find-memoized.js'
import type { CallOf, MemberIn, NamedEntries, NamedEntry, ResultOfCall } from './entry-types.js'
import { isMocked } from './mocks.js'

/** What a `NamedEntry` really holds. */
export interface NamedCall {
  /** An override and its base, or stacked decorators, may each have results. The one that calls reach comes first. */
  readonly readers: readonly Decorated[]
  readonly self: unknown
  readonly args: unknown[]
  /** What `entriesTagged` names. It has no readers, and neither has the call of a mock. */
  readonly tagged?: { readonly cache: Cache; readonly tags: readonly string[] }
}

/** All the entries, and those that the running writer's callback has created. */
const entries = sharedState<{ readonly all: WeakSet<object>; ofCallback?: NamedCall[] | undefined }>('named entries', {
  all: new WeakSet(),
})

/**
 * Names the cached result of one call, for `cacheEvict` or `cachePut`. It doesn't run the function or use the cache.
 *
 * - For a method or getter that has `@withCache`, write `entryOf(self, 'find', id)`.
 * - For a private method, pass the method itself: `entryOf(self, self.find, id)`.
 * - For a memoized function, write `entryOf(findUser, id)`.
 *
 * Pass optional arguments too, because each value has its own result. To remove them all, use a tag.
 *
 * @throws `CacheConfigError` if the function or method isn't memoized. A mock from Vitest, Jest, or `node:test` is
 *   accepted, and names nothing.
 * @example
 * const findUser = memoize(cache, (id: number) => db.findUser(id), { namespace: 'findUser' })
 * const renameUser = cacheEvict((_self, id: number) => entryOf(findUser, id))(
 *   async (id: number, name: string) => db.rename(id, name),
 * )
 */
export function entryOf<O extends object, M extends MemberIn<O>>(
  target: O,
  ...call: CallOf<O, M>
): NamedEntry<ResultOfCall<O, M>>
export function entryOf(target: object, ...call: unknown[]): unknown {
  const own = readersBehind(target)
  return noted(
    own[0]?.isMethod === false ? { readers: own, self: undefined, args: call } : callOnInstance(target, call),
  )
}

/**
 * Names every entry in `cache` that has one of the tags, for `cacheEvict`. Use it for results whose calls you can't
 * list, such as the pages of a search.
 *
 * @param cache - The cache or namespace that holds the entries.
 * @param tags - Tags, or arrays of them.
 * @throws `CacheConfigError` if `cache` isn't a cache, or a tag isn't a non-empty string.
 * @example
 * const findUser = memoize(cache, (id: number) => db.findUser(id), { namespace: 'findUser' })
 * const renameUser = cacheEvict((_self, id: number) => [entryOf(findUser, id), entriesTagged(cache, 'users')])(
 *   async (id: number, name: string) => db.rename(id, name),
 * )
 */
export function entriesTagged(cache: Cache<any, any>, ...tags: Tags): NamedEntries
export function entriesTagged(cache: Cache, ...tags: Tags): unknown {
  checkCache(cache, 'entriesTagged')
  if (tags.length === 0) throw new CacheConfigError("entriesTagged needs a tag, as in entriesTagged(cache, 'users')")
  return noted({ readers: [], self: undefined, args: [], tagged: { cache, tags: tagsOf(tags.flat()) } })
}

type Tags = readonly (string | readonly string[])[]

function noted(named: NamedCall): NamedCall {
  entries.all.add(named)
  entries.ofCallback?.push(named)
  return named
}

function callOnInstance(self: object, [member, ...args]: unknown[]): NamedCall {
  const stacked = readersBehind(memoizedIn(Object(self), member as PropertyKey | AnyFunction))
  const name = stacked[0]?.member
  // A mock caches nothing, so it has no results to remove.
  if (stacked.length === 0 && isMocked(Object(self), member)) return { readers: [], self, args }
  if (stacked.length === 0 || (name !== undefined && !(name in Object(self)))) {
    throw new CacheConfigError(
      "entryOf needs a memoized function, or an instance and a method that has @withCache, as in entryOf(self, 'find', " +
        "id). If this is a test's stub, give it a mock function, as in { find: vi.fn() }, or spy on the real class",
    )
  }
  const declared = membersAt<Decorated>(self).filter((each) => each.keepsResults && each.member === name)
  return { readers: [...new Set([...declared, ...stacked])], self, args }
}

/**
 * Runs a writer's callback, and returns the calls that it names.
 *
 * @throws `CacheConfigError` if it returns anything else, or leaves out an entry that it has created.
 */
export function namedCallsOf(writer: Decorated, callback: () => unknown): NamedCall[] {
  const outer = entries.ofCallback
  const created: NamedCall[] = []
  let returned: unknown[]
  try {
    entries.ofCallback = created
    returned = [callback()].flat(Number.POSITIVE_INFINITY)
  } finally {
    entries.ofCallback = outer
  }
  if (!returned.every(isNamedCall)) {
    // The refusal is the error to report, so a rejection mustn't crash the process.
    void Promise.allSettled(returned.filter(isPromise))
    throw new CacheConfigError(
      `the callback of ${nameOf(writer)} must return entryOf(self, 'find', id), or an array of those, and can't be ` +
        'async. If it returns the cache, also pass the options',
    )
  }
  const calls = new Set(returned)
  const forgotten = created.find((call) => !calls.has(call))
  if (forgotten !== undefined) {
    throw new CacheConfigError(
      `the callback of ${nameOf(writer)} doesn't return its ${describe(forgotten)}, so that result ` +
        'would stay cached: return them all in an array, and call entryOf only for the results that change',
    )
  }
  return returned
}

function describe({ readers: [reader], tagged }: NamedCall): string {
  if (tagged !== undefined) return 'entriesTagged'
  return `entryOf for ${reader === undefined ? 'a mock' : nameOf(reader)}`
}

function isNamedCall(value: unknown): value is NamedCall {
  return entries.all.has(value as object)
}
