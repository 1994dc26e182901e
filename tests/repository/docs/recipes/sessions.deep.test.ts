/** Runs the recipes in docs/sessions.md and docs/counters.md, and the advice in docs/production.md that affects them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Cache, withLock } from '@mtaio/core'
import { createCache } from '@mtaio/distributed'
import { CacheConnectionError } from '@mtaio/exceptions'
import { describe, expect, it, vi } from 'vitest'
import { BACKENDS, startBackend } from '#kit/clients/every-backend.js'
import { openCache } from '#kit/clients/open-cache.js'
import { fillMemory } from '#kit/faults/server-trouble.js'
import {
  closeAfterTest,
  IN_MEMORY,
  requireRedis,
  startRedisServer,
  temporaryFolder,
} from '#kit/servers/redis-server.js'
import { Gate } from '../../../integrations/adapters/listen.js'
import { blockWith, evaluate, exampleWith } from '../printed.js'

const recipe = (page: string, text: string): string => blockWith(page, text).replace(/^import .*/gm, '')

function loginsIn(cache: Cache) {
  return evaluate<{
    sessions: Cache
    logIn(id: string, userId: number): Promise<void>
    updateSession(id: string, changes: object): Promise<void>
    logOutEverywhere(userId: number): Promise<void>
  }>(`${recipe('sessions.md', 'deleteByTag')}; return { sessions, logIn, updateSession, logOutEverywhere }`, { cache })
}

type Limiter = (user: string) => Promise<number>

function limitersIn(cache: Cache) {
  return evaluate<{ limit: Limiter; createLimiter(name: string, max: number): Limiter }>(
    `${recipe('counters.md', 'increment')}; return { limit, createLimiter }`,
    { createCache: () => cache, console: { log() {} } },
  )
}

/** Runs the recipe for a cron job, and returns the errors that it logs. */
async function runJob(cache: Cache, sendNewsletter: () => unknown): Promise<unknown[]> {
  const errors: unknown[] = []
  const console = { error: (error: unknown) => errors.push(error) }
  await evaluate(recipe('sessions.md', 'sendNewsletter'), { cache, sendNewsletter, withLock, console })
  return errors
}

describe.each(BACKENDS)('on %s', (backend) => {
  async function twoClients(): Promise<[Cache, Cache]> {
    const connect = await startBackend(backend)
    return [connect(), connect()]
  }

  it("logging out on all devices revokes updated sessions, and keeps other users' sessions", async () => {
    const [one, two] = await twoClients()
    const [first, second] = [await loginsIn(one), await loginsIn(two)]
    await Promise.all([first.logIn('phone', 7), second.logIn('laptop', 7), first.logIn('other', 70)])
    await Promise.all([first.updateSession('phone', { theme: 'dark' }), second.updateSession('phone', { cart: 1 })])
    expect(await first.sessions.get('phone')).toEqual({ userId: 7, theme: 'dark', cart: 1 })
    expect(await first.sessions.ttl('phone')).toBeGreaterThan(86_400)
    await second.logOutEverywhere(7)
    await first.updateSession('phone', { theme: 'light' })
    await first.logIn('again', 7)
    // A user's cached data is likely to have the same tag.
    await one.deleteByTag('user:70')
    const found = await Promise.all(['phone', 'laptop', 'other', 'again'].map((id) => second.sessions.has(id)))
    expect(found).toEqual([false, false, true, true])
  })

  it('twenty concurrent updates to one session are all applied', async () => {
    const clients = await Promise.all((await twoClients()).map(loginsIn))
    await clients[0]!.logIn('phone', 7)
    await Promise.all(
      Array.from({ length: 20 }, (_, field) => clients[field % 2]!.updateSession('phone', { [field]: 1 })),
    )
    expect(Object.keys(await clients[0]!.sessions.get('phone'))).toHaveLength(21)
  })

  it('a session stays revoked if an update has read it before the logout', async () => {
    const [one, two] = await twoClients()
    const [first, second] = [await loginsIn(one), await loginsIn(two)]
    await first.logIn('phone', 7)
    const gate = new Gate()
    const transaction = first.sessions.transaction.bind(first.sessions)
    Object.assign(first.sessions, {
      transaction: (work: (txn: unknown) => Promise<void>, options: object) =>
        transaction((txn) => work(txn).then(() => gate.pass()), options),
    })
    const update = first.updateSession('phone', { theme: 'dark' })
    await gate.reached
    await second.logOutEverywhere(7)
    gate.open()
    await update
    expect(await second.sessions.has('phone')).toBe(false)
  })

  it('only one client redeems a token', async () => {
    const code = `${recipe('sessions.md', 'reset:')}; return originals`
    const clients: Cache[] = []
    for (const cache of await twoClients()) clients.push(await evaluate<Cache>(code, { createCache: () => cache }))
    await clients[0]!.set('token', 7, '15m')
    expect((await Promise.all(clients.map((client) => client.take('token')))).sort()).toEqual([7, undefined])
  })

  it('a rate limit is shared between clients, but not between users or limiters', async () => {
    const [one, two] = await twoClients()
    const clients = [await limitersIn(one), await limitersIn(two)]
    const waits = await Promise.all(Array.from({ length: 110 }, (_, index) => clients[index % 2]!.limit('ada')))
    expect(waits.filter((wait) => wait === 0)).toHaveLength(100)
    expect(waits.every(Number.isInteger)).toBe(true)
    expect([await clients[0]!.limit('bob'), await clients[0]!.createLimiter('login', 5)('ada')]).toEqual([0, 0])
  })

  it('the cron job is skipped while another client runs it', async () => {
    const [one, two] = await twoClients()
    const gate = new Gate()
    const send = vi.fn(() => gate.pass())
    const running = runJob(one, send)
    await gate.reached
    expect(await runJob(two, send)).toEqual([])
    gate.open()
    expect([await running, send.mock.calls.length]).toEqual([[], 1])
  })

  it("the cron job isn't repeated by a server that starts after it has finished, until the next interval", async () => {
    const [one, two] = await twoClients()
    const send = vi.fn()
    for (const cache of [one, two]) expect(await runJob(cache, send)).toEqual([])
    expect(send).toHaveBeenCalledOnce()
    expect((await one.namespace('cron').ttl('daily-newsletter'))! / 3600).toBeCloseTo(12, 1)
  })

  it('the examples of withLock exclude other clients, and release the lock if the function fails', async () => {
    const [cache, other] = await twoClients()
    const tryLock = () => withLock(other, 'report:7', () => 'acquired', { timeout: 0 })
    for (const code of [recipe('sessions.md', 'report:7'), exampleWith('core/src/locks/with-lock.ts', 'report:7')]) {
      const running = evaluate(code, { cache, withLock, build: tryLock, fetch: tryLock })
      await expect(running).rejects.toMatchObject({ code: 'LOCKED' })
      expect(await tryLock()).toBe('acquired')
    }
  })

  it("releasing an expired lease in a transaction keeps the next owner's lease", async () => {
    const [first, second] = (await twoClients()).map((cache) => cache.namespace('leases', { originals: true }))
    await first!.add('job', 'first', '1m')
    const release = first!.transaction(async (txn) => {
      if ((await txn.get('job')) === 'first') await txn.delete('job')
      await second!.expire('job')
      await second!.add('job', 'second', '1m')
    })
    await expect(release).rejects.toMatchObject({ code: 'CONFLICT' })
    expect(await first!.get('job')).toBe('second')
  })
})

it('the cron job logs its own failure instead of throwing', async () => {
  const failure = new Error('the mail server is down')
  expect(await runJob(createCache(), () => Promise.reject(failure))).toEqual([failure])
})

describe.runIf(requireRedis())('on one Redis server', () => {
  it('the cron job logs an outage instead of throwing', async () => {
    const server = await startRedisServer()
    await server.kill()
    const send = vi.fn()
    const errors = await runJob(openCache([server], { operationTimeout: '200ms' }), send)
    expect([errors, send.mock.calls]).toEqual([[expect.any(CacheConnectionError)], []])
  })

  it('an out-of-memory server keeps sessions and counters, and still logs users out', async () => {
    const server = await startRedisServer()
    const cache = openCache([server], { operationTimeout: 20 })
    const { sessions, logIn, updateSession, logOutEverywhere } = await loginsIn(cache)
    const limit = (await limitersIn(cache)).createLimiter('login', 1)
    await Promise.all([logIn('ada', 7), logIn('bob', 8), limit('ada')])
    const freeMemory = await fillMemory(server)
    await expect(updateSession('ada', { theme: 'dark' })).rejects.toThrow()
    await Promise.all([logOutEverywhere(8), limit('ada').catch(() => {})])
    await freeMemory()
    expect([await sessions.get('ada'), await sessions.has('bob')]).toEqual([{ userId: 7 }, false])
    expect(await limit('ada')).toBeGreaterThan(0)
  })

  it('calls reject during a restart with appendonly, and logins, logouts, and job claims survive it', async () => {
    const args = ['--save', '', '--appendonly', 'yes', '--dir', temporaryFolder()]
    const server = await startRedisServer({ args })
    const cache = openCache([server], { operationTimeout: 20 })
    const { logIn, logOutEverywhere } = await loginsIn(cache)
    const send = vi.fn()
    await Promise.all([logIn('ada', 7), logIn('bob', 8), runJob(cache, send)])
    await logOutEverywhere(8)
    await server.stop()
    const disconnected = openCache([server], { operationTimeout: '200ms' })
    await expect((await loginsIn(disconnected)).updateSession('ada', {})).rejects.toThrow(CacheConnectionError)
    // The recipe ends with a call to `limit`.
    await expect(limitersIn(disconnected)).rejects.toThrow(CacheConnectionError)
    const restarted = openCache([await startRedisServer({ args })], { operationTimeout: 20 })
    const { sessions } = await loginsIn(restarted)
    expect([await sessions.has('ada'), await sessions.has('bob')]).toEqual([true, false])
    expect([await runJob(restarted, send), send.mock.calls.length]).toEqual([[], 1])
  })

  it('the documented ACL permits sessions, counters, and locks', async () => {
    const page = readFileSync(new URL('../../../../docs/production.md', import.meta.url), 'utf8')
    const file = join(temporaryFolder(), 'users.acl')
    writeFileSync(file, /user app on .*/.exec(page)![0])
    const { port } = await startRedisServer({ args: [...IN_MEMORY, '--aclfile', file] })
    const cache = createCache(`redis://app:password@127.0.0.1:${port}`, { operationTimeout: 20 })
    closeAfterTest(() => cache.close())
    const { sessions, logIn, updateSession, logOutEverywhere } = await loginsIn(cache)
    await logIn('ada', 7)
    await updateSession('ada', { theme: 'dark' })
    await logOutEverywhere(7)
    expect([await sessions.has('ada'), await (await limitersIn(cache)).limit('ada')]).toEqual([false, 0])
    expect(await runJob(cache, () => {})).toEqual([])
    expect(await withLock(cache, 'report', () => 'locked')).toBe('locked')
  })

  it('logins and logouts hold at each step of an encryption key rotation', async () => {
    const server = await startRedisServer()
    const [oldKey, newKey] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)]
    const deploy = (...encryption: Uint8Array[]) => loginsIn(openCache([server], { encryption, operationTimeout: 20 }))
    const [first, second, third] = await Promise.all([deploy(oldKey), deploy(oldKey, newKey), deploy(newKey, oldKey)])
    await Promise.all([first.logIn('a', 1), second.logIn('b', 2), third.logIn('c', 3)])
    const found = await Promise.all([third.sessions.get('a'), first.sessions.get('b'), second.sessions.get('c')])
    expect(found).toEqual([{ userId: 1 }, { userId: 2 }, { userId: 3 }])
    await second.logOutEverywhere(3)
    expect(await third.sessions.has('c')).toBe(false)
  })
})
