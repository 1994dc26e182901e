/** Store contract tests for the optional `watch` method. */
import { deepStrictEqual as equal, ok } from 'node:assert'
import type { ChangeListener } from '../store/cache-store.js'
import type { StoreChecks, StoreClient } from './store-client.js'

/** Simulates a near cache with one entry: the key `key`, tagged `t`, in the namespace `n`. */
class OneEntry implements ChangeListener {
  isKept = false
  isVerified = false

  onKey(path: string, key: string): void {
    if (path === 'n' && key === 'key') this.isKept = false
  }

  onTag(path: string, tag: string): void {
    if (path === 'n' && tag === 't') this.isKept = false
  }

  onPrefix(path: string, prefix: string): void {
    if (path === 'n' && 'key'.startsWith(prefix)) this.isKept = false
  }

  onClear(path: string): void {
    if (path === '' || path === 'n') this.isKept = false
  }

  onVerified(completeUntil: number, isGap: boolean): void {
    this.isVerified = Number.isFinite(completeUntil)
    if (isGap) this.isKept = false
  }

  onRefused(): void {
    this.isVerified = false
  }
}

const CHANGES: readonly ((client: StoreClient) => Promise<unknown>)[] = [
  (client) => client.in('n').write('key', 'new'),
  (client) => client.in('n').remove('key'),
  (client) => client.in('n').deleteTag('t'),
  (client) => client.in('n').expireTag('t'),
  (client) => client.in('n').deletePrefix('ke'),
  (client) => client.in('n').clear(),
  (client) => client.clear(),
  // The new entry is written and invalidated between two `verify` calls, but the write must still be reported.
  async (client) => {
    await client.in('n').write('key', 'new', { tags: ['other'] })
    await client.in('n').deleteTag('other')
  },
]

export const changeChecks: StoreChecks = {
  'watch, if the store has it, has reported every completed change when verify resolves': async (a, b) => {
    const near = new OneEntry()
    const feed = a.store.watch?.(near)
    if (feed === undefined) return
    try {
      for (const change of CHANGES) {
        await b.in('n').write('key', 'old', { tags: ['t'] })
        equal(await feed.verify(), undefined)
        ok(near.isVerified, 'verify has to call onVerified')
        near.isKept = true
        await change(b)
        await feed.verify()
        equal(near.isKept, false, `${change}`)
      }
    } finally {
      feed.close()
    }
  },
}
