/** Invalidating an object argument deletes a key for each kind of plain object. That mustn't cost a round trip. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { cacheEvict, cachePut, memoize } from '@mtaio/decorators'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const namespace = 'findUser'
const paramsOf = (id: string): object => Object.assign(Object.create(null), { id })
const save = async (_query: unknown) => 'new'

/** Opens a proxy that counts the requests for the function's keys that follow a reply, and so start a round trip. */
async function openCountingProxy(target: number) {
  let roundTrips = 0
  const proxy = createServer((client) => {
    const server = connect(target, '127.0.0.1')
    let isWaiting = false
    client.on('data', (request: Buffer) => {
      if (isWaiting || !request.includes(namespace)) return
      isWaiting = true
      roundTrips++
    })
    server.on('data', () => (isWaiting = false))
    client.on('error', () => server.destroy())
    server.on('error', () => client.destroy())
    client.pipe(server).pipe(client)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  closeAfterTest(() => proxy.close())
  async function roundTripsOf(call: () => Promise<unknown>): Promise<number> {
    roundTrips = 0
    await call()
    return roundTrips
  }
  return { port: (proxy.address() as AddressInfo).port, roundTripsOf }
}

describe.runIf(requireRedis())('from a second Redis client', () => {
  async function setUp() {
    const server = await startRedisServer()
    const proxy = await openCountingProxy(server.port)
    const writing = openCache([proxy], { operationTimeout: 60 })
    let loads = 0
    const load = async (_query: unknown): Promise<unknown> => ++loads
    const find = memoize(openCache([server], { operationTimeout: 60 }), load, { namespace })
    const writers = {
      invalidate: memoize(writing, load, { namespace }).invalidate,
      cacheEvict: cacheEvict(writing, { namespace })(save),
      cachePut: cachePut(writing, { namespace, key: (query: unknown) => query })(save),
    }
    // Connecting and loading scripts take their own round trips.
    for (const write of Object.values(writers)) await write('warm-up')
    return { find, writers, roundTripsOf: proxy.roundTripsOf }
  }

  it.each(['invalidate', 'cacheEvict'] as const)(
    "%s removes the result for a route's parameters in as many round trips as for an ID",
    async (name) => {
      const { find, writers, roundTripsOf } = await setUp()
      for (const query of [paramsOf('8'), paramsOf('7'), '7']) await find(query)
      const forId = await roundTripsOf(() => writers[name]('7'))
      expect(forId).toBeGreaterThan(0)
      expect(await roundTripsOf(() => writers[name]({ id: '7' }))).toBe(forId)
      expect([await find(paramsOf('8')), await find(paramsOf('7'))]).toEqual([1, 4])
    },
  )

  it('cachePut stores the result for an object in two round trips', async () => {
    const { find, writers, roundTripsOf } = await setUp()
    expect(await roundTripsOf(() => writers.cachePut({ id: '7' }))).toBe(2)
    expect(await find({ id: '7' })).toBe('new')
  })
})
