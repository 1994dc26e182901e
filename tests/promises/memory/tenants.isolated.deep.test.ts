/**
 * Garbage collection never changes a result. Each scenario calls the cache through handles that nothing refers to, beyond
 * the 1,000 namespaces that are always kept, and forces a collection during and after each step.
 */
import { setImmediate, setTimeout } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import {
  aroundTransaction,
  type Cache,
  type LoadContext,
  type NamespaceOptions,
  verifyHits,
  withLock,
} from '@mtaio/core'
import { internalsOf } from '@mtaio/core/engine'
import { withCache } from '@mtaio/decorators'
import type { SharedCache } from '@mtaio/distributed'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'

setFlagsFromString('--expose-gc')
const gc: () => void = runInNewContext('gc')

/** The number of namespaces that are never collected, and of unused ones that a shared cache keeps. */
const KEPT = 1000

interface Tenant {
  /** Opens a new handle, as each request would. */
  open(options?: NamespaceOptions): Cache
  /** Frees the tenant's namespace, unless something keeps it. */
  collect(): Promise<void>
  /** Calls `run` with a new handle, and collects both before and after its result arrives. */
  step<R>(run: (handle: Cache) => R): Promise<Awaited<R>>
}

/** Returns a function that frees every namespace that can be freed. Concurrent calls share one collection. */
function collectorOf(cache: Cache): () => Promise<void> {
  const others = Array.from({ length: KEPT }, (_, i) => `other-${i}`)
  let next: Promise<void> | undefined
  const collect = async (): Promise<void> => {
    // A `WeakRef` keeps its target until the current task ends, and finalizers run in a later one.
    await setTimeout(20)
    next = undefined
    gc()
    await setTimeout(1)
    // Push the tenants out of a shared cache's unused namespaces. Starting with the latest ones saves recreating them.
    if (!('sync' in cache)) for (const name of others.reverse()) void cache.namespace(name).close()
  }
  return () => (next ??= collect())
}

function tenantOf(cache: Cache, name: string, collect: () => Promise<void>): Tenant {
  const open = (options?: NamespaceOptions): Cache => cache.namespace(name, options)
  const step = async <R>(run: (handle: Cache) => R): Promise<Awaited<R>> => {
    const result = run(open())
    await Promise.allSettled([result, collect()])
    await collect()
    return await result
  }
  return { open, collect, step }
}

/** A loader that runs until the test calls `finish`. It records signals only, because a context refers to its handle. */
function slowLoader() {
  const signals: AbortSignal[] = []
  let finish!: (value: string) => void
  const value = new Promise<string>((resolve) => {
    finish = resolve
  })
  const load = ({ signal }: LoadContext<unknown>): Promise<string> => {
    signals.push(signal)
    return value
  }
  return { load, finish, aborted: () => signals.map(({ aborted }) => aborted) }
}

async function keysOf(handle: Cache): Promise<string[]> {
  const keys: string[] = []
  for await (const key of handle.keys()) keys.push(key)
  return keys.sort()
}

const eventually = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 20_000 })

type Scenario = (tenant: Tenant, cache: Cache) => Promise<void>

const SCENARIOS: Record<string, Scenario> = {
  async 'reads, writes, and invalidates'({ step }) {
    await step((t) => Promise.all([t.set('a', 1, { tags: ['x'] }), t.setMany({ b: 2, c: 3, 'p:1': 4, d: 5 })]))
    const changed = await step((t) => Promise.all([t.add('a', 0), t.increment('n'), t.touch('b', '1h'), t.take('c')]))
    expect(changed).toEqual([false, 1, true, 3])
    const read = await step((t) => Promise.all([t.get('a'), t.peek('b'), t.has('c'), t.getMany(['n']), keysOf(t)]))
    expect(read).toEqual([1, 2, false, new Map([['n', 1]]), ['a', 'b', 'd', 'n', 'p:1']])
    await step((t) => Promise.all([t.deleteByTag('x'), t.deleteByPrefix('p:'), t.delete('n'), t.expire('d')]))
    expect(await step(keysOf)).toEqual(['b'])
  },

  async 'loads a miss whose read outlasts the handle'({ step, open, collect }) {
    // The schema holds up the call between its read and its load, as a slow server would.
    const validate = async (value: unknown) => {
      await collect()
      return value === 'old' ? { issues: [{ message: 'outdated' }] } : { value }
    }
    const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const
    await open().setMany({ a: 'old', b: 'old' })
    expect(await step((t) => t.getOrSet('a', () => 'new', { schema }))).toBe('new')
    expect(await step((t) => t.getOrSetMany(['b'], () => ({ b: 'new' }), { schema }))).toEqual(new Map([['b', 'new']]))
    expect(await step((t) => t.getOrSet('c', () => 'new', { singleFlight: 'cluster' }))).toBe('new')
  },

  async 'shares a load between requests'({ open, collect }) {
    const { load, finish, aborted } = slowLoader()
    const first = open().getOrSet('k', load)
    await eventually(() => expect(aborted()).toHaveLength(1))
    await collect()
    const second = open().getOrSet('k', load)
    await collect()
    finish('loaded')
    expect(await Promise.all([first, second])).toEqual(['loaded', 'loaded'])
    expect(aborted()).toHaveLength(1)
  },

  async 'stores a load that outlasts its timeout'({ step, open }) {
    const { load, finish, aborted } = slowLoader()
    expect(await step((t) => t.getOrSet('k', load, { timeout: '5ms' }).catch(({ code }) => code))).toBe('TIMEOUT')
    expect(aborted()).toEqual([false])
    finish('late')
    await eventually(async () => expect(await open().get('k')).toBe('late'))
  },

  async 'runs one refresh for requests that get a stale value'({ step, open }) {
    const { load, finish, aborted } = slowLoader()
    const options = { staleWhileRevalidate: '1h' } as const
    await open().getOrSet('k', () => 'stale', options)
    await open().expire('k')
    for (let i = 0; i < 3; i++) expect(await step((t) => t.getOrSet('k', load, options))).toBe('stale')
    expect(aborted()).toEqual([false])
    finish('fresh')
    await eventually(async () => expect(await open().get('k')).toBe('fresh'))
  },

  async 'keeps refreshing after the last entry is gone'({ step, open, collect }) {
    const { load, finish, aborted } = slowLoader()
    await open().set('k', 'old', '1m')
    expect(await step((t) => t.getOrSet('k', load, { ttl: '1h', refreshAhead: '5m' }))).toBe('old')
    await open().touch('k', '1ms')
    await eventually(async () => expect(await open().get('k')).toBeUndefined())
    await collect()
    expect(aborted()).toEqual([false])
    finish('fresh')
    expect(await open().getOrSet('k', load)).toBe('fresh')
  },

  async "doesn't store a load that another request invalidated"({ step, open }) {
    const { load, finish, aborted } = slowLoader()
    const loading = open().getOrSet('k', load, { tags: ['x'] })
    await eventually(() => expect(aborted()).toHaveLength(1))
    await step((t) => t.deleteByTag('x'))
    finish('outdated')
    expect([await loading, await open().get('k')]).toEqual(['outdated', undefined])
  },

  async 'calls a listener until it is removed'({ step, open }) {
    const keys: string[] = []
    const listener = (key: string): number => keys.push(key)
    // Each function that removes a listener refers to its handle, so it's dropped after use.
    const removers = [open().on('miss', listener)]
    await step((t) => t.get('heard'))
    removers.pop()!()
    await step((t) => t.get('unheard'))
    expect(keys).toEqual(['heard'])
  },

  async 'keeps the statistics while any handle is in use'({ step, open }) {
    const held = open()
    await step((t) => t.get('a'))
    await step((t) => t.get('b').finally(() => t.close()))
    expect(held.getStats().misses).toBe(2)
  },

  async 'keeps an object that was derived from a handle usable'({ step, open, collect }) {
    const derive = (handle: Cache) =>
      ('sync' in handle ? handle.sync : (handle as SharedCache).with({ timeout: '1m' })) as Cache
    const derived = derive(open())
    await step((t) => t.get('a'))
    await derived.get('b')
    await collect()
    expect(open().getStats().misses).toBe(2)
    await derived.close()
  },

  async 'lets one request at a time hold a lock'({ step, open, collect }) {
    const order: string[] = []
    let waiter: Promise<unknown> | undefined
    await withLock(open(), 'k', async () => {
      await collect()
      expect(await step((t) => withLock(t, 'k', String, { timeout: 0 }).catch(({ code }) => code))).toBe('LOCKED')
      waiter = withLock(open(), 'k', () => order.push('second'), { timeout: '1m' })
      await collect()
      order.push('first')
    })
    await waiter
    expect(order).toEqual(['first', 'second'])
  },

  async 'commits a transaction, and detects a conflict'({ step, open, collect }) {
    const [loser, winner] = [open().transaction(), open().transaction()]
    await Promise.all([loser.get('k'), winner.get('k')])
    await collect()
    await Promise.all([loser.set('k', 'lost'), winner.set('k', 'won')])
    await winner.commit()
    await collect()
    expect(await loser.commit().catch(({ code }) => code)).toBe('CONFLICT')
    expect(await step((t) => t.get('k'))).toBe('won')
  },

  async 'invalidates when a database transaction ends'({ step, open }, cache) {
    const { load, finish, aborted } = slowLoader()
    let commit!: () => void
    const committed = new Promise<void>((resolve) => {
      commit = resolve
    })
    await open().set('k', 'old')
    const transaction = aroundTransaction(cache, () =>
      open()
        .deleteMany(['k', 'loading'])
        .then(() => committed),
    )
    expect(await step((t) => t.has('k'))).toBe(true)
    // This fills the near cache, and starts a load that read the database before the commit.
    expect(await open().get('k')).toBe('old')
    const loading = open().getOrSet('loading', load)
    await eventually(() => expect(aborted()).toHaveLength(1))
    commit()
    await transaction
    expect(open().getStats().deletes).toBe(1)
    expect(await open().get('k')).toBeUndefined()
    finish('outdated')
    await loading
    expect(await open().has('loading')).toBe(false)
  },

  async 'continues an iteration'({ open, collect }) {
    await open().setMany({ a: 1, b: 2 })
    const values: unknown[] = []
    for await (const value of open().values()) {
      await collect()
      values.push(value)
    }
    expect(values.sort()).toEqual([1, 2])
  },

  async "applies the parent's defaultTtl and clear to a nested namespace"({ step, open, collect }) {
    const { load, finish, aborted } = slowLoader()
    const nested = (): Cache => open({ defaultTtl: '10h' }).namespace('users')
    await nested().getOrSet('k', load, { timeout: '5ms' }).catch(String)
    await collect()
    await collect()
    expect(aborted()).toEqual([false])
    finish('late')
    await eventually(async () => expect(await nested().ttl('k')).toBeGreaterThan(9 * 3600))
    await step((t) => t.clear())
    expect(await nested().has('k')).toBe(false)
  },

  async 'memoizes, invalidates, and verifies through a callback'({ open, collect }) {
    let calls = 0
    const find = withCache(() => open(), { namespace: 'user' })(async (_id: string) => ++calls)
    const keys: string[] = []
    const stop = verifyHits(open(), { share: 1, onMismatch: ({ key }) => keys.push(key) })
    expect(await find('7')).toBe(1)
    await collect()
    await find.invalidate('7')
    await collect()
    expect(await find('7')).toBe(2)
    await open().set('k', 'cached')
    await open().getOrSet('k', () => 'changed')
    await Promise.all([collect(), stop.flush()])
    stop()
    expect(keys).toEqual(['k'])
  },
}

/** These leave a cached error or a listener behind, so their namespaces can't be freed afterward. */
const LASTING_SCENARIOS: Record<string, Scenario> = {
  async 'remembers an error for errorTtl'({ step }) {
    let loads = 0
    const fail = (): Promise<never> => Promise.reject(`failure ${++loads}`)
    const request = (t: Cache) => t.getOrSet('k', fail, { errorTtl: '1h' }).catch((error: unknown) => error)
    expect(await step(request)).toBe('failure 1')
    // A caller that closes its handle doesn't take the error with it.
    expect(await step((t) => request(t).finally(() => t.close()))).toBe('failure 1')
    expect(await step(request)).toBe('failure 1')
  },

  async 'releases the listeners of a closed handle while an error is cached'({ open, collect }) {
    const listenAndFail = async (): Promise<WeakRef<object>> => {
      const [handle, listener] = [open(), (): void => undefined]
      handle.on('miss', listener)
      await handle.getOrSet('k', Promise.reject.bind(Promise, 'down'), { errorTtl: '1h' }).catch(String)
      void open()
      await handle.close()
      return new WeakRef(listener)
    }
    const listener = await listenAndFail()
    await collect()
    expect(listener.deref()).toBeUndefined()
  },

  async 'calls a listener whose handle is gone'({ step }) {
    const keys: string[] = []
    await step((t) => void t.on('miss', keys.push.bind(keys)))
    await step((t) => t.get('first'))
    await step((t) => t.get('second'))
    expect(keys).toEqual(['first', 'second'])
  },
}

/** Checks that nothing retains an idle tenant's state. That also shows that `collect` works. */
async function expectFreed({ open, collect }: Tenant): Promise<void> {
  const state = internalsOf(open()).namespace
  await open().clear()
  await eventually(async () => {
    // A nested namespace is freed first, and its parent in the next round.
    await collect()
    await collect()
    expect(internalsOf(open()).namespace === state, 'is the same state').toBe(false)
  })
}

const SETUPS = [
  ...BACKENDS.filter((name) => name !== 'two Redis servers').map((name) => [name, name, {}] as const),
  ...BACKENDS.filter((name) => name === 'Redis').map((name) => ['a near cache', name, { nearCache: true }] as const),
]

describe.each(SETUPS)('a namespace per tenant in %s', (_name, backend, options) => {
  it('gives the same results as without garbage collection', { timeout: 180_000 }, async () => {
    const cache = (await startBackend(backend, options))()
    const errors: unknown[] = []
    cache.on('error', (error) => errors.push(error))
    await cache.set('unrelated', 1)
    for (let i = 0; i < KEPT; i++) cache.namespace(`kept-${i}`)
    const collect = collectorOf(cache)
    const failures: Record<string, string> = {}
    // Collections are slow, so the scenarios run concurrently and share them.
    const runs = Object.entries({ ...SCENARIOS, ...LASTING_SCENARIOS }).map(async ([title, run], index) => {
      const tenant = tenantOf(cache, `tenant-${index}`, collect)
      try {
        await run(tenant, cache)
        if (title in SCENARIOS) await expectFreed(tenant)
      } catch (error) {
        failures[title] = String(error)
      }
    })
    await Promise.all(runs)
    expect(failures).toEqual({})
    expect([errors, await cache.get('unrelated')]).toEqual([[], 1])
  })

  it('throws nothing if handles are collected or closed after the cache', async () => {
    const cache = (await startBackend(backend, options))()
    const handles = Array.from({ length: 3 * KEPT }, (_, i) => cache.namespace(`tenant-${i}`))
    await cache.close()
    const closing = handles.splice(0, KEPT + 1)
    // An exception in a finalizer is uncaught, which fails the run.
    handles.length = 0
    await setImmediate()
    gc()
    await setTimeout(10)
    await expect(Promise.all(closing.map((handle) => handle.close()))).resolves.toHaveLength(KEPT + 1)
  })
})
