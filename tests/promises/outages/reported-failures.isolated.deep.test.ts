/** Failures that would otherwise be silent cause one warning, whose remedy works. Correct programs stay quiet. */
import { setImmediate } from 'node:timers/promises'
import type { Cache, GetOrSetOptions } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import type { SqliteCacheOptions } from '@mtaio/distributed/sqlite'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { numbered, tempPath } from '#kit/clients/cache-files.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { warningsOf } from '../freshness/scopes/fixture.js'

type Open = (options?: Partial<SqliteCacheOptions>) => Cache

const never = (): Promise<never> => new Promise(() => {})

/** Reimports the library, because each warning is only emitted once. Shared caches from one `open` share a store. */
async function setUp(backend: string): Promise<{ open: Open; warnings: string[] }> {
  vi.resetModules()
  const create = await factoryOf(backend)
  const open: Open = (options) => {
    const cache = create(options)
    onTestFinished(() => cache.close())
    return cache
  }
  return { open, warnings: warningsOf(/^(?!SQLite is an experimental)/) }
}

async function factoryOf(backend: string): Promise<Open> {
  if (backend === 'SQLite') {
    const { SqliteCache } = await import('@mtaio/distributed/sqlite')
    const path = tempPath()
    return (options) => new SqliteCache({ path, operationTimeout: 20, ...options })
  }
  if (backend === 'a server') {
    const { DistributedCache } = await import('@mtaio/distributed')
    const nodes = (await startNodes(1)).map(({ port }) => `127.0.0.1:${port}`)
    return (options) => new DistributedCache({ nodes, operationTimeout: 20, ...options })
  }
  const { TTLCache } = await import('@mtaio/core')
  return (options) => (backend === 'cache.sync' ? (new TTLCache().sync as never) : new TTLCache(options))
}

describe.each(['memory', 'SQLite'])('a hung load in %s', (backend) => {
  /** Makes a call whose load hangs, and then another call after each pause, in seconds. */
  async function callAfter(open: Open, pauses: number[], options?: GetOrSetOptions) {
    const clock = new ManualClock()
    const cache = open({ clock })
    const load = vi.fn(async () => 'loaded').mockImplementationOnce(never)
    let lastAnswer: Promise<unknown> | undefined
    for (const pause of [0, ...pauses]) {
      await clock.advance(pause * 1000)
      const missed = new Promise((resolve) => cache.on('miss', resolve))
      lastAnswer = cache.getOrSet('secret', load, options).catch(() => undefined)
      await missed
      await setImmediate()
    }
    return { load, lastAnswer }
  }

  it("warns once without the key, and isn't replaced", async () => {
    const { open, warnings } = await setUp(backend)
    const { load } = await callAfter(open, [30, 30, 60])
    expect(load).toHaveBeenCalledOnce()
    expect(warnings).toEqual([expect.stringMatching(/^(?!.*secret).*`timeout`/)])
  })

  it('is replaced without a warning if the calls have a timeout', async () => {
    const { open, warnings } = await setUp(backend)
    const { lastAnswer } = await callAfter(open, [30, 30, 61], { timeout: '2m' })
    expect([await lastAnswer, warnings]).toEqual(['loaded', []])
  })

  it('is quiet within a minute, and after one jump of the clock', async () => {
    const { open, warnings } = await setUp(backend)
    await callAfter(open, [20, 10, 29])
    await callAfter(open, [200, 0, 1])
    expect(warnings).toEqual([])
  })

  it('is quiet if it is a refresh that nobody waits for', async () => {
    const { open, warnings } = await setUp(backend)
    const clock = new ManualClock()
    const cache = open({ clock, defaultTtl: 1, loading: { staleWhileRevalidate: '1d' } })
    await cache.getOrSet('report', () => 'old')
    for (let minute = 0; minute < 3; minute++) {
      await clock.advance(60_000)
      expect(await cache.getOrSet('report', never)).toBe('old')
    }
    expect(warnings).toEqual([])
  })
})

it('a hung load also causes a warning with the default clock, whose readings are cached', async () => {
  const { open, warnings } = await setUp('memory')
  const cache = open()
  const start = performance.now()
  const now = vi.spyOn(performance, 'now')
  onTestFinished(() => now.mockRestore())
  for (const seconds of [0, 31, 62]) {
    now.mockReturnValue(start + seconds * 1000)
    await cache.has('unrelated')
    cache.getOrSet('key', never).catch(() => undefined)
  }
  expect(warnings).toEqual([expect.stringContaining('`timeout`')])
})

describe.each(['SQLite', 'a server'])('close() during a refresh on %s', (backend) => {
  const STALE = { staleWhileRevalidate: '1h' } as const

  async function setUpStale() {
    const setting = await setUp(backend)
    const reader = setting.open()
    await reader.getOrSet('secret', () => 'old', STALE)
    await reader.expire('secret')
    return { ...setting, reader }
  }

  async function runScript(cache: Cache, load: () => Promise<string>, options: GetOrSetOptions): Promise<void> {
    await cache.getOrSet('secret', load, options)
    await cache.close()
  }

  it('warns once without the key', async () => {
    const { open, warnings } = await setUpStale()
    await runScript(open(), never, STALE)
    await runScript(open(), never, STALE)
    expect(warnings).toEqual([expect.stringMatching(/^(?!.*secret)close\(\) canceled.*waitUntil/)])
  })

  it('warns if the refresh outlasts the wait for waitUntil', async () => {
    const { open, warnings } = await setUpStale()
    await runScript(open(), never, { ...STALE, waitUntil: () => {}, timeout: 2 })
    expect(warnings).toEqual([expect.stringContaining('close() canceled')])
  })

  it.each([
    ['without staleWhileRevalidate', {}],
    ['with waitUntil', { ...STALE, waitUntil: () => {} }],
  ])('stores the new value %s', async (_, options) => {
    const { open, warnings, reader } = await setUpStale()
    await runScript(open(), () => setImmediate('new'), options)
    expect([await reader.get('secret'), warnings]).toEqual(['new', []])
  })

  it('is quiet with a test clock, and in a process whose refreshes usually finish', async () => {
    const { open, warnings, reader } = await setUpStale()
    await runScript(open({ clock: new ManualClock() }), never, STALE)
    await reader.getOrSet('secret', () => 'new', STALE)
    await expect.poll(() => reader.get('secret')).toBe('new')
    await reader.expire('secret')
    await runScript(reader, never, STALE)
    expect(warnings).toEqual([])
  })
})

describe('two SQLite caches', () => {
  /** Stores a session in one cache, fills a smaller one, and returns whether the session survives. */
  async function keepsSession(open: Open, options: Partial<SqliteCacheOptions>): Promise<boolean> {
    const sessions = open().namespace('sessions', { originals: true })
    await sessions.set('secret', 'Ada')
    const pages = open({ maxBytes: '256kb', ...options })
    for (const key of numbered('page', 60)) await pages.set(key, crypto.getRandomValues(new Uint8Array(20_000)))
    return sessions.has('secret')
  }

  it.each([{}, { namespace: 'pages' }])('warn once about different limits for one file, given %j', async (options) => {
    const { open, warnings } = await setUp('SQLite')
    await keepsSession(open, options)
    expect(warnings).toEqual([expect.stringMatching(/cache\.db.*maxBytes.*its own file/)])
  })

  it('keep their entries if the smaller one has its own file', async () => {
    const { open, warnings } = await setUp('SQLite')
    expect([await keepsSession(open, { path: tempPath() }), warnings]).toEqual([true, []])
  })

  it('are quiet if the limits are equal, or one cache is closed or disabled', async () => {
    const { open, warnings } = await setUp('SQLite')
    const closed = open({ maxBytes: '1mb' })
    await closed.set('k', 1)
    await closed.close()
    for (const options of [{}, { maxBytes: '1gb' }, { maxBytes: '1mb', enabled: false }])
      await open(options).set('k', 1)
    expect(warnings).toEqual([])
  })
})
