/** A parent entry from 1.19.4 names its memoized parts by keys that no current writer invalidates. */
import { dump, restore, TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { createCache } from '@mtaio/distributed'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { type OldBuild, oldBuild } from '../old-build.js'

const OPTIONS = { inheritTags: true, defaultTtl: '1h', loading: { staleWhileRevalidate: '1h' } }
const PAGES = {
  number: [7],
  string: ['8'],
  object: [{ id: 9 }],
  // A parent with this many parts gets one tag for all of them.
  many: Array.from({ length: 300 }, (_, i) => 100 + i),
}

let old: OldBuild
beforeAll(async () => {
  old = await oldBuild('1.19.4')
}, 120_000)

function pagesOn(cache: any, wrap: any, name: string) {
  const source = { name, pageLoads: 0 }
  const findName = wrap(cache, async (_id: unknown) => source.name, { namespace: 'findName' })
  const readAll = () =>
    Promise.all(
      Object.entries(PAGES).map(([key, ids]) =>
        cache.getOrSet(key, async () => {
          source.pageLoads++
          return (await Promise.all(ids.map((id) => findName(id))))[0]
        }),
      ),
    )
  const invalidate = () => Promise.all(Object.values(PAGES).map(([id]) => findName.invalidate(id)))
  return { source, readAll, invalidate }
}

async function fillWithOldRelease(cache: any): Promise<void> {
  await pagesOn(cache, old.decorators.memoize, 'Ada').readAll()
  await cache.set('unrelated', 'kept', { tags: ['own'] })
  await cache.expire('object')
}

async function expectFreshPages(cache: any): Promise<void> {
  const { source, readAll, invalidate } = pagesOn(cache, memoize, 'Grace')
  await invalidate()
  expect(await cache.get('number')).toBeUndefined()
  expect(await readAll()).toEqual(['Grace', 'Grace', 'Grace', 'Grace'])
  await readAll()
  expect(source.pageLoads).toBe(4)

  source.name = 'Edsger'
  await invalidate()
  expect(await readAll()).toEqual(['Edsger', 'Edsger', 'Edsger', 'Edsger'])
  expect(await cache.get('unrelated')).toBe('kept')
}

async function expectFreshPagesAt(url: string): Promise<void> {
  const options = { ...OPTIONS, operationTimeout: 30 }
  const earlier = old.distributed.createCache(url, options)
  await fillWithOldRelease(earlier)
  await earlier.close()

  const cache = createCache(url, options)
  onTestFinished(() => cache.close())
  await expectFreshPages(cache)
}

describe('a parent that 1.19.4 built from memoized results is loaded again, once', () => {
  it.runIf(requireRedis())('on Redis', async () => {
    const server = await startRedisServer()
    onTestFinished(() => server.stop())
    await expectFreshPagesAt(`redis://127.0.0.1:${server.port}`)
  })

  it('in SQLite', () => expectFreshPagesAt(`file:${tempPath()}`))

  it('after its dump is restored', async () => {
    const earlier = new old.core.TTLCache(OPTIONS)
    await fillWithOldRelease(earlier)
    const cache = new TTLCache(OPTIONS)
    restore(cache, old.core.dump(earlier))
    await expectFreshPages(cache)

    const copy = new TTLCache(OPTIONS)
    restore(copy, dump(cache))
    expect(await copy.get('number')).toBe('Edsger')
  })
})
