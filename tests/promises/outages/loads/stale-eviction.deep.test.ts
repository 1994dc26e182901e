/** A full cache keeps the stale values that callers rely on during an outage. */
import { type Cache, memoryLimit, TTLCache } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { POLICIES } from '@mtaio/policies'
import { expect, it } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { onOneServer } from '#kit/simulated/one-server.js'

const down = new Error('the source is down')
const fail = () => Promise.reject(down)
const loading = { staleIfError: '1h' }
const readFlags = (cache: Cache): Promise<unknown> => cache.getOrSet('flags', fail)

async function storeStale(cache: Cache): Promise<void> {
  cache.on('error', () => {})
  await cache.getOrSet('flags', () => 'old')
  await cache.expire('flags')
}

async function expectStaleWhileFilling(cache: Cache, count: number, read = readFlags): Promise<void> {
  await storeStale(cache)
  const values = new Set<unknown>()
  for (let i = 0; i < count; i++) {
    values.add(await read(cache))
    await cache.set(`other ${i}`, 'x'.repeat(2000))
  }
  expect([...values]).toEqual(['old'])
  expect(cache.getStats().evictions).toBeGreaterThan(0)
}

// FIFO ignores reads, even of fresh entries.
it.each(Object.entries(POLICIES).filter(([name]) => name !== 'fifo'))(
  '%s keeps a value that staleIfError serves',
  (_name, evictionPolicy) => expectStaleWhileFilling(new TTLCache({ maxSize: 1000, evictionPolicy, loading }), 2500),
)

it.each<[string, typeof readFlags]>([
  ['staleWhileRevalidate', (cache) => cache.getOrSet('flags', fail, { staleWhileRevalidate: '1h' })],
  ['errorTtl', (cache) => cache.getOrSet('flags', fail, { errorTtl: '1m' })],
  ['force', (cache) => cache.getOrSet('flags', fail, { force: true, ...loading })],
  ['getOrSetMany', async (cache) => (await cache.getOrSetMany(['flags'], fail)).get('flags')],
])("memoryLimit keeps a stale value that's read with %s", (_name, read) =>
  expectStaleWhileFilling(new TTLCache({ ...memoryLimit('64kb'), loading }), 100, read),
)

it('a stale value is kept while callers wait for a load that is slow to fail', async () => {
  const cache = new TTLCache({ maxSize: 10, loading })
  await storeStale(cache)
  let giveUp = (): void => {}
  const hanging = new Promise<void>((resolve) => (giveUp = resolve)).then(fail)
  const reads = []
  for (let i = 0; i < 50; i++) {
    reads.push(cache.getOrSet('flags', () => hanging))
    await cache.set(`other ${i}`, i)
  }
  giveUp()
  expect(await Promise.all(reads)).toEqual(Array(50).fill('old'))
})

it('a full SQLite file keeps a value that staleIfError serves', async () => {
  await using cache = createCache(`file:${tempPath()}`, { maxBytes: '256kb', operationTimeout: '30s', loading })
  await expectStaleWhileFilling(cache, 400)
})

it('a full near cache keeps a value that serveStaleOnOutage serves', () =>
  onOneServer(
    { nearCache: { maxSize: 10, ttl: 1, serveStaleOnOutage: '10m' } },
    async ({ cache, disconnect, sleep }) => {
      await disconnect()
      await cache.getOrSet('flags', () => 'old')
      await sleep(2000)
      for (let i = 0; i < 50; i++) {
        expect(await readFlags(cache)).toBe('old')
        await cache.getOrSet(`other ${i}`, () => i)
      }
    },
  ))
