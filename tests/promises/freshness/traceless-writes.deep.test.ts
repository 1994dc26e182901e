/** A write must stop another process's load, even if it leaves no value on the server. */
import { describe, expect, it } from 'vitest'
import { SINGLE_COPY_ON_REDIS } from '#kit/clients/single-copy.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

describe.runIf(requireRedis()).each(SINGLE_COPY_ON_REDIS)('on %s', (_, start) => {
  it("a load isn't stored after a rejected set, and rejected sets don't fill the server", async () => {
    const { open, masters } = await start()
    const [loader, writer] = await Promise.all([open(), open()])
    const keyCount = async (): Promise<number> => {
      const counts = await Promise.all(masters.map((master) => command(master, 'DBSIZE')))
      return counts.reduce<number>((sum, count) => sum + Number(count), 0)
    }
    await writer.set('bystander', 'kept')
    const loadWhileFull = async (): Promise<string> => {
      await writer.delete('price')
      const before = await keyCount()
      const frees = await Promise.all(masters.map(fillMemory))
      for (const key of ['price', ...Array.from({ length: 50 }, (_, i) => `other:${i}`)])
        await expect(writer.set(key, 'new'.repeat(100))).rejects.toMatchObject({ code: 'OOM' })
      expect(await keyCount()).toBeLessThanOrEqual(before + 1)
      await Promise.all(frees.map((free) => free()))
      return 'old'
    }
    await loader.getOrSet('unrelated', async () => loader.getOrSet('price', loadWhileFull).then(() => 'loaded'))
    const found = await loader.getMany(['price', 'unrelated', 'bystander'], 'none')
    expect([...found.values()]).toEqual(['none', 'loaded', 'kept'])
  })

  it("rejected sets in a namespace per user don't fill the server", async () => {
    const { open, masters } = await start()
    const writer = await open()
    await writer.set('bystander', 'kept')
    await Promise.all(masters.map(fillMemory))
    for (let user = 0; user < 300; user++)
      await expect(writer.namespace(`u${user}`).set('cart', 'v'.repeat(300))).rejects.toMatchObject({ code: 'OOM' })
    const logs = await Promise.all(masters.map((master) => command(master, 'KEYS', 'mtaio#//prefixes*')))
    // The root namespace's log serves for all but the first 64.
    expect(logs.flat()).toHaveLength(65)
  })

  it("a load isn't stored after a set that was invalidated and swept", async () => {
    const { open, masters } = await start()
    const [loader, writer] = await Promise.all([open(), open()])
    const storedBytes = (): Promise<unknown> =>
      Promise.any(masters.map((master) => command(master, 'STRLEN', 'mtaio:price')))
    await loader.getOrSet('price', async () => {
      await writer.set('price', 'new'.repeat(100), { tags: ['sale'], ttl: Number.POSITIVE_INFINITY })
      await writer.deleteByTag('sale')
      await expect.poll(storedBytes, { timeout: 15_000 }).toBeLessThan(100)
      return 'old'
    })
    expect(await loader.get('price')).toBeUndefined()
    await loader.getOrSet('price', () => 'fresh')
    expect(await loader.get('price')).toBe('fresh')
  })
})
