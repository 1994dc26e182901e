/** Measures the server's memory through the runtime, because its own accounting can't reveal what it omits. */
import { once } from 'node:events'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { lru } from '@mtaio/policies'
import { expect, it } from 'vitest'
import { RespClient } from '#kit/clients/resp-client.js'
import { CacheNode } from '../../../packages/distributed/src/embedded/cache-node.js'
import { ByteStore } from '../../../packages/distributed/src/embedded/store.js'

const MAX_MEMORY = 16 * 2 ** 20

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc')

function usedBytes() {
  // The second collection waits until the buffers that the first one has found are freed.
  collectGarbage()
  collectGarbage()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

it.each([
  { valueBytes: 50, leastPayload: 0.4 },
  { valueBytes: 2000, leastPayload: 0.7 },
])(
  "a store that's full of $valueBytes-byte values uses about maxMemory of real memory",
  ({ valueBytes, leastPayload }) => {
    const before = usedBytes()
    const store = new ByteStore({ maxMemory: MAX_MEMORY, evictionPolicy: lru })
    const value = new Uint8Array(valueBytes)
    const key = Buffer.alloc(20)
    // Each entry is replaced twice, so whatever an eviction leaves behind adds up.
    for (let index = 0; store.evictions <= 2 * store.size; index++) {
      key.writeUInt32BE(index)
      store.set(key, 0, key.length, value, Number.POSITIVE_INFINITY)
    }

    expect((usedBytes() - before) / MAX_MEMORY).toBeLessThan(1.25)
    // Rule out a store that stays within its limit by holding too few entries.
    expect((store.size * (key.length + valueBytes)) / MAX_MEMORY).toBeGreaterThan(leastPayload)
  },
)

it("invalidations that a client hasn't read use little memory, and arrive intact when it resumes", async () => {
  const WRITES = 2000
  await using node = new CacheNode({ port: 0 })
  await node.start()
  const [frozen, busy] = [await RespClient.open(node.port), await RespClient.open(node.port)]
  await frozen.send('HELLO', '3')
  await frozen.send('CLIENT', 'TRACKING', 'ON', 'BCAST', 'PREFIX', 'user:')
  frozen.socket.pause()
  // Fill the operating system's buffers, so that later messages wait in the server.
  for (let i = 0; i < 16; i++) await busy.send('SET', 'user:'.padEnd(2 ** 20, '.'), '')
  await busy.send('SET', 'page', new Uint8Array(3000))

  const before = usedBytes()
  for (let i = 0; i < WRITES; i++) {
    await busy.pipeline([
      ['GET', 'page'],
      ['SET', `user:é${i}`, ''],
    ])
  }
  expect((usedBytes() - before) / WRITES).toBeLessThan(1500)

  const chunks: Buffer[] = []
  frozen.socket.on('data', (chunk: Buffer) => chunks.push(chunk)).resume()
  await frozen.send('PING')
  expect(String(Buffer.concat(chunks)).match(/user:é/g)).toHaveLength(WRITES)
  await Promise.all([frozen.close(), busy.close()])
})

it("doesn't buffer data that a client sends after being disconnected", async () => {
  await using node = new CacheNode({ port: 0 })
  await node.start()
  const client = await RespClient.open(node.port)
  client.socket.allowHalfOpen = true
  const ended = once(client.socket, 'end')
  client.socket.write('*1\r\n!nonsense\r\n')
  await ended
  const more = new Uint8Array(2 ** 20)
  const before = usedBytes()
  for (let i = 0; i < 64; i++) await new Promise((sent) => client.socket.write(more, sent))
  expect(usedBytes() - before).toBeLessThan(8 * 2 ** 20)
  await client.close()
})
