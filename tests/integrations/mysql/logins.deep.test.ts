/** Logins that `mysql2` itself aborts. The server counts them, and blocks the client's host after 100. */
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { type AddressInfo, connect as connectSocket, createServer } from 'node:net'
import { TTLCache } from '@mtaio/core'
import { CacheConnectionError } from '@mtaio/exceptions'
import withCallbacks from 'mysql2'
import mysql, { type ConnectionOptions } from 'mysql2/promise'
import { expect, it, onTestFinished, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { takeClock } from '#kit/faults/take-clock.js'
import { startMysql } from '#kit/servers/mysql-server.js'
import {
  ALL_FOLLOWED,
  codesOf,
  type Database,
  eventually,
  failureOf,
  onBothServers,
  openDatabase,
  probeBlog,
  QUICK,
  RENAME_ADA,
  readName,
  through,
} from './database.js'
import { prepareTls } from './tls.js'

const oldestDriver: typeof mysql = createRequire(import.meta.url)('mysql2-oldest/promise')
const DRIVERS = { promises: mysql, callbacks: withCallbacks, '3.0.0': oldestDriver }

function loginAt({ port }: { port: number }, { name }: Database, more: ConnectionOptions = {}): ConnectionOptions {
  return { host: 'localhost', stream: () => connectSocket(port, '127.0.0.1'), user: name, database: name, ...more }
}

/** Returns an address that passes on a server's greeting, and cuts the connection when the client has begun to negotiate TLS. */
async function cutAfterGreeting({ port }: { port: number }, cut: 'end' | 'resetAndDestroy'): Promise<AddressInfo> {
  const relay = createServer((client) => {
    const upstream = connectSocket(port, '127.0.0.1').on('error', () => {})
    upstream.once('data', (greeting) => client.write(greeting))
    client.on('error', () => {}).on('close', () => upstream.destroy())
    client.once('data', () => client[cut]())
  })
  onTestFinished(() => void relay.close())
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  return relay.address() as AddressInfo
}

onBothServers(({ kind, server, open }) => {
  async function openWithTls() {
    const { settings, ca } = await prepareTls()
    const secure = await startMysql(kind, { settings })
    return { secure, ca, database: await openDatabase(secure) }
  }

  it('stops serving followed entries after a failover to a server whose TLS setup the driver rejects', async () => {
    const { secure, ca, database } = await openWithTls()
    const proxy = await FaultProxy.open(secure.port)
    const connect = () => mysql.createConnection(loginAt(proxy, database, { ssl: { ca } }))
    const following = await database.follow({ connect, ...QUICK })
    const gone = await probeBlog(following)
    expect(await readName(following, database)).toBe('Ada')

    // By default, MySQL generates a self-signed certificate, and MariaDB has no TLS.
    const cure = kind === 'mysql' ? /pass ssl: \{ ca \}/ : /enable TLS on the server/
    proxy.target = server().port
    await eventually(() => following.errors.map(({ message }) => message).join()).toMatch(cure)
    await eventually(() => readName(following, { value: async () => 'Countess' })).toBe('Countess')
    await expect(following.db.sync()).rejects.toThrow(cure)
    expect(codesOf(following)).toContain('MYSQL_LAG')

    proxy.target = secure.port
    await database.query(RENAME_ADA)
    await eventually(() => following.db.sync().then(() => 'polled')).toBe('polled')
    await eventually(gone).toEqual(['user 1'])
    expect(await following.cache.get('session')).toBe('session')
  })

  it('retries a login that mysql2 aborts fewer than 25 times an hour, for each cause and driver', async () => {
    const { secure, ca, database } = await openWithTls()
    if (kind === 'mariadb') {
      await secure.query("install soname 'auth_ed25519'; create user exotic identified via ed25519 using password('x')")
    }
    const cases: Record<string, ConnectionOptions> = {
      'an unknown certificate': { ssl: { rejectUnauthorized: true } },
      'another host name': { host: 'another.localhost', ssl: { ca, rejectUnauthorized: true, verifyIdentity: true } },
      ...(kind === 'mariadb' && { 'an unknown plugin': { user: 'exotic' } }),
    }
    const skip = takeClock()
    for (const [driverName, driver] of Object.entries(DRIVERS)) {
      for (const [caseName, broken] of Object.entries(cases)) {
        const label = `${caseName}, ${driverName}`
        const proxy = await FaultProxy.open(secure.port)
        let options: ConnectionOptions = {}
        const connect = () => driver.createConnection(loginAt(proxy, database, options))
        // The entries must outlive the hour that this skips.
        const following = await database.follow({ connect }, new TTLCache({ defaultTtl: '1d' }))
        const gone = await probeBlog(following)
        options = broken
        proxy.reset()
        const before = proxy.accepted
        for (let seconds = 0; seconds < 3600; seconds += 20) {
          const error = await failureOf(following.db.sync())
          expect(error, label).toBeInstanceOf(CacheConnectionError)
          skip(20_000)
        }
        expect(proxy.accepted - before, label).toBeLessThan(25)
        await expect(following.db.sync(), label).rejects.toThrow(/aborted the login.*pass ssl/)

        options = {}
        skip(300_000)
        expect(await gone(), label).toEqual([])
        await following.db.close()
      }
    }
  })

  it('backs off 1 s and then 2 s after aborted logins, regardless of earlier connection errors', async () => {
    const database = await open()
    const proxy = await FaultProxy.open(server().port)
    const loginWith = (more: ConnectionOptions) => () => mysql.createConnection(loginAt(proxy, database, more))
    const connect = vi.fn(loginWith({}))
    const { db } = await database.follow({ connect })
    const skip = takeClock({ isFrozen: true })
    const expectPause = async (ms: number) => {
      await expect(db.sync()).rejects.toThrow(/aborted the login/)
      const logins = connect.mock.calls.length
      skip(ms - 1)
      await expect(db.sync()).rejects.toThrow(/aborted the login/)
      expect(connect).toHaveBeenCalledTimes(logins)
    }

    // The second round shows that a successful poll resets the backoff.
    for (const pauses of [[1000], [1000, 2000]]) {
      connect.mockImplementation(loginWith({ database: 'mysql' }))
      proxy.reset()
      await expect(db.sync()).rejects.toThrow(/Access denied/)
      connect.mockRejectedValue(Object.assign(new Error('the server is down'), { code: 'ECONNREFUSED' }))
      skip(20_000)
      await eventually(async () => (await failureOf(db.sync())).message).toMatch(/is down/)

      connect.mockImplementation(loginWith({ ssl: { rejectUnauthorized: true } }))
      for (const [index, pause] of pauses.entries()) {
        if (index > 0) skip(1)
        await expectPause(pause)
      }
      connect.mockImplementation(loginWith({}))
      skip(1)
      await db.sync()
    }
  })

  it('retries without backoff when the connection drops during the TLS handshake, with each driver', async () => {
    const { secure, ca, database } = await openWithTls()
    const proxy = await FaultProxy.open(secure.port)
    for (const cut of ['end', 'resetAndDestroy'] as const) {
      const faulty = await cutAfterGreeting(secure, cut)
      for (const [driverName, driver] of Object.entries(DRIVERS)) {
        let address: { port: number } = proxy
        const connect = () => driver.createConnection(loginAt(address, database, { ssl: { ca } }))
        const { db } = await database.follow({ connect })
        address = faulty
        proxy.reset()
        expect((await failureOf(db.sync())).message, `${cut}, ${driverName}`).not.toMatch(/aborted the login/)
        address = proxy
        await db.sync()
      }
    }
  })

  it("retries without backoff when the application's connect function throws its own error", async () => {
    const database = await open()
    const proxy = await FaultProxy.open(server().port)
    const connect = vi.fn(through(proxy, database).connect)
    const following = await database.follow({ connect })
    connect.mockRejectedValue(Object.assign(new Error('the vault is busy'), { code: 'Throttled' }))
    proxy.reset()
    await expect(following.db.sync()).rejects.toThrow('MySQL cannot be polled: the vault is busy')
    connect.mockImplementation(through(proxy, database).connect)
    await following.db.sync()
  })

  // Only MySQL loses its password cache on restart, and then asks for the password itself.
  if (kind === 'mysql')
    it('suggests the ssl option when a login fails after a restart, even if it already reported the outage', async () => {
      const { secure, ca, database } = await openWithTls()
      await database.query(`alter user ${database.name} identified by 'secret'`)
      const login = (more = {}) => mysql.createConnection(loginAt(secure, database, { password: 'secret', ...more }))
      const loginWithTls = async () => (await login({ ssl: { ca } })).end()
      await loginWithTls()
      const following = await database.follow({ connect: login, ...QUICK })
      const gone = await probeBlog(following)
      // The server reports its start time in whole seconds.
      await database.query('do sleep(1)')
      await secure.restart({ whileDown: () => eventually(() => codesOf(following)).toContain('MYSQL_LAG') })
      await eventually(() => following.errors.at(-1).message).toMatch(/aborted the login.*pass ssl/)

      await loginWithTls()
      await eventually(gone).toEqual(ALL_FOLLOWED)
      expect(await following.cache.get('session')).toBe('session')
    })
})
