import { ManualClock } from '@mtaio/core/testing'
import { CacheConfigError, CacheTimeoutError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import type { CacheStore, Invalidation } from '../../store/cache-store.js'
import { explain } from '../explain/explain.js'
import { StoreCache } from '../store-cache.js'
import { EMPTY_STORE } from './empty-store.js'

const never = () => new Promise<never>(() => undefined)
const tick = () => new Promise(setImmediate)

function open(methods: object, own: object = {}) {
  const clock = new ManualClock()
  const namespace = () => ({ ...EMPTY_STORE.namespace([]), ...methods })
  const cache = new StoreCache({ store: { ...EMPTY_STORE, clock, namespace, ...own } as CacheStore, clock })
  cache.on('error', () => undefined)
  const pass = async (ms: number) => {
    for (let passed = 0; passed < ms; passed += 50) {
      await tick()
      await clock.advance(50)
    }
    await tick()
  }
  /** Returns a call's outcome just after `operationTimeout` has passed. */
  const outcomeOf = async (call: Promise<unknown>) => {
    let outcome: unknown = 'pending'
    const keep = (value: unknown) => {
      outcome = value
    }
    call.then(keep, keep)
    await pass(2200)
    return outcome
  }
  return { cache, pass, outcomeOf }
}

describe('when a custom store never responds', () => {
  const silent = {
    ...Object.fromEntries(
      ['read', 'write', 'fill', 'remove', 'increment', 'commit', 'invalidate', 'lease'].map((name) => [name, never]),
    ),
    scan: () => ({ [Symbol.asyncIterator]: () => ({ next: never }) }),
  }
  const calls: Record<string, (cache: StoreCache) => Promise<unknown>> = {
    get: (cache) => cache.get('k'),
    set: (cache) => cache.set('k', 1),
    add: (cache) => cache.add('k', 1),
    delete: (cache) => cache.delete('k'),
    increment: (cache) => cache.increment('k'),
    clear: (cache) => cache.clear(),
    deleteByTag: (cache) => cache.deleteByTag('t'),
    deleteByPrefix: (cache) => cache.deleteByPrefix('k'),
    transaction: (cache) => cache.transaction((txn) => txn.set('k', 1)),
    keys: (cache) => cache.keys().next(),
    start: (cache) => cache.start(),
    close: (cache) => cache.close(),
  }

  it.each(Object.keys(calls))('%s rejects after operationTimeout', async (name) => {
    const { cache, outcomeOf } = open(silent, { start: never, close: never })
    expect(await outcomeOf(calls[name]!(cache))).toBeInstanceOf(CacheTimeoutError)
  })

  it('get times out if the store never becomes ready', async () => {
    const { cache, outcomeOf } = open({}, { ready: never })
    expect(await outcomeOf(cache.get('k'))).toBeInstanceOf(CacheTimeoutError)
  })

  it.each(['read', 'fill', 'lease'])(
    "getOrSet still returns the loaded value if the store's %s method hangs",
    async (method) => {
      const { cache, outcomeOf } = open({ [method]: never })
      expect(await outcomeOf(cache.getOrSet('k', () => 'loaded', { singleFlight: 'cluster' }))).toBe('loaded')
    },
  )
})

it('deletes the key if a timed-out write completes late, since it may have overwritten a newer one', async () => {
  const log: string[] = []
  let land!: () => void
  const write = () =>
    new Promise<void>((resolve) => {
      land = resolve
    }).then(() => log.push('write'))
  const { cache, outcomeOf } = open({ write, remove: async () => log.push('remove') < 0 })
  expect(await outcomeOf(cache.set('k', 1))).toBeInstanceOf(CacheTimeoutError)
  land()
  await tick()
  expect(log).toEqual(['remove', 'write', 'remove'])
})

it('deleteByPrefix may take longer than operationTimeout while keys are being deleted', async () => {
  let end!: () => void
  let onDeleted!: (key: string) => void
  const invalidate = (invalidation: Invalidation & { kind: 'prefix' }) => {
    onDeleted = invalidation.onDeleted
    return new Promise<void>((resolve) => {
      end = resolve
    })
  }
  const { cache, pass } = open({ invalidate })
  const deletion = cache.deleteByPrefix('k')
  for (let second = 0; second < 6; second++) {
    await pass(1000)
    onDeleted(`k${second}`)
  }
  end()
  await deletion
  expect(cache.getStats().deletes).toBe(6)
})

it('the StoreCache constructor names the methods that a custom store is missing', () => {
  expect(() => open({ fill: undefined, lease: undefined, increment: true })).toThrow(/lacks fill, lease, increment$/)
  expect(() => open({}, { namespace: async () => EMPTY_STORE.namespace([]) })).toThrow(/not a promise/)
  expect(() => open({}, { clock: { now: Date.now }, close: undefined })).toThrow(/with clock\.setTimer, close$/)
  const store = { ...EMPTY_STORE, watch: () => ({}) } as never
  expect(() => new StoreCache({ store, nearCache: true })).toThrow(CacheConfigError)
})

it("doesn't delete a key of an originals namespace if its timed-out write completes late", async () => {
  const remove = vi.fn()
  let land!: () => void
  const { cache, outcomeOf } = open({ write: () => new Promise<void>((resolve) => (land = resolve)), remove })
  expect(await outcomeOf(cache.namespace('tokens', { originals: true }).set('k', 1))).toBeInstanceOf(CacheTimeoutError)
  land()
  await tick()
  expect(remove).not.toHaveBeenCalled()
})

it('deleteByPrefix times out once the store stops reporting deleted keys', async () => {
  const invalidate = (invalidation: Invalidation & { kind: 'prefix' }) => {
    invalidation.onDeleted('k1')
    return never()
  }
  const { cache, outcomeOf } = open({ invalidate })
  const deletion = cache.deleteByPrefix('k')
  expect([await outcomeOf(deletion), await outcomeOf(deletion)]).toEqual(['pending', expect.any(CacheTimeoutError)])
})

it("a store whose ready() throws fails the call, but doesn't block later calls on the key", async () => {
  const ready = vi.fn().mockImplementationOnce(() => {
    throw new Error('not configured')
  })
  const { cache } = open({}, { ready })
  await expect(cache.add('k', 1)).rejects.toThrow('not configured')
  expect(await cache.add('k', 1)).toBe(true)
})

it("a custom store's watchLoad is active exactly while the loader runs", async () => {
  const watched = new Set<string>()
  const watchLoad = (key: string) => {
    watched.add(key)
    return () => watched.delete(key)
  }
  const { cache } = open({ watchLoad })
  expect([await cache.getOrSet('k', () => [...watched]), [...watched]]).toEqual([['k'], []])
})

it("explain uses a custom store's own report, or else an ordinary read", async () => {
  const stateIn = async (methods: object) => (await explain(open(methods).cache, 'k')).state
  const write = vi.fn()
  await open({ write }).cache.set('k', 1)
  const [, entry] = write.mock.calls[0]!
  expect(await stateIn({ explain: async () => ({ state: 'deleted' }) })).toBe('deleted')
  expect(await stateIn({ read: async () => ({ entry }) })).toBe('live')
  expect(await stateIn({ read: async () => ({ entry, staleSince: 1 }) })).toBe('stale')
  expect(await stateIn({ read: async () => ({ error: new Error('damaged') }) })).toBe('unreadable')
})

it("the StoreCache constructor names the methods that a store's change feed is missing", () => {
  const store = { ...EMPTY_STORE, watch: () => ({}) } as unknown as CacheStore
  expect(() => new StoreCache({ store, nearCache: true })).toThrow('lacks verify, close')
})

it('keys() lists each key once, and rejects after a failed read, an abort, or close()', async () => {
  const write = vi.fn()
  await open({ write }).cache.set('k', 1)
  const read = vi.fn(async () => ({ entry: write.mock.calls[0]![1] }))
  async function* scan() {
    yield ['a', 'a', '', 'b', 'c']
  }
  const { cache } = open({ read, scan })
  const controller = new AbortController()
  const [aborted, closed] = [cache.with({ signal: controller.signal }).keys(), cache.keys()]
  for (const keys of [aborted, closed])
    expect([await keys.next(), await keys.next()]).toMatchObject([{ value: 'a' }, { value: 'b' }])
  read.mockRejectedValueOnce(new Error('the disk failed'))
  await expect(cache.keys().next()).rejects.toThrow('the disk failed')
  controller.abort('left')
  await expect(aborted.next()).rejects.toBe('left')
  await cache.close()
  await expect(closed.next()).rejects.toMatchObject({ code: 'CLOSED' })
})

it("ends a custom store's scan after a failed read", async () => {
  const closeCursor = vi.fn()
  async function* scan() {
    try {
      yield ['a']
    } finally {
      closeCursor()
    }
  }
  const { cache } = open({ scan, read: () => Promise.reject(new Error('the disk failed')) })
  await expect(cache.keys().next()).rejects.toThrow('the disk failed')
  await tick()
  expect(closeCursor).toHaveBeenCalledOnce()
})

it("doesn't end a custom store's scan that has ended by itself", async () => {
  const iterator = { next: async () => ({ done: true }), return: vi.fn() }
  const { cache } = open({ scan: () => ({ [Symbol.asyncIterator]: () => iterator }) })
  await cache.keys().next()
  await tick()
  expect(iterator.return).not.toHaveBeenCalled()
})

it.each(['keys', 'values', 'entries'] as const)(
  "ends a custom store's scan after a break out of %s()",
  async (method) => {
    let entry: unknown
    const iterator = { next: async () => ({ done: false, value: ['a'] }), return: vi.fn(async () => ({ done: true })) }
    const { cache } = open({
      write: async (_key: string, written: unknown) => {
        entry = written
      },
      read: async () => ({ entry }),
      scan: () => ({ [Symbol.asyncIterator]: () => iterator }),
    })
    await cache.set('a', 1)
    for await (const _ of cache[method]()) break
    expect(iterator.return).toHaveBeenCalledOnce()
  },
)
