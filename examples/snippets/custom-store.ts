/**
 * A complete `CacheStore`, as described in docs/writing-a-store.md. It keeps its data in a `Map`, so every method is
 * already atomic. Changes are numbered, and each lookup records the number at the time of the read. A real store would
 * use a transaction in each method, and remove expired entries and old changes.
 */
import type { Clock } from '@mtaio/core'
import { type CacheStore, type Lookup, StoreCache, type StoredEntry, type StoreNamespace } from '@mtaio/distributed'
import { storeContract } from '@mtaio/distributed/testing'

class Data {
  readonly rows = new Map<string, { entry: StoredEntry; version: number; expiredAt?: number }>()
  /** A `'start'` is that of a forced load. A `'fill'` has the position at which its load began. */
  readonly changes: { kind: 'key' | 'start' | 'fill' | 'touch' | 'tag' | 'prefix'; name: string; began?: number }[] = []
  readonly leases = new Map<string, { until: number }>()
}

interface Found extends Lookup {
  version: number | undefined
  /** How many changes had been made. */
  position: number
  /** Those of the entry, and those that the reader has named. */
  tags: readonly string[]
  isForced?: boolean | undefined
}

function mapStore(data: Data, time: Clock = Date): CacheStore<Found> {
  const { rows, changes, leases } = data
  const now = () => time.now()
  const setTimer = (fire: () => void, ms: number) => {
    const timer = setTimeout(fire, ms).unref()
    return () => clearTimeout(timer)
  }

  function namespace(names: readonly string[]): StoreNamespace<Found> {
    // Names have neither '/' nor ':', so all that `clear` removes starts with `tree`.
    const tree = names.map((name) => `${name}/`).join('')
    const own = `${tree}:`
    const keysWith = (prefix: string) => [...rows.keys()].filter((key) => key.startsWith(prefix))
    const isLive = ({ entry, staleSince }: Found) => entry !== undefined && staleSince === undefined

    function find(key: string, tags: readonly string[] = []): Found {
      const kept = rows.get(own + key)
      const row = kept && now() < kept.entry.expiresAt + kept.entry.staleFor ? kept : undefined
      const end = Math.min(row?.entry.expiresAt ?? Infinity, row?.expiredAt ?? Infinity)
      const lookup = { entry: row?.entry, staleSince: end <= now() ? end : undefined, error: undefined }
      return { ...lookup, version: row?.version, position: changes.length, tags: [...tags, ...(row?.entry.tags ?? [])] }
    }

    function put(key: string, entry: StoredEntry | undefined, kind: 'key' | 'fill' | 'touch' = 'key', began = 0): true {
      const version = changes.push({ kind, name: own + key, began })
      if (entry === undefined) rows.delete(own + key)
      else rows.set(own + key, { entry, version })
      return true
    }

    function changesSince(key: string, found: Found, tags: readonly string[], until = changes.length) {
      return changes.slice(found.position, until).filter(({ kind, name }) => {
        if (kind === 'touch') return false
        if (kind === 'tag') return [...tags, ...found.tags].some((tag) => name === own + tag)
        return kind === 'prefix' ? (own + key).startsWith(name) : name === own + key
      })
    }

    /** The change that keeps the result of a load out. Of all loads, only a later one that has ended does that to a forced load. */
    function obstacleTo(key: string, found: Found, tags: readonly string[]) {
      return changesSince(key, found, tags).find(({ kind, began = 0 }) => {
        if (kind === 'fill') return found.isForced && began >= found.position
        return kind !== 'start' || !found.isForced
      })
    }

    function hasSameValue(key: string, found: Found): boolean {
      return isLive(find(key)) === isLive(found) && changesSince(key, found, []).every(({ kind }) => kind === 'start')
    }

    function isAsFound(key: string, found: Found): boolean {
      const current = find(key)
      return current.version === found.version && isLive(current) === isLive(found)
    }

    return {
      async read(key, { tags, isForced }) {
        if (isForced) changes.push({ kind: 'start', name: own + key })
        return { ...find(key, tags), isForced }
      },
      write: async (key, entry) => void put(key, entry),
      async remove(key) {
        const wasLive = isLive(find(key))
        put(key, undefined)
        return wasLive
      },
      async fill(key, entry, found) {
        const change = obstacleTo(key, found, entry.tags)
        if (change !== undefined) return change.kind === 'tag' || change.kind === 'prefix' ? 'invalidated' : 'changed'
        put(key, entry, 'fill', found.position)
        return 'stored'
      },
      hasChanged: (key, earlier, later) => changesSince(key, earlier, later.tags, later.position).length > 0,
      async replace(key, entry, found) {
        // A forced load without a value also removes what the loads before it have stored.
        const isOutdated =
          found.isForced &&
          !changesSince(key, found, []).some(({ kind, began = 0 }) => kind === 'key' || began >= found.position)
        return (isOutdated || isAsFound(key, found)) && put(key, entry)
      },
      touch: async (key, lifetime, found) =>
        isAsFound(key, found) && put(key, { ...found.entry!, ...lifetime }, 'touch'),
      async commit(reads, writes) {
        const changed = [...reads].filter(([key, found]) => !hasSameValue(key, found))
        if (changed.length > 0) return changed.map(([key]) => key)
        for (const [key, entry] of writes) put(key, entry)
        return undefined
      },
      async invalidate(what) {
        if (what.kind === 'clear' || what.kind === 'prefix') {
          const prefix = what.kind === 'clear' ? tree : own + what.prefix
          changes.push({ kind: 'prefix', name: prefix })
          for (const stored of keysWith(prefix)) {
            const key = stored.slice(own.length)
            if (what.kind === 'prefix' && isLive(find(key))) what.onDeleted(key)
            rows.delete(stored)
          }
          return
        }
        for (const tag of what.tags) changes.push({ kind: 'tag', name: own + tag })
        for (const stored of keysWith(own)) {
          const row = rows.get(stored)!
          if (!row.entry.tags.some((tag) => what.tags.includes(tag))) continue
          if (what.kind === 'delete-tags') rows.delete(stored)
          else row.expiredAt ??= now()
        }
      },
      async *scan(prefix) {
        yield keysWith(own + prefix).map((stored) => stored.slice(own.length))
      },
      async lease(key, ttl) {
        if (now() < (leases.get(own + key)?.until ?? 0)) return undefined
        const lease = { until: now() + ttl }
        leases.set(own + key, lease)
        return async () => void (leases.get(own + key) === lease && leases.delete(own + key))
      },
    }
  }

  return { clock: { now: () => performance.now(), setTimer }, now, namespace, start: async () => {}, close() {} }
}

const cache = new StoreCache<string>({ store: mapStore(new Data()), defaultTtl: '1m' })
console.log(await cache.getOrSet('greeting', () => 'hello')) // → hello
await cache.close()

// Each case gets two clients of new and empty data.
const cases = storeContract({
  create(clock) {
    const data = new Data()
    return { store: mapStore(data, clock), second: mapStore(data, clock) }
  },
})
for (const { run } of cases) await run() // with a test runner: test(name, run)
console.log('the contract holds') // → the contract holds
