/** Tests that a full file keeps its originals, and that they can't fill all of it. */
import { withLock } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import type { SharedCache } from '@mtaio/distributed'
import { describe, expect, it } from 'vitest'
import { bytesOnDisk, numbered, openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'

const MAX_BYTES = 2 * 1024 * 1024
const KEYS = numbered('session ', 100)
const FULL = { code: 'FULL' }

function sharedFile() {
  const [path, clock] = [tempPath(), new ManualClock()]
  const open = () => openFile(path, { clock, maxBytes: MAX_BYTES, defaultTtl: '1d' })
  return { path, clock, open }
}

const sessionsOf = (cache: SharedCache): SharedCache => cache.namespace('sessions', { originals: true })

async function countIn(cache: SharedCache, keys = KEYS): Promise<number> {
  return [...(await cache.getMany(keys)).values()].filter((value) => value !== undefined).length
}

/** Writes three times as much as the file holds. */
async function flood(cache: SharedCache): Promise<void> {
  for (const key of numbered('page ', 600)) await cache.set(key, 'p'.repeat(10_000))
}

/** Stores entries until one is refused, and returns how many were accepted. */
async function fill(cache: SharedCache, bytes: number, ttl = 86_400): Promise<number> {
  for (let count = 0; count * bytes < 2 * MAX_BYTES; count += 10) {
    const writes = numbered(`filler ${ttl} `, 10, count).map((key) => cache.set(key, 's'.repeat(bytes), ttl))
    const refusal = (await Promise.allSettled(writes)).find((result) => result.status === 'rejected')
    if (refusal === undefined) continue
    expect(refusal.reason).toMatchObject(FULL)
    return count
  }
  throw new Error('no write was refused')
}

describe('cached pages that fill the file', () => {
  it.each<[string, (cache: SharedCache, key: string) => Promise<unknown>]>([
    ['set', (cache, key) => cache.set(key, 1)],
    ['add', (cache, key) => cache.add(key, 1)],
    ['increment', (cache, key) => cache.increment(key)],
    ['getOrSet', (cache, key) => cache.getOrSet(key, () => 1)],
    ['a transaction', (cache, key) => cache.transaction((txn) => txn.set(key, 1))],
  ])('evict no original that %s wrote, in a client that never opened the namespace', async (_call, write) => {
    const { path, open } = sharedFile()
    const sessions = sessionsOf(open())
    const spaces = [sessions, sessions.namespace('nested')]
    for (const space of spaces) await Promise.all(KEYS.map((key) => write(space, key)))
    const other = open()
    await countIn(other.namespace('sessions'))
    await flood(other)
    expect(await Promise.all(spaces.map((space) => countIn(space)))).toEqual([100, 100])
    expect(bytesOnDisk(path)).toBeLessThan(1.2 * MAX_BYTES)
  })

  it.each(['this', 'another'])('evict none from a file without marks, once %s client opens them', async (who) => {
    const { path, open } = sharedFile()
    const earlier = open()
    await earlier.namespace('sessions').setMany(KEYS.map((key) => [key, 1] as const))
    await earlier.close()
    openRaw(path).exec('DROP TABLE originals')
    const cache = open()
    sessionsOf(cache)
    if (who === 'another') await cache.start().then(() => cache.close())
    await flood(who === 'another' ? open() : cache)
    expect(await countIn(open().namespace('sessions'))).toBe(100)
  })

  it('evict from a namespace with a similar name, and from one that was cleared and is no longer for originals', async () => {
    const { open } = sharedFile()
    const [first, second] = [open(), open()]
    await sessionsOf(first).set('ada', 1)
    await first.namespace('pages', { originals: true }).set('k', 1)
    await second.namespace('pages').clear()
    for (const name of ['pages', 'sessions2']) await flood(second.namespace(name))
    expect(await sessionsOf(first).get('ada')).toBe(1)
  })

  it('make room for new sessions', async () => {
    const cache = sharedFile().open()
    await flood(cache)
    expect(await fill(sessionsOf(cache), 1000)).toBeGreaterThan(1000)
  })
})

describe('once sessions fill their share of the file', () => {
  it.each([100, 2100, 20_000])('of %i bytes each, caching and short-lived originals still work', async (bytes) => {
    const { path, open } = sharedFile()
    const cache = open()
    const sessions = sessionsOf(cache)
    const stored = await fill(sessions, bytes)
    expect(bytesOnDisk(path)).toBeGreaterThan(0.7 * MAX_BYTES)
    await flood(cache)
    let loads = 0
    for (let read = 0; read < 250; read++) await cache.getOrSet(`row ${read % 50}`, () => `${loads++}`.repeat(200))
    expect(loads).toBe(50)
    expect([await sessions.add('lock', 1, '30s'), await sessions.increment('hits', 1, { ttl: '1m' })]).toEqual([
      true,
      1,
    ])
    expect(await countIn(sessions, numbered('filler 86400 ', stored))).toBe(stored)
    expect(bytesOnDisk(path)).toBeLessThan(1.2 * MAX_BYTES)
  })

  it('every call refuses a new one, but renewals, updates, and deletions work', async () => {
    const { open } = sharedFile()
    const cache = open()
    const sessions = sessionsOf(cache)
    await sessions.setMany({ ada: 'in', count: 1, token: 't', gone: 1 })
    await fill(sessions, 1000)
    await fill(sessions, 1000, 60)
    const refused = [
      sessions.set('a', 1),
      sessions.add('b', 1),
      sessions.increment('c'),
      sessions.transaction((txn) => txn.setMany({ d: 1, token: 'changed' })),
      sessions.set('gone', 'larger'.repeat(10_000)),
      open().namespace('sessions').set('count', 'larger'.repeat(10_000)),
    ]
    const neighbor = cache.set('page', 1)
    await Promise.all(refused.map((call) => expect(call).rejects.toMatchObject(FULL)))
    await neighbor
    expect(await sessions.getOrSet('e', () => 'loaded')).toBe('loaded')
    await sessions.set('ada', 'still in')
    const results = [sessions.touch('ada', '30d'), sessions.increment('count'), sessions.take('token')]
    expect(await Promise.all([...results, sessions.delete('gone')])).toEqual([true, 2, 't', true])
    expect(await countIn(sessions, ['a', 'b', 'c', 'd', 'e'])).toBe(0)
  })

  it.each(['expire', 'are deleted'])('a new one fits as soon as the others %s', async (how) => {
    const { clock, open } = sharedFile()
    const cache = open()
    await fill(sessionsOf(cache), 200)
    if (how === 'are deleted') await sessionsOf(cache).deleteByPrefix('filler 86400 1')
    else await cache.close().then(() => clock.advance(86_400_000))
    const sessions = sessionsOf(how === 'expire' ? open() : cache)
    await sessions.set('ada', 1)
    expect(await sessions.get('ada')).toBe(1)
  })
})

describe('sessions that grow with each save', () => {
  /** Enlarges every session by `step` bytes per round, until a round changes none. Returns their lengths. */
  async function grow(stores: readonly SharedCache[], keys: readonly string[], step: number, ttl: string, start = 0) {
    const lengths = keys.map(() => start)
    await Promise.all(keys.map((key) => stores[0]!.set(key, 's'.repeat(start), ttl)))
    for (let total = start * keys.length; total < 2 * MAX_BYTES;) {
      const saves = keys.map(async (key, at) => {
        await stores[at % stores.length]!.set(key, 's'.repeat(lengths[at]! + step), ttl)
        lengths[at]! += step
      })
      const refusals = (await Promise.allSettled(saves)).filter((result) => result.status === 'rejected')
      for (const { reason } of refusals) expect(reason).toMatchObject(FULL)
      if (refusals.length === keys.length) return lengths
      total += step * (keys.length - refusals.length)
    }
    throw new Error('growth was never refused')
  }

  it.each([
    { count: 100, step: 900, ttl: '1d' },
    { count: 700, step: 900, ttl: '10m' },
    { count: 20, step: 5000, ttl: '1d' },
    { count: 100, step: 30, ttl: '1d', start: 14_000 },
  ])('stop near the limit, and all else works: %o', async ({ count, step, ttl, start }) => {
    const { path, open } = sharedFile()
    const [cache, other] = [open(), open()]
    const sessions = sessionsOf(cache)
    const keys = numbered('session ', count)
    const lengths = await grow([sessions, sessionsOf(other)], keys, step, ttl, start)
    expect(bytesOnDisk(path)).toSatisfy((bytes: number) => bytes > 0.7 * MAX_BYTES && bytes < 1.2 * MAX_BYTES)
    const stored = await sessions.getMany(keys)
    expect(keys.map((key) => stored.get(key).length)).toEqual(lengths)

    await flood(cache)
    let loads = 0
    for (let read = 0; read < 250; read++) await cache.getOrSet(`row ${read % 50}`, () => `${loads++}`.repeat(200))
    expect(loads).toBe(50)
    expect(await withLock(other, 'job', () => 'ran')).toBe('ran')
    await sessions.set(keys[0]!, 'r'.repeat(lengths[0]!), '30d')
    expect([await sessions.touch(keys[1]!, '30d'), await sessions.delete(keys[2]!)]).toEqual([true, true])
  })

  it('can still gain and lose a few bytes at the limit, any number of times', async () => {
    const sessions = sessionsOf(sharedFile().open())
    await sessions.set('ada', '')
    await grow([sessions], KEYS, 900, '1d')
    await fill(sessions, 1000, 60)
    for (let save = 0; save < 1000; save++) await sessions.set('ada', save % 2 === 0 ? 'a'.repeat(30) : '')
    await expect(sessions.set('ada', 'a'.repeat(900))).rejects.toMatchObject(FULL)
  })

  it("don't stop a lock with a longer token from replacing an expired one", async () => {
    const { clock, open } = sharedFile()
    const sessions = sessionsOf(open())
    await grow([sessions], KEYS, 900, '1d')
    await sessions.add('lock', 'short', '10ms')
    clock.advance(10)
    expect(await sessions.add('lock', 'long'.repeat(20_000), '30s')).toBe(true)
  })

  it('can grow again once others are deleted', async () => {
    const sessions = sessionsOf(sharedFile().open())
    const lengths = await grow([sessions], KEYS, 900, '1d')
    await sessions.deleteMany(KEYS.slice(50))
    await sessions.set(KEYS[0]!, 's'.repeat(lengths[0]! + 900))
    expect(await sessions.get(KEYS[0]!)).toHaveLength(lengths[0]! + 900)
  })
})

it('stops cleaning up a file that is far above its limit once only originals are left', async () => {
  const { path, clock, open } = sharedFile()
  const larger = openFile(path, { clock, maxBytes: 4 * MAX_BYTES })
  await sessionsOf(larger).setMany(KEYS.map((key) => [key, 's'.repeat(40_000)] as const))
  await larger.close()
  const cache = open()
  await cache.set('page', 'p'.repeat(50_000))
  // The clock stands still, so `close` would wait forever for cleanup that never ends.
  await cache.close()
  expect([await open().has('page'), await countIn(sessionsOf(open()))]).toEqual([false, 100])
})

it('forgets the marks of empty namespaces, but not of those with entries', async () => {
  const { path, open } = sharedFile()
  const cache = open()
  await sessionsOf(cache).set('ada', 1)
  for (const name of numbered('user ', 500)) await cache.namespace(name, { originals: true }).delete('k')
  expect(openRaw(path).rows('originals')).toBeLessThan(110)
  await flood(open())
  expect(await sessionsOf(cache).get('ada')).toBe(1)
})

describe('a write that follows a read', () => {
  it('conflicts if the entry was deleted, even once the change log has forgotten it', async () => {
    const { open } = sharedFile()
    const [cache, other] = [open(), open()]
    await cache.set('k', 1)
    const txn = cache.transaction()
    await txn.set('k', (await txn.get('k')) + 1)
    await other.delete('k')
    await other.deleteMany(numbered('absent ', 3000))
    await expect(txn.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
    expect(await other.has('k')).toBe(false)
  })

  it("can't rotate a token or build a parent from entries that deleteByPrefix has yet to reach", async () => {
    const { path, open } = sharedFile()
    const [cache, other] = [open(), open()]
    await cache.setMany(numbered('user:', 3000).map((key) => [key, 'old'] as const))
    const rotation = other.transaction()
    await rotation.set('user:0 rotated', await rotation.get('user:999'))
    const deletion = cache.deleteByPrefix('user:')
    await cache.set('queued behind the first step', 1)
    expect(openRaw(path).rows('unfinished')).toBe(1)
    const parent = other.getOrSet('user:0 parent', () => other.get('user:999', 'new'))
    await expect(rotation.commit()).rejects.toMatchObject({ code: 'CONFLICT' })
    expect([await parent, await other.take('user:998')]).toEqual(['new', undefined])
    await deletion
  })
})

it.each([
  [600, 600],
  [900, 2000],
])('locks work after sessions with a TTL of %i seconds and %i bytes have filled the file', async (ttl, bytes) => {
  const { path, open } = sharedFile()
  const [cache, other] = [open(), open()]
  await fill(sessionsOf(cache), bytes, ttl)
  await fill(other.namespace('counters', { originals: true }), 100, 60)
  for (const each of [cache, other, cache.namespace('tenant')]) {
    const runs = numbered('job ', 100).map((key, at) => withLock(each, key, () => at, { ttl: at % 2 ? '30s' : '1h' }))
    expect(await Promise.all(runs)).toHaveLength(100)
  }
  await expect(sessionsOf(cache).set('late', 's'.repeat(50_000), ttl)).rejects.toMatchObject(FULL)
  expect(bytesOnDisk(path)).toBeLessThan(1.3 * MAX_BYTES)
})

it("locks work in a full file if the cache's name has a colon", async () => {
  const cache = openFile(tempPath(), { maxBytes: MAX_BYTES, namespace: 'shop:prod' })
  await fill(sessionsOf(cache), 600, 600)
  await fill(cache.namespace('counters', { originals: true }), 100, 600)
  const runs = numbered('job ', 100).map((key) => withLock(cache, key, () => key))
  expect(await Promise.all(runs)).toHaveLength(100)
})
