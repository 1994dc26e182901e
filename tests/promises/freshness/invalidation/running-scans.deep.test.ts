/** Other clients keep building parents and rotating tokens while a removal makes its way through real servers. */
import { describe, expect, it } from 'vitest'
import type { openCache } from '#kit/clients/open-cache.js'
import { SINGLE_COPY } from '#kit/clients/single-copy.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

type Cache = Pick<ReturnType<typeof openCache>, 'get' | 'getOrSet' | 'setMany' | 'transaction'>

const IDS = Array.from({ length: 40 }, (_, id) => id)

/** Repeats `work` for every ID until `removing` has finished. */
async function during(removing: Promise<unknown>, work: (id: number) => Promise<unknown>): Promise<void> {
  let isOver = false
  const repeat = async (id: number): Promise<void> => {
    while (!isOver) await work(id)
  }
  await Promise.all([removing.finally(() => (isOver = true)), ...IDS.map(repeat)])
}

/** Returns how many pages show the old price after the removal. */
async function stalePages(cache: Cache, remove: () => Promise<unknown>): Promise<number> {
  await cache.setMany(new Map(IDS.map((id) => [`shop:price:${id}`, 'old'])))
  const price = (id: number) => cache.getOrSet(`shop:price:${id}`, () => 'new')
  const section = (id: number) => cache.getOrSet(`shop:section:${id}`, () => price(id))
  const page = (id: number) => cache.getOrSet(`shop:page:${id}`, () => section(id))
  await Promise.all(IDS.map(page))
  await during(remove(), page)
  return (await Promise.all(IDS.map(page))).filter((shown) => shown === 'old').length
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
    await during(deleter.deleteByPrefix('shop:'), rotate)
    expect((await Promise.all(IDS.map((id) => cache.get(tokenOf(id))))).filter(Boolean)).toEqual([])
  })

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
