/** Warns when a function needs the `namespace` option, because its name may differ in another build or bundle. */
import type { Cache } from '@mtaio/core'
import { internalsOf, warn } from '@mtaio/core/engine'
import { nameOf } from '../messages.js'
import { hasMinifiedName } from './fingerprint.js'
import type { Subject } from './members.js'
import { namingOf } from './namespace.js'
import { mayHaveOtherLabel } from './registry.js'

/** Warns once if an invalidation can't reach another build's results, because the namespace has a minified name. */
export function warnIfMinified(subject: Subject, cache: Cache, self: unknown): void {
  if (!namingOf(subject, cache, self).named.some(hasMinifiedName)) return
  warnOfMinifiedName(subject, cache, '`invalidate` does not reach a build that gave it another name')
}

/** Warns once about a minified name, which only matters if other processes share the cache. */
export function warnOfMinifiedName(subject: Subject, cache: Cache, consequence: string): void {
  if (internalsOf(cache).kind === 'local') return
  const text = `the keys of ${nameOf(subject)} have a name that looks minified`
  warn(
    consequence,
    `${text}: ${consequence}. Pass \`namespace\`, or have the bundler keep names`,
    'MTAIO_NEEDS_NAMESPACE',
  )
}

/** Warns once if another bundle may keep this function's results under another prefix in the same local cache. */
export function warnIfSplit(subject: Subject, cache: Cache, self: unknown): void {
  if (subject.options.namespace !== undefined || internalsOf(cache).kind === 'shared') return
  if (!namingOf(subject, cache, self).named.some((each) => mayHaveOtherLabel(cache, each))) return
  const text = "`invalidate` and `refresh` may miss another bundle's results in this cache"
  warn(
    text,
    `${text}: pass \`namespace\` to memoize or withCache, even if only one bundle has the function`,
    'MTAIO_NEEDS_NAMESPACE',
  )
}
