/** Tests races among loads, TTL changes, invalidations, and failures, with two clients of one file. */
import { setImmediate } from 'node:timers/promises'
import { ManualClock } from '@mtaio/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { numbered, openFile, openRaw, passSeconds, tempPath } from '#kit/clients/cache-files.js'
import { deferred } from '../../../packages/core/src/testing/contract/assert.js'

const down = () => Promise.reject(new Error('down'))

function twoClients(options = {}) {
  const [path, clock] = [tempPath(), new ManualClock()]
  const open = () => openFile(path, { clock, operationTimeout: 2, ...options })
  /** Makes the calls fail by holding the write lock past their deadlines. Returns a function that releases the lock. */
  async function failing(calls: () => Promise<unknown>[]) {
    const raw = openRaw(path)
    raw.exec('BEGIN IMMEDIATE')
    const ended = Promise.allSettled(calls())
    let isOver = false
    void ended.then(() => (isOver = true))
    while (!isOver) await passSeconds(clock, 1)
    expect(new Set((await ended).map(({ status }) => status))).toEqual(new Set(['rejected']))
    return () => raw.exec('COMMIT')
  }
  return { a: open(), b: open(), path, clock, failing }
}

describe('a load', () => {
  it.each(['first', 'last'])('is superseded by a forced load that started later, when it finishes %s', async (when) => {
    const { a, b } = twoClients()
    const [old, forced] = [deferred(), deferred()]
    const loading = a.getOrSet('k', old.load)
    await old.started
    const refreshing = b.getOrSet('k', forced.load, { force: true })
    await forced.started
    const ends = [
      { source: old, value: 'old', call: loading },
      { source: forced, value: 'new', call: refreshing },
    ]
    for (const { source, value, call } of when === 'first' ? ends : ends.reverse()) {
      source.resolve(value)
      await call
    }
    expect(await a.get('k')).toBe('new')
  })

  it.each(['set', 'loaded'])(
    "is stored even if the previously %s entry's TTL is renewed while it's in flight",
    async (how) => {
      const { a, b, clock } = twoClients()
      await (how === 'set' ? a.set('k', 'old', { sliding: 10 }) : a.getOrSet('k', () => 'old', { sliding: 10 }))
      const source = deferred()
      const refreshing = a.getOrSet('k', source.load, { force: true })
      await source.started
      await clock.advance(5000)
      expect([await b.get('k'), await b.ttl('k'), await b.touch('k', 100)]).toEqual(['old', 10, true])
      source.resolve('new')
      await refreshing
      expect(await b.get('k')).toBe('new')
    },
  )

  it.each(['touched', 'expired'])(
    "isn't stored after a concurrent write, even if that entry has since been %s",
    async (what) => {
      const { a, b, clock } = twoClients()
      const source = deferred()
      const loading = a.getOrSet('k', source.load, { timeout: 60 })
      await source.started
      await b.set('k', 'new', 5)
      await (what === 'touched' ? b.touch('k', 100) : passSeconds(clock, 33))
      source.resolve('old')
      await loading
      expect(await b.get('k')).toBe(what === 'touched' ? 'new' : undefined)
    },
  )
})

it('a forced load whose value is too large for the file removes the old one', async () => {
  const { a, b } = twoClients({ maxBytes: '256kb' })
  await a.set('k', 'old')
  expect(await a.getOrSet('k', () => 'v'.repeat(300_000), { force: true })).toHaveLength(300_000)
  expect(await b.get('k')).toBeUndefined()
})

it('an entry with 1,000 tags can be deleted by its last tag', async () => {
  const { a, b } = twoClients()
  await a.getOrSet('k', () => 1, { tags: numbered('t', 1000) })
  expect((await b.getEntry('k'))?.tags).toHaveLength(1000)
  await b.deleteByTag('t999')
  expect(await a.has('k')).toBe(false)
})

describe('expiring an entry', () => {
  it("isn't undone by another client's concurrent touch", async () => {
    const { a, b } = twoClients()
    const keys = numbered('k', 20)
    await a.setMany(keys.map((key) => [key, 1]))
    await Promise.all(
      keys.flatMap((key, i) => (i % 2 ? [a.expire(key), b.touch(key, 99)] : [a.touch(key, 99), b.expire(key)])),
    )
    expect(new Set((await a.getMany(keys)).values())).toEqual(new Set([undefined]))
  })

  it("doesn't resurrect a stale value that a concurrent deleteByTag removes", async () => {
    const { a, b, clock } = twoClients()
    await a.getOrSet('k', () => 'old', { ttl: 1, staleIfError: '1h', tags: ['t'] })
    await clock.advance(2000)
    await Promise.all([b.deleteByTag('t'), a.expire('k')])
    await expect(a.getOrSet('k', down, { staleIfError: '1h' })).rejects.toThrow('down')
  })

  it('by tag 20 times still keeps its stale value for staleIfError', async () => {
    const { a, b } = twoClients()
    await a.getOrSet('k', () => 'old', { ttl: 60, staleIfError: '1h', tags: ['t'] })
    for (let round = 0; round < 20; round++) await b.expireByTag('t')
    expect(await a.getOrSet('k', down, { staleIfError: '1h' })).toBe('old')
  })
})

it.each([
  ['deletes the previous value', {}, undefined],
  ["keeps a value that can't be reloaded", { originals: true }, 'old'],
])("a commit that times out in a later commit's unsent write %s", async (_, options, left) => {
  const { a, b, path, clock } = twoClients()
  const [writer, reader] = [a.namespace('n', options), b.namespace('n', options)]
  await writer.set('k', 'old')
  const raw = openRaw(path)
  raw.exec('BEGIN IMMEDIATE')
  // The last two wait for the first, and then share a write that lasts until the third one's deadline.
  const codes: Promise<unknown>[] = []
  for (const value of [1, 2, 3]) {
    codes.push(writer.transaction((txn) => txn.set('k', value)).catch(({ code }) => code))
    await setImmediate()
    await clock.advance(300)
  }
  await clock.advance(1000)
  for (const [index, expected] of ['TIMEOUT', 'UNKNOWN_OUTCOME', 'TIMEOUT'].entries()) {
    await setImmediate()
    await clock.advance(300)
    expect(await codes[index]).toBe(expected)
  }
  raw.exec('COMMIT')
  await passSeconds(clock, 5)
  expect(await reader.get('k')).toBe(left)
})

describe('deletions that fail while the SQLite file is locked', () => {
  it('still delete a session if they time out behind another call to its key', async () => {
    const { a, b, failing } = twoClients()
    const sessions = a.namespace('s', { originals: true })
    await sessions.setMany({ set: 1, touch: 1, increment: 1, kept: 1 })
    const unlock = await failing(() => [
      ...[sessions.set('set', 2), sessions.touch('touch', 60), sessions.increment('increment')],
      ...[sessions.set('kept', 2), sessions.set('kept', 3)],
      ...['set', 'touch', 'increment'].map((key) => sessions.delete(key)),
    ])
    unlock()
    await a.close()
    const left = await b.namespace('s').getMany(['set', 'touch', 'increment', 'kept'])
    expect([...left.values()]).toEqual([undefined, undefined, undefined, 1])
  })

  it('remove no other session, and outdate running loads, if their keys overflow the retry queue', async () => {
    const { a, b, failing } = twoClients()
    const [ours, theirs] = [a.namespace('s', { originals: true }), b.namespace('s', { originals: true })]
    const [revoked, kept] = [
      numbered('k', 1200).filter((_, i) => i % 2),
      numbered('k', 1200).filter((_, i) => !(i % 2)),
    ]
    await ours.setMany([...revoked, ...kept].map((key) => [key, 1]))
    await ours.set('tagged', 1, { tags: ['t'] })
    const source = deferred()
    const loading = theirs.getOrSet('absent 0', source.load)
    await source.started
    const unlock = await failing(() => [
      ours.deleteMany([...revoked, ...numbered('absent ', 10_000)]),
      ours.deleteByTag('t'),
    ])
    // `deleteMany` can time out before its last keys reach the store, and those are the ones that overflow the queue.
    await vi.waitUntil(() => a.errors.length > 0, 20_000)
    expect([await ours.get('k1'), await ours.get('k0')]).toEqual([undefined, 1])
    unlock()
    await a.set('later', 1)
    source.resolve('old')
    await loading
    await b.set('later', 2)
    const left: string[] = []
    for await (const key of theirs.keys()) left.push(key)
    expect(left.sort()).toEqual(kept.sort())
  })

  it('clear only their own namespace if their tags overflow the retry queue', async () => {
    const { a, b, path, clock, failing } = twoClients()
    const neighbour = openFile(path, { clock, namespace: 'mtaio2' })
    await Promise.all([a.set('first', 1), a.namespace('n').set('last', 1, { tags: ['t'] }), neighbour.set('k', 1)])
    await a.namespace('n').set('session', 1)
    const unlock = await failing(() => [a.deleteByTag(numbered('absent ', 10_001)), a.namespace('n').deleteByTag('t')])
    expect([await a.get('first'), await a.namespace('n').get('last')]).toEqual([undefined, undefined])
    expect(a.errors).toMatchObject([{ code: 'QUEUE_FULL' }])
    unlock()
    await a.set('later', 1)
    const values = [b.get('first'), b.namespace('n').get('last'), b.get('later'), neighbour.get('k')]
    expect(await Promise.all(values)).toEqual([undefined, undefined, 1, 1])
    expect(await b.namespace('n').get('session')).toBe(1)
  })

  it("leave no stale value in another client's near cache if they overflow the retry queue", async () => {
    const { a, b, clock, failing } = twoClients({ nearCache: true })
    const read = () => Promise.all([b.get('first'), ...['changed', 'kept'].map((key) => b.namespace('n').get(key))])
    await Promise.all([a.set('first', 1), a.namespace('n').setMany({ changed: 1, kept: 1 })])
    await b.start()
    const unlock = await failing(() => [a.deleteMany(['first', ...numbered('absent ', 10_000)])])
    await vi.waitUntil(() => a.errors.length > 0, 20_000)
    expect(await read()).toEqual([1, 1, 1])
    unlock()
    await a.namespace('n').set('changed', 2)
    await passSeconds(clock, 1)
    const hitsBefore = b.namespace('n').getStats().near!.hits
    expect(await read()).toEqual([undefined, 2, 1])
    expect(b.namespace('n').getStats().near!.hits).toBe(hitsBefore + 1)
  })

  it("don't affect other entries if they exactly fill the retry queue", async () => {
    const { a, b, failing } = twoClients()
    await a.setMany({ first: 1, bystander: 1 })
    const unlock = await failing(() => [a.deleteMany(['first', ...numbered('absent ', 9999)])])
    unlock()
    await a.set('later', 1)
    expect([await b.get('first'), await b.get('bystander'), a.errors]).toEqual([undefined, 1, []])
  })

  it('are retried later, even if another namespace was cleared in the meantime', async () => {
    const { a, b, clock, failing } = twoClients()
    await a.setMany([
      ['key', 1],
      ['p:1', 1],
      ['tagged', 1, { tags: ['t'] }],
      ['kept', 1],
    ])
    const unlock = await failing(() => [a.delete('key'), a.deleteByPrefix('p:'), a.deleteByTag('t')])
    unlock()
    await b.namespace('other').clear()
    await passSeconds(clock, 2)
    expect([...(await b.getMany(['key', 'p:1', 'tagged', 'kept'])).values()]).toEqual([
      undefined,
      undefined,
      undefined,
      1,
    ])
  })
})

it('a large setMany can run past operationTimeout while another writer occasionally holds the lock', async () => {
  const { a, path, clock } = twoClients()
  await a.start()
  const raw = openRaw(path)
  const writing = a.setMany(numbered('k', 80_000).map((key) => [key, 1]))
  for (let round = 0; round < 5; round++) {
    for (const before = raw.rows('entries'); raw.rows('entries') === before;) await setImmediate()
    raw.exec('BEGIN IMMEDIATE')
    await passSeconds(clock, 1)
    raw.exec('COMMIT')
  }
  await writing
  expect(raw.rows('entries')).toBe(80_000)
}, 120_000)

it('deleteByTag splits 100,000 tags into small commits, so other clients can read in between', async () => {
  const { a, b, path } = twoClients()
  const tags = numbered('t', 100_000)
  await a.setMany([
    ['last', 1, { tags: ['t99999'] }],
    ['other', 1, { tags: ['other'] }],
  ])
  await a.setMany(numbered('k', 1000).map((key, i) => [key, 1, { tags: [`t${i % 3}`] }]))
  const raw = openRaw(path)
  const deleting = a.deleteByTag(tags)
  const last = a.get('last')
  await setImmediate()
  expect([await b.get('other'), await b.get('k999')]).toEqual([1, undefined])
  expect(raw.rows('changes')).toBeLessThan(50_000)
  await deleting
  expect([await last, raw.rows('entries'), raw.rows('unfinished')]).toEqual([undefined, 1, 0])
}, 120_000)

it('keys, has, ttl and delete do not read a large value', async () => {
  const { a, b, path } = twoClients()
  await a.set('k', 'v'.repeat(100_000), 60)
  await a.touch('k', 30)
  // Reading the record would now fail its checksum.
  openRaw(path).exec('UPDATE entries SET record = zeroblob(100000)')
  expect([(await b.keys().next()).value, await b.has('k'), await b.ttl('k')]).toEqual(['k', true, 30])
  await expect(b.get('k')).rejects.toMatchObject({ code: 'FILE_DAMAGED', key: 'k' })
  await a.set('k', 'small', 5)
  expect([await b.ttl('k'), await b.delete('k'), openRaw(path).rows('heads')]).toEqual([5, true, 0])
})
