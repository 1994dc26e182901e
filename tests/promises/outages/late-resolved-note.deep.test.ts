import { expect, it } from 'vitest'
import { numbered, storeOf } from '#kit/clients/cache-files.js'
import { logCommands } from '#kit/clients/command-log.js'
import { openCache } from '#kit/clients/open-cache.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { createResolvedNote, noteKeyOf } from '../../../packages/distributed/src/redis/format/note.js'
import { storeNote } from '../../../packages/distributed/src/redis/per-server/documents/store-note.js'
import type { RedisStore } from '../../../packages/distributed/src/redis/store/redis-store.js'

it("a missed-write note doesn't trigger a repair scan if only the slower server has it marked resolved", async () => {
  const [fast, slow] = await startNodes(2)
  const log = await logCommands(slow)
  const line = await FaultProxy.open(log.port)
  const cache = openCache([fast, line], { operationTimeout: 20 })
  const bystanders = new Map(numbered('bystander ', 20).map((key) => [key, 'kept']))
  const read = () => cache.getMany([...bystanders.keys()])
  await cache.setMany(bystanders)
  await read()

  // This is the state left by a client that was killed after marking a note resolved on only one of two servers.
  const { replicas } = storeOf(cache) as RedisStore
  const [onFast, onSlow] = [fast, line].map(({ port }) => replicas.byId(`127.0.0.1:${port}`)!)
  const now = Date.now()
  const note = { writer: 7, at: now, since: now, until: now, servers: [onSlow.id], isAbandoned: true }
  expect(await storeNote(onSlow, createResolvedNote(note, now))).toBeUndefined()
  expect(await storeNote(onFast, note)).toBeUndefined()
  line.delay = 50
  log.commands.length = 0

  // Calls make the client poll the notes. A scan started by the first poll would be running by the third.
  const pollsAfterRead = async (): Promise<number> => {
    await read()
    return log.commands.filter((command) => command.includes(noteKeyOf('mtaio', 0))).length
  }
  await expect.poll(pollsAfterRead, { timeout: 60_000 }).toBeGreaterThanOrEqual(3)
  expect(log.count('SCAN')).toBe(0)
  expect(await read()).toEqual(bystanders)
})
