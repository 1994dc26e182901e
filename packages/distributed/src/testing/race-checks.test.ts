import { setImmediate as roundTrip } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import type { CacheStore, Lookup, StoredEntry, StoreNamespace } from '../store/cache-store.js'
import { raceChecks } from './race-checks.js'
import { StoreClient } from './store-client.js'

type Found = Lookup & { readonly version: number }

/**
 * A minimal store with one entry. The method named by `unlocked` takes a round trip between its check and its write.
 */
function clientOf(unlocked?: string): StoreClient {
  let entry: StoredEntry | undefined
  let version = 0
  const leases = new Set<string>()

  async function changeIf(method: string, isAllowed: () => boolean, change: () => void): Promise<boolean> {
    await roundTrip()
    if (!isAllowed()) return false
    if (method === unlocked) await roundTrip()
    change()
    return true
  }
  function put(method: string, next?: StoredEntry, found?: Found): Promise<boolean> {
    const isAsFound = (): boolean => found === undefined || found.version === version
    return changeIf(method, isAsFound, () => {
      entry = next
      version++
    })
  }

  const space: Partial<StoreNamespace<Found>> = {
    read: () => roundTrip({ entry, version, staleSince: undefined, error: undefined }),
    write: async (_key, next) => void (await put('write', next)),
    remove: () => put('remove'),
    invalidate: async () => void (await put('invalidate')),
    fill: async (_key, next, found) => ((await put('fill', next, found)) ? 'stored' : 'changed'),
    replace: (_key, next, found) => put('replace', next, found),
    touch: (_key, _lifetime, found) => put('touch', found.entry, found),
    async commit(reads, writes) {
      return (await put('commit', [...writes.values()][0], [...reads.values()][0])) ? undefined : [...reads.keys()]
    },
    async lease(key) {
      const isFree = (): boolean => !leases.has(key)
      return (await changeIf('lease', isFree, () => leases.add(key))) ? async () => void leases.delete(key) : undefined
    },
  }
  return new StoreClient({ clock: performance, now: Date.now, namespace: () => space } as unknown as CacheStore)
}

describe.each(Object.entries(raceChecks))('the store contract check "%s"', (name, check) => {
  const method = /fill|replace|touch|commit|lease/.exec(name)![0]
  const run = (client: StoreClient): Promise<void> => check(client, client, () => {})

  it('passes for a store whose operations are atomic', () => expect(run(clientOf())).resolves.toBeUndefined())
  it(`fails for a store whose ${method} isn't atomic`, () =>
    expect(run(clientOf(method))).rejects.toThrow('one atomic step'))
})
