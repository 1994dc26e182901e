/** Other clients keep building parents and rotating tokens while a removal makes its way through real servers. */
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { type openCache, openCacheWithFixedIds } from '#kit/clients/open-cache.js'
import { SINGLE_COPY } from '#kit/clients/single-copy.js'
import { openLink } from '#kit/faults/slow-link.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

type Cache = Pick<ReturnType<typeof openCache>, 'get' | 'getOrSet' | 'setMany' | 'transaction'>

const IDS = Array.from({ length: 40 }, (_, id) => id)

/** Repeats `work` for every ID until `removing` has finished, with a pause in ms after each time. */
async function during(
  removing: Promise<unknown>,
  work: (id: number) => Promise<unknown>,
  pause: number,
): Promise<void> {
  let isOver = false
  const repeat = async (id: number): Promise<void> => {
    while (!isOver) {
      await work(id)
      if (pause > 0) await sleep(pause)
    }
  }
  await Promise.all([removing.finally(() => (isOver = true)), ...IDS.map(repeat)])
}

/** Returns how many pages show the old price after the removal. */
async function stalePages(cache: Cache, remove: () => Promise<unknown>, pause = 0): Promise<number> {
  await cache.setMany(new Map(IDS.map((id) => [`shop:price:${id}`, 'old'])))
  const price = (id: number) => cache.getOrSet(`shop:price:${id}`, () => 'new')
  const section = (id: number) => cache.getOrSet(`shop:section:${id}`, () => price(id))
  const page = (id: number) => cache.getOrSet(`shop:page:${id}`, () => section(id))
  await Promise.all(IDS.map(page))
  await during(remove(), page, pause)
  return (await Promise.all(IDS.map(page))).filter((shown) => shown === 'old').length
}

/** Keeps rotating tokens, and returns how many are still valid after the removal. */
async function validTokens(cache: Cache, remove: () => Promise<unknown>, pause = 0): Promise<number> {
  const serials = IDS.map(() => 0)
  const tokenOf = (id: number, serial = serials[id]) => `shop:{${id}}token ${serial}`
  await cache.setMany(new Map(IDS.map((id) => [tokenOf(id), 'valid'])))
  const rotate = async (id: number): Promise<void> => {
    const isRotated = await cache.transaction(
      async (txn) => {
        if (!(await txn.get(tokenOf(id)))) return false
        await txn.delete(tokenOf(id))
        await txn.set(tokenOf(id, serials[id] + 1), 'valid')
        return true
      },
      { retries: 5 },
    )
    if (isRotated) serials[id]++
  }
  await during(remove(), rotate, pause)
  return (await Promise.all(IDS.map((id) => cache.get(tokenOf(id))))).filter(Boolean).length
}

describe.runIf(requireRedis())('nothing escapes', () => {
  it.each(SINGLE_COPY)('a deleteByPrefix on %s', async (_, start) => {
    const { open } = await start()
    const [cache, deleter] = await Promise.all([open(), open()])
    // These make the scan take several pages.
    const pad = () => deleter.setMany(new Map(Array.from({ length: 3000 }, (_, i) => [`shop:{${i % 9}}${i}`, i])))
    await pad()
    expect(await stalePages(cache, () => deleter.deleteByPrefix('shop:'))).toBe(0)

    await pad()
    expect(await validTokens(cache, () => deleter.deleteByPrefix('shop:'))).toBe(0)
  })

  it.each([
    ['one server', 1],
    ['three standalone servers', 3],
  ])(
    'a deleteByPrefix on %s, 400 ms from its client',
    async (_, length) => {
      const servers = await Promise.all(Array.from({ length }, () => startRedisServer()))
      const links = await Promise.all(servers.map((server) => openLink(server, { roundTrip: 400 })))
      const cache = openCacheWithFixedIds(servers, { operationTimeout: 20 })
      const deleter = openCacheWithFixedIds(links, { operationTimeout: 20 })
      await cache.set('bystander', 'value')
      // Until the client has measured the links, it can take a server for down, and then `deleteByPrefix` rejects.
      for (let i = 0; i < 5; i++) await deleter.deleteByTag('warm-up')
      const remove = () => deleter.deleteByPrefix('shop:')
      // Without a pause, rotations would leave tombstones faster than the distant client can scan them.
      const tokens = await validTokens(cache, remove, 200)
      const pages = await stalePages(cache, remove, 200)
      expect([tokens, pages, await cache.get('bystander')]).toEqual([0, 0, 'value'])
    },
    60_000,
  )

  it('a clear on Redis Cluster, while each shard in turn pauses its writes', async () => {
    const { open, masters } = await new Map(SINGLE_COPY).get('Redis Cluster')!()
    const [cache, deleter] = await Promise.all([open(), open()])
    for (const master of masters) {
      const clear = async (): Promise<void> => {
        await command(master, 'CLIENT', 'PAUSE', 400, 'WRITE')
        await deleter.clear()
      }
      await deleter.clear()
      expect(await stalePages(cache.namespace('nested'), clear)).toBe(0)
    }
  })
})
