/** Tests addresses, passwords, and TLS, including the errors that explain how to fix them. */
import dns from 'node:dns'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { CacheConfigError } from '@mtaio/exceptions'
import { Cluster, Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, freePort, IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import {
  type Credentials,
  parseNode,
  parseNodes,
} from '../../../../packages/distributed/src/redis/transport/addresses/node-address.js'
import { connect } from '../../../../packages/distributed/src/redis/transport/connect.js'
import { connectionError, errorOfReply } from '../../../../packages/distributed/src/redis/transport/errors.js'
import {
  type Command,
  ReplyError,
  textOf,
} from '../../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { request } from '../../../../packages/distributed/src/redis/transport/transport.js'
import {
  PASSWORD,
  type SecureServer,
  startSecureServer,
} from '../../../../packages/distributed/test-support/secure-server.js'

/** For commands that never get a response, in ms. All others get enough time for a stalled server. */
const SHORT_TIMEOUT = 500

function open(node: unknown, credentials: Credentials = {}) {
  const nodes = parseNodes([node], credentials)
  const { transport, clock } = connect(nodes)
  closeAfterTest(() => transport.close())
  return (command: Command, timeout = 20_000) =>
    request(transport, nodes[0]!.id, command, { deadline: clock.now() + timeout })
}

const failure = (node: unknown, credentials?: Credentials, command: Command = ['SET', 'key', 'value']) =>
  open(
    node,
    credentials,
  )(command).then(
    () => 'no failure',
    (error: Error & { code: string }) => `${error.code}: ${error.message}`,
  )

describe('a server address', () => {
  it.each<[unknown, string]>([
    ['localhost:5000', 'localhost:5000'],
    [['LocalHost.', 5000], 'localhost:5000'],
    ['redis://Cache.Example.com.:6380', 'cache.example.com:6380'],
    ['redis://cache', 'cache:6379'],
    [{ host: 'my_redis', port: 1 }, 'my_redis:1'],
    ['[0:0:0:0:0:0:0:1]:7000', '[::1]:7000'],
    ['redis://[::1]:7000/0', '[::1]:7000'],
    [['fe80::1%eth0', 7000], '[fe80::1%eth0]:7000'],
    ['127.0.0.1:7000', '127.0.0.1:7000'],
    [{ host: '10.0.0.7', port: 6379, id: 'one' }, 'one'],
    [new Redis({ host: 'Cache', port: 7000, lazyConnect: true }), 'cache:7000'],
  ])('is normalized to a canonical ID (case %#)', (input, id) => {
    expect(parseNode(input).id).toBe(id)
  })

  it.each([
    '',
    'localhost',
    'a:b',
    'h:0',
    'h:70000',
    5000,
    null,
    {},
    ['h'],
    ['h', '5000x'],
    ['', 1],
    ['a b', 1],
    ['u@h', 1],
    { host: 'h', port: 1, tls: { key: 'no PEM', cert: 'no PEM' } },
    { host: 'h', port: 1, tls: { minVersion: 'TLSv9' } },
  ])("is rejected if it's invalid: %j", (input) => {
    expect(() => parseNode(input)).toThrow(CacheConfigError)
  })

  it.each([
    'redis://u:hunter2@h:1/x',
    'redis://u:hunter2@h:port',
    'amqp://u:hunter2@h:1',
    'redis://u:hunter2@h:1?bd=1',
    'u:hunter2@h:1',
    { hots: 'h', password: 'hunter2' },
    { host: 'h', port: 1, password: ['hunter2'] },
    'redis://u:hunter2%@h:1',
    'redis://u:hunter2#@h:1',
    'redis://u:1#hunter2@h:1',
    'redis://u:1/hunter2@h:1',
    'redis://u:1?hunter2@h:1',
    'unix://hunter2@/redis.sock',
  ])('%j is rejected without revealing the password', (input) => {
    const refusal = () => parseNode(input)
    expect(refusal).toThrow(CacheConfigError)
    expect(refusal).not.toThrow(/hunter2/)
  })

  it("can't be an ioredis Cluster client that reads from replicas", () => {
    const client = new Cluster(['redis://h:1'], { scaleReads: 'slave', lazyConnect: true })
    expect(() => parseNode(client)).toThrow(/scaleReads/)
  })

  it("can't be combined with others if it's a Redis Cluster, even through addNode", () => {
    const cluster = new Cluster(['redis://h:1'], { lazyConnect: true })
    expect(() => connect(parseNodes(['h:1', cluster]))).toThrow(/only node/)
    expect(() => connect([parseNode('h:1')]).transport.addNode(parseNode(cluster))).toThrow(/only node/)
    expect(() => connect([parseNode(cluster)]).transport.addNode(parseNode('h:1'))).toThrow(/only node/)
  })

  it('inherits the cache-wide TLS options and credentials unless it has its own', () => {
    const shared = { tls: { ca: 'ca' }, username: 'app', password: 'secret' }
    expect(parseNode('h:1', shared)).toMatchObject(shared)
    expect(parseNode('rediss://h:1', shared)).toMatchObject(shared)
    expect(parseNode('rediss://:own@h:1', shared)).toMatchObject({
      username: undefined,
      password: 'own',
      tls: { ca: 'ca' },
    })
    expect(parseNode('rediss://app@h:1', shared)).toMatchObject(shared)
    expect(parseNode('rediss://other@h:1', shared)).toMatchObject({ username: 'other', password: '' })
    expect(parseNode({ host: 'h', port: 1, username: 'own' }, { password: 'secret' })).toMatchObject({
      username: 'own',
      password: 'secret',
    })
    expect(parseNode({ host: 'h', port: 1, tls: false }, shared)).toMatchObject({ tls: undefined, password: 'secret' })
    expect(() => parseNode('redis://h:1', shared)).toThrow(/rediss/)
    expect(() => parseNodes(['H:1', 'h.:1'])).toThrow(/twice/)
  })
})

describe.runIf(requireRedis())('connecting to a real server', () => {
  it('accepts a password, or a function that returns the current one', async () => {
    const { port } = await startRedisServer({ args: ['--requirepass', 'first'] })
    const admin = open(['127.0.0.1', port], { password: 'first' })
    await admin(['ACL', 'SETUSER', 'app', 'on', '>old', '+@all', '~*'])
    let current = 'old'
    const app = open(['127.0.0.1', port], { username: 'app', password: async () => current })
    expect(await app(['ACL', 'WHOAMI'])).toEqual(new Uint8Array(Buffer.from('app')))
    await admin(['ACL', 'SETUSER', 'app', 'resetpass', '>new'])
    current = 'new'
    await admin(['CLIENT', 'KILL', 'USER', 'app'])
    expect(await app(['ACL', 'WHOAMI'])).toEqual(new Uint8Array(Buffer.from('app')))
    const failures = [
      [() => Promise.reject(new Error('the vault is sealed')), /^PASSWORD: .*the vault is sealed/],
      [() => Promise.reject(), /^PASSWORD: /],
      [() => 7, /^PASSWORD: .*it returned number/],
    ] as const
    for (const [password, message] of failures) {
      expect(await failure(['127.0.0.1', port], { password: password as never })).toMatch(message)
    }
    const hung = open(['127.0.0.1', port], { password: () => new Promise<string>(() => undefined) })
    await expect(hung(['SET', 'key', 'value'], SHORT_TIMEOUT)).rejects.toMatchObject({
      code: 'TIMEOUT',
      message: expect.stringContaining('`password` function has not returned'),
    })
  })

  it('keeps the password out of the error when the server has disabled AUTH', async () => {
    const { port } = await startRedisServer({ args: [...IN_MEMORY, '--rename-command', 'AUTH', ''] })
    const message = await failure(['127.0.0.1', port], { password: 'secret' })
    expect(message).toMatch(/^UNKNOWN_COMMAND: .*AUTH/)
    expect(message).not.toMatch(/secret/)
  })

  it("succeeds if the client has a password but the server doesn't require one", async () => {
    const { port } = await startRedisServer()
    expect(await open(['127.0.0.1', port], { password: 'needless' })(['PING'])).toBe('PONG')
  })

  it("combines the URL's username with the password option", async () => {
    const { port } = await startRedisServer()
    await open(['127.0.0.1', port])(['ACL', 'SETUSER', 'app', 'on', '>token', '+@all', '~*'])
    const url = `redis://app@127.0.0.1:${port}`
    expect(textOf(await open(url, { password: async () => 'token' })(['ACL', 'WHOAMI']))).toBe('app')
    expect(await failure(url, { password: async () => 'stale' })).toMatch(/^WRONGPASS: .*has not expired/)
  })

  it('supports ACL users without a password', async () => {
    const { port } = await startRedisServer()
    await open(['127.0.0.1', port])(['ACL', 'SETUSER', 'app', 'on', 'nopass', '+@all', '~*'])
    expect(textOf(await open(`redis://app@127.0.0.1:${port}`)(['ACL', 'WHOAMI']))).toBe('app')
  })

  it('gets a new connection if the old one loses its login, as after a proxy has reconnected', async () => {
    const server = await startRedisServer({ args: [...IN_MEMORY, '--requirepass', 'secret'] })
    const proxy = await FaultProxy.open(server.port)
    let lostOn = 0
    proxy.refuse = () => (proxy.accepted === lostOn ? 'NOAUTH Authentication required.' : undefined)
    const send = open(['127.0.0.1', proxy.port], { password: 'secret' })
    await send(['SET', 'key', 'value'])
    lostOn = proxy.accepted
    await expect(send(['GET', 'key'])).rejects.toMatchObject({ code: 'NOAUTH' })
    await vi.waitFor(async () => expect(textOf(await send(['GET', 'key']))).toBe('value'), { timeout: 10_000 })
  })

  it('keeps its connection if it has no password to log in with', async () => {
    const server = await startRedisServer({ args: [...IN_MEMORY, '--requirepass', 'secret'] })
    const proxy = await FaultProxy.open(server.port)
    const send = open(['127.0.0.1', proxy.port])
    for (let i = 0; i < 4; i++) {
      await expect(send(['GET', 'key'])).rejects.toMatchObject({ code: 'NOAUTH' })
      await pause(300)
    }
    expect(proxy.accepted).toBe(1)
  })

  it('suggests a fix for each server error, such as NOAUTH, NOPERM, OOM, and READONLY', async () => {
    const { port } = await startRedisServer({ args: ['--requirepass', 'secret', '--maxclients', '10'] })
    const at = ['127.0.0.1', port]
    expect(await failure(at)).toMatch(/^NOAUTH: .* needs a password: .*redis:\/\/user:password/)
    expect(await failure(at, { password: 'wrong' })).toMatch(/^WRONGPASS: .*check both/)
    const withoutColon = await failure(`redis://secret@127.0.0.1:${port}`)
    expect(withoutColon).toMatch(/^WRONGPASS: .*a colon is missing: write redis:\/\/:password@host/)
    expect(withoutColon).not.toMatch(/secret/)
    const admin = open(at, { password: 'secret' })
    await admin(['ACL', 'SETUSER', 'reader', 'on', 'nopass', '+@read', '~*'])
    expect(await failure(at, { username: 'reader', password: 'any' })).toMatch(/^NOPERM: .*ACL SETUSER/)
    await admin(['ACL', 'SETUSER', 'scripts', 'on', 'nopass', '+eval', '~*'])
    const forbidden = ['EVAL', "return redis.call('SET', KEYS[1], 'value')", '1', 'key']
    expect(await failure(at, { username: 'scripts', password: 'any' }, forbidden)).toMatch(/^NOPERM: /)
    await admin(['CONFIG', 'SET', 'maxmemory', '1'])
    expect(await failure(at, { password: 'secret' })).toMatch(/^OOM: .*maxmemory-policy/)
    const script = ['EVAL', "return redis.call('SET', KEYS[1], 'value')", '1', 'key']
    expect(await failure(at, { password: 'secret' }, script)).toMatch(/^OOM: .*maxmemory-policy/)
    await admin(['CONFIG', 'SET', 'maxmemory', '0'])
    expect(await failure(at, { password: 'secret' }, ['SOMETHING'])).toMatch(/^UNKNOWN_COMMAND: .*rename/)
    const unknown = ['EVAL', "return redis.call('SOMETHING')", '0']
    expect(await failure(at, { password: 'secret' }, unknown)).toMatch(/^UNKNOWN_COMMAND: .*rename/)
    await admin(['REPLICAOF', '127.0.0.1', String(await freePort())])
    expect(await failure(at, { password: 'secret' })).toMatch(/^READONLY: .*the address of the primary/)
    for (let i = 0; i < 10; i++) await open(at, { password: 'secret' })(['PING']).catch(() => undefined)
    expect(await failure(at, { password: 'secret' })).toMatch(/^MAXCLIENTS: .*maxclients/)
  })

  it("fails with CLUSTERDOWN if it's part of a Redis Cluster with unassigned slots", async () => {
    const folder = mkdtempSync(join(tmpdir(), 'mtaio-cluster-'))
    closeAfterTest(() => rmSync(folder, { recursive: true }))
    const { port } = await startRedisServer({ args: ['--cluster-enabled', 'yes', '--dir', folder] })
    await open(['127.0.0.1', port])(['CLUSTER', 'ADDSLOTS', '1'])
    expect(await failure(['127.0.0.1', port])).toMatch(/^CLUSTERDOWN: .*Cluster/)
  })
})

it.each([
  ["ERR user_script:1: Script attempted to access nonexistent global variable 'struct' script: 5a34", 'struct'],
  ["ERR Error running script: @user_script:2: attempt to index a nil value (global 'bit')", 'bit'],
  ["ERR <string>:1: attempt to index a non-table object(nil) with key 'pack'", 'pack'],
])('the error for the reply %j names the Lua feature that the server lacks', (reply, name) => {
  expect(errorOfReply(new ReplyError(reply), 'h:1').message).toContain(`the Lua runtime on h:1 lacks \`${name}\``)
})

describe('a connection error', () => {
  it('distinguishes a closed port from a port that another service uses', async () => {
    expect(await failure(['127.0.0.1', await freePort()])).toMatch(/^ECONNREFUSED: .*is the server running/)
    const web = createServer((socket) => {
      socket.on('error', () => undefined)
      socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')
    }).listen(0, '127.0.0.1')
    closeAfterTest(() => web.close())
    await new Promise((resolve) => web.once('listening', resolve))
    expect(await failure(['127.0.0.1', (web.address() as { port: number }).port])).toMatch(
      /^PROTOCOL: .*another service/,
    )
  })

  it.each(['ENOTFOUND', 'EAI_AGAIN'])("says that the hostname can't be resolved if DNS fails with %s", async (code) => {
    // Reserving a port needs the real lookup.
    const port = await freePort()
    const error = Object.assign(new Error(`getaddrinfo ${code} localhost`), { code })
    const lookup = vi
      .spyOn(dns, 'lookup')
      .mockImplementation(((_: string, __: object, done: (error: Error) => void) => setImmediate(done, error)) as never)
    closeAfterTest(() => lookup.mockRestore())
    expect(await failure(['localhost', port])).toMatch(new RegExp(`^${code}: .*resolve`))
  })

  it.each([
    'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
    'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
    'INVALID_CA',
    'PATH_LENGTH_EXCEEDED',
    'HOSTNAME_MISMATCH',
  ])("suggests `ca` or `servername` if the server's certificate fails with %s", (reason) => {
    const cause = Object.assign(new Error('verification failed'), { code: reason })
    const { code, message } = connectionError(parseNode('rediss://h:1'), cause, { hasAnswered: false })
    expect([code, message]).toEqual(['CERTIFICATE', expect.stringContaining('tls: { ca }')])
  })

  it('includes the underlying cause even if the host has several IP addresses', () => {
    const refused = Object.assign(new Error('connect ECONNREFUSED ::1:1'), { code: 'ECONNREFUSED' })
    const { code, message } = connectionError(parseNode('h:1'), new AggregateError([refused]), { hasAnswered: false })
    expect([code, message]).toEqual(['ECONNREFUSED', expect.stringMatching(/server running.*\(connect .* ::1:1\)$/)])
  })
})

describe.runIf(requireRedis())('TLS', () => {
  let server: SecureServer
  beforeAll(async () => {
    server = await startSecureServer()
  })
  afterAll(() => server.stop())

  it('is used for a host:port address when the tls option is set', async () => {
    const { tls } = server.user('app')
    expect(await open(`127.0.0.1:${server.port}`, { tls, username: 'app', password: PASSWORD })(['PING'])).toBe('PONG')
  })

  it('retries on a new connection if the handshake gets no response', async () => {
    const proxy = await FaultProxy.open(server.port)
    proxy.lost = 'all'
    const { tls } = server.user('app')
    const send = open(`127.0.0.1:${proxy.port}`, { tls, username: 'app', password: PASSWORD })
    await expect(send(['PING'], SHORT_TIMEOUT)).rejects.toThrow(/handshake has not completed/)
    proxy.lost = 'nothing'
    await vi.waitFor(async () => expect(await send(['PING'])).toBe('PONG'), 60_000)
  })

  it('explains the mismatch when only the client or only the server uses it', async () => {
    const { port } = await startRedisServer()
    await expect(open(['127.0.0.1', port], { tls: true })(['PING'], SHORT_TIMEOUT)).rejects.toThrow(
      /does that port speak TLS\?.*redis:/,
    )
    expect(await failure(['127.0.0.1', port], { tls: { timeout: -1 } })).toMatch(/cannot connect .*-1/)
    expect(await failure(['127.0.0.1', server.port])).toMatch(/TLS.*rediss:/)
  })

  // https://devcenter.heroku.com/articles/connecting-heroku-redis
  it('accepts a self-signed certificate, as on Heroku, with the option that the error suggests', async () => {
    const { tls, url } = server.user('app')
    const own = { cert: tls.cert!, key: tls.key! }
    expect(await failure(url, { tls: own })).toMatch(/rejectUnauthorized: false.*risk.*pose as the server/)
    expect(await open(url, { tls: { ...own, rejectUnauthorized: false } })(['PING'])).toBe('PONG')
  })

  it('names the option to set for an untrusted server certificate or a missing client certificate', async () => {
    const { tls, url } = server.user('app')
    expect(await failure(url, { tls: { cert: tls.cert!, key: tls.key! } })).toMatch(/^CERTIFICATE: .*tls: \{ ca \}/)
    expect(await failure(url, { tls: { ca: tls.ca! } })).toMatch(/^CERTIFICATE: .*tls: \{ cert, key \}/)
  })
})
