/** Addresses, passwords and TLS: what works, and which error says what to do if something does not. */
import dns from 'node:dns'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CacheConfigError } from '@mtaio/exceptions'
import { Cluster, Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { closeAfterTest, freePort, IN_MEMORY, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { PASSWORD, type SecureServer, startSecureServer } from '../../../test-support/secure-server.js'
import { connect } from './connect.js'
import { connectionError, errorOfReply } from './errors.js'
import { type Credentials, parseNode, parseNodes } from './node-address.js'
import { type Command, ReplyError, textOf } from './reply.js'
import { request } from './transport.js'

function open(node: unknown, credentials: Credentials = {}) {
  const nodes = parseNodes([node], credentials)
  const { transport, clock } = connect(nodes)
  closeAfterTest(() => transport.close())
  return (command: Command) => request(transport, nodes[0]!.id, command, { deadline: clock.now() + 500 })
}

const failure = (node: unknown, credentials?: Credentials, command: Command = ['SET', 'key', 'value']) =>
  open(
    node,
    credentials,
  )(command).then(
    () => 'no failure',
    (error: Error & { code: string }) => `${error.code}: ${error.message}`,
  )

describe('an address', () => {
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
  ])('has the same id in every spelling: %#', (input, id) => {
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
  ])('%j is refused', (input) => {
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
  ])('%j is refused without showing the password', (input) => {
    const refusal = () => parseNode(input)
    expect(refusal).toThrow(CacheConfigError)
    expect(refusal).not.toThrow(/hunter2/)
  })

  it('is no client of yours that reads from replicas', () => {
    const client = new Cluster(['redis://h:1'], { scaleReads: 'slave', lazyConnect: true })
    expect(() => parseNode(client)).toThrow(/scaleReads/)
  })

  it('is the only one where it is that of a Redis Cluster, also later', () => {
    const cluster = new Cluster(['redis://h:1'], { lazyConnect: true })
    expect(() => connect(parseNodes(['h:1', cluster]))).toThrow(/only node/)
    expect(() => connect([parseNode('h:1')]).transport.addNode(parseNode(cluster))).toThrow(/only node/)
    expect(() => connect([parseNode(cluster)]).transport.addNode(parseNode('h:1'))).toThrow(/only node/)
  })

  it('takes the options of all nodes where it has none of its own', () => {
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

describe.runIf(requireRedis())('a server with passwords', () => {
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
      [() => new Promise(() => undefined), /^TIMEOUT: .*`password` function has not returned/],
    ] as const
    for (const [password, message] of failures) {
      expect(await failure(['127.0.0.1', port], { password: password as never })).toMatch(message)
    }
  })

  it('never causes an error that contains one, also where it does not know AUTH', async () => {
    const { port } = await startRedisServer({ args: [...IN_MEMORY, '--rename-command', 'AUTH', ''] })
    const message = await failure(['127.0.0.1', port], { password: 'secret' })
    expect(message).toMatch(/^UNKNOWN_COMMAND: .*AUTH/)
    expect(message).not.toMatch(/secret/)
  })

  it('may need no password although the client has one', async () => {
    const { port } = await startRedisServer()
    expect(await open(['127.0.0.1', port], { password: 'needless' })(['PING'])).toBe('PONG')
  })

  it('takes the user from the URL and the password from the option', async () => {
    const { port } = await startRedisServer()
    await open(['127.0.0.1', port])(['ACL', 'SETUSER', 'app', 'on', '>token', '+@all', '~*'])
    const url = `redis://app@127.0.0.1:${port}`
    expect(textOf(await open(url, { password: async () => 'token' })(['ACL', 'WHOAMI']))).toBe('app')
    expect(await failure(url, { password: async () => 'stale' })).toMatch(/^WRONGPASS: .*has not expired/)
  })

  it('may have users without one', async () => {
    const { port } = await startRedisServer()
    await open(['127.0.0.1', port])(['ACL', 'SETUSER', 'app', 'on', 'nopass', '+@all', '~*'])
    expect(textOf(await open(`redis://app@127.0.0.1:${port}`)(['ACL', 'WHOAMI']))).toBe('app')
  })

  it('says what to do about each refusal', async () => {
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

  it('that is a node of a Redis Cluster without all slots says so', async () => {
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
])('the reply %j names what the Lua of a server lacks', (reply, name) => {
  expect(errorOfReply(new ReplyError(reply), 'h:1').message).toContain(`the Lua runtime on h:1 lacks \`${name}\``)
})

describe('an address where no server answers', () => {
  it('is an error that says what is there instead', async () => {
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

  it.each(['ENOTFOUND', 'EAI_AGAIN'])(
    'is an error that says so if the lookup of its name ends with %s',
    async (code) => {
      // Reserving a port needs the real lookup.
      const port = await freePort()
      const error = Object.assign(new Error(`getaddrinfo ${code} localhost`), { code })
      const lookup = vi
        .spyOn(dns, 'lookup')
        .mockImplementation(((_: string, __: object, done: (error: Error) => void) =>
          setImmediate(done, error)) as never)
      closeAfterTest(() => lookup.mockRestore())
      expect(await failure(['localhost', port])).toMatch(new RegExp(`^${code}: .*resolve`))
    },
  )

  it('names the reason also where the host has several addresses', () => {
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

  it('is spoken to nodes given as host and port where the option `tls` says so', async () => {
    const { tls } = server.user('app')
    expect(await open(`127.0.0.1:${server.port}`, { tls, username: 'app', password: PASSWORD })(['PING'])).toBe('PONG')
  })

  it('is tried over another connection where nothing answers the handshake', async () => {
    const proxy = await FaultProxy.open(server.port)
    proxy.lost = 'all'
    const { tls } = server.user('app')
    const send = open(`127.0.0.1:${proxy.port}`, { tls, username: 'app', password: PASSWORD })
    await expect(send(['PING'])).rejects.toThrow(/handshake has not completed/)
    proxy.lost = 'nothing'
    await vi.waitFor(async () => expect(await send(['PING'])).toBe('PONG'), 4000)
  })

  it('on a plain port, and the other way round, is an error that says so', async () => {
    const { port } = await startRedisServer()
    expect(await failure(['127.0.0.1', port], { tls: true })).toMatch(/does that port speak TLS\?.*redis:/)
    expect(await failure(['127.0.0.1', port], { tls: { timeout: -1 } })).toMatch(/cannot connect .*-1/)
    expect(await failure(['127.0.0.1', server.port])).toMatch(/TLS.*rediss:/)
  })

  // https://devcenter.heroku.com/articles/connecting-heroku-redis
  it('with a self-signed certificate, as on Heroku, works with the option that the error names', async () => {
    const { tls, url } = server.user('app')
    const own = { cert: tls.cert!, key: tls.key! }
    expect(await failure(url, { tls: own })).toMatch(/rejectUnauthorized: false.*risk.*pose as the server/)
    expect(await open(url, { tls: { ...own, rejectUnauthorized: false } })(['PING'])).toBe('PONG')
  })

  it('with a certificate that is not trusted, or without one that is demanded, is an error that says so', async () => {
    const { tls, url } = server.user('app')
    expect(await failure(url, { tls: { cert: tls.cert!, key: tls.key! } })).toMatch(/^CERTIFICATE: .*tls: \{ ca \}/)
    expect(await failure(url, { tls: { ca: tls.ca! } })).toMatch(/^CERTIFICATE: .*tls: \{ cert, key \}/)
  })
})
