/** `verifyHits`. */
import { aroundTransaction, type Mismatch, verifyHits } from '@mtaio/core'
import { withCache } from '@mtaio/decorators'
import { describe, expect, it, vi } from 'vitest'
import { errorsOf, gate, type Open, type Options, until, warningsOf } from './fixture.js'

export function testVerification(open: Open): void {
  const verified = async (options?: Options) => {
    const clients = await open(options)
    const found: Mismatch[] = []
    const stop = verifyHits(clients.cache, { share: 1, onMismatch: (mismatch) => found.push(mismatch) })
    const mismatches = () => clients.finish(stop.flush()).then(() => found)
    return { ...clients, stop, mismatches }
  }

  describe('verifyHits', () => {
    it("reports and counts a stale hit with its key, tags, and differing paths, but doesn't fix the entry", async () => {
      const { cache, mismatches } = await verified()
      const row = { id: 7, team: { name: 'old' } }
      let loads = 0
      const user = () => cache.getOrSet('user', () => ({ ...structuredClone(row), at: loads++ }), { tags: ['u'] })
      await user()
      await user()
      expect(await mismatches()).toEqual([])
      row.team.name = 'new'
      await user()
      expect(await mismatches()).toEqual([{ key: 'user', tags: ['u'], paths: ['team.name'] }])
      expect(cache.getStats()).toMatchObject({ mismatches: 1, loads: 1, hits: 2 })
      expect((await cache.get('user')).team.name).toBe('old')
    })

    it('detects deleted rows behind withCache hits and getOrSetMany hits in a namespace', async () => {
      const { cache, mismatches } = await verified()
      const rows = new Map([['a', 1]])
      const find = withCache(cache, { namespace: 'find' })(async (id: string) => rows.get(id))
      const read = () => Promise.all([find('a'), cache.namespace('n').getOrSetMany(['a'], () => rows)])
      await read()
      rows.clear()
      await read()
      const found = (await mismatches()).map(({ namespace, key, paths }) => [namespace, key, paths])
      expect(found.sort()).toEqual([
        [undefined, find.keyOf('a'), ['']],
        ['n', 'a', ['']],
      ])
    })

    it('reloads child entries when checking a parent, without changing the cached children', async () => {
      const { cache, mismatches } = await verified()
      let name = 'old'
      const render = () => cache.getOrSet('user', () => name)
      await cache.getOrSet('page', render)
      name = 'new'
      await cache.getOrSet('page', render)
      expect(await mismatches()).toMatchObject([{ key: 'page' }])
      expect(await cache.get('user')).toBe('old')
    })

    it("still applies writes and invalidations that run in a check's async context", async () => {
      const { cache, mismatches } = await verified()
      await cache.setMany([
        ['k', 1],
        ['deleted', 'old'],
        ['tagged', 'old', { tags: ['t'] }],
        ['set', 'old'],
        ['forced', 'old'],
        ['committed', 'old'],
      ])
      const changes = async () => {
        await cache.delete('deleted')
        await cache.deleteByTag('t')
        await cache.set('set', 'new')
        await cache.getOrSet('forced', () => 'new', { force: true })
        await aroundTransaction(cache, () => cache.delete('committed'))
      }
      // As in p-queue, the next task starts in the async context of the one that just finished.
      await cache.getOrSet('k', () => changes().then(() => 1))
      await mismatches()
      const values = await cache.getMany(['deleted', 'tagged', 'set', 'forced', 'committed'])
      expect([...values.values()]).toEqual([undefined, undefined, 'new', 'new', undefined])
    })

    it("reports no mismatch if the entry is deleted while it's being checked", async () => {
      const { cache, other, finish, mismatches } = await verified()
      await cache.set('k', 'old')
      const held = gate()
      await cache.getOrSet('k', () => held.wait().then(() => 'new'))
      await finish(held.reached)
      await other.delete('k')
      held.open()
      expect(await mismatches()).toEqual([])
    })

    it('reports one mismatch if the source changes while an earlier hit is still being checked', async () => {
      const { cache, finish, mismatches } = await verified()
      await cache.set('k', 'old')
      const held = gate()
      await cache.getOrSet('k', () => held.wait().then(() => 'old'))
      await finish(held.reached)
      for (let hit = 0; hit < 3; hit++) await cache.getOrSet('k', () => 'new')
      held.open()
      expect(await mismatches()).toMatchObject([{ key: 'k' }])
    })

    it('ignores differences caused by serialization or by fields that a schema strips', async () => {
      const { cache, mismatches } = await verified()
      const validate = (value: unknown) => ({ value: { id: (value as { id: number }).id } })
      const schema = { '~standard': { version: 1 as const, validate } }
      const row = {
        id: 1,
        hidden: 'old',
        at: new Date(5),
        bytes: Uint8Array.of(1),
        roles: new Set(['a']),
        no: undefined,
      }
      const read = () =>
        Promise.all([
          cache.getOrSet('a', () => ({ ...row }), { schema }),
          cache.getOrSet('b', () => structuredClone({ ...row, hidden: 0 })),
        ])
      await read()
      row.hidden = 'new'
      await read()
      expect(await mismatches()).toEqual([])
    })

    it('never fails the caller, and emits an error only if onMismatch throws', async () => {
      const { cache, finish } = await open()
      const errors = errorsOf(cache)
      const thrown = new Error('thrown')
      const stop = verifyHits(cache, { share: '1', onMismatch: () => Promise.reject(thrown) })
      await cache.setMany({ a: 1, b: 1, c: 1 })
      expect(await cache.getOrSet('a', () => Promise.reject(new Error('down')))).toBe(1)
      expect(await cache.getOrSet('b', () => new Promise(() => undefined), { timeout: '50ms' })).toBe(1)
      expect(await cache.getOrSet('c', () => 2)).toBe(1)
      await finish(stop.flush())
      expect([errors, cache.getStats().loadFailures]).toEqual([[thrown], 0])
    })

    const keys = Array.from({ length: 150 }, (_, n) => `key ${n}`)

    it("with share: 1, checks all 150 hits, 100 at a time, and none after it's stopped", async () => {
      const { cache, finish, stop, mismatches } = await verified()
      await cache.setMany(keys.map((key) => [key, 'old']))
      const held = gate()
      const load = vi.fn(({ key }: { key: string }) => held.wait().then(() => (key === 'key 149' ? 'new' : 'old')))
      for (const key of keys) await cache.getOrSet(key, load)
      const found = mismatches()
      await finish(until(() => expect(load).toHaveBeenCalledTimes(100)))
      held.open()
      expect(await found).toMatchObject([{ key: 'key 149' }])
      stop()
      await cache.getOrSet('key 0', load)
      await mismatches()
      expect(load).toHaveBeenCalledTimes(151)
    })

    it('with a share below 1, skips hits beyond 100 concurrent checks', async () => {
      const { cache, finish } = await open()
      const stop = verifyHits(cache, { share: 1 - 1e-12 })
      await cache.setMany(keys.map((key) => [key, 1]))
      const load = vi.fn((missing: readonly string[]) => missing.map((key) => [key, 1] as const))
      await cache.getOrSetMany(keys, load)
      await finish(stop.flush())
      expect(load.mock.calls.flatMap(([missing]) => missing)).toHaveLength(100)
    })

    it('with share: 1, warns once if loader failures prevent it from checking hits', async () => {
      const { cache, mismatches } = await verified()
      const warnings = warningsOf(/verifyHits/)
      await cache.setMany({ a: 1, b: 1 })
      for (const key of ['a', 'b']) await cache.getOrSet(key, () => Promise.reject(new Error('released')))
      await mismatches()
      expect(warnings).toEqual([expect.stringMatching(/could not check .* failed with 'released'/)])
    })
  })
}
