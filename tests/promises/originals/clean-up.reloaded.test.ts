/** Whether a failed operation deletes the previous value depends on the operation, the failure, and the namespace. */
import { cachePut } from '@mtaio/decorators'
import type { SharedCache } from '@mtaio/distributed'
import { type CacheBatchError, CacheConnectionError, CacheQuorumError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { errorOf, onOneServer } from '#kit/simulated/one-server.js'
import { StoreCalls } from '#kit/simulated/store-calls.js'
import { markRefused } from '../../../packages/distributed/src/store/outcome.js'

const FAILURES = {
  rejected: markRefused(new CacheConnectionError('the server is full', { code: 'OOM' })),
  unknown: new CacheConnectionError('the connection was lost'),
  partial: new CacheQuorumError('too few replicas responded', { required: 2, acknowledged: 1 }),
}

const ALWAYS = ['rejected', 'unknown']

it.each<[string, string[], string[], (cache: SharedCache) => Promise<unknown>]>([
  ['set', ALWAYS, [], (cache) => cache.set('key', 2)],
  ['setMany', ALWAYS, [], (cache) => cache.setMany({ key: 2 })],
  ['expire', ALWAYS, [], (cache) => cache.expire('key')],
  ['delete', ALWAYS, ALWAYS, (cache) => cache.delete('key')],
  ['take', ['unknown'], [], (cache) => cache.take('key')],
  ['commit that sets it', ['unknown'], [], (cache) => cache.transaction((txn) => txn.set('key', 2))],
  [
    'commit that updates it',
    ['unknown'],
    [],
    (cache) => cache.transaction(async (txn) => txn.set('key', await txn.get('key'))),
  ],
  [
    'commit that only reads it',
    [],
    [],
    (cache) => cache.transaction(async (txn) => txn.set('copy', await txn.get('key'))),
  ],
  ['commit that only touches it', [], [], (cache) => cache.transaction((txn) => txn.touch('key', 60))],
  ['touch', [], [], (cache) => cache.touch('key', 60)],
  ['increment', [], [], (cache) => cache.increment('key')],
])(
  'a key is deleted after a failed %s with the outcomes %j, or %j in an originals namespace',
  (_, inCache, inOriginals, change) =>
    onOneServer({}, async ({ testbed, cache, other }) => {
      const outcomesThatDelete = async (name: string, originals: boolean) => {
        const space = cache.namespace(name, { originals })
        const store = new StoreCalls(testbed, space)
        const outcomes: string[] = []
        for (const [outcome, error] of Object.entries(FAILURES)) {
          await space.set('key', 1)
          store.fail(/write|replace|remove|commit|touch|increment/, error)
          expect(await errorOf(change(space))).toBe(error)
          if (!(await other.namespace(name).has('key'))) outcomes.push(outcome)
        }
        return outcomes
      }
      expect(await outcomesThatDelete('pages', false)).toEqual(inCache)
      expect(await outcomesThatDelete('tokens', true)).toEqual(inOriginals)
    }),
)

it.each([false, true])(
  "a value that can't be serialized keeps the old one only with originals: true (%s)",
  (originals) =>
    onOneServer({}, async ({ cache, other }) => {
      const space = cache.namespace('space', { originals })
      const unserializable = { method: () => 1 }
      await space.setMany({ set: 1, many: 1, forced: 1 })
      await errorOf(space.set('set', unserializable))
      await errorOf(space.setMany({ many: 2, another: unserializable }))
      await space.getOrSet('forced', () => unserializable, { force: true })
      const left = await other.namespace('space').getMany(['set', 'many', 'forced'])
      expect(new Set(left.values())).toEqual(new Set([originals ? 1 : undefined]))
    }),
)

it.each([
  ['write fails', /write|commit/, 2],
  ["result can't be serialized", undefined, { method: () => 1 }],
])('a cachePut whose %s keeps the old value only with originals: true', (_, failing, result) =>
  onOneServer({}, async ({ testbed, cache, other }) => {
    for (const originals of [false, true]) {
      const space = cache.namespace(`${originals}`, { originals })
      await space.set('token:7', 1)
      if (failing) new StoreCalls(testbed, space).fail(failing, FAILURES.unknown)
      const save = cachePut(space, { namespace: 'token', key: () => '7', ttl: 60, tags: [] })(async () => result)
      // A deletion makes up for a failed write, unless the value can't be reloaded.
      await (failing && !originals ? save() : errorOf(save()))
      expect(await other.namespace(`${originals}`).get('token:7')).toBe(originals ? 1 : undefined)
    }
  }),
)

it('a failed set of a new key leaves a tombstone only if the write may still arrive', () =>
  onOneServer({}, async ({ cache, node, store }) => {
    for (const [outcome, error] of Object.entries(FAILURES)) {
      store.fail(/write/, error)
      await errorOf(cache.set(outcome, 1))
    }
    expect(node.engine.keys().filter((key) => key.startsWith('mtaio/app:'))).toEqual(['mtaio/app:unknown'])
  }))

it('a batch error lists the keys that failed, and shares one error object among identical connection failures', () =>
  onOneServer({}, async ({ cache, store }) => {
    await cache.setMany({ a: 1, b: 1, c: 1, d: 1 })
    const errors = [
      new CacheConnectionError('down'),
      new CacheConnectionError('down'),
      new CacheConnectionError('down', { key: 'c' }),
    ]
    for (const error of errors) store.fail(/write/, error)
    const { message, succeeded, failed } = (await errorOf(cache.setMany({ a: 2, b: 2, c: 2, d: 2 }))) as CacheBatchError
    expect([message, succeeded]).toEqual(["setMany: 3 of 4 keys failed, the first was 'a': down", ['d']])
    expect(failed.get('b')).toBe(errors[0])
    expect(failed.get('c')).toBe(errors[2])
    expect([...(await cache.getMany(['a', 'b', 'c', 'd'])).values()]).toEqual([undefined, undefined, undefined, 2])
  }))
