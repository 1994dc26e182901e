/**
 * Reruns the adapter tests with two clients of one SQLite file. Also covers `withCache`, which has no
 * backend-independent tests.
 */
import { KeyvStore } from '@mtaio/core/keyv'
import { withCache } from '@mtaio/decorators'
import { Keyv } from 'keyv'
import { expect, it, vi } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'
import './http.isolated.deep.test.js'
import './keyv.deep.test.js'
import './next-handlers.deep.test.js'
import './options.deep.test.js'
import './sessions.isolated.deep.test.js'

vi.mock('./shared-cache.js', async (importOriginal) => {
  const files = await import('../../kit/clients/cache-files.js')
  const open = async (_kind: string, options = {}) => {
    const path = files.tempPath()
    return [files.openFile(path, options), files.openFile(path, options)]
  }
  return { ...(await importOriginal<object>()), KINDS: ['a file'], sharedCaches: () => ({ open }) }
})

it('withCache on SQLite keeps results across a restart, until another client invalidates their tag', async () => {
  const path = tempPath()
  const runs: number[] = []
  const open = () => {
    const cache = openFile(path)
    const find = withCache(cache, { namespace: 'find', tags: (id: number) => [`user:${id}`] })(async function find(
      id: number,
    ) {
      runs.push(id)
      return { id, at: new Date(0) }
    })
    return { cache, find }
  }
  const first = open()
  await Promise.all([first.find(1), first.find(1), first.find(2)])
  await first.cache.close()
  const second = open()
  await open().cache.deleteByTag('user:2')
  expect([await second.find(1), (await second.find(2)).id, runs]).toEqual([{ id: 1, at: new Date(0) }, 2, [1, 2, 2]])
})

it('Keyv instances on one SQLite file share entries, and clear only their own namespace', async () => {
  const path = tempPath()
  const open = (namespace: string) => new Keyv({ store: new KeyvStore(openFile(path)), namespace })
  const [one, two, other] = [open('app'), open('app'), open('other')]
  await Promise.all([one.set('k', { a: 1 }, 60_000), other.set('k', 'kept')])
  expect(await two.get('k')).toEqual({ a: 1 })
  await two.clear()
  expect([await one.get('k'), await other.get('k')]).toEqual([undefined, 'kept'])
})
