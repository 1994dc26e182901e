/** Commands and records are handed on without being copied, so their memory mustn't be reused while they wait. */
import { once } from 'node:events'
import { type AddressInfo, createConnection, createServer, type Socket } from 'node:net'
import { setImmediate as nextTick } from 'node:timers/promises'
import { createClient } from 'redis'
import { describe, expect, it } from 'vitest'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { DistributedCache } from '../../../../packages/distributed/src/index.js'
import {
  type Credentials,
  parseNodes,
} from '../../../../packages/distributed/src/redis/transport/addresses/node-address.js'
import { connect } from '../../../../packages/distributed/src/redis/transport/connect.js'
import { type Command, textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { request } from '../../../../packages/distributed/src/redis/transport/transport.js'
import { startSecureServer } from '../../../../packages/distributed/test-support/secure-server.js'

/** Together, these ticks send 12 MB, which is more than the kernel buffers for a connection. */
const TICKS = 300
const PER_TICK = 10
const textAt = (i: number): string => String(i).padStart(8, '-').repeat(500)

/** Relays connections to a port, and can stop reading from the clients. */
async function startRelay(target: number) {
  const clients: Socket[] = []
  const relay = createServer((client) => {
    const server = createConnection(target, '127.0.0.1')
    clients.push(client)
    client.on('data', (data) => server.write(data))
    server.pipe(client)
    for (const socket of [client, server]) socket.on('error', () => undefined)
    client.on('close', () => server.destroy())
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  closeAfterTest(() => {
    for (const client of clients) client.destroy()
    relay.close()
  })

  /** Starts the calls over many ticks while nothing is read, and then waits for them. */
  async function underBackpressure<R>(call: (i: number) => Promise<R>): Promise<R[]> {
    for (const client of clients) client.pause()
    const calls: Promise<R>[] = []
    for (let tick = 0; tick < TICKS; tick++) {
      for (let i = 0; i < PER_TICK; i++) calls.push(call(calls.length))
      await nextTick()
    }
    for (const client of clients) client.resume()
    return Promise.all(calls)
  }
  return { port: (relay.address() as AddressInfo).port, underBackpressure }
}

async function expectIntactCommands(
  target: number,
  nodeAt: (port: number) => unknown,
  credentials: Credentials = {},
): Promise<void> {
  const relay = await startRelay(target)
  const nodes = parseNodes([nodeAt(relay.port)], credentials)
  const { transport, clock } = connect(nodes)
  closeAfterTest(() => transport.close())
  // With `once`, a resend can't hide a damaged command.
  const send = (command: Command) =>
    request(transport, nodes[0]!.id, command, { deadline: clock.now() + 50_000, once: true })
  await send(['PING'])
  await relay.underBackpressure((i) => send(['SET', `mtaio:key${i}`, Buffer.from(textAt(i))]))
  // Only the commands are under test, so the replies mustn't back up too.
  for (let from = 0; from < TICKS * PER_TICK; from += PER_TICK) {
    const indexes = Array.from({ length: PER_TICK }, (_, i) => from + i)
    const values = await Promise.all(indexes.map((i) => send(['GET', `mtaio:key${i}`])))
    expect(values.map(textOf)).toEqual(indexes.map(textAt))
  }
}

describe.runIf(requireRedis())('under backpressure,', { timeout: 60_000 }, () => {
  it('commands arrive intact over TCP', async () => {
    const { port } = await startRedisServer()
    await expectIntactCommands(port, (relay) => ['127.0.0.1', relay])
  })

  it('commands arrive intact over TLS', async () => {
    const server = await startSecureServer()
    closeAfterTest(() => server.stop())
    const { url, tls } = server.user('app')
    await expectIntactCommands(server.port, (relay) => url.replace(`:${server.port}`, `:${relay}`), { tls })
  })

  it("values arrive intact through a user's client, which keeps their buffers until it can write", async () => {
    const relay = await startRelay((await startRedisServer()).port)
    const client = await createClient({ url: `redis://127.0.0.1:${relay.port}` })
      .on('error', () => undefined)
      .connect()
    const cache = new DistributedCache<{ text: string }>({ nodes: [client], operationTimeout: 50 })
    closeAfterTest(() => cache.close().finally(() => client.destroy()))
    await cache.set('connect', { text: '' })
    const written = await relay.underBackpressure((i) => cache.set(`key${i}`, { text: textAt(i) }))
    const values = await Promise.all(written.map((_, i) => cache.get(`key${i}`)))
    expect(values.findIndex((value, i) => value?.text !== textAt(i))).toBe(-1)
  })
})
