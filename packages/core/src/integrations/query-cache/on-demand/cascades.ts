/** Finds the tables that a statement changes indirectly, through the actions of foreign keys. */
import { RecentMap } from '../../../collections/recent-map.js'
import { lastWordOf, type RowChange, rowChangeOf } from './write-text.js'

/** The codes of `pg_constraint` for NO ACTION, RESTRICT, CASCADE, SET NULL, and SET DEFAULT. */
type Action = 'a' | 'r' | 'c' | 'n' | 'd'

export interface ForeignKey {
  /** The OID of the referenced table. */
  readonly parent: string
  readonly parentName: string
  readonly parentColumns: readonly string[]
  /** The OID of the referencing table. */
  readonly child: string
  readonly childColumns: readonly string[]
  readonly onDelete: Action
  readonly onUpdate: Action
}

/** Lists all foreign keys, because a cascade can pass through unfollowed tables. A partition counts as its root table. */
export const FOREIGN_KEYS = `select coalesce(json_agg(json_build_object(
    'parent', parent.oid::text,
    'parentName', parent.relname,
    'parentColumns', array(select attname from pg_attribute where attrelid = confrelid and attnum = any (confkey)),
    'child', coalesce(pg_partition_root(conrelid)::oid, conrelid)::text,
    'childColumns', array(select attname from pg_attribute where attrelid = conrelid and attnum = any (conkey)),
    'onDelete', confdeltype,
    'onUpdate', confupdtype)), '[]')::text as answer
  from pg_constraint join pg_class parent on parent.oid = coalesce(pg_partition_root(confrelid)::oid, confrelid)
  where contype = 'f' and conparentid = 0`

/** Changes when a foreign key is added or dropped, which `mtaio.definitions_v2` doesn't detect. */
export const FOREIGN_KEYS_VERSION =
  "(select concat(count(*), ' ', sum(oid::bigint)) from pg_constraint where contype = 'f')"

const CHANGES_ROWS = new Set<Action>(['c', 'n', 'd'])
const DELETION: RowChange = { truncates: false, deletes: true, assigns: [] }
/** Limits the memoized results, counting their tags and the characters of their keys. Each tag takes about 30 bytes. */
const MAX_MEMOIZED = 1_000_000

/** A foreign key, with its column names normalized to lowercase words so that they can be matched against SQL text. */
interface Reference extends ForeignKey {
  readonly parentWords: readonly string[]
  /** The change to the child table when an action rewrites the referencing columns. */
  readonly childUpdate: RowChange
}

export class Cascades {
  readonly #byParentOid = new Map<string, Reference[]>()
  readonly #byParentWord = new Map<string, Reference[]>()
  readonly #referencedColumns = new Set<string>()
  /** Searches are memoized because, with a schema per tenant, a table name leads to every tenant's foreign keys. */
  readonly #results = new RecentMap<ReadonlySet<string>>(MAX_MEMOIZED)

  /** @param tagByOid - the tags of the followed tables */
  constructor(
    foreignKeys: readonly ForeignKey[],
    private readonly tagByOid: ReadonlyMap<string, string>,
  ) {
    for (const key of foreignKeys) {
      const reference: Reference = {
        ...key,
        parentWords: key.parentColumns.map(lastWordOf),
        childUpdate: { truncates: false, deletes: false, assigns: key.childColumns.map(lastWordOf) },
      }
      this.#byParentOid.getOrInsert(key.parent, []).push(reference)
      this.#byParentWord.getOrInsert(lastWordOf(key.parentName), []).push(reference)
      for (const word of reference.parentWords) this.#referencedColumns.add(word)
    }
  }

  /**
   * Returns the tags of the followed tables that a statement may cascade to, or `undefined` if there are none. Similar
   * statements share one set.
   *
   * @param words - the words of `text`
   */
  tagsReachedBy(text: string, words: readonly string[]): ReadonlySet<string> | undefined {
    const parents = new Set(words.filter((word) => this.#byParentWord.has(word)))
    const change = parents.size > 0 ? rowChangeOf(text) : undefined
    if (change === undefined) return undefined

    // Leave irrelevant columns out of the key, because ORMs assign a different combination in each update.
    const assigns = change.assigns.filter((word) => this.#referencedColumns.has(word))
    const key = JSON.stringify([...parents, { ...change, assigns }])
    let tags = this.#results.get(key)
    if (tags === undefined) {
      tags = new Set(this.#search(parents, change).flatMap((oid) => this.tagByOid.get(oid) ?? []))
      this.#results.set(key, tags, key.length + tags.size)
    }
    return tags.size > 0 ? tags : undefined
  }

  /** Returns the OIDs of the tables that a change to the named tables may cascade to. */
  #search(parents: ReadonlySet<string>, initial: RowChange): string[] {
    const reached = new Map<string, RowChange[]>()
    const pending = Array.from(parents, (word) => ({ references: this.#byParentWord.get(word)!, change: initial }))
    for (const { references, change } of pending) {
      for (const reference of references) {
        for (const effect of effectsOf(change, reference)) {
          // Skip changes that were already visited, because foreign keys can form cycles.
          if (reached.get(reference.child)?.includes(effect)) continue
          reached.getOrInsert(reference.child, []).push(effect)
          pending.push({ references: this.#byParentOid.get(reference.child) ?? [], change: effect })
        }
      }
    }
    return [...reached.keys()]
  }
}

/** Returns what a change to the parent table does to the child table. It reuses objects, so they compare by identity. */
function effectsOf(change: RowChange, { onDelete, onUpdate, parentWords, childUpdate }: Reference): RowChange[] {
  // TRUNCATE CASCADE follows every foreign key, regardless of its actions.
  if (change.truncates) return [change]
  const effects: RowChange[] = []
  if (change.deletes && CHANGES_ROWS.has(onDelete)) effects.push(onDelete === 'c' ? DELETION : childUpdate)
  // Only cascade if the update assigns a referenced column. Prisma declares ON UPDATE CASCADE by default, so every
  // update would otherwise affect the child tables.
  if (CHANGES_ROWS.has(onUpdate) && parentWords.some((word) => change.assigns.includes(word))) effects.push(childUpdate)
  return effects
}
