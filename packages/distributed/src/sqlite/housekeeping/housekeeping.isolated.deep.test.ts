import { randomBytes } from 'node:crypto'
import { readdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { ManualClock } from '@mtaio/core/testing'
import { CacheValueError } from '@mtaio/exceptions'
import { describe, expect, it } from 'vitest'
import { bytesOnDisk, numbered, openFile, openRaw, passSeconds, tempPath } from '#kit/clients/cache-files.js'
import { collect, deferred } from '../../../../core/src/testing/contract/assert.js'
import type { SqliteCache } from '../index.js'

const MB = 1024 * 1024
const VALUE = 'v'.repeat(200)
const TABLES = ['entries', 'tags', 'uses', 'rewrites', 'changes', 'unfinished', 'leases']

function setAll(cache: SqliteCache, keys: readonly string[], options = {}): Promise<void> {
  return cache.setMany(
    keys.map((key) => [key, VALUE]),
    options,
  )
}

async function countOf(cache: SqliteCache, prefix: string): Promise<number> {
  return (await collect(cache.keys({ prefix }))).length
}

describe('the SQLite file and its WAL stay close to maxBytes', () => {
  const workloads: Record<string, (cache: SqliteCache, round: number) => Promise<unknown>> = {
    'small values': (cache, round) => setAll(cache, numbered('k', 400, round * 400)),
    'large values': (cache, round) => cache.set(`k${round}`, randomBytes(150_000)),
    'both by turns': (cache, round) =>
      round % 8 ? setAll(cache, numbered('k', 400, round * 400)) : cache.set(`k${round}`, randomBytes(600_000)),
    'many tags': (cache, round) => setAll(cache, numbered('k', 100, round * 100), { tags: numbered('tag ', 10) }),
    'overwrites that grow': (cache, round) =>
      cache.setMany(numbered('k', 400).map((key) => [key, randomBytes(round * 200)])),
    'values that are all read': async (cache, round) => {
      await setAll(cache, numbered('k', 400, round * 400))
      await cache.getMany(numbered('k', 400, round * 400))
    },
  }

  it.each(Object.entries(workloads))('with %s', async (_name, write) => {
    const path = tempPath()
    const cache = openFile(path, { maxBytes: 2 * MB })
    const sizes = []
    for (let round = 0; round < 40; round++) {
      await write(cache, round)
      sizes.push(bytesOnDisk(path) / (2 * MB))
    }
    expect(Math.max(...sizes)).toBeLessThan(1.25)
    expect(sizes.at(-1)).toBeGreaterThan(0.7)
  })

  it('without evicting entries when 20,000 missing keys are deleted', async () => {
    const path = tempPath()
    const cache = openFile(path, { maxBytes: MB })
    await setAll(cache, numbered('k', 1500))
    await cache.deleteMany(numbered('absent ', 20_000))
    await cache.set('one more', randomBytes(20_000))
    expect([await countOf(cache, 'k'), bytesOnDisk(path) < 1.25 * MB]).toEqual([1500, true])
  })

  it('after the limit is lowered, shrinking on the first set but not on reads or deletes', async () => {
    const [path, clock] = [tempPath(), new ManualClock()]
    const large = openFile(path, { clock })
    await setAll(large, numbered('k', 10_000))
    await large.close()
    const small = openFile(path, { clock, maxBytes: MB })
    await small.delete('k0')
    await passSeconds(clock, 5)
    expect(await countOf(small, 'k')).toBe(9999)
    await small.set('new', 1)
    await passSeconds(clock, 30)
    expect([bytesOnDisk(path) < 1.25 * MB, await small.has('k9999')]).toEqual([true, true])
  })

  it("by rejecting writes that can't fit, without evicting anything", async () => {
    const cache = openFile(tempPath(), { maxBytes: MB })
    const half = randomBytes(MB / 2)
    await cache.set('k', 'kept')
    await expect(cache.set('large', randomBytes(MB))).rejects.toBeInstanceOf(CacheValueError)
    await expect(cache.transaction((txn) => txn.setMany({ a: half, b: half }))).rejects.toMatchObject({
      code: 'TOO_LARGE',
    })
    expect(await cache.getOrSet('loaded', () => randomBytes(MB))).toHaveLength(MB)
    expect(await collect(cache.entries())).toEqual([['k', 'kept']])
  })
})

describe('SQLite eviction', () => {
  it.each(['the writer', 'another client'])(
    'keeps the newest entries and those that %s reads repeatedly',
    async (who) => {
      const [path, clock] = [tempPath(), new ManualClock()]
      const writer = openFile(path, { clock, maxBytes: MB })
      const reader = who === 'the writer' ? writer : openFile(path, { clock, maxBytes: MB })
      await setAll(writer, numbered('hot ', 300))
      await setAll(writer, numbered('once ', 300))
      await reader.getMany(numbered('once ', 300))
      for (let round = 0; round < 10; round++) {
        await reader.getMany(numbered('hot ', 300))
        if (reader !== writer) await passSeconds(clock, 1)
        await setAll(writer, numbered(`cold ${round} `, 800))
      }
      const counts = await Promise.all(['hot ', 'once ', 'cold 0 ', 'cold 9 '].map((prefix) => countOf(writer, prefix)))
      expect(counts).toEqual([300, 0, 0, 800])
    },
  )

  it('keeps recently overwritten entries', async () => {
    const cache = openFile(tempPath(), { maxBytes: MB })
    await setAll(cache, numbered('once ', 300))
    for (let round = 0; round < 8; round++) {
      if (round < 2) await setAll(cache, numbered('once ', 300))
      await setAll(cache, numbered('hot ', 300))
      await setAll(cache, numbered(`cold ${round} `, 800))
    }
    expect(await Promise.all(['hot ', 'once ', 'cold 7 '].map((prefix) => countOf(cache, prefix)))).toEqual([
      300, 0, 800,
    ])
  })

  it('takes into account reads by a client that has since closed', async () => {
    const path = tempPath()
    const writer = openFile(path, { maxBytes: MB })
    await setAll(writer, numbered('old ', 2000))
    const reader = openFile(path, { maxBytes: MB })
    await reader.get('old 0')
    await reader.close()
    await setAll(writer, numbered('new ', 1500))
    expect([await writer.has('old 0'), await writer.has('old 1')]).toEqual([true, false])
  })

  it('records reads in batches, and writes nothing for entries already marked as read', async () => {
    const [path, clock] = [tempPath(), new ManualClock()]
    const cache = openFile(path, { clock })
    const keys = numbered('k', 1000)
    await setAll(cache, keys)
    const raw = openRaw(path)
    const pagesWrittenByReads = async () => {
      raw.exec('PRAGMA wal_checkpoint(TRUNCATE)')
      for (let round = 0; round < 3; round++) await cache.getMany(keys)
      await passSeconds(clock, 2)
      return raw.prepare('PRAGMA wal_checkpoint').get<[number, number]>()![1]
    }
    expect(await pagesWrittenByReads()).toBeLessThan(20)
    expect([raw.rows('uses'), await pagesWrittenByReads()]).toEqual([1000, 0])
  })

  it.each([
    ['is remembered', 16 * MB, MB],
    ['is forgotten', MB / 4, 100],
  ])("doesn't let an in-flight load undo a newer write whose eviction %s", async (_name, maxBytes, size) => {
    const path = tempPath()
    const [a, b] = [openFile(path, { maxBytes }), openFile(path, { maxBytes })]
    const [outdated, unrelated] = [deferred(), deferred()]
    const loads = [a.getOrSet('k', outdated.load), a.getOrSet('unrelated', unrelated.load)]
    await Promise.all([outdated.started, unrelated.started])
    await b.set('k', 'newer')
    await b.setMany(numbered('flood ', size === MB ? 20 : 5000).map((key) => [key, randomBytes(size)]))
    expect(await b.has('k')).toBe(false)
    for (const source of [outdated, unrelated]) source.resolve('loaded')
    await Promise.all(loads)
    expect([await b.has('k'), await b.has('unrelated')]).toEqual([false, size === MB])
  })
})

it('the sweep removes expired entries in small batches, then all metadata, and shrinks the file', async () => {
  const [path, clock] = [tempPath(), new ManualClock()]
  const cache = openFile(path, { clock })
  await setAll(cache, numbered('k', 5000), { ttl: 10, tags: ['t'] })
  await cache.getMany(numbered('k', 500))
  await cache.touch('k0', 5)
  await cache.deleteMany(numbered('absent ', 100))
  await cache.expireByTag('other')
  await cache.deleteByPrefix('other')
  const raw = openRaw(path)
  raw.exec("INSERT INTO leases VALUES ('of a killed process', '', 0)")
  const counts = [5000]
  for (let second = 0; second < 45; second++) {
    await passSeconds(clock, 1)
    counts.push(raw.rows('entries'))
  }
  expect(Math.max(...counts.slice(1).map((count, index) => counts[index]! - count))).toBeLessThanOrEqual(256)
  await passSeconds(clock, 340)
  expect(TABLES.map(raw.rows)).toEqual(TABLES.map(() => 0))
  expect([statSync(path).size < MB / 2, cache.errors]).toEqual([true, []])
})

it('a near cache drops stale entries if it missed more changes than the SQLite change log holds', async () => {
  const [path, clock] = [tempPath(), new ManualClock()]
  const [near, other] = [openFile(path, { clock, nearCache: true }), openFile(path, { clock, maxBytes: MB / 4 })]
  const floods = [
    () => other.set('k', 'new').then(() => Promise.all(numbered('', 1000).map(() => other.increment('n')))),
    () => other.delete('k').then(() => other.deleteMany(numbered('absent ', 1000))),
  ]
  for (const flood of floods) {
    await other.set('k', 'old')
    await near.start()
    expect([await near.get('k'), await near.get('k')]).toEqual(['old', 'old'])
    await flood()
    await near.start()
    expect(await near.get('k')).toBe(await other.get('k'))
  }
})

describe("an invalidation that's too large for one SQLite commit", () => {
  const invalidations: Record<string, (cache: SqliteCache) => Promise<void>> = {
    clear: (cache) => cache.clear(),
    deleteByPrefix: (cache) => cache.deleteByPrefix('k'),
    deleteByTag: (cache) => cache.deleteByTag(['other', 't']),
    expireByTag: (cache) => cache.expireByTag('t'),
  }

  it.each(Object.entries(invalidations))(
    '%s takes effect immediately, and finishes in the background if the call is aborted',
    async (name, invalidate) => {
      const [path, clock] = [tempPath(), new ManualClock()]
      const [first, second] = [openFile(path, { clock }), openFile(path, { clock })]
      await setAll(first, numbered('k', 2000), { tags: ['t'] })
      await first.set('k999', 5, { tags: ['t'] })
      const raw = openRaw(path)
      const abort = new AbortController()
      const call = invalidate(first.with({ signal: abort.signal }) as SqliteCache).catch(() => undefined)
      abort.abort()
      await call
      await setImmediate()
      expect([raw.rows('unfinished'), raw.rows('entries') > 1000]).toEqual([1, true])
      expect([await second.get('k998'), await second.increment('k999')]).toEqual([undefined, 1])
      await second.set('k997', 'new', { tags: ['t'] })
      await passSeconds(clock, 15)
      expect([raw.rows('unfinished'), raw.rows('entries')]).toEqual([0, name === 'expireByTag' ? 2000 : 2])
      expect(await collect(second.keys())).toEqual(['k997', 'k999'])
    },
  )
})

it('getStats reports the number of entries evicted from a SQLite cache', async () => {
  const cache = openFile(tempPath(), { maxBytes: MB })
  await setAll(cache, numbered('k', 10_000))
  const left = await countOf(cache, 'k')
  expect([left < 5000, cache.getStats().evictions]).toEqual([true, 10_000 - left])
})

it('clear and close release the disk space, even with a very short operationTimeout', async () => {
  const path = tempPath()
  const writer = openFile(path, { maxBytes: 80 * MB })
  await writer.setMany(numbered('k', 20_000).map((key) => [key, VALUE.repeat(15)]))
  await writer.close()
  expect(readdirSync(dirname(path))).toEqual(['cache.db', 'cache.db-reserve'])
  // Every read of this clock advances it by 1 ms, to simulate a slow disk.
  let now = 0
  const cache = openFile(path, { clock: { now: () => now++ }, operationTimeout: '10ms' })
  await cache.clear()
  await cache.close()
  expect([readdirSync(dirname(path)), statSync(path).size < MB / 2]).toEqual([['cache.db'], true])
})

it.each<[string, (cache: SqliteCache, keys: string[]) => Promise<unknown>]>([
  ['deleteMany', (cache, keys) => cache.deleteMany(keys)],
  ['deleteByTag', (cache) => cache.deleteByTag('large')],
])('close() releases the disk space of large values that %s removed', async (_, remove) => {
  const [path, keys] = [tempPath(), numbered('k', 20)]
  const writer = openFile(path)
  for (const key of keys) await writer.set(key, randomBytes(MB / 2), { tags: ['large'] })
  await writer.close()
  // Every read of this clock advances it by 10 ms, to simulate a very slow disk.
  let now = 0
  const cache = openFile(path, { clock: { now: () => (now += 10) }, operationTimeout: 60 })
  await remove(cache, keys)
  await cache.close()
  expect(statSync(path).size).toBeLessThan(MB / 2)
})

it('emits LOG_PINNED once while a reader keeps the WAL from shrinking, and shrinks it afterward', async () => {
  const [path, clock] = [tempPath(), new ManualClock()]
  const cache = openFile(path, { clock, maxBytes: MB })
  await cache.set('k', 1)
  const raw = openRaw(path)
  raw.exec('BEGIN')
  raw.rows('entries')
  await setAll(cache, numbered('k', 10_000))
  await passSeconds(clock, 20)
  expect(cache.errors).toMatchObject([{ code: 'LOG_PINNED', node: path }])
  expect(bytesOnDisk(path)).toBeGreaterThan(3 * MB)
  raw.exec('COMMIT')
  await passSeconds(clock, 2)
  expect(bytesOnDisk(path)).toBeLessThan(1.25 * MB)
})
