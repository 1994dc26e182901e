/**
 * Warns if a write leaves a memoized parent cached because `inheritTags` isn't set. Only the application knows whether
 * the parent depends on its child, as a total does on a price, or merely uses it, as a request does an access token.
 *
 * It only sees the nested calls that this process has made, apart from in-memory hits, which it would slow down.
 */
import { type CacheNamespace, quoted, scopes, warn } from '@mtaio/core/engine'
import { readersIn } from '../wrapper/readers.js'

/** How many ms the application has to invalidate the parent itself. */
const GRACE = 1000
/** Limits each collection, because an application may generate its functions' names, and usually does its tags. */
const MAX_NAMES = 1000

/** The nested calls in one namespace. Functions are identified by their key prefix. */
interface Nesting {
  /** Each child's parents. A child is removed once it has changed. */
  readonly parentsOf: Map<string, Set<string>>
  readonly childByTag: Map<string, string>
  /** Whether a write has changed a parent's results, which shows that the application takes care of it. */
  readonly isManaged: Map<string, boolean>
}

const nestings = new WeakMap<CacheNamespace<unknown>, Nesting>()

/** Records a memoized call, if it's made by another memoized function that no tag can invalidate. */
export function noteChild(namespace: CacheNamespace<unknown>, key: string, tags: readonly string[] = []): void {
  const { shared, path, isOriginal } = namespace
  // Without `AsyncLocalStorage`, the advice couldn't be followed.
  if (shared.hasChosenInheritance || isOriginal || !scopes.hasAsyncContext) return
  const run = scopes.load
  if (run?.target.shared !== shared || run.target.path !== path) return
  const [child, parent] = [functionOf(key), functionOf(run.key)]
  const known = readersIn(namespace, parent).at(-1)
  if (known === undefined || (known.reader.options.tags ?? known.reader.options.resultTags ?? known.loading.tags))
    return
  const { parentsOf, childByTag, isManaged } = nestings.getOrInsertComputed(namespace, () => ({
    parentsOf: new Map(),
    childByTag: new Map(),
    isManaged: new Map(),
  }))
  if (parentsOf.size >= MAX_NAMES || isManaged.size >= MAX_NAMES || isManaged.getOrInsert(parent, false)) return
  parentsOf.getOrInsert(child, new Set()).add(parent)
  for (const tag of tags) if (childByTag.size < MAX_NAMES) childByTag.set(tag, child)
}

/** Records a write to the results with these keys or key prefixes, and with these tags. */
export function noteChange(
  namespace: CacheNamespace<unknown>,
  keys: readonly string[],
  tags: readonly string[] = [],
): void {
  const nesting = nestings.get(namespace)
  if (nesting === undefined) return
  const { parentsOf, childByTag, isManaged } = nesting
  for (const changed of [...keys.map(functionOf), ...tags.flatMap((tag) => childByTag.get(tag) ?? [])]) {
    if (isManaged.has(changed)) isManaged.set(changed, true)
    const parents = parentsOf.get(changed)
    if (parents === undefined) continue
    parentsOf.delete(changed)
    namespace.clock.setTimer(() => {
      const stale = [...parents].find((parent) => !isManaged.get(parent))
      if (stale !== undefined) warnAboutParent(changed, stale)
    }, GRACE)
  }
}

function warnAboutParent(child: string, parent: string): void {
  const text =
    `a result of ${quoted(child)} has changed, but those of ${quoted(parent)}, which calls it, stay cached: to remove ` +
    'them too, pass `inheritTags: true` to the cache, or to keep them, pass `inheritTags: false`'
  warn('stale parent', text, 'MTAIO_TAG_INHERITANCE')
}

function functionOf(key: string): string {
  return key.split(':', 1)[0]!
}
