/** A memoized function gains a `version` while release 3.0.0, which doesn't know that option, is still running. */
import * as decorators from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { type OldBuild, type OldModule, oldBuild } from '../old-build.js'

const namespace = 'find'
const IDS = [7, '8']

let old: OldBuild
beforeAll(async () => {
  old = await oldBuild('3.0.0')
}, 240_000)

function deploy(library: OldModule, cache: any, read: () => unknown, options: object) {
  const { memoize, cacheEvict, cachePut, entryOf, invalidateAll } = library
  const counts = { loads: 0 }
  const write = async (_id: unknown) => read()
  async function findUser(_id: unknown) {
    counts.loads++
    return read()
  }
  const find = memoize(cache, findUser, { namespace, tags: ['users'], ...options })
  const entry = (_: unknown, id: unknown) => entryOf(find, id)
  const byKey = { namespace, key: (id: unknown) => id }
  const writes: Record<string, (id: unknown) => Promise<unknown>> = {
    invalidate: (id) => find.invalidate(id),
    refresh: (id) => find.refresh(id),
    invalidateAll: () => invalidateAll(find),
    deleteByTag: () => cache.deleteByTag('users'),
    cacheEvict: cacheEvict(entry)(write),
    cachePut: cachePut(entry)(write),
    'cacheEvict with a key': cacheEvict(cache, byKey)(write),
    'cachePut with a key': cachePut(cache, byKey)(write),
  }
  return { find, writes, counts }
}

async function expectBothFreshAt(url: string, options: object): Promise<void> {
  const settings = { operationTimeout: 30, defaultTtl: '1h' }
  const [oldCache, cache] = [old.distributed.createCache(url, settings), createCache(url, settings)]
  onTestFinished(() => oldCache.close())
  onTestFinished(() => cache.close())
  await cache.set('unrelated', 'kept')
  let name = 'Ada'
  const readers = [() => name, () => ({ name })]
  const apps = [
    deploy(old.decorators, oldCache, readers[0]!, options),
    deploy(decorators, cache, readers[1]!, { ...options, version: 2 }),
  ]

  for (const id of IDS) {
    for (const kind of Object.keys(apps[0]!.writes)) {
      // Whichever version reads first after a write takes the plain key.
      for (const [writer, first] of [0, 1].flatMap((writer) => [0, 1].map((first) => [writer, first] as const))) {
        name = `${kind} of ${id} by ${writer}, read by ${first}`
        await apps[writer]!.writes[kind]!(id)
        for (const { counts } of apps) counts.loads = 0
        for (const at of [first, 1 - first, first, 1 - first]) expect(await apps[at]!.find(id)).toEqual(readers[at]!())
        for (const { counts } of apps) expect(counts.loads, name).toBeLessThanOrEqual(1)
      }
    }
  }

  await oldCache.close()
  await decorators.invalidateAll(apps[1]!.find)
  for (const id of IDS) await apps[1]!.find(id)
  expect((await Array.fromAsync(cache.keys())).sort()).toEqual(['find:7', 'find:8', 'unrelated'])
}

describe.each([{}, { keyThis: null }])(
  "with %j, each release gets its own shape, and sees the other's writes",
  (options) => {
    it.runIf(requireRedis())('on Redis', async () => {
      const server = await startRedisServer()
      onTestFinished(() => server.stop())
      await expectBothFreshAt(`redis://127.0.0.1:${server.port}`, options)
    })

    it('in SQLite', () => expectBothFreshAt(`file:${tempPath()}`, options))
  },
)
