/** Tests lock fairness, retries, and their cost with fake timers. tests/promises/originals covers real stores. */
import { CacheConnectionError } from '@mtaio/exceptions'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { asShared } from '#kit/clients/as-shared.js'
import type { Cache, Transaction } from '../../../packages/core/src/api/cache.js'
import { INTERNALS, internalsOf } from '../../../packages/core/src/interop/internals.js'
import { TTLCache } from '../../../packages/core/src/local/ttl-cache.js'
import { withLock } from '../../../packages/core/src/locks/with-lock.js'
import { holdLock } from '../../../packages/core/test-support/hold-lock.js'

interface Link {
  isDown: boolean
  transactions: number
  openHandles: number
}

/** Returns one of several clients that share `store`. */
function clientOf(store: Cache): Cache & Link {
  const namespace = (name: string): object => {
    client.openHandles++
    return asShared(own, {
      transaction(body: (txn: Transaction<unknown>) => unknown): unknown {
        client.transactions++
        if (client.isDown) throw new CacheConnectionError('down')
        return store.namespace(name).transaction(body)
      },
      close: () => client.openHandles--,
    })
  }
  const client = { namespace, isDown: false, transactions: 0, openHandles: 0 }
  // Clients with the same namespace state would share their wait queues.
  const own = new TTLCache()
  return Object.assign(client, { [INTERNALS]: internalsOf(asShared(own)) }) as unknown as Cache & Link
}

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

/** Repeatedly holds the lock on `k` for 300 ms, and counts the holds. */
function keepBusy(cache: Cache, callers: number): { holds: number } {
  const counts = { holds: 0 }
  const repeat = async (): Promise<void> => {
    for (; ; counts.holds++) await withLock(cache, 'k', () => sleep(300), { timeout: '1h' })
  }
  for (let caller = 0; caller < callers; caller++) void repeat()
  return counts
}

let store: Cache
beforeEach(() => {
  vi.useFakeTimers()
  store = new TTLCache()
})
afterEach(() => void vi.useRealTimers())

describe('a lock that several clients share', () => {
  it.each([1, 2, 30])("isn't starved by %i callers on one client when another client waits for it", async (callers) => {
    keepBusy(clientOf(store), callers)
    const other = clientOf(store)
    for (let call = 0; call < 3; call++) {
      const result = withLock(other, 'k', () => 'ran', { timeout: '2s' }).catch(String)
      await vi.advanceTimersByTimeAsync(2001)
      expect(await result).toBe('ran')
    }
  })

  it("is reacquired without delay after another client's wait has timed out", async () => {
    const cache = clientOf(store)
    const holder = await holdLock(cache)
    const counts = keepBusy(cache, 2)
    void withLock(clientOf(store), 'k', () => 'ran', { timeout: '1s' }).catch(String)
    await vi.advanceTimersByTimeAsync(1001)
    await holder.finish()
    await vi.advanceTimersByTimeAsync(3001)
    expect(counts.holds).toBe(10)
  })

  it('costs two transactions without contention', async () => {
    const cache = clientOf(store)
    await withLock(cache, 'k', () => vi.advanceTimersByTimeAsync(5000))
    expect(cache).toMatchObject({ transactions: 2, openHandles: 0 })
  })

  it('stops retrying a failed release once it has expired', async () => {
    const cache = clientOf(store)
    const holder = await holdLock(cache, { ttl: '5s' })
    cache.isDown = true
    await holder.finish()
    await vi.advanceTimersByTimeAsync(4900)
    expect(cache.openHandles).toBe(1)
    await vi.advanceTimersByTimeAsync(400)
    const { transactions } = cache
    await vi.advanceTimersByTimeAsync(5000)
    expect(cache).toMatchObject({ transactions, openHandles: 0 })
  })

  it('keeps existing waiters queued during an outage until they time out, but rejects new callers', async () => {
    const cache = clientOf(store)
    const holder = await holdLock(cache, { ttl: '10m' })
    const ended: string[] = []
    const call = (name: string, timeout: string): void =>
      void withLock(cache, 'k', () => ended.push(`${name} ran`), { timeout }).catch((error) =>
        ended.push(`${name} ${error.message}`),
      )
    call('impatient', '2s')
    for (let count = 0; count < 20; count++) call('early', '1m')
    await vi.advanceTimersByTimeAsync(100)
    cache.isDown = true
    await holder.finish()
    for (let count = 0; count < 20; count++) call('late', '1m')
    await vi.advanceTimersByTimeAsync(300)
    expect(ended.splice(0)).toEqual(Array(20).fill('late down'))
    await vi.advanceTimersByTimeAsync(3000)
    expect(ended.splice(0)).toEqual(['impatient down'])
    cache.isDown = false
    await vi.advanceTimersByTimeAsync(300)
    expect([ended, cache.openHandles]).toEqual([Array(20).fill('early ran'), 0])
  })
})
