/** A cache with one memoized function must report the same reads and loads as that function. */
import { setImmediate as turn } from 'node:timers/promises'
import { aroundTransaction, type Cache, type StandardSchema, TTLCache } from '@mtaio/core'
import { type MemoizedStats, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { startBackend } from '#kit/clients/every-backend.js'
import { onOneServer } from '#kit/simulated/one-server.js'

const namespace = 'find'
const positive: StandardSchema<number, number> = {
  '~standard': {
    version: 1,
    validate: (value) => ((value as number) > 0 ? { value: value as number } : { issues: [{ message: 'too low' }] }),
  },
}

function expectAlike(cache: Cache, find: { getStats(): MemoizedStats }, expected: Partial<MemoizedStats>): void {
  const counts = { hits: 0, misses: 0, loads: 0, loadFailures: 0, ...expected }
  expect({ cache: cache.getStats(), find: find.getStats() }).toMatchObject({ cache: counts, find: counts })
}

describe.each(['TTLCache', 'memory', 'SQLite'])('on %s, a function counts like its cache', (backend) => {
  const open = async (): Promise<Cache> => (backend === 'TTLCache' ? new TTLCache() : (await startBackend(backend))())

  it('when a result fails its schema', async () => {
    const cache = await open()
    const find = memoize(cache, async (id: number) => id, { namespace, schema: positive })
    await expect(find(0)).rejects.toThrow('too low')
    await find(1)
    await find(1)
    expectAlike(cache, find, { hits: 1, misses: 2, loads: 1, loadFailures: 1 })
  })

  it.each(['throws', 'returns'])('when an aborted load %s', async (ending) => {
    const cache = await open()
    const started = Promise.withResolvers<void>()
    const load = (id: number, signal: AbortSignal) =>
      new Promise((resolve, reject) => {
        signal.addEventListener('abort', () => (ending === 'throws' ? reject(signal.reason) : resolve(id)))
        started.resolve()
      })
    const find = memoize(cache, load, { namespace })
    const controller = new AbortController()
    const call = find(1, controller.signal)
    await started.promise
    controller.abort(new Error('left'))
    await expect(call).rejects.toThrow('left')
    await turn()
    expectAlike(cache, find, { misses: 1 })
  })

  it('when calls share a load, throw, return nothing, refresh, or run in a transaction', async () => {
    const cache = await open()
    const load = async (id: number) => (id === 0 ? Promise.reject(new Error('down')) : id === 1 ? id : undefined)
    const find = memoize(cache, load, { namespace })
    await Promise.allSettled([find(0), find(0), find(1), find(1), find(2)])
    await find.refresh(1)
    await aroundTransaction(cache, () => find(1))
    expectAlike(cache, find, { misses: 5, loads: 4, loadFailures: 1 })
  })
})

it('calls during an outage count as loads, but neither as hits nor as misses', () =>
  onOneServer({}, async ({ cache, disconnect, recover }) => {
    const find = memoize(cache, async (id: number) => id, { namespace })
    await find(1)
    await disconnect()
    expect(await Promise.all([find(1), find(1), find(2)])).toEqual([1, 1, 2])
    const { loads } = cache.getStats()
    expect(loads).toBeGreaterThanOrEqual(3)
    expectAlike(cache, find, { misses: 1, loads })
    await recover()
    await find(1)
    expectAlike(cache, find, { hits: 1, misses: 1, loads })
  }))

it('a miss counts as one if a subclass of the cache wraps the loader', async () => {
  class Logging extends TTLCache {
    override getOrSet(key: string, load?: any, options?: any): Promise<any> {
      return super.getOrSet(key, (context) => load(context), options)
    }
  }
  const cache = new Logging()
  const find = memoize(cache, async (id: number) => id)
  await find(1)
  await find(1)
  expectAlike(cache, find, { hits: 1, misses: 1, loads: 1 })
})
