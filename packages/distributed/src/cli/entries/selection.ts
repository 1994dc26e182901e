/** Iterates over the entries that `mtaio keys` lists and `mtaio del` counts. */

import { Entries } from '../../shared-cache/entries.js'
import { pathOf, reportOn } from '../../shared-cache/explain/explain.js'
import { type Explanation, explanationOf } from '../../shared-cache/explain/explanation.js'
import type { OpenStore, StoredKey } from '../store/open-store.js'

export interface Selection {
  readonly names: readonly string[]
  /** Whether to include nested namespaces. */
  readonly isRecursive: boolean
  matches(key: string): boolean
  /** Selects entries with at least one of these tags. An empty list disables the filter. */
  readonly tags: readonly string[]
  /** Whether to report sizes. This is slower because it has to fetch the values. */
  readonly withSizes: boolean
}

export interface Page {
  /** The selected entries, which can be in any state except `'absent'`. */
  readonly entries: readonly Explanation[]
  /** The `/`-separated namespace paths of all keys scanned for this page, including keys that weren't selected. */
  readonly namespaces: ReadonlySet<string>
}

/**
 * The number of concurrent reads. Batches of values are smaller, because values can be large and the whole batch shares
 * one timeout.
 */
const BATCH = { heads: 256, values: 32 }

/** Yields pages of matching entries, without duplicates and in no particular order. */
export async function* select(store: OpenStore, selection: Selection): AsyncGenerator<Page> {
  const { names, isRecursive, matches, tags, withSizes } = selection
  const seen = new Set<string>()
  const isSelected = ({ names: own, key }: StoredKey): boolean => {
    if (key === '' || (own.length > names.length && !isRecursive) || !matches(key)) return false
    const id = `${own.join('/')}:${key}`
    return !seen.has(id) && Boolean(seen.add(id))
  }
  const isWanted = (entry: Explanation): boolean =>
    entry.state !== 'absent' && (tags.length === 0 || tags.some((tag) => entry.tags.includes(tag)))
  const size = withSizes ? BATCH.values : BATCH.heads
  for await (const found of store.scan(names)) {
    const namespaces = new Set(found.map((each) => each.names.join('/')))
    const keys = found.filter(isSelected)
    if (keys.length === 0) yield { entries: [], namespaces }
    for (const slice of withSizes && store.slicesOf ? await store.slicesOf(keys) : [keys]) {
      for (let from = 0; from < slice.length; from += size) {
        const entries = await explainAll(store, slice.slice(from, from + size), withSizes)
        yield { entries: entries.filter(isWanted), namespaces }
      }
    }
  }
}

function explainAll({ client }: OpenStore, keys: readonly StoredKey[], withValue: boolean): Promise<Explanation[]> {
  const call = client.call({})
  const namespaces = new Map<string, Entries<unknown>>()
  return Promise.all(
    keys.map(async ({ names, key }) => {
      const entries = namespaces.get(names.join('/')) ?? new Entries(client, names)
      namespaces.set(entries.path, entries)
      const report = await reportOn(entries, key, { withValue, withReplicas: false }, call)
      const explanation = explanationOf(key, pathOf(entries), report, entries.now())
      return withValue ? explanation : { ...explanation, size: undefined }
    }),
  )
}
