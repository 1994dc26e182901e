/** A server's error for one invalidation arrives after a second one has failed and been queued. */
import type { Cache } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { inVirtualTime } from '#kit/simulated/virtual-time.js'
import { MAX_LEAD } from '../../../../packages/distributed/src/redis/per-server/clock/shared-clock.js'
import type { Server, WriteHandler } from '../../../../packages/distributed/src/redis/per-server/server.js'

const RESET = new CacheConnectionError('The connection was reset', { code: 'ECONNRESET' })
const KEYS = Array.from({ length: 40 }, (_, index) => `key ${index}`)
const ENTRIES = KEYS.map((key) => [key, 'stored'] as const)
/** More than the clients' estimates of the servers' time can differ, in ms. */
const CLOCK_MARGIN = 50

const countIn = async (cache: Cache<string>, name: string) =>
  [...(await cache.namespace(name).getMany(KEYS)).values()].filter(Boolean).length

describe.each([
  { call: 'deleteByTag', inheritTags: false },
  { call: 'deleteByTag', inheritTags: true },
  { call: 'clear', inheritTags: false },
])('a $call in the retry queue, inheritTags: $inheritTags', ({ call, inheritTags }) => {
  it("isn't overwritten by an earlier invalidation whose error arrives late", () =>
    inVirtualTime({ servers: 2 }, async (testbed) => {
      const options = { inheritTags, replicationFactor: 1, operationTimeout: 60 }
      const { cache: writer, set } = testbed.client('writer', options)
      const reader = testbed.client('reader', options).cache
      await Promise.all([writer.start(), reader.start()])
      const invalidate = (cache: Cache<string>) => {
        const pages = cache.namespace('pages')
        return call === 'clear' ? pages.clear() : pages.deleteByTag('tag')
      }
      const servers = set.all
      const [silent, other] = servers

      let isUp = true
      Object.defineProperty(silent, 'isUp', { get: () => isUp, set: () => undefined })
      const unanswered: WriteHandler[] = []
      const failOn = (server: Server) => (handler: WriteHandler) =>
        testbed.time.schedule(() => handler.onWriteError(server, RESET, false), 1)
      vi.spyOn(silent, 'write')
        .mockImplementation(failOn(silent))
        .mockImplementationOnce((handler) => {
          unanswered.push(handler)
          // The call does not wait for a server that is found to be down.
          queueMicrotask(() => {
            isUp = false
          })
        })
      await invalidate(writer)
      // A `clear` is dated in the future, and the entries must be too new for the first one to remove them.
      await testbed.sleep(MAX_LEAD + CLOCK_MARGIN)
      await reader.namespace('pages').setMany(ENTRIES, { tags: ['tag'] })
      await reader.namespace('bystanders').setMany(ENTRIES)
      await testbed.sleep(CLOCK_MARGIN)

      vi.spyOn(other, 'write').mockImplementation(failOn(other))
      await expect(invalidate(writer.with({ timeout: '300ms' }))).rejects.toThrow(CacheConnectionError)
      while (!other.retryQueue.hasInvalidations) await testbed.sleep(1)
      unanswered[0].onWriteError(silent, RESET, false)

      isUp = true
      for (const server of servers) vi.mocked(server.write).mockRestore()
      for (const { retryQueue } of servers) while (retryQueue.size > 0) await retryQueue.flush()
      expect(await countIn(writer, 'pages')).toBe(0)
      await testbed.sleep(10_000)
      for (const cache of [reader, testbed.client('newcomer', options).cache]) {
        expect([await countIn(cache, 'pages'), await countIn(cache, 'bystanders')]).toEqual([0, KEYS.length])
      }
    }))
})
