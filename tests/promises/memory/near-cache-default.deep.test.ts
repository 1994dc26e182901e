/** `nearCache: true` fits in a small heap, whatever the size of its entries. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { bundleScript } from '#kit/clients/run-script.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

/** Reads the entries twice in a heap of 256 MB, and returns the near cache's statistics. */
async function readTwice(count: number, value: string, options: object): Promise<{ items: number; hits: number }> {
  const server = await startRedisServer()
  const script = await bundleScript(`
    import { createCache } from '@mtaio/distributed'
    const options = { operationTimeout: '1m', nearCache: true, ...${JSON.stringify(options)} }
    const cache = createCache('redis://127.0.0.1:${server.port}', options)
    const writer = createCache('redis://127.0.0.1:${server.port}', { operationTimeout: '1m', compression: true })
    const batches = Array.from({ length: ${count} / 50 }, (_, at) => Array.from({ length: 50 }, (_, id) => at + ':' + id))
    for (const keys of batches) await writer.setMany(keys.map((key) => [key, ${value}]))
    await cache.start()
    for (const keys of [...batches, ...batches]) await cache.getMany(keys)
    console.log(JSON.stringify(cache.getStats().near))
    await Promise.all([cache.close(), writer.close()])`)
  const { stdout } = await promisify(execFile)(process.execPath, ['--max-old-space-size=256', script])
  return JSON.parse(stdout)
}

describe.runIf(requireRedis())('a near cache without limits', { timeout: 180_000 }, () => {
  it.each([
    ['strings', 'key.padEnd(100_000)', {}],
    ['objects', '{ html: key.padEnd(100_000) }', {}],
    ['shared objects', '{ html: key.padEnd(100_000) }', { copyOnRead: false }],
  ])('keeps 75 to 100 MB of 3,000 large pages that are %s', async (_, page, options) => {
    const { items } = await readTwice(3000, page, options)
    expect(items).toBeGreaterThan(750)
    expect(items).toBeLessThan(1050)
  })

  it('keeps 10,000 small entries, and lets `adaptive` get hits in a longer loop', async () => {
    const { items, hits } = await readTwice(11_000, '{ key }', { nearCache: { evictionPolicy: 'adaptive' } })
    expect(items).toBe(10_000)
    expect(hits).toBeGreaterThan(5000)
  })
})
