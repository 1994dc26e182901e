/**
 * Store contract tests: when a load races with a change, the winner doesn't depend on which reaches the store first.
 */
import { deepStrictEqual as equal, notStrictEqual as notEqual, ok } from 'node:assert'
import type { Lookup } from '../store/cache-store.js'
import { type StoreChecks, type StoreClient, TTL } from './store-client.js'

/** The initial states to test: the key is unused, deleted, live, expired by its TTL, or expired by a tag. */
const STARTS: readonly ((client: StoreClient, key: string) => Promise<unknown>)[] = [
  async () => undefined,
  (client, key) => client.remove(key),
  (client, key) => client.write(key, 'old'),
  (client, key) => client.write(key, 'old', { expiresAt: client.after(-1000), staleFor: TTL }),
  (client, key) => client.write(key, 'old', { tags: ['t'] }).then(() => client.expireTag('t')),
]

function readForced(client: StoreClient, key: string): Promise<Lookup> {
  return client.space.read(key, { withValue: true, purpose: 'load', isForced: true }, client.call)
}

async function touch(client: StoreClient, key: string): Promise<void> {
  const lifetime = { expiresAt: client.after(2 * TTL), staleFor: 0, sliding: undefined, seal: undefined }
  equal(await client.space.touch(key, lifetime, await client.read(key, 'change'), client.call), true)
}

/** Replaces the entry with a stale copy, as `cache.expire` does. */
function makeStale(client: StoreClient, key: string, found: Lookup): Promise<boolean> {
  const stale = { ...found.entry!, expiresAt: client.after(-1000), staleFor: TTL }
  return client.space.replace(key, stale, found, client.call)
}

export const loadChecks: StoreChecks = {
  'a forced load wins over the loads that began before it, whichever ends first': async (a, b) => {
    let count = 0
    for (const start of STARTS) {
      for (const isForced of [false, true]) {
        for (const endsFirst of [true, false]) {
          const key = `key${count++}`
          await start(a, key)
          const earlier = await (isForced ? readForced(a, key) : a.read(key, 'load'))
          const forced = await readForced(b, key)
          if (endsFirst) await a.fill(key, 'earlier', earlier)
          equal(await b.fill(key, 'forced', forced), 'stored', `${start}`)
          if (!endsFirst) await a.fill(key, 'earlier', earlier)
          equal(await a.get(key), 'forced', `${start}`)
        }
      }
    }
  },

  'the read of a forced load leaves the entry as it is, and its fill loses to a later write': async (a, b) => {
    for (const [i, start] of STARTS.entries()) {
      const key = `key${i}`
      await start(a, key)
      const before = await a.read(key)
      const forced = await readForced(b, key)
      const after = await a.read(key)
      equal(
        [after.entry?.payload, after.entry?.expiresAt],
        [before.entry?.payload, before.entry?.expiresAt],
        `${start}`,
      )
      equal(after.staleSince, before.staleSince, `${start}`)
      await a.write(key, 'newer')
      notEqual(await b.fill(key, 'forced', forced), 'stored', `${start}`)
    }
  },

  'a new lifetime refuses no fill, and hides no write': async (a, b) => {
    await a.write('key', 'old')
    const found = await a.read('key', 'load')
    for (let i = 0; i < 20; i++) await touch(b, 'key')
    equal(a.space.hasChanged('key', found, await a.read('key', 'load')), false)
    equal([await a.fill('key', 'loaded', found), await b.get('key')], ['stored', 'loaded'])

    const second = await a.read('key', 'load')
    await b.write('key', 'loaded')
    await touch(b, 'key')
    notEqual(await a.fill('key', 'older', second), 'stored')
  },

  'a fill is refused after its entry was made stale': async (a, b) => {
    await a.write('key', 'old')
    const found = await a.read('key', 'load')
    equal(await makeStale(b, 'key', await b.read('key', 'change')), true)
    notEqual(await a.fill('key', 'loaded', found), 'stored')
  },

  'making a stale entry stale again does not undo its deletion': async (a, b) => {
    for (const remove of [() => b.deleteTag('t'), () => b.clear(), () => b.deletePrefix('k')]) {
      await a.write('key', 'old', { tags: ['t'], expiresAt: a.after(-1000), staleFor: TTL })
      const found = await a.read('key', 'change')
      await remove()
      await makeStale(a, 'key', found)
      equal((await b.read('key')).entry, undefined, `${remove}`)
    }
  },

  'a fill is refused after a write that expired long before': async (a, b, advance) => {
    const found = await a.read('key', 'load')
    await b.write('key', 'newer', { expiresAt: b.after(5000) })
    advance(33_000)
    notEqual(await a.fill('key', 'loaded', found), 'stored')
  },

  'an entry stays stale since the first expiration of its tag, however many follow': async (a, b, advance) => {
    await a.fill('key', 'loaded', await a.read('key', 'load'), ['t'])
    advance(60_000)
    await b.expireTag('t')
    // The clock of `b` may be slightly ahead. Let `a` catch up, because it caps `staleSince` at its own current time.
    advance(1000)
    const { staleSince } = await a.read('key')
    ok(staleSince !== undefined)
    for (let i = 0; i < 20; i++) {
      advance(1000)
      await b.expireTag('t')
      equal((await a.read('key')).staleSince, staleSince)
    }
  },
}
