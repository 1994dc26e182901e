/** Tests a complete cache under common server and network failures. */
import { type AddressInfo, createServer } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import { CacheConnectionError, CacheError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { RespClient } from '#kit/clients/resp-client.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { refusalOfRedis60 } from '#kit/servers/redis-6.0.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { PASSWORD, startSecureServer } from '../../../../packages/distributed/test-support/secure-server.js'

async function behindProxy() {
  const server = await startRedisServer()
  return { server, proxy: await FaultProxy.open(server.port) }
}

function block(ms: number) {
  const end = performance.now() + ms
  while (performance.now() < end);
}

describe.runIf(requireRedis())('a Redis cache', () => {
  it('uses only commands and options that Redis 6.0 supports', async () => {
    const { proxy } = await behindProxy()
    const refused: string[] = []
    proxy.refuse = (command) => {
      const refusal = refusalOfRedis60(command)
      if (refusal !== undefined) refused.push(`${command.join(' ').slice(0, 200)}: ${refusal}`)
      return refusal
    }
    const cache = openCache([proxy], { nearCache: {} })
    await cache.start()
    await cache.set('a', 1, { ttl: 60, tags: ['t'] })
    await cache.setMany({ b: 2, c: 3 }, { ttl: Number.POSITIVE_INFINITY })
    expect(await cache.get('a')).toBe(1)
    expect(await cache.touch('a', 90)).toBe(true)
    expect(await cache.add('d', 4)).toBe(true)
    expect(await cache.increment('count', 2, { ttl: 60 })).toBe(2)
    expect(await cache.increment('count')).toBe(3)
    expect(await cache.getOrSet('e', () => 5, { singleFlight: 'cluster' })).toBe(5)
    await cache.transaction(async (txn) => txn.set('{x}1', ((await txn.get<number>('{x}2')) ?? 0) + 1))
    const keys: string[] = []
    for await (const key of cache.keys()) keys.push(key)
    expect(keys.sort()).toEqual(['a', 'b', 'c', 'count', 'd', 'e', '{x}1'])
    expect(await cache.delete('b')).toBe(true)
    await cache.deleteByTag('t')
    await cache.deleteByPrefix('c')
    await cache.clear()
    expect(await cache.get('a')).toBeUndefined()
    await cache.repair()
    expect(refused).toEqual([])
  })

  it('rejects calls instead of hanging when replies have the wrong type, while getOrSet still loads', async () => {
    const time = '*2\r\n$10\r\n1700000000\r\n$1\r\n0\r\n'
    // These replies are valid RESP, but don't match the command. In the last cases, the initial TIME succeeds.
    for (const [reply, toTime = reply] of [
      [':7\r\n'],
      ['*0\r\n'],
      ['$-1\r\n'],
      ['+OK\r\n'],
      ['*2\r\n:1\r\n:1\r\n'],
      ['*2\r\n$1\r\n0\r\n$1\r\n1\r\n'],
      [':7\r\n', time],
      ['*2\r\n$1\r\n0\r\n:7\r\n', time],
    ] as const) {
      const server = createServer((socket) => {
        socket.on('error', () => undefined)
        socket.on('data', (data) => {
          const commands = data.toString('latin1').split(/^\*/m).slice(1)
          socket.write(commands.map((command) => (command.includes('TIME') ? toTime : reply)).join(''))
        })
      })
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
      closeAfterTest(() => server.close())
      const cache = openCache([server.address() as AddressInfo], { operationTimeout: '100ms' })
      await expect(cache.get('a')).rejects.toThrow(CacheConnectionError)
      await expect(cache.getMany(['a', 'b'])).rejects.toThrow(CacheError)
      await expect(cache.set('a', 1)).rejects.toThrow(CacheConnectionError)
      await expect(cache.transaction((txn) => txn.get('a'))).rejects.toThrow(CacheError)
      await expect(cache.keys()[Symbol.asyncIterator]().next()).rejects.toThrow(CacheError)
      await expect(cache.repair()).rejects.toThrow(CacheError)
      await cache.clear().catch(() => undefined)
      expect(await cache.getOrSet('a', () => 'loaded')).toBe('loaded')
    }
  })

  it.each([
    ['a number for a marker', '*2\r\n:1\r\n:1\r\n'],
    ['one byte for an answer', '*2\r\n$1\r\n0\r\n$-1\r\n'],
    ['an unknown answer', '*2\r\n:77\r\n$-1\r\n'],
    ['nil for an answer', '*2\r\n$-1\r\n$-1\r\n'],
  ])("rejects a set if the server's reply is malformed: %s", async (_, reply) => {
    const server = createServer({ noDelay: true }, (socket) => {
      socket.on('error', () => undefined)
      socket.on('data', (data) => {
        for (const command of data.toString('latin1').split(/^\*/m).slice(1)) {
          socket.write(/TIME|SCAN/.test(command) ? '-NOPERM\r\n' : reply)
        }
      })
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    closeAfterTest(() => server.close())
    const cache = openCache([server.address() as AddressInfo], { operationTimeout: 1 })
    cache.on('error', () => undefined)
    await expect(cache.set('a', 1)).rejects.toThrow(CacheConnectionError)
  })

  it("rejects a commit or add with UNKNOWN_OUTCOME if the server's reply is malformed", async () => {
    const server = createServer({ noDelay: true }, (socket) => {
      socket.on('error', () => undefined)
      socket.on('data', (data) => {
        for (const command of data.toString('latin1').split(/^\*/m).slice(1)) {
          const keys = Number.parseInt(command, 10) - 1
          if (/TIME|SCAN/.test(command)) socket.write('-NOPERM\r\n')
          else if (command.includes('GETRANGE')) socket.write('$0\r\n\r\n')
          else socket.write(command.includes('MGET') ? `*${keys}\r\n${'$-1\r\n'.repeat(keys)}` : '+PONG\r\n')
        }
      })
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    closeAfterTest(() => server.close())
    // Each call has a client of its own, because a commit with an unknown outcome queues the deletion of its keys.
    const open = () => {
      const cache = openCache([server.address() as AddressInfo], { operationTimeout: 2 })
      cache.on('error', () => undefined)
      return cache
    }
    const isUnknown = { code: 'UNKNOWN_OUTCOME' }
    await expect(open().transaction((txn) => txn.set('a', 1))).rejects.toMatchObject(isUnknown)
    await expect(open().add('a', 1)).rejects.toMatchObject(isUnknown)
  })

  it('correctly reports whether a deleted key existed when one of three replicas is slow', async () => {
    const proxies = await Promise.all([1, 2, 3].map(async () => (await behindProxy()).proxy))
    const cache = openCache(proxies, { replicationFactor: 3, readQuorum: 2, quorum: 'strict', operationTimeout: 20 })
    for (const slow of proxies) {
      await cache.set('a', 1)
      slow.delay = 700
      expect(await cache.delete('a')).toBe(true)
      expect(await cache.delete('a')).toBe(false)
      slow.delay = 0
    }
  })

  it("doesn't time out a call just because the event loop was blocked", async () => {
    const { proxy } = await behindProxy()
    const cache = openCache([proxy], { operationTimeout: '500ms' })
    const first = cache.set('a', 1)
    block(700)
    await first
    for (const call of [() => cache.get('a'), () => cache.getOrSet('a', () => 'from the source')]) {
      const answer = call()
      block(700)
      expect(await answer).toBe(1)
    }
  })

  it('allows the full operationTimeout for its first calls on a high-latency connection', async () => {
    const { proxy } = await behindProxy()
    proxy.delay = 200
    const cache = openCache([proxy])
    await cache.set('a', 1)
    expect(await cache.get('a')).toBe(1)
  })

  it('allows the full operationTimeout for its first calls on a high-latency TLS connection', async () => {
    const server = await startSecureServer()
    closeAfterTest(() => server.stop())
    const proxy = await FaultProxy.open(server.port)
    proxy.delay = 120
    const cache = openCache([proxy], { tls: server.user('app').tls, username: 'app', password: PASSWORD })
    await cache.set('a', 1)
    expect(await cache.get('a')).toBe(1)
  })

  it('retries a write on the new primary when the old one responds with READONLY after a failover', async () => {
    const [{ server: old, proxy }, next] = await Promise.all([behindProxy(), startRedisServer()])
    const cache = openCache([proxy])
    await cache.set('a', 1)
    const admin = await RespClient.open(old.port)
    await admin.send('REPLICAOF', '127.0.0.1', String(next.port))
    const write = cache.set('a', 2)
    await pause(300)
    proxy.target = next.port
    await write
    expect(await cache.get('a')).toBe(2)
    await admin.close()
  })

  it('completes a write that was issued while the server was restarting', async () => {
    const server = await startRedisServer()
    const cache = openCache([server])
    await cache.set('a', 1)
    await server.kill()
    const write = cache.set('a', 2)
    await startRedisServer({ port: server.port })
    await write
    expect(await cache.get('a')).toBe(2)
  })

  it('keeps working while connections are repeatedly reset or silently dropped', async () => {
    const { proxy } = await behindProxy()
    const cache = openCache([proxy])
    for (let i = 0; i < 6; i++) {
      const calls = Array.from({ length: 20 }, (_, n) => cache.set(`key${n}`, i))
      if (i % 2 === 0) setImmediate(() => proxy.reset())
      else proxy.forget()
      await Promise.all(calls)
      expect(await cache.get('key7')).toBe(i)
    }
    await vi.waitUntil(() => proxy.connections <= 3, { timeout: 5000 })
  })

  it('reports a missing, wrong, or hanging password, while getOrSet falls back to its loader', async () => {
    const server = await startRedisServer({ args: ['--requirepass', 'secret'] })
    await expect(openCache([server]).set('a', 1)).rejects.toMatchObject({
      code: 'NOAUTH',
      message: expect.stringMatching(/needs a password/),
    })
    await expect(openCache([server], { password: 'wrong' }).get('a')).rejects.toMatchObject({ code: 'WRONGPASS' })
    // Before AUTH, the server disconnects on a command as long as an increment's, and increments are never resent.
    for (const [options, code] of [
      [{}, 'NOAUTH'],
      [{ password: 'wrong' }, 'WRONGPASS'],
    ] as const) {
      const cache = openCache([server], options)
      for (let i = 0; i < 2; i++) await expect(cache.increment('n')).rejects.toMatchObject({ code })
    }
    const password = () => new Promise<string>(() => undefined)
    await expect(openCache([server], { password, operationTimeout: 0.3 }).get('a')).rejects.toThrow(/has not returned/)
    expect(await openCache([server], { password: 'wrong' }).getOrSet('a', () => 'from the source')).toBe(
      'from the source',
    )
  })
})
