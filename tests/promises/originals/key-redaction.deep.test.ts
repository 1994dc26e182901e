/** The key of a session or a token is a secret, so a logged error must not show it. */
import { inspect } from 'node:util'
import { expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { stall } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

const TOKEN = 'f81d4fae'

async function expectHidden(calls: readonly Promise<unknown>[]): Promise<void> {
  for (const result of await Promise.allSettled(calls)) {
    expect(result.status).toBe('rejected')
    const { reason } = result as PromiseRejectedResult
    expect(inspect([reason, reason.message, reason.failed && [...reason.failed.values()]], { depth: 9 })).not.toContain(
      TOKEN,
    )
  }
}

it.runIf(requireRedis())('errors redact keys in an originals namespace, but not in other namespaces', async () => {
  const server = await startRedisServer()
  const cache = openCache([server], { operationTimeout: 30 })
  const tokens = cache.namespace('auth', { originals: true }).namespace('tokens')
  const events: unknown[] = []
  cache.on('error', (error) => events.push(error))
  const txn = tokens.transaction()
  await txn.get(TOKEN)
  await txn.set(TOKEN, 1)
  await tokens.set(TOKEN, 'text')
  await command(server, 'SET', `mtaio/auth/tokens:${TOKEN} damaged`, 'not a record')
  await expectHidden([
    txn.commit(),
    tokens.transaction().set(TOKEN, undefined),
    tokens.transaction(async (each) => each.set(TOKEN, undefined)),
    tokens.set(TOKEN, () => 1),
    tokens.set(TOKEN, undefined),
    tokens.increment(TOKEN),
    tokens.get(`${TOKEN} damaged`),
    tokens.getMany([`${TOKEN} damaged`, 'other']),
    tokens.getOrThrow(TOKEN.repeat(20)),
    tokens.getOrSet(`${TOKEN} 1`, () => undefined),
  ])
  await tokens.getOrSet(`${TOKEN} 2`, () => () => 1)
  expect(inspect(events)).toContain('cannot store <hidden key>')
  expect(inspect(events)).not.toContain(TOKEN)
  await expect(tokens.getOrThrow('absent')).rejects.toHaveProperty('key', 'absent')
  await expect(cache.getOrThrow(TOKEN)).rejects.toThrow(TOKEN)
})

it.runIf(requireRedis())('timeout errors redact keys in an originals namespace', async () => {
  const server = await startRedisServer()
  const tokens = openCache([server], { operationTimeout: '400ms' }).namespace('auth', { originals: true })
  await vi.waitFor(() => tokens.increment(TOKEN), 20_000)
  stall(server)
  const keys = [`${TOKEN} 1`, `${TOKEN} 2`]
  await expectHidden([
    tokens.increment(TOKEN),
    tokens.get(TOKEN),
    tokens.take(TOKEN),
    tokens.getMany(keys),
    tokens.deleteMany(keys),
  ])
})
