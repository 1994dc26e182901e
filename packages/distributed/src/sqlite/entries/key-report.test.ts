import { ManualClock } from '@mtaio/core/testing'
import { expect, it } from 'vitest'
import { openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'
import { explain } from '../../shared-cache/explain/explain.js'

function open() {
  const [path, clock] = [tempPath(), new ManualClock()]
  const cache = openFile(path, { clock, namespace: 'shop:\0' })
  return { path, clock, cache, users: cache.namespace('users') }
}

type Setup = ReturnType<typeof open>

it('explain reports a SQLite entry as live, then stale, then expired as time passes', async () => {
  const { clock, users } = open()
  await users.getOrSet('a', () => 'value', { ttl: '10ms', staleIfError: '20ms', jitter: 0, tags: ['x'] })
  expect(await explain(users, 'a')).toMatchObject({ state: 'live', ttl: 0.01, tags: ['x'], size: 5, replicas: [] })
  clock.advance(15)
  expect(await explain(users, 'a')).toMatchObject({ state: 'stale', by: undefined, ttl: -0.005 })
  clock.advance(20)
  expect(await explain(users, 'a')).toMatchObject({ state: 'expired', tags: ['x'] })
  expect((await explain(users, 'b')).state).toBe('absent')
})

it('explain distinguishes an expired entry from an evicted one after their rows are removed', async () => {
  const [path, clock] = [tempPath(), new ManualClock()]
  const cache = openFile(path, { clock, maxBytes: '256kb' })
  await cache.set('short', 1, '1ms')
  await cache.set('old', 1)
  clock.advance(2)
  for (let i = 0; i < 10; i++) await cache.set(`large:${i}`, 'x'.repeat(30_000))
  expect(openRaw(path).number("SELECT count(*) FROM entries WHERE key NOT LIKE '%large%'")).toBe(0)
  expect((await explain(cache, 'short')).state).toBe('expired')
  expect((await explain(cache, 'old')).reason).toContain('evicted to keep')
})

it.each<[string, (setup: Setup) => unknown, object, string]>([
  ['delete', ({ users }) => users.delete('a:1'), { state: 'deleted', by: undefined }, 'by its key'],
  ['expireByTag', ({ users }) => users.expireByTag('y'), { state: 'stale', by: { kind: 'tag', tag: 'y' } }, "'y'"],
  [
    'deleteByTag',
    ({ users }) => users.deleteByTag('y'),
    { state: 'invalidated', by: { kind: 'tag', tag: 'y' } },
    "'y'",
  ],
  ['deleteByPrefix', ({ users }) => users.deleteByPrefix('a:'), { by: { kind: 'prefix', prefix: 'a:' } }, "'a:'"],
  ['clear', ({ users }) => users.clear(), { state: 'absent' }, "'shop:\0/users' was cleared"],
  ['clear above', ({ cache }) => cache.clear(), { state: 'absent' }, "'shop:\0' was cleared"],
  ['damage', ({ path }) => openRaw(path).exec("UPDATE entries SET record = x'00'"), { state: 'unreadable' }, 'damaged'],
])("explain reports a SQLite entry's state and its cause after %s", async (_name, change, facts, reason) => {
  const setup = open()
  await setup.users.set('a:1', 1, { tags: ['x', 'y'] })
  await change(setup)
  expect(await explain(setup.users, 'a:1')).toMatchObject({ ...facts, reason: expect.stringContaining(reason) })
})

it.each([
  ['delete-tag', 'mtaio/:x', { state: 'invalidated', by: { kind: 'tag', tag: 'x' } }],
  ['prefix', 'mtaio/', { state: 'invalidated', by: { kind: 'clear', namespace: 'mtaio' } }],
  ['prefix', 'mtaio/:a', { state: 'deleted', by: { kind: 'prefix', prefix: 'a' } }],
])("explain reports an unfinished invalidation that hasn't removed the row yet: %s %s", async (kind, name, facts) => {
  const path = tempPath()
  const cache = openFile(path, { clock: new ManualClock() })
  await cache.set('a', 1, { tags: ['x'] })
  openRaw(path).prepare('INSERT INTO unfinished VALUES (100, ?, ?, 1, 0, 0)').run(kind, name)
  expect(await explain(cache, 'a')).toMatchObject({ ...facts, tags: ['x'] })
})
