/** One address, and what may be behind it. */
import dns from 'node:dns'
import { CacheConfigError } from '@mtaio/exceptions'
import { Redis } from 'ioredis'
import { describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command, startOneShardCluster } from '#kit/servers/redis-topologies.js'
import { startTwemproxy, TWEMPROXY } from '#kit/servers/twemproxy.js'
import { openTransport } from '../../../../test-support/open-transport.js'
import { ENOUGH } from '../../../../test-support/secure-server.js'
import { CacheNode } from '../../../embedded/index.js'
import { textOf } from '../reply.js'

const HOST = '127.0.0.1'
const at = ({ port }: { port: number }) => `${HOST}:${port}`

describe.runIf(requireRedis())('finding out what a node is', () => {
  it('writes nothing, and shares the round trip of the first TIME', async () => {
    const server = await startRedisServer()
    const proxy = await FaultProxy.open(server.port)
    const seen: string[] = []
    proxy.refuse = ([name]) => void seen.push(name!)
    proxy.lost = 'replies'
    const { send, transport } = openTransport(at(proxy))
    const time = send(['TIME'], { within: 60_000 })
    await vi.waitUntil(() => seen.includes('TIME'))
    proxy.lost = 'nothing'
    proxy.reset()
    expect(await time).toHaveLength(2)
    expect(transport.isSlotted).toBe(false)
    expect(textOf(await command(server, 'INFO', 'persistence'))).toContain('rdb_changes_since_last_save:0')
    // Once.
    seen.length = 0
    proxy.reset()
    await vi.waitFor(() => send(['GET', 'key']))
    expect(seen).toEqual(['GET'])
  })

  it('needs only the documented rights, within the namespace', async () => {
    const cluster = await startOneShardCluster()
    for (const server of [await startRedisServer(), cluster.servers[0]!]) {
      await command(server, 'ACL', 'SETUSER', 'app', 'on', '>pw', ...ENOUGH.replace('mtaio', 'shop').split(' '))
      const { send, transport, scan } = openTransport(`redis://app:pw@${at(server)}`, { namespace: 'shop' })
      expect(await send(['SET', 'shop:key', 'value'])).toBe('OK')
      expect([transport.isSlotted, await scan()]).toEqual([server === cluster.servers[0], ['shop:key']])
    }
  })

  it('finds one server in a CacheNode', async () => {
    const node = new CacheNode({ port: 0 })
    await node.start()
    closeAfterTest(() => node.stop())
    const { send, transport, node: id, optionsOf } = openTransport([node.address])
    expect([await send(['PING']), transport.isSlotted]).toEqual(['PONG', false])
    expect(await transport.describe(id, optionsOf())).toMatchObject({ kind: 'server', servers: [{ address: id }] })
  })

  it('waits for a server that is loading its data', async () => {
    const proxy = await FaultProxy.open((await startOneShardCluster()).servers[0]!.port)
    let refusal: string | undefined = 'LOADING Redis is loading the dataset in memory'
    proxy.refuse = () => refusal
    const { send, transport } = openTransport(at(proxy))
    await expect(send(['TIME'])).rejects.toMatchObject({ code: 'LOADING' })
    // Also where the next probe is not answered in time.
    proxy.delay = 100
    await expect(send(['TIME'], { within: 10 })).rejects.toMatchObject({ code: 'LOADING' })
    refusal = undefined
    await vi.waitFor(() => send(['TIME']), 10_000)
    expect(transport.isSlotted).toBe(true)
  })
})

describe.runIf(requireRedis())('an endpoint that enforces slots', () => {
  it.each(['ERR unknown command', 'unsupported command'])(
    'is slotted, though it answers CLUSTER with %j',
    async (refusal) => {
      const proxy = await FaultProxy.open((await startRedisServer()).port)
      // As Redis Enterprise: MGET may cross slots, scripts may not.
      proxy.refuse = ([name, , count]) => {
        if (name === 'EVAL' && Number(count) > 1) return "CROSSSLOT Keys in request don't hash to the same slot"
        return name === 'CLUSTER' ? refusal : undefined
      }
      const { send, transport, node, optionsOf } = openTransport(at(proxy))
      await send(['TIME'])
      expect(transport.isSlotted).toBe(true)
      expect(await transport.describe(node, optionsOf())).toMatchObject({ kind: 'slotted' })
      expect(() => transport.addNode({ id: 'other', host: HOST, port: proxy.port })).toThrow(/only node/)
    },
  )

  it('is reached by its given address, whatever it announces, and also through a client for one server', async () => {
    const [server] = (await startOneShardCluster()).servers
    const proxy = await FaultProxy.open(server!.port)
    const seen: string[] = []
    proxy.refuse = ([name]) => void seen.push(name!)
    const client = new Redis(proxy.port, HOST)
    closeAfterTest(() => client.disconnect())
    for (const node of [at(proxy), client]) {
      seen.length = 0
      const { send, transport, scan } = openTransport([node])
      await send(['SET', 'key', 'value'])
      expect([transport.isSlotted, await scan()]).toEqual([true, ['key']])
      expect(seen.map((name) => name.toUpperCase())).toEqual(expect.arrayContaining(['SET', 'SCAN']))
    }
  })
})

describe.runIf(requireRedis() && TWEMPROXY !== undefined)('twemproxy', () => {
  const isRefused = (cause: RegExp) => ({
    name: CacheConfigError.name,
    code: 'UNSUPPORTED_PROXY',
    message: expect.stringMatching(new RegExp(`${cause.source}.*list the servers behind it in \`nodes\``)),
  })

  it('is refused with the cause and the way out, by address and through a client', async () => {
    const proxy = await startTwemproxy([await startRedisServer(), await startRedisServer()])
    const client = new Redis(proxy.port, HOST, { enableReadyCheck: false, protocol: 2, disableClientInfo: true })
    closeAfterTest(() => client.disconnect())
    for (const node of [at(proxy), `redis://${at(proxy)}/1`, client]) {
      const { send } = openTransport([node])
      await expect(send(['TIME'])).rejects.toMatchObject(isRefused(/first key/))
      await expect(send(['SET', 'key', 'value'])).rejects.toMatchObject(isRefused(/first key/))
    }
  })

  it('is refused in front of one server, too', async () => {
    const { send } = openTransport(at(await startTwemproxy([await startRedisServer()])))
    await expect(send(['TIME'])).rejects.toMatchObject(isRefused(/closes the connection/))
  })
})

describe.runIf(requireRedis())('a proxy that loses scripts, and routes nothing by key,', () => {
  it('is not refused', async () => {
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    proxy.refuse = ([name]) => (name === 'EVALSHA' ? 'NOSCRIPT No matching script' : undefined)
    expect(await openTransport(at(proxy)).send(['PING'])).toBe('PONG')
  })
})

describe.runIf(requireRedis())('a database in the address', () => {
  it('is selected on each connection', async () => {
    const server = await startRedisServer({ args: [...IN_MEMORY, '--requirepass', 'pw'] })
    const proxy = await FaultProxy.open(server.port)
    const [two, zero] = [`${at(proxy)}/2?family=4`, at(server)].map((rest) => openTransport(`redis://:pw@${rest}`))
    await two!.send(['SET', 'a', '1'])
    proxy.reset()
    await two!.send(['SET', 'b', '1'])
    expect([await two!.scan(), await zero!.scan()]).toEqual([['a', 'b'], []])
  })

  it('that the server lacks is an error, and nothing is written elsewhere', async () => {
    const server = await startRedisServer()
    const write = openTransport(`redis://${at(server)}/99`).send(['SET', 'key', 'value'])
    await expect(write).rejects.toMatchObject({ code: 'DATABASE', message: expect.stringMatching(/database 99/) })
    expect(await command(server, 'DBSIZE')).toBe(0)
  })
})

describe.runIf(requireRedis())('a push connection', () => {
  it.each([2, 3])('receives the messages of a subscription before the next PONG, in RESP%i', async (protocol) => {
    const { send, listen } = openTransport(at(await startRedisServer()))
    const { ask, replies, pushes } = await listen(['HELLO', String(protocol)], ['SUBSCRIBE', 'a', 'b'], ['PING'])
    expect(replies.slice(1)).toEqual([['subscribe', 'b', 2], 'PONG'])
    await send(['PUBLISH', 'a', 'pong'])
    expect([await ask(['PING']), pushes]).toEqual(['PONG', [['message', 'a', 'pong']]])
    await ask(['UNSUBSCRIBE'])
    expect(await ask(['MGET', 'message'])).toEqual([null])
  })

  it('subscribes where HELLO and tracking are refused', async () => {
    const server = await startRedisServer()
    await command(server, 'ACL', 'SETUSER', 'default', '-client')
    const { listen } = openTransport(at(server))
    const { ask } = await listen()
    await expect(ask(['HELLO', '4'])).rejects.toMatchObject({ code: 'NOPROTO' })
    await expect(ask(['CLIENT', 'TRACKING', 'ON'])).rejects.toMatchObject({ code: 'NOPERM' })
    expect(await ask(['SUBSCRIBE', 'a'])).toEqual(['subscribe', 'a', 1])
  })

  async function behindOneName() {
    const [old, next] = [await startRedisServer(), await startRedisServer()]
    await command(next, 'SET', 'server', 'next')
    const proxy = await FaultProxy.open(old.port)
    return { old, next, proxy }
  }

  it('ends when the commands get a new connection, and the next one listens where they go', async () => {
    const { old, next, proxy } = await behindOneName()
    const { send, track } = openTransport(at(proxy))
    const first = await track('k')
    proxy.target = next.port
    await command(old, 'REPLICAOF', HOST, next.port)
    await vi.waitFor(() => send(['SET', 'other', '1']), 5000)
    expect(first.closed).toHaveLength(1)
    const second = await track('k')
    await command(next, 'SET', 'key', '1')
    expect(await second.invalidated()).toEqual(['key'])
  })

  it('that is lost takes the commands along to where the name leads', async () => {
    const { old, next, proxy } = await behindOneName()
    const { send, listen } = openTransport(at(proxy))
    const { closed } = await listen(['SUBSCRIBE', 'a'])
    proxy.target = next.port
    await command(old, 'CLIENT', 'KILL', 'TYPE', 'pubsub')
    await vi.waitUntil(() => closed.length > 0)
    expect(await send(['GET', 'server'])).toBe('next')
  })

  it('ends when the host name leads elsewhere, though the old server goes on', async () => {
    const { next, proxy } = await behindOneName()
    await FaultProxy.open(next.port, { host: '127.0.0.2', port: proxy.port })
    let address = HOST
    const lookup = vi
      .spyOn(dns, 'lookup')
      .mockImplementation(((_: string, __: object, done: (...result: unknown[]) => void) =>
        setImmediate(() => done(null, [{ address, family: 4 }]))) as never)
    closeAfterTest(() => lookup.mockRestore())
    const { send, track } = openTransport(`cache.test:${proxy.port}`)
    const { ask, closed } = await track('k')
    address = '127.0.0.2'
    await vi.waitUntil(
      () =>
        ask(['PING']).then(
          () => false,
          () => true,
        ),
      20_000,
    )
    expect(closed).toMatchObject([{ message: expect.stringMatching(/no longer resolves to 127.0.0.1/) }])
    expect(await send(['GET', 'server'])).toBe('next')
  })
})

describe.runIf(requireRedis())('a walk over one address', () => {
  it('misses no key where another server takes over the name', async () => {
    const keys = Array.from({ length: 500 }, (_, i) => `key${i}`).sort()
    const [old, next] = [await startRedisServer(), await startRedisServer()]
    for (const server of [old, next]) await command(server, 'MSET', ...keys.flatMap((key) => [key, 1]))
    const proxy = await FaultProxy.open(old.port)
    const found = await openTransport(at(proxy)).scan(['COUNT', '50'], (page) => {
      if (page !== 4) return
      proxy.target = next.port
      proxy.reset()
    })
    expect(found).toEqual(keys)
  })
})
