/** A write that follows a read needs the record that was read, because a later change may have been evicted. */
import { SessionStore } from '@mtaio/core/express-session'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { SINGLE_COPY_ON_REDIS } from '#kit/clients/single-copy.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { command } from '#kit/servers/redis-topologies.js'

describe.runIf(requireRedis())('after its record has gone', () => {
  it.each(SINGLE_COPY_ON_REDIS)('a commit conflicts on %s, even if the key was loaded again', async (_, start) => {
    const { open, masters } = await start()
    const [cache, other] = await Promise.all([open(), open()])
    for (const reloaded of [undefined, 'reloaded']) {
      await cache.set('session', 'logged in')
      const committing = cache.transaction(async (txn) => {
        const session = await txn.get('session')
        await other.delete('session')
        // The other shards respond with a redirect.
        await Promise.allSettled(masters.map((master) => command(master, 'DEL', 'mtaio:session')))
        if (reloaded) await other.getOrSet('session', () => reloaded).then(() => other.get('session'))
        await txn.set('session', `${session}, updated`)
      })
      await expect(committing).rejects.toMatchObject({ code: 'CONFLICT' })
      expect(await other.get('session')).toBe(reloaded)
    }
  })

  it('a take gets nothing', async () => {
    const server = await startRedisServer()
    const proxy = await FaultProxy.open(server.port)
    const [cache, other] = [proxy, server].map((each) => openCache([each], { operationTimeout: 60 }))
    await cache.set('token', 'valid')
    const held = { what: 'silence', direction: 'replies' } as const
    await command(server, 'CONFIG', 'RESETSTAT')
    proxy.begin(held)
    const taking = cache.take('token')
    const statistics = async () => Buffer.from((await command(server, 'INFO', 'commandstats')) as string).toString()
    await expect.poll(statistics, { timeout: 10_000 }).toContain('cmdstat_mget')
    expect(await other.take('token')).toBe('valid')
    await command(server, 'DEL', 'mtaio:token')
    proxy.end(held)
    expect(await taking).toBeUndefined()
  })
})

it.runIf(requireRedis())("a save doesn't restore a session that was ended by shortening its life", async () => {
  const server = await startRedisServer()
  const [mine, theirs] = [0, 1].map(() => new SessionStore(openCache([server], { operationTimeout: 20 })))
  const call = (run: (done: (error?: unknown, result?: unknown) => void) => void) =>
    new Promise((resolve) => run((_, result) => resolve(result)))
  const lasting = (maxAge: number) => ({ cookie: { originalMaxAge: maxAge, maxAge }, user: 'ada' })
  await call((done) => mine.set('id', lasting(60_000), done))
  const session = (await call((done) => mine.get('id', done))) as ReturnType<typeof lasting>
  await call((done) => theirs.touch('id', lasting(1), done))
  await expect.poll(() => call((done) => theirs.get('id', done))).toBeFalsy()
  session.user = 'ada, updated'
  await call((done) => mine.set('id', session, done))
  expect(await call((done) => theirs.get('id', done))).toBeFalsy()
})
