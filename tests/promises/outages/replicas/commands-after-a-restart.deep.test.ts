/**
 * Runs the `mtaio` command against a server that restarted empty. It must not hide the restart from the application, or
 * report one that's already been repaired.
 */
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { useCommand } from '#kit/clients/run-command.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { startRestartable } from '#kit/servers/restartable-server.js'
import { Placement } from '../../../../packages/distributed/src/redis/operations/placement.js'

type Address = { readonly port: number }

const KEYS = Array.from({ length: 30 }, (_, index) => `key ${index}`)
const SOON = { timeout: 30_000, interval: 100 }
const mtaio = useCommand()

const addressOf = ({ port }: Address): string => `127.0.0.1:${port}`
const open = (servers: Address[], replicationFactor = 2) =>
  openCache(servers, { replicationFactor, operationTimeout: 20 })
const run = (servers: Address[], words: string) =>
  mtaio.run([...words.split(' '), '--url', servers.map(addressOf).join()])

async function doctor(servers: Address[]): Promise<string | undefined> {
  return /^(\w+) +copies/m.exec((await run(servers, 'doctor')).output)?.[1]
}

async function fill(servers: Address[], replicationFactor?: number): Promise<void> {
  const cache = open(servers, replicationFactor)
  await cache.setMany(
    [...KEYS, 'other'].map((key) => [key, 1] as const),
    '1d',
  )
  await cache.close()
}

async function runApplicationUntilOk(servers: Address[], replicationFactor?: number): Promise<void> {
  const cache = open(servers, replicationFactor)
  await vi.waitFor(async () => {
    await cache.get('busy')
    expect(await doctor(servers)).toBe('ok')
  }, SOON)
  await cache.close()
}

async function keysLeft(servers: Address[], replicationFactor?: number): Promise<string[]> {
  const found = await open(servers, replicationFactor).getMany(KEYS)
  return KEYS.filter((key) => found.get(key) === 1)
}

describe.runIf(requireRedis())('a server that has restarted empty', () => {
  it.each([
    ['del other', 0],
    ['del --tag other --yes', 150],
    ['migrate', 0],
  ])('is resynced even if `%s` reaches it before the application does (latency: %i ms)', async (words, delay) => {
    const [a, b] = await Promise.all([startRestartable(), startRestartable()])
    const line = await FaultProxy.open(b.port)
    const servers = [a, line]
    await fill(servers)
    await b.restart()
    line.delay = delay
    await run(servers, words)
    line.delay = 0
    expect(await doctor(servers)).toBe('problem')
    await runApplicationUntilOk(servers)
    await a.restart()
    expect(await keysLeft(servers)).toEqual(KEYS)
  })

  it("isn't written to by the get, keys, and doctor commands", async () => {
    const servers = await Promise.all([startRestartable(), startRestartable()])
    await fill(servers)
    await servers[1].restart()
    for (const words of ['get other', 'keys', 'doctor']) await run(servers, words)
    expect(await command(servers[1], 'DBSIZE')).toBe(0)
  })

  it('passes doctor again without losing newer entries when replicationFactor is 1', async () => {
    const servers = await Promise.all([startRestartable(), startRestartable()])
    await fill(servers, 1)
    await servers[1].restart()
    await run(servers, 'del other')
    expect(await doctor(servers)).toBe('problem')
    const placement = new Placement(servers.map(addressOf))
    const lost = KEYS.filter((key) => placement.order(key)[0] === addressOf(servers[1]))
    await open(servers, 1).setMany(lost.map((key) => [key, 1] as const))
    await runApplicationUntilOk(servers, 1)
    expect(await keysLeft(servers, 1)).toEqual(KEYS)
  })

  it('passes doctor after repair(), even if no entry belongs on it', async () => {
    const servers = await Promise.all([startRestartable(), startRestartable(), startRestartable()])
    const cache = open(servers)
    await cache.set('only', 1)
    const last = new Placement(servers.map(addressOf)).order('only')[2]
    const spare = servers.find((server) => addressOf(server) === last)!
    await spare.restart()
    await cache.repair()
    await cache.close()
    expect(await doctor(servers)).toBe('ok')
  })
})
