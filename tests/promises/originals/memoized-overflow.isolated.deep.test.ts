/** Invalidating an object argument takes two places in the retry queue, which has 10,000 on SQLite. */
import { ManualClock } from '@mtaio/core/testing'
import { memoize } from '@mtaio/decorators'
import { expect, it, vi } from 'vitest'
import { numbered, openFile, openRaw, passSeconds, tempPath } from '#kit/clients/cache-files.js'

it.each([
  { calls: 10_000, codes: [], neighbor: 'kept' },
  // Too many tags clear their own namespace (docs/limits.md).
  { calls: 11_000, codes: ['QUEUE_FULL'], neighbor: undefined },
])(
  '$calls invalidations on a locked file take effect, and keep sessions and other namespaces',
  async (expected) => {
    const [path, clock] = [tempPath(), new ManualClock()]
    const open = () => {
      const cache = openFile(path, { clock, operationTimeout: 2 })
      const find = memoize(cache, async (_query: object) => row, { namespace: 'find' })
      const bystanders = [cache.namespace('sessions', { originals: true }), cache.namespace('pages')]
      return { cache, find, bystanders }
    }
    let row = 'old'
    const { cache, find, bystanders } = open()
    const [ids, keys] = [numbered('', expected.calls), numbered('k', 20)]
    const reads: object[] = [ids[0], ids.at(-1)].map((id) => Object.assign(Object.create(null), { id }))
    // The literal takes the plain key, so that only the hidden tag reaches the other spelling's result.
    for (const params of reads) for (const spelling of [{ ...params }, params]) await find(spelling)
    for (const each of bystanders)
      await each.setMany(
        keys.map((key) => [key, 'kept'] as const),
        '1d',
      )
    await cache.set('neighbor', 'kept', '1d')

    row = 'new'
    const holder = openRaw(path)
    holder.exec('BEGIN IMMEDIATE')
    let failures = 0
    for (const id of ids) find.invalidate({ id }).catch(() => failures++)
    while (failures < ids.length) await passSeconds(clock, 1)
    // A call can time out before its keys reach the queue.
    await vi.waitUntil(() => cache.errors.length >= expected.codes.length, 20_000)
    holder.exec('COMMIT')
    await cache.set('later', 1)

    const other = open()
    expect(cache.errors).toMatchObject(expected.codes.map((code) => ({ code })))
    for (const params of reads)
      expect([await other.find({ ...params }), await other.find(params)]).toEqual(['new', 'new'])
    expect(await other.cache.get('neighbor')).toBe(expected.neighbor)
    for (const each of other.bystanders)
      expect([...(await each.getMany(keys)).values()]).toEqual(Array(20).fill('kept'))
  },
  60_000,
)
