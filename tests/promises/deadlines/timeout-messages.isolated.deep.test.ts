/** A timeout message names the operation, how long it waited, the server, and the option that sets the limit. */
import { expect, it, vi } from 'vitest'
import { openFile, openRaw, tempPath } from '#kit/clients/cache-files.js'
import { openCache } from '#kit/clients/open-cache.js'
import { stall } from '#kit/faults/server-trouble.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

async function expectFacts(call: Promise<unknown>, ...facts: (string | RegExp)[]): Promise<void> {
  const message = await call.then(String, (error: Error) => error.message)
  for (const fact of [...facts, /\d+ ms/, '`cache.with`']) expect(message).toMatch(fact)
}

async function connect() {
  const server = await startRedisServer()
  const cache = openCache([server], { operationTimeout: '600ms' })
  await vi.waitFor(() => cache.set('k', 1), 20_000)
  return { server, cache, address: `127.0.0.1:${server.port}` }
}

it.runIf(requireRedis())(
  'a timeout error names the server, the duration, and the option when the server is frozen',
  async () => {
    const { server, cache, address } = await connect()
    stall(server)
    await Promise.all([
      expectFacts(cache.get('k'), 'a read', address, 'operationTimeout'),
      expectFacts(cache.increment('n'), address, 'operationTimeout'),
      expectFacts(cache.with({ timeout: '100ms' }).has('other'), address),
      expectFacts(openCache([server], { operationTimeout: '300ms' }).get('k'), address, 'operationTimeout'),
    ])
  },
)

it.runIf(requireRedis())(
  'a timeout error names the write, or the read queued behind it, when the server pauses writes',
  async () => {
    const { server, cache, address } = await connect()
    await command(server, 'CLIENT', 'PAUSE', 60_000, 'WRITE')
    await Promise.all([
      expectFacts(cache.set('other', 2), 'a write', address, 'operationTimeout'),
      expectFacts(cache.with({ timeout: '1500ms' }).set('k', 2), address),
      expectFacts(
        cache.get('k'),
        `a read has waited 600 ms for ${address} to answer earlier changes`,
        'operationTimeout',
      ),
    ])
  },
)

it.runIf(requireRedis())(
  'a timeout error mentions earlier writes if the read spent most of its time queued behind them',
  async () => {
    const { server, cache, address } = await connect()
    stall(server)
    await Promise.all([
      expectFacts(cache.with({ timeout: '450ms' }).set('k', 2), address),
      expectFacts(cache.get('k'), 'a read has waited', `600 ms for ${address} to answer earlier changes`),
    ])
  },
)

it('a timeout error names the file, the duration, and the option when SQLite is locked', async () => {
  const path = tempPath()
  const cache = openFile(path, { operationTimeout: '200ms' })
  await vi.waitFor(() => cache.set('k', 1), 20_000)
  const other = openRaw(path)
  other.exec('BEGIN IMMEDIATE')
  await expectFacts(cache.set('k', 2), 'a write', path, 'operationTimeout')
  other.exec('ROLLBACK')
})
