/**
 * Warns when different functions with one `namespace` use the same key, and so return each other's results. Sharing a
 * namespace is harmless if the keys never meet, so that alone only starts the checks.
 */
import type { Cache } from '@mtaio/core'
import { quoted, warn } from '@mtaio/core/engine'
import { codeOf } from '../messages.js'
import type { Subject } from '../names/members.js'
import { type Contents, contentsOf } from '../names/registry.js'

/** The number of calls to check per function once its namespace is shared, so that a correct program stops paying. */
const MAX_CHECKS = 2000
/** Limits the calls that the process remembers, because it may wrap its functions for every tenant or request. */
const MAX_RECORDED = 10_000
/** Only the most recent namespaces are tracked, because an application may generate them. */
const MAX_NAMESPACES = 1000
/** Matches the names that a minifier generates, which differ between two bundles of one function. */
const SHORT_NAMES = /(?<![\w$.'"`])[a-z_$][\w$]?(?![\w$])/gi

/** The functions that have one `namespace`. It holds only their code, because a function may retain a request. */
interface Group {
  readonly namespace: string
  newestCode: string
  /** Whether the functions have had different code. */
  isMixed: boolean
}

const groups = new Map<string, Group>()
/** The code that last used each key, by group and by the cache's contents. */
let usersByGroup = new WeakMap<Group, WeakMap<Contents, Map<string, string>>>()
let recorded = 0

export class CollisionWarning {
  readonly #group: Group
  readonly #code: string
  #checksLeft = MAX_CHECKS

  constructor(subject: Subject, namespace: string) {
    const code = codeOf(subject).replace(SHORT_NAMES, '')
    const group = groups.get(namespace) ?? { namespace, newestCode: code, isMixed: false }
    if (groups.set(namespace, group).size > MAX_NAMESPACES) groups.delete(groups.keys().next().value!)
    if (group.newestCode !== code) {
      group.newestCode = code
      group.isMixed = true
      // Forget earlier calls, because this function may replace the one that made them, as after a hot reload.
      usersByGroup.delete(group)
    }
    this.#group = group
    this.#code = code
  }

  /** Warns once if another function has used this key. */
  check(cache: Cache, key: string): void {
    if (this.#group.isMixed && this.#checksLeft > 0) this.#compare(contentsOf(cache), key)
  }

  #compare(contents: Contents, key: string): void {
    const group = this.#group
    this.#checksLeft--
    if (++recorded % MAX_RECORDED === 0) usersByGroup = new WeakMap()
    const byContents = usersByGroup.get(group) ?? new WeakMap<Contents, Map<string, string>>()
    const users = byContents.get(contents) ?? new Map<string, string>()
    const other = users.get(key) ?? this.#code
    usersByGroup.set(group, byContents.set(contents, users.set(key, this.#code)))
    if (other === this.#code) return
    warn(
      `collision of ${[other, this.#code].sort()}`,
      `two memoized functions return each other's results in ${quoted(group.namespace)}: give each its own ` +
        '`namespace`. To share results, give both the same `key` option. Any cachePut or cacheEvict needs to ' +
        'match each function that it affects',
      'MTAIO_KEY_COLLISION',
    )
  }
}
