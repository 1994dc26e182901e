/** The test decides when a server's errors arrive. `queued-parts.isolated.deep.test.ts` cuts real connections. */

import { tagsOfChangedParts } from '@mtaio/core/engine'
import { withCache } from '@mtaio/decorators'
import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { serverSetOf } from '#kit/clients/server-set.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import type { WriteHandler } from '../../../../packages/distributed/src/redis/per-server/server.js'

const RESET = new CacheConnectionError('The connection was reset', { code: 'ECONNRESET' })

it("a parent entry on another server is invalidated even if the child's server reports its failure late", async () => {
  const nodes = await startNodes(2)
  const options = { inheritTags: true, replicationFactor: 1, operationTimeout: 60 }
  const [writer, reader] = [openCache(nodes, options), openCache(nodes, options)]
  await Promise.all([writer.start(), reader.start()])
  const servers = serverSetOf(writer)
  const [away, reachable] = servers.all
  const idOn = (server: typeof away, keyOf: (id: number) => string) => {
    let id = 0
    while (!servers.routing.routeOf(keyOf(id)).owners.includes(server)) id++
    return id
  }
  const userId = idOn(away, (id) => `user:${id}`)
  const part = `user:${userId}`
  const pageId = idOn(reachable, (id) => `page:${id}`)
  let name = 'old'
  const user = withCache(reader, { namespace: 'user' })(async (_id: number) => name)
  const visit = () => reader.getOrSet(`page:${pageId}`, () => user(userId))
  // Each client has its own estimate of the servers' time.
  const passReadersTime = async () => {
    const now = serverSetOf(reader).time.now()
    await expect.poll(() => servers.time.now(), { timeout: 20_000 }).toBeGreaterThan(now + 1)
  }
  await visit()
  await passReadersTime()

  let isUp = false
  Object.defineProperty(away, 'isUp', { get: () => isUp, set: () => undefined })
  const unanswered: WriteHandler[] = []
  const write = vi.spyOn(away, 'write').mockImplementation((handler) => {
    if (handler.isBackground) return handler.onWriteError(away, RESET, false)
    unanswered.push(handler)
    // The call does not wait for a server that is found to be down.
    queueMicrotask(() => {
      isUp = false
    })
  })
  // These are the two steps of `cacheEvict`. The server seems to be back for the second one.
  name = 'new'
  await writer.delete(part)
  isUp = true
  await writer.deleteByTag(tagsOfChangedParts([part]))
  expect(unanswered).not.toHaveLength(0)
  for (const handler of unanswered) handler.onWriteError(away, RESET, false)
  expect(await visit()).toBe('old')
  await passReadersTime()

  isUp = true
  write.mockRestore()
  while (away.retryQueue.size > 0) await away.retryQueue.flush()
  await reachable.retryQueue.flush()
  expect(await visit()).toBe('new')
})
