/** Invalidations of a tag that other clients keep writing and invalidating succeed on a healthy server. */
import { setTimeout as sleep } from 'node:timers/promises'
import { DistributedCache } from '@mtaio/distributed'
import { Redis } from 'ioredis'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { closeAfterTest, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const PATIENT = { operationTimeout: 20 }
const TAGGED = { tags: ['t'] }

describe.runIf(requireRedis())('a busy tag', () => {
  it('rejects no call of eight clients that write and invalidate it', async () => {
    const server = await startRedisServer()
    const errors: unknown[] = []
    const work = async (id: number) => {
      const cache = openCache([server], PATIENT)
      for (let round = 0; round < 60; round++) {
        await cache.set(`key ${id}`, round, TAGGED)
        await cache.deleteByTag('t').catch((error) => errors.push(error.code))
        expect(await cache.get(`key ${id}`)).toBeUndefined()
      }
    }
    await Promise.all(Array.from({ length: 8 }, (_, id) => work(id)))
    expect(errors).toEqual([])
  })

  // Before each attempt reaches the server, a rival invalidates the tag (i) or writes an entry with it (w).
  it.each([
    ['deleteByTag', 'iiiiiw'],
    ['expireByTag', 'iiiiiw'],
    ['deleteByTag', 'iiiiiwww'],
  ] as const)('lets %s succeed after losing to %s', async (method, rivalCalls) => {
    const server = await startRedisServer()
    const rival = openCache([server], PATIENT)
    const client = new Redis(server.port, '127.0.0.1')
    closeAfterTest(() => client.disconnect())
    const cache = new DistributedCache({ nodes: [client], ...PATIENT })
    closeAfterTest(() => cache.close())
    await cache.setMany({ old: 1 }, TAGGED)
    await cache.set('bystander', 1)
    await rival.start()

    const left = [...rivalCalls]
    const letRivalGoFirst = async (call: string) => {
      // This outlasts the first lead that a retry gets.
      await sleep(30)
      await (call === 'i' ? rival.deleteByTag('t') : rival.set('new', 1, TAGGED))
    }
    const send = client.sendCommand.bind(client)
    vi.spyOn(client, 'sendCommand').mockImplementation((command) => {
      const call = command.name.toUpperCase() === 'EVALSHA' ? left.shift() : undefined
      if (call === undefined) return send(command)
      void letRivalGoFirst(call).then(() => send(command))
      return command.promise
    })
    await cache[method]('t')

    expect(left.length).toBeLessThanOrEqual(rivalCalls.length - 6)
    expect([await rival.get('old'), await rival.get('bystander')]).toEqual([undefined, 1])
  })
})
