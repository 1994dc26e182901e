/**
 * Store contract tests: a conditional write must check and write atomically. A non-atomic store passes every sequential
 * test, so these tests run two clients concurrently.
 */
import { strictEqual as equal, notStrictEqual as notEqual, ok } from 'node:assert'
import type { Lookup } from '../store/cache-store.js'
import { CHANGES } from './fence-checks.js'
import { type StoreCheck, type StoreChecks, type StoreClient, TTL } from './store-client.js'

/**
 * The delays between starting a conditional write and starting the operation that races with it (negative means that
 * the latter starts first). Several are tried because the two may need different numbers of round trips. The unit is
 * the duration of one read, so that delays scale with the store's latency.
 */
const LAGS = [-2, -1, 0, 1, 2]
/**
 * How many times to repeat each race. The first attempts may not overlap, because a pool may still be opening
 * connections.
 */
const ROUNDS = 5

async function afterReads(client: StoreClient, reads: number, call: () => Promise<unknown>): Promise<void> {
  for (let done = 0; done < reads; done++) await client.read('other')
  await call()
}

/**
 * Races a conditional write against each kind of change. In either order, the value must end up gone, because the
 * change either blocks the write or undoes it.
 *
 * @param write - Stores the value `old` with the tag `t`, provided that the key hasn't changed since it was read.
 */
function racesWithChanges(
  purpose: 'load' | 'change',
  write: (client: StoreClient, found: Lookup) => Promise<unknown>,
): StoreCheck {
  return async (a, b) => {
    for (const lag of LAGS) {
      for (const change of CHANGES) {
        if (purpose === 'load') await a.remove('key')
        else await a.write('key', 'old', { tags: ['t'] })
        const found = await a.read('key', purpose)
        await Promise.all([afterReads(a, -lag, () => write(a, found)), afterReads(b, lag, () => change(b))])
        notEqual(await b.get('key'), 'old', `the stale value survived ${change}: check and write in one atomic step`)
      }
    }
  }
}

export const raceChecks: StoreChecks = {
  'a fill that runs beside a change does not outlast it': racesWithChanges('load', (a, found) =>
    a.fill('key', 'old', found, ['t']),
  ),

  'a replacement that runs beside a change does not outlast it': racesWithChanges('change', (a, found) =>
    a.space.replace('key', a.entry('old', { tags: ['t'] }), found, a.call),
  ),

  'a touch that runs beside a change does not undo it': racesWithChanges('change', (a, found) => {
    const lifetime = { expiresAt: a.after(2 * TTL), staleFor: 0, sliding: undefined, seal: undefined }
    return a.space.touch('key', lifetime, found, a.call)
  }),

  'a commit that runs beside a change does not outlast it': racesWithChanges('change', (a, found) =>
    a.space.commit(new Map([['key', found]]), new Map([['key', a.entry('old', { tags: ['t'] })]]), a.call),
  ),

  'of two commits that each change what the other has read, at most one succeeds': async (a, b) => {
    for (let round = 0; round < ROUNDS; round++) {
      // The keys share the hash tag `{t}`, because stores such as Redis Cluster require one for transactions.
      const [left, right] = [`{t}left${round}`, `{t}right${round}`]
      const [ofA, ofB] = [await a.read(left, 'change'), await b.read(right, 'change')]
      const conflicts = await Promise.all([
        a.space.commit(new Map([[left, ofA]]), new Map([[right, a.entry('of A')]]), a.call),
        b.space.commit(new Map([[right, ofB]]), new Map([[left, b.entry('of B')]]), b.call),
      ])
      ok(conflicts.some(Boolean), 'both commits succeeded: check and write in one atomic step')
    }
  },

  'of two clients that ask for a lease at once, one gets it': async (a, b) => {
    for (let round = 0; round < ROUNDS; round++) {
      const leases = await Promise.all([a, b].map((client) => client.space.lease(`key${round}`, TTL, client.call)))
      const releases = leases.filter((release) => release !== undefined)
      for (const release of releases) await release()
      equal(releases.length, 1, `${releases.length} clients acquired the lease: check and write in one atomic step`)
    }
  },
}
