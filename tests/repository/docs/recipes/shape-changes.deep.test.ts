/** What docs/production.md advises when two builds with different value shapes share a cache. */
import { createRequire } from 'node:module'
import type { GetOrSetOptions } from '@mtaio/core'
import { describe, expect, it, vi } from 'vitest'
import { startBackend } from '#kit/clients/every-backend.js'
import { requireRedis } from '#kit/servers/redis-server.js'

const { z } = createRequire(new URL('../../../../packages/core/package.json', import.meta.url))('zod')

const OLD = { name: 'Ada' }
const EXTENDED = { name: 'Ada', role: 'admin' }
const INCOMPATIBLE = { name: { first: 'Ada' } }

describe.runIf(requireRedis())('two builds on Redis', () => {
  async function start() {
    const connect = await startBackend('Redis')
    return function deploy(key: string, value: object, options: GetOrSetOptions = {}) {
      const [cache, load] = [connect(), vi.fn(() => value)]
      return { cache, load, read: () => cache.getOrSet(key, load, options) }
    }
  }

  it('reload an entry once when the new schema requires an added field', async () => {
    const deploy = await start()
    const before = deploy('user:7', OLD)
    const after = deploy('user:7', EXTENDED, { schema: z.object({ name: z.string(), role: z.string() }) })
    for (let round = 0; round < 5; round++) {
      expect(await before.read()).toMatchObject(OLD)
      expect(await after.read()).toEqual(EXTENDED)
    }
    for (const { load } of [before, after]) expect(load).toHaveBeenCalledTimes(1)
  })

  it('keep incompatible shapes apart with new keys, and invalidate both through a tag', async () => {
    const deploy = await start()
    const options = { tags: ['user:7'] }
    const builds = [deploy('user:7', OLD, options), deploy('user-v2:7', INCOMPATIBLE, options)]
    const readBoth = () => Promise.all(builds.map(({ read }) => read()))
    await readBoth()
    for (const { cache } of builds) {
      await cache.deleteByTag('user:7')
      for (let round = 0; round < 3; round++) expect(await readBoth()).toEqual([OLD, INCOMPATIBLE])
    }
    for (const { load } of builds) expect(load).toHaveBeenCalledTimes(3)
  })

  it('give the old build the new shape with a first fingerprint, which the guide warns against', async () => {
    const deploy = await start()
    await deploy('user:7', INCOMPATIBLE, { fingerprint: 'v2' }).read()
    expect(await deploy('user:7', OLD).read()).toEqual(INCOMPATIBLE)
  })
})
