/** An entry from `cachePut` behaves like one that its reader loaded, wherever the reader's options come from. */
import { type Cache, type LoadingOptions, TTLCache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { cachePut, memoize, type WithCacheOptions } from '@mtaio/decorators'
import { SqliteCache } from '@mtaio/distributed/sqlite'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'

const DEFAULT_TTL = 20
/** How many seconds a test waits for the next load. */
const HORIZON = 35

interface Row {
  readonly loading?: LoadingOptions
  readonly handle?: { defaultTtl: number }
  readonly reader?: WithCacheOptions
  /** `loadsAfter` is in seconds, with one read per second. `isBackground` means that no read waits for it. */
  readonly expected: { ttl: number; tags?: string[]; loadsAfter: number; isBackground?: boolean }
}

const ROWS: Record<string, Row> = {
  'no options': { expected: { ttl: DEFAULT_TTL, loadsAfter: DEFAULT_TTL } },
  'a short default ttl and default tags': {
    loading: { ttl: 10, tags: ['db'] },
    expected: { ttl: 10, tags: ['db'], loadsAfter: 10 },
  },
  'a long default ttl': { loading: { ttl: 30 }, expected: { ttl: 30, loadsAfter: 30 } },
  "the reader's own ttl and tags": {
    loading: { ttl: 10, tags: ['db'] },
    reader: { ttl: 5, tags: (id) => [`user:${id}`] },
    expected: { ttl: 5, tags: ['user:7'], loadsAfter: 5 },
  },
  'a ttl function that leaves the default': {
    loading: { ttl: 10 },
    reader: { ttl: () => undefined },
    expected: { ttl: 10, loadsAfter: 10 },
  },
  "the reader's namespace handle": {
    loading: { ttl: 30 },
    handle: { defaultTtl: 5 },
    expected: { ttl: 5, loadsAfter: 5 },
  },
  'default sliding': { loading: { sliding: 5 }, expected: { ttl: 5, loadsAfter: Infinity } },
  'sliding up to a default ttl': { loading: { ttl: 10 }, reader: { sliding: 5 }, expected: { ttl: 5, loadsAfter: 10 } },
  'default sliding that the reader disables': {
    loading: { sliding: 5 },
    reader: { sliding: Infinity, ttl: 10 },
    expected: { ttl: 10, loadsAfter: 10 },
  },
  "the reader's refreshAhead": {
    reader: { ttl: 30, refreshAhead: 27 },
    expected: { ttl: 30, loadsAfter: 3, isBackground: true },
  },
  'default refreshAhead and a ttl function': {
    loading: { refreshAhead: 27 },
    reader: { ttl: () => 30 },
    expected: { ttl: 30, loadsAfter: 3, isBackground: true },
  },
  'refreshAhead beyond the ttl': {
    reader: { ttl: 10, refreshAhead: 15 },
    expected: { ttl: 10, loadsAfter: 5, isBackground: true },
  },
  'default refreshAhead that the reader disables': {
    loading: { ttl: 10, refreshAhead: 7 },
    reader: { refreshAhead: 0 },
    expected: { ttl: 10, loadsAfter: 10 },
  },
  'default staleWhileRevalidate': {
    loading: { ttl: 10, staleWhileRevalidate: 60 },
    expected: { ttl: 10, loadsAfter: 10, isBackground: true },
  },
}

type Advance = (ms: number) => unknown

function onBackend<R>(backend: string, { loading }: Row, test: (cache: Cache, advance: Advance) => Promise<R>) {
  const options = { defaultTtl: DEFAULT_TTL, loading }
  if (backend === 'Redis') {
    return inVirtualTime({ servers: 1 }, (testbed) =>
      test(testbed.client('app', options).cache, (ms) => testbed.sleep(ms)),
    )
  }
  const clock = new ManualClock()
  const cache =
    backend === 'memory'
      ? new TTLCache({ ...options, clock })
      : new SqliteCache({ ...options, clock, path: tempPath() })
  onTestFinished(() => cache.close())
  return test(cache, (ms) => clock.advance(ms))
}

function observe(backend: string, row: Row, storedBy: 'load' | 'put') {
  return onBackend(backend, row, async (cache, advance) => {
    const users = cache.namespace('users')
    const load = vi.fn(async (_id: string) => 'stored')
    const read = memoize(cache.namespace('users', row.handle), (id: string) => load(id), {
      ...row.reader,
      namespace: 'user',
    })
    const put = cachePut(users, { namespace: 'user', key: (id: string) => id })(async (_id: string) => 'stored')
    await (storedBy === 'load' ? read('7') : put('7'))
    const entry = (await users.getEntry('user:7'))!
    const stored = { ttl: Math.round(entry.ttl), tags: entry.tags }
    load.mockClear().mockResolvedValue('reloaded')
    // Reading between whole seconds keeps the simulated latency from changing the result.
    await advance(300)
    for (let second = 0; second < HORIZON; second++) {
      const isBackground = (await read('7')) === 'stored'
      if (load.mock.calls.length > 0) return { ...stored, loadsAfter: second, isBackground }
      await advance(1000)
    }
    return { ...stored, loadsAfter: Infinity, isBackground: false }
  })
}

describe.each(['memory', 'SQLite', 'Redis'])(
  'in %s, a put has the TTL, tags, and next load of a loaded entry',
  (backend) => {
    it.each(Object.entries(ROWS))('with %s', async (_, row) => {
      const loaded = await observe(backend, row, 'load')
      expect(loaded).toEqual({ tags: [], isBackground: false, ...row.expected })
      expect(await observe(backend, row, 'put')).toEqual(loaded)
    })
  },
)
