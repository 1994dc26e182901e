import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it, vi } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'
import { openCache } from '#kit/clients/open-cache.js'
import { infoOf } from '#kit/clients/server-keys.js'
import {
  closeAfterTest,
  IN_MEMORY,
  requireRedis,
  startRedisServer,
  temporaryFolder,
} from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'
import { textOf } from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'

/** Reads a key at the start and for each line of its input, and prints the value. */
const readerOf = (library: string, port: number) => `
  import { DistributedCache } from '${pathToFileURL(library)}'
  const cache = new DistributedCache({ nodes: '127.0.0.1:${port}', nearCache: true, operationTimeout: 30 })
  const read = async () => console.log(await cache.get('key'))
  await cache.start()
  await read()
  process.stdin.on('data', read).on('end', () => process.exit())`

describe.runIf(requireRedis())('frozen processes with a near cache', () => {
  it('are disconnected before their buffers cause evictions, and read fresh values after resuming', async () => {
    // Use 1/16 of the default buffer limit for subscribers, so that the test needs only 1/16 of the writes to reach it.
    const limits = ['--client-output-buffer-limit', 'pubsub', '2mb', '0', '0', '--maxmemory', '48mb']
    const server = await startRedisServer({ args: [...IN_MEMORY, ...limits, '--maxmemory-policy', 'allkeys-lru'] })
    const writer = openCache([server], { operationTimeout: 30 })
    await writer.set('key', 'old')
    const library = join(temporaryFolder(), 'distributed.mjs')
    await buildDistributed(library)
    const readers = Array.from({ length: 8 }, () => {
      const args = ['--input-type=module', '-e', readerOf(library, server.port)]
      const child = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'inherit'] })
      closeAfterTest(() => child.kill('SIGKILL'))
      return child
    })
    const nextLines = () => Promise.all(readers.map(async ({ stdout }) => String(await once(stdout, 'data')).trim()))
    expect(await nextLines()).toEqual(readers.map(() => 'old'))
    await vi.waitFor(async () => expect(await infoOf(server, 'tracking_clients')).toBe(8), { timeout: 30_000 })
    for (const reader of readers) reader.kill('SIGSTOP')

    // Each round reports a megabyte of keys to each reader, and stores nothing new.
    const entries = Array.from({ length: 1000 }, (_, i) => [`${'k'.repeat(1000)}${i}`, 1] as const)
    for (let round = 0; round < 24; round++) await writer.setMany(entries)
    await writer.set('key', 'new')
    expect(await infoOf(server, 'evicted_keys')).toBe(0)
    expect(textOf(await command(server, 'CLIENT', 'LIST'))).not.toMatch(/ flags=\w*t/)

    const lines = nextLines()
    // A near cache may serve a stale value for two seconds after its last check.
    await new Promise((resolve) => setTimeout(resolve, 2000))
    for (const reader of readers) {
      reader.kill('SIGCONT')
      reader.stdin.write('\n')
    }
    expect(await lines).toEqual(readers.map(() => 'new'))
  }, 120_000)
})
