/** Restarting an embedded server empties it, so servers and clients since 3.0.0 can be upgraded in either order. */
import * as core from '@mtaio/core'
import * as distributed from '@mtaio/distributed'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { json } from '#kit/clients/command-in-process.js'
import { logCommands } from '#kit/clients/command-log.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { type OldModule, oldBuild } from '../old-build.js'

type Release = '1.19.4' | '3.0.0' | 'today'

const builds = { today: { core, distributed } } as unknown as Record<Release, Record<'core' | 'distributed', OldModule>>
beforeAll(async () => {
  builds['1.19.4'] = await oldBuild('1.19.4')
  builds['3.0.0'] = await oldBuild('3.0.0')
}, 240_000)

const KEYS = Array.from({ length: 40 }, (_, i) => `key${i}`)
const forEachKey = (call: (key: string) => Promise<unknown>) => Promise.all(KEYS.map(call))

async function startNode(release: Release): Promise<{ port: number }> {
  const node = new builds[release].distributed.CacheNode({ port: 0 })
  await node.start()
  onTestFinished(() => node.stop())
  return node
}

function connect(release: Release, { port }: { port: number }) {
  const cache = new builds[release].distributed.DistributedCache({ nodes: [['127.0.0.1', port]], operationTimeout: 30 })
  onTestFinished(() => cache[Symbol.asyncDispose]())
  return { cache, withLock: builds[release].core.withLock }
}

async function raceBothClients(server: { port: number }): Promise<void> {
  const clients = [connect('3.0.0', server), connect('today', server)]
  const race = (call: (client: (typeof clients)[number], key: string) => Promise<unknown>) =>
    Promise.all(clients.map((client) => forEachKey((key) => call(client, key))))
  const expectAll = async (prefix: string, value: unknown) =>
    expect((await race(({ cache }, key) => cache.get(prefix + key))).flat()).toEqual(
      [...KEYS, ...KEYS].map(() => value),
    )
  const expectOneWinner = ([first, second]: unknown[][]) =>
    expect(KEYS.filter((_, i) => Boolean(first![i]) === Boolean(second![i]))).toEqual([])
  await clients[0]!.cache.set('unrelated', 'kept')

  for (let round = 0; round < 3; round++) await race(({ cache }, key) => cache.increment(`counter:${key}`))
  await expectAll('counter:', 6)

  expectOneWinner(await race(({ cache }, key) => cache.add(`token:${key}`, 'token')))
  expectOneWinner(await race(({ cache }, key) => cache.take(`token:${key}`)))

  const addOne = async (cache: any, key: string) => cache.set(key, ((await cache.get(key)) ?? 0) + 1)
  await race(({ cache }, key) => cache.transaction((tx: unknown) => addOne(tx, `commit:${key}`), { retries: 5 }))
  await expectAll('commit:', 2)
  await race(({ cache, withLock }, key) =>
    withLock(cache, key, () => addOne(cache, `locked:${key}`), { timeout: '30s' }),
  )
  await expectAll('locked:', 2)

  for (const [i, { cache }] of clients.entries()) {
    const large = 'x'.repeat(40_000)
    await forEachKey((key) => cache.set(`tagged:${key}`, large, { tags: [key] }))
    await expectAll('tagged:', large)
    await forEachKey((key) => clients[1 - i]!.cache.deleteByTag(key))
    await expectAll('tagged:', undefined)
  }
  expect(await clients[1]!.cache.get('unrelated')).toBe('kept')
}

describe("3.0.0's client and today's work together", () => {
  it.each(['3.0.0', 'today'] as const)('on an embedded server of %s', async (release) =>
    raceBothClients(await startNode(release)),
  )
  it.runIf(requireRedis())('on Redis', async () => raceBothClients(await startRedisServer()))
})

describe("today's client on an embedded server of 3.0.0", () => {
  it("sends each script's text at most once for a burst on a new connection", async () => {
    const log = await logCommands(await startNode('3.0.0'))
    const { cache } = connect('today', log)
    const keys = Array.from({ length: 200 }, (_, i) => `key${i}`)
    const results = await Promise.all(keys.map((key, i) => (i % 2 === 0 ? cache.increment(key) : cache.add(key, 1))))
    expect(results).toEqual(keys.map((_, i) => (i % 2 === 0 ? 1 : true)))
    expect(log.count('EVAL')).toBeLessThanOrEqual(2)
  })
})

it('a write on an embedded server of 1.19.4 rejects, and says to upgrade it', async () => {
  const { cache } = connect('today', await startNode('1.19.4'))
  await expect(cache.set('key', 1)).rejects.toThrow(/upgrade it/)
})

it.each([
  ['today', 'ok'],
  ['3.0.0', 'note'],
  ['1.19.4', 'problem'],
] as const)("doctor rates the scripts of %s's embedded server as: %s", async (release, level) => {
  const { port } = await startNode(release)
  const { findings } = await json(['doctor', '--url', `redis://127.0.0.1:${port}`])
  expect(findings.filter(({ check }: { check: string }) => check === 'scripts')).toMatchObject([{ level }])
})
