/** Opens two clients of one cache, and an adapter over each. */
import { randomUUID } from 'node:crypto'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Cache } from '@mtaio/core'
import { ManualClock } from '@mtaio/core/testing'
import { createCache, MAX_STALENESS } from '@mtaio/distributed'
import { afterAll, beforeAll, onTestFinished } from 'vitest'
import { type RedisServer, requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { converter } from '../converting-codec.js'
import type { Adapter } from './adapters.js'
import type { Backend, Setting } from './settings.js'

/** In memory, both clients are the same object. */
interface Clients {
  first: Cache
  second: Cache
  /** The clock of the near caches. It stands still, so they stay stale however slow the machine is. */
  nearClock: ManualClock | undefined
}

export type Pair = ReturnType<typeof pairOf>

/** Vitest compares bytes one by one, which would take most of the tests' time. */
const comparable = converter((bytes) => ({ base64: bytes.toString('base64') }))

/**
 * Starts the backends for a test file, and returns a function that opens clients for a `describe` block. Its tests
 * share them, as an application's adapters do, because Next.js's revalidation log is slow to create.
 */
export function useBackends(): (backend: Backend, setting: Setting) => () => Clients {
  let folder: string
  let redis: RedisServer | undefined
  beforeAll(async () => {
    folder = temporaryFolder()
    if (requireRedis()) redis = await startRedisServer()
  })
  afterAll(() => Promise.all([redis?.stop(), rm(folder, { recursive: true })]))

  return (backend, { options, handleOf = (cache) => cache }) => {
    let clients: Clients
    beforeAll(async () => {
      const namespace = randomUUID()
      const urls = { memory: 'memory:', SQLite: join(folder, `${namespace}.db`), Redis: `127.0.0.1:${redis?.port}` }
      const nearClock = options?.nearCache && backend !== 'memory' ? new ManualClock() : undefined
      const open = () => createCache(urls[backend], { namespace, operationTimeout: 20, clock: nearClock, ...options })
      const first = open()
      const second = backend === 'memory' ? first : open()
      await first.start()
      await second.start()
      clients = { first: handleOf(first), second: handleOf(second), nearClock }
      return () => Promise.all([first.close(), second.close()])
    })
    return () => clients
  }
}

/** Returns an adapter that writes through the first client and reads through the second, with keys of its own. */
export function pairOf(adapter: Adapter, { first, second, nearClock }: Clients) {
  const reports: unknown[] = []
  const onError = (error: unknown) => void reports.push(error)
  for (const cache of new Set([first, second])) onTestFinished(cache.on('error', onError))
  let changes = 0
  const context = { onError, changes: () => changes }
  const [writer, reader] = [adapter.open(first, context), adapter.open(second, context)]
  const prefix = randomUUID()
  return {
    reports,
    hasNearCache: nearClock !== undefined,
    mayLag: nearClock !== undefined && !adapter.isExact,
    passStaleness: () => nearClock?.advance(MAX_STALENESS),
    verifyNearCache: () => second.start(),
    async write(key: string, version: number): Promise<void> {
      await writer.write(prefix + key, adapter.valueOf(version))
      changes++
    },
    async invalidate(key: string): Promise<void> {
      await writer.invalidate(prefix + key)
      changes++
    },
    read: async (key: string) => comparable((await reader.read(prefix + key)) ?? undefined),
    written: async (version: number) => comparable(adapter.valueOf(version)),
  }
}
