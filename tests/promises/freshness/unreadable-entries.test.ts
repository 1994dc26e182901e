/** Tests entries and markers that a client must not trust, because they're corrupted or use different encryption. */
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { RespClient } from '#kit/clients/resp-client.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { type OneServer, onOneServer } from '#kit/simulated/one-server.js'
import { CacheNode } from '../../../packages/distributed/src/embedded/index.js'
import { flipped } from '../../../packages/distributed/test-support/records.js'

const UNREADABLE = { name: 'CacheSerializationError' }

async function startNode(): Promise<{ port: number }> {
  const node = new CacheNode({ port: 0 })
  await node.start()
  closeAfterTest(() => node.stop())
  return node
}

/** @param byte - from the end if it is negative */
async function damage({ port }: { port: number }, key: string, byte: number): Promise<void> {
  const client = await RespClient.open(port)
  const bytes = (await client.send('GET', key)) as Uint8Array
  await client.send('SET', key, flipped(bytes, 8 * (byte < 0 ? bytes.length + byte : byte)))
  await client.close()
}

const SERVERS = Object.entries({ 'a node': startNode, ...(requireRedis() && { Redis: () => startRedisServer() }) })

describe.each(SERVERS)('on %s', (_, start) => {
  it("increment and get reject on a corrupted counter until it's deleted", async () => {
    const server = await start()
    const cache = openCache([server])
    await cache.increment('n', 41)
    await damage(server, 'mtaio:n', -7)
    await expect(cache.increment('n')).rejects.toMatchObject({
      ...UNREADABLE,
      message: expect.stringMatching(/damaged/),
    })
    await expect(cache.get('n')).rejects.toMatchObject(UNREADABLE)
    await cache.delete('n')
    expect(await cache.increment('n')).toBe(1)
  })

  it("a corrupted tag marker doesn't resurrect invalidated entries or hide new ones", async () => {
    const server = await start()
    const cache = openCache([server])
    await cache.set('old', 1, { tags: ['t'] })
    await cache.deleteByTag('t')
    // The time of the invalidation moves into the past.
    await damage(server, 'mtaio#//tag:t', 36)
    await cache.set('new', 2, { tags: ['t'] })
    expect([await cache.get('old'), await cache.get('new')]).toEqual([undefined, 2])
  })
})

it.each([1, 1000])(
  'keys() skips a %d-byte value with mismatched encryption settings, and touch and add reject',
  async (length) => {
    const node = await startNode()
    const [plain, encrypting] = [openCache([node]), openCache([node], { encryption: Buffer.alloc(32) })]
    for (const [writer, reader] of [
      [plain, encrypting],
      [encrypting, plain],
    ] as const) {
      await writer.set('k', 'v'.repeat(length))
      expect([(await writer.keys().next()).value, (await reader.keys().next()).value]).toEqual(['k', undefined])
      await expect(reader.touch('k', '1h')).rejects.toMatchObject(UNREADABLE)
      await expect(reader.add('k', 'other')).rejects.toMatchObject(UNREADABLE)
    }
  },
)

const RECORD = 'mtaio/app:key'

describe.each<[string, (setting: OneServer) => unknown]>([
  ["another application's data", ({ node }) => node.engine.execute(['SET', RECORD, 'not a record'])],
  [
    'a corrupted record',
    async ({ node, other }) => {
      await other.set('key', 'a value with one flipped bit')
      const bytes = node.engine.peek(RECORD)!
      node.engine.execute(['SET', RECORD, flipped(bytes, 8 * Buffer.from(bytes).indexOf('flipped'))])
    },
  ],
  [
    "a value that the client can't decrypt",
    ({ testbed }) => {
      const { cache } = testbed.client('encrypting', { encryption: Buffer.alloc(32) })
      return cache.namespace('app').set('key', 'secret')
    },
  ],
])('if a key holds %s,', (_, storeUnreadable) => {
  it.each<[string, (setting: OneServer) => Promise<unknown>]>([
    ['getOrSet', ({ cache }) => cache.getOrSet('key', () => 'loaded')],
    ['getOrSetMany', async ({ cache }) => (await cache.getOrSetMany(['key'], () => ({ key: 'loaded' }))).get('key')],
  ])('%s reports it, counts a miss, and replaces it', (_, load) =>
    onOneServer({}, async (setting) => {
      const { cache, other, errors } = setting
      await storeUnreadable(setting)
      expect([await load(setting), await other.get('key')]).toEqual(['loaded', 'loaded'])
      expect(errors).toMatchObject([UNREADABLE])
      expect(cache.getStats()).toMatchObject({ hits: 0, misses: 1, degraded: 1 })
    }),
  )

  it("reads without a loader reject until it's deleted", () =>
    onOneServer({}, async (setting) => {
      const { cache } = setting
      await storeUnreadable(setting)
      await expect(cache.get('key')).rejects.toMatchObject(UNREADABLE)
      await expect(cache.getMany(['key'])).rejects.toMatchObject(UNREADABLE)
      await expect(cache.transaction((txn) => txn.get('key'))).rejects.toMatchObject(UNREADABLE)
      expect([await cache.delete('key'), await cache.get('key')]).toEqual([true, undefined])
    }))
})
