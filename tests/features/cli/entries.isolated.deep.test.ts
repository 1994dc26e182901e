/** Runs `get`, `keys`, `explain`, and `del` as processes against real servers. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { ended, useCommand } from '#kit/clients/run-command.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { ProxiedTopology } from '#kit/faults/proxied-topology.js'
import {
  closeAfterTest,
  findProgram,
  requireRedis,
  requireValkey,
  startRedisServer,
  temporaryFolder,
} from '#kit/servers/redis-server.js'
import { command, startRedisCluster, startSentinels, until } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { DistributedCache, type DistributedCacheOptions } from '../../../packages/distributed/src/index.js'
import { MAX_MISSED_WRITES } from '../../../packages/distributed/src/redis/per-server/health/retry-queue.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { PASSWORD, startSecureServer } from '../../../packages/distributed/test-support/secure-server.js'

const mtaio = useCommand()
const linesOf = ({ output }: { output: string }) => output.split('\n').filter(Boolean).sort()

function open(options: DistributedCacheOptions) {
  const cache = new DistributedCache(options)
  cache.on('error', () => {})
  closeAfterTest(() => cache.close())
  return cache
}

async function onOneNode(options = {}) {
  const nodes = await startNodes(1)
  return { nodes, cache: openCache(nodes, options), env: { MTAIO_URL: nodes[0]!.address } }
}

describe.runIf(requireRedis())('the CLI on real servers', () => {
  const addressesOf = (servers: readonly { port: number }[], host: string) =>
    servers.map(({ port }) => `${host}:${port}`).join()

  /** Each returns the application's options, and the CLI's arguments and environment. */
  const TOPOLOGIES: Record<string, () => Promise<[DistributedCacheOptions, string[], Record<string, string>?]>> = {
    'TLS, a client certificate and the least rights': async () => {
      const server = await startSecureServer()
      closeAfterTest(server.stop)
      const { url, tls } = server.user('narrow')
      const files = (['ca', 'cert', 'key'] as const).flatMap((part) => {
        const file = join(temporaryFolder(), part)
        writeFileSync(file, tls[part] as string)
        return [`--tls-${part}`, file]
      })
      return [
        { nodes: url, tls },
        ['--url', `rediss://narrow@127.0.0.1:${server.port}`, ...files],
        { MTAIO_PASSWORD: PASSWORD },
      ]
    },
    'replicas that the command spells in another way': async () => {
      const servers = await Promise.all([0, 1, 2, 3].map(() => startRedisServer()))
      return [
        { nodes: addressesOf(servers, '127.0.0.1'), replicationFactor: 3 },
        ['--nodes', addressesOf(servers, 'localhost')],
      ]
    },
    'a Redis Cluster': async () => {
      const { url, servers } = await startRedisCluster({ replicas: false })
      return [{ nodes: url }, ['--nodes', addressesOf(servers.slice(1), '127.0.0.1')]]
    },
    Sentinels: async () => {
      const { url } = await startSentinels({ password: 'secret' })
      return [{ nodes: url }, ['--url', url]]
    },
  }

  it.each(Object.keys(TOPOLOGIES))('shows and deletes entries, including from near caches, with %s', async (name) => {
    const [options, address, env] = await TOPOLOGIES[name]!()
    const cache = open({ ...options, nearCache: !name.startsWith('TLS') })
    const users = cache.namespace('users')
    const run = (...words: string[]) => mtaio.run([...words, ...address], env)
    const keys = Array.from({ length: 12 }, (_, i) => `key:${i}`)
    await cache.setMany([...keys, 'page:1', 'page:2'].map((key) => [key, key] as const))
    await cache.set('tagged', { a: 1 }, { tags: ['x', 'y'] })
    await users.set('7', 'Ada')
    await cache.getMany([...keys, 'page:1', 'tagged'])

    const [got, listed] = await Promise.all([run('get', '7', '-n', 'mtaio/users'), run('keys')])
    expect(got).toEqual({ code: 0, output: 'Ada\n', errors: '' })
    expect(linesOf(listed)).toEqual([...keys, 'page:1', 'page:2', 'tagged'].sort())

    const deletions = await Promise.all([run('del', ...keys), run('del', '--tag', 'y', '--yes')])
    deletions.push(await run('del', '--prefix', 'page:', '--yes'))
    expect(deletions.map(({ code, output }) => [code, output])).toEqual([
      [0, 'deleted 12 entries in mtaio\n'],
      [0, "deleted 1 entry with the tag 'y' in mtaio\n"],
      [0, "deleted 2 entries with the prefix 'page:' in mtaio\n"],
    ])
    await until(async () => [...(await cache.getMany([...keys, 'page:1', 'tagged'])).values()].every((value) => !value))
    expect(await users.get('7')).toBe('Ada')

    expect((await run('del', '--all', '--yes', '-n', 'mtaio/users')).code).toBe(0)
    await until(async () => (await users.get('7')) === undefined)
    const [tagged, page] = await Promise.all(
      ['tagged', 'page:1'].map((key) => mtaio.json(['explain', key, ...address], env)),
    )
    expect(tagged).toMatchObject({ state: 'invalidated', by: { kind: 'tag', tag: 'y' }, tags: ['x', 'y'] })
    expect(page).toMatchObject({ state: 'deleted', by: { kind: 'prefix', prefix: 'page:' } })
  })

  it('writes nothing during get, keys, explain, or doctor, even to a server that restarted', async () => {
    const args = ['--save', '', '--dir', temporaryFolder()]
    const servers = [await startRedisServer({ args }), await startRedisServer()]
    const cache = openCache(servers)
    await cache.set('sliding', 1, { ttl: '1h', sliding: '5s' })
    await cache.setMany({ lost: 1, kept: 2 })
    await command(servers[0]!, 'SAVE')
    await cache.close()
    await command(servers[1]!, 'DEL', 'mtaio:lost', 'mtaio#//{notes}servers', 'mtaio#//format')
    await servers[0]!.kill()
    servers[0] = await startRedisServer({ args, port: servers[0]!.port })

    const changes = () =>
      Promise.all(
        servers.map(async (server) => /changes_since_last_save:(\d+)/.exec(textOf(await command(server, 'INFO')))![1]),
      )
    const before = await changes()
    const env = { MTAIO_URL: addressesOf(servers, '127.0.0.1') }
    const [lost, kept] = await Promise.all(['lost', 'kept'].map((key) => mtaio.json(['explain', key], env)))
    await Promise.all([['get', 'sliding'], ['keys', '-l', '--all'], ['doctor']].map((words) => mtaio.run(words, env)))
    expect(await changes()).toEqual(before)
    expect(lost).toMatchObject({ state: 'invalidated', reason: expect.stringContaining('restarted from a snapshot') })
    expect(kept.state).toBe('live')
    expect(await openCache(servers).getMany(['lost', 'kept'])).toEqual(
      new Map([
        ['lost', undefined],
        ['kept', 2],
      ]),
    )
  })

  it('exits with 3 if a server is down, rejects the deletion, or is missing from --nodes', async () => {
    const servers = await Promise.all([0, 1, 2].map(() => startRedisServer()))
    const cache = open({ nodes: addressesOf(servers, '127.0.0.1'), replicationFactor: 3 })
    await cache.setMany({ a: 1, b: 2 })
    const env = { MTAIO_URL: addressesOf(servers, '127.0.0.1') }
    await until(async () => (await command(servers[0]!, 'GET', 'mtaio#//{notes}servers')) !== null)
    const one = await mtaio.run(['del', 'b', '--nodes', `127.0.0.1:${servers[0]!.port}`])
    expect(one).toMatchObject({ code: 3, errors: expect.stringContaining('the application uses more nodes') })

    await command(servers[1]!, 'ACL', 'SETUSER', 'default', '-set')
    const refused = await mtaio.run(['del', '--tag', 'x', '--yes'], env)
    expect(refused).toMatchObject({ code: 3, errors: expect.stringContaining(`${servers[1]!.port} was skipped`) })

    await servers[1]!.kill()
    const down = expect.stringMatching(`${servers[1]!.port} was skipped: cannot connect`)
    expect(await mtaio.run(['get', 'a'], env)).toEqual({ code: 3, output: '1\n', errors: down })
    expect(await mtaio.run(['keys', 'a'], env)).toEqual({ code: 3, output: 'a\n', errors: down })
    expect(await mtaio.run(['del', 'a'], env)).toMatchObject({ code: 3, errors: down })
  })

  it.each([['--tag', 'x'], ['--all']])(
    'del %s waits for a high-latency server, and exits with 3 if it rejects the deletion',
    async (...what) => {
      const [near, far] = await Promise.all([startRedisServer(), startRedisServer()])
      await command(far, 'ACL', 'SETUSER', 'default', '-set')
      const line = await FaultProxy.open(far.port)
      closeAfterTest(() => line.close())
      line.begin({ what: 'latency', direction: 'both', ms: 75 })
      const env = { MTAIO_URL: `127.0.0.1:${near.port},127.0.0.1:${line.port}` }
      const refused = await mtaio.run(['del', ...what, '--yes'], env)
      expect(refused).toMatchObject({ code: 3, errors: expect.stringContaining(`${line.port} was skipped`) })
    },
  )

  it('del exits with 3 if a server hangs, and unrelated entries survive when it recovers', async () => {
    const [near, hung] = await Promise.all([startRedisServer(), startRedisServer()])
    const line = await FaultProxy.open(hung.port)
    const nodes = `127.0.0.1:${near.port},127.0.0.1:${line.port}`
    const entries = Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`kept ${index}`, index]))
    await open({ nodes, replicationFactor: 1 }).setMany(entries)
    line.forget()
    line.lost = 'all'
    const keys = Array.from({ length: MAX_MISSED_WRITES + 1 }, (_, index) => index.toString(36))
    const result = await mtaio.run(['del', '--timeout', '2s', ...keys], { MTAIO_URL: nodes })
    expect(result).toMatchObject({ code: 3, errors: expect.stringContaining(`${line.port} was skipped`) })
    line.lost = 'nothing'
    const found = await open({ nodes, replicationFactor: 1 }).getMany(Object.keys(entries))
    expect(Object.fromEntries(found)).toEqual(entries)
  })

  it('del keeps the other entries on an unreplicated server that restarted from a snapshot', async () => {
    const folder = temporaryFolder()
    const args = ['--dir', folder]
    const servers = [await startRedisServer({ args }), await startRedisServer()]
    const nodes = addressesOf(servers, '127.0.0.1')
    const keys = Array.from({ length: 40 }, (_, index) => `key ${index}`)
    await open({ nodes, replicationFactor: 1 }).setMany(Object.fromEntries(keys.map((key) => [key, 1])))
    expect(await mtaio.run(['del', keys[0]!], { MTAIO_URL: nodes })).toMatchObject({ code: 0 })
    await command(servers[0]!, 'SAVE')
    await servers[0]!.kill()
    await startRedisServer({ args, port: servers[0]!.port })

    expect(await mtaio.run(['del', keys[1]!], { MTAIO_URL: nodes })).toMatchObject({ code: 0 })
    const found = await open({ nodes, replicationFactor: 1 }).getMany(keys)
    expect(keys.filter((key) => found.get(key) === undefined)).toEqual(keys.slice(0, 2))
  })

  it.each([['--all'], ['--tag', 'x']])(
    'del %s frees memory on a full server with eviction disabled',
    async (...what) => {
      const server = await startRedisServer()
      const cache = open({ nodes: `127.0.0.1:${server.port}` })
      const entries = Object.fromEntries(Array.from({ length: 400 }, (_, index) => [index, 'x'.repeat(20_000)]))
      await cache.setMany(entries, { tags: ['x'] })
      await command(server, 'CONFIG', 'SET', 'maxmemory', '6mb')
      await expect(cache.set('new', 1)).rejects.toMatchObject({ code: 'OOM' })

      const result = await mtaio.run(['del', ...what, '--yes'], { MTAIO_URL: `127.0.0.1:${server.port}` })
      expect(result).toMatchObject({ code: 0, errors: expect.stringContaining('is full') })
      await cache.set('new', 1)
      // A recent entry that's invalidated by a tag leaves a brief tombstone.
      for (const key of Object.keys(entries)) expect(await command(server, 'STRLEN', `mtaio:${key}`)).toBeLessThan(100)
    },
  )

  it.runIf(requireValkey())("keys and del --tag don't count as uses of the entries that they scan", async () => {
    const args = ['--maxmemory-policy', 'volatile-lfu', '--lfu-log-factor', '0']
    const server = await startRedisServer({ path: requireValkey(), args })
    const env = { MTAIO_URL: `127.0.0.1:${server.port}` }
    const cache = open({ nodes: env.MTAIO_URL })
    for (let index = 0; index < 400; index++) await cache.set(`${index}`, 'x'.repeat(20_000), '1h')
    const used = Number(/used_memory:(\d+)/.exec(textOf(await command(server, 'INFO', 'memory')))![1])
    await command(server, 'CONFIG', 'SET', 'maxmemory', `${Math.round(used / 0.95)}`, 'lfu-decay-time', '0')
    const before = await command(server, 'OBJECT', 'FREQ', 'mtaio:0')

    expect(await mtaio.run(['keys'], env)).toMatchObject({ code: 0 })
    expect((await mtaio.run(['del', '--tag', 'x', '--yes'], env)).errors).toContain('is full')
    expect(await command(server, 'OBJECT', 'FREQ', 'mtaio:0')).toBe(before)
  })

  it.each([
    ['standalone servers', () => Promise.all([startRedisServer(), startRedisServer()])],
    ['a Redis Cluster', async () => (await startRedisCluster({ replicas: false })).servers],
  ])('keys sends CLIENT NO-TOUCH before its reads to each master of %s', async (name, start) => {
    const servers = await start()
    const urlOf = (addresses: string[]) => (name === 'a Redis Cluster' ? addresses[0]! : addresses.join())
    const keys = Array.from({ length: 30 }, (_, i) => `key:${i}`)
    const cache = open({ nodes: urlOf(servers.map(({ port }) => `127.0.0.1:${port}`)), operationTimeout: '1m' })
    await cache.setMany(keys.map((key) => [key, 1] as const))
    const proxied = await ProxiedTopology.open(servers)
    const received = new Map(proxied.addresses.map((address) => [address, [] as string[]]))
    proxied.intercept = (words, address) => void received.get(address)!.push(words.join(' '))

    expect(linesOf(await mtaio.run(['keys', '--url', urlOf(proxied.addresses)]))).toEqual(keys.sort())
    const firsts = [...received.values()].map((commands) => commands.find((each) => /NO-TOUCH|mtaio:key/.test(each)))
    expect(firsts).toEqual(servers.map(() => 'CLIENT NO-TOUCH ON'))
  })

  it('del --all removes entries without a TTL from the server, and keeps those in other namespaces', async () => {
    const server = await startRedisServer()
    const cache = open({ nodes: `127.0.0.1:${server.port}`, defaultTtl: Number.POSITIVE_INFINITY })
    const entries = Object.fromEntries(Array.from({ length: 2000 }, (_, index) => [index, 1]))
    await cache.namespace('pages').setMany(entries)
    await cache.namespace('sessions').set('ada', 1)

    const result = await mtaio.run(['del', '--all', '-y', '-n', 'mtaio/pages'], {
      MTAIO_URL: `127.0.0.1:${server.port}`,
    })
    expect(result).toMatchObject({ code: 0, errors: expect.stringContaining('never expire') })
    expect(await command(server, 'DBSIZE')).toBeLessThan(20)
    expect(await cache.namespace('sessions').get('ada')).toBe(1)
  })

  it("del --all doesn't wait to free memory if few entries lack a TTL", async () => {
    const url = `127.0.0.1:${(await startRedisServer()).port}`
    const cache = open({ nodes: url })
    await cache.setMany(Object.fromEntries(Array.from({ length: 100 }, (_, index) => [index, 1])))
    await cache.set('settings', 1, Number.POSITIVE_INFINITY)
    expect(await mtaio.run(['del', '--all', '-y'], { MTAIO_URL: url })).toMatchObject({ code: 0, errors: '' })
  })

  describe('with a server so slow that an app would consider it down', () => {
    async function nearAndFar() {
      const [near, far] = await Promise.all([startRedisServer(), startRedisServer()])
      const line = await FaultProxy.open(far.port)
      line.delay = 300
      const onFar = open({ nodes: `127.0.0.1:${far.port}` })
      const env = { MTAIO_URL: `127.0.0.1:${near.port},127.0.0.1:${line.port}` }
      return { line, onFar, onNear: open({ nodes: `127.0.0.1:${near.port}` }), env }
    }

    it.each([['--tag', 'x'], ['--all'], ['--prefix', 'a'], ['a']])(
      'del %s also deletes from that server',
      async (...what) => {
        const { onNear, onFar, env } = await nearAndFar()
        for (const cache of [onFar, onNear]) await cache.set('a', 1, { tags: ['x'] })
        expect(await mtaio.run(['del', ...what, '--yes'], env)).toMatchObject({ code: 0, errors: '' })
        expect([await onNear.has('a'), await onFar.has('a')]).toEqual([false, false])
      },
    )

    it('del exits with 3 if that server rejects the deletion', async () => {
      const { line, env } = await nearAndFar()
      line.refuse = ([name, ...rest]) =>
        /^EVAL/i.test(name!) && rest.some((word) => word.includes('needle')) ? 'ERR not today' : undefined
      const refused = await mtaio.run(['del', '--tag', 'needle', '--yes'], env)
      expect(refused).toMatchObject({ code: 3, errors: expect.stringContaining('not today') })
    })

    it('del --recursive includes namespaces that exist only on that server', async () => {
      const { onNear, onFar, env } = await nearAndFar()
      await onNear.set('a', 1, { tags: ['x'] })
      await onFar.namespace('n').set('a', 1, { tags: ['x'] })
      expect(await mtaio.run(['del', '--tag', 'x', '-ry'], env)).toMatchObject({ code: 0, errors: '' })
      expect(await onFar.namespace('n').has('a')).toBe(false)
    })

    it('del succeeds for an entry that exists only on that server', async () => {
      const { onFar, env } = await nearAndFar()
      await onFar.set('a', 1)
      expect(await mtaio.run(['del', 'a'], env)).toMatchObject({ code: 0, errors: '' })
    })
  })
})

describe('mtaio get', () => {
  it("prints instances, counters, compressed values, and custom codec bytes without the app's code", async () => {
    class Money {
      constructor(readonly cents: number) {}
    }
    class User {
      name = 'Ada'.repeat(500)
      owes = new Money(5)
    }
    const money = { class: Money, encode: ({ cents }: Money) => `${cents}`, decode: (text: string) => new Money(+text) }
    const { nodes, cache, env } = await onOneNode({ classes: { User, Money: money }, compression: true })
    await cache.set('user', new User())
    await cache.increment('count', 3)
    await openCache(nodes, { codec: { encode: () => Uint8Array.of(0, 65, 255), decode: String } }).set('custom', {})
    const [user, count, custom] = await Promise.all(
      ['user', 'count', 'custom'].map((key) => mtaio.run(['get', key], env)),
    )
    expect(user.output).toBe(`User {\n  name: '${'Ada'.repeat(500)}',\n  owes: Money('5')\n}\n`)
    expect(count.output).toBe('3\n')
    expect(custom).toEqual({ code: 0, output: '3 bytes: "\\x00A\\xff"\n', errors: expect.stringContaining('codec') })
    const raw = mtaio.start(['get', 'custom', '--raw'], env)
    expect((await once(raw.stdout!, 'data'))[0]).toEqual(Buffer.of(0, 65, 255))
  })
})

describe('mtaio keys', () => {
  it('lists each replicated key once, stops at --limit, and exits quietly when piped to head', async () => {
    const nodes = await startNodes(2)
    await openCache(nodes).setMany(Array.from({ length: 3000 }, (_, i) => [`${'k'.repeat(100)}${i}`, i] as const))
    const env = { MTAIO_URL: nodes.map(({ address }) => address).join() }
    const listed = linesOf(await mtaio.run(['keys'], env))
    expect([listed.length, new Set(listed).size]).toEqual([3000, 3000])
    expect(await mtaio.json(['keys', '--limit', '300'], env)).toHaveLength(300)
    const piped = spawn('sh', ['-c', '"$0" "$1" keys | head -2', process.execPath, mtaio.path], {
      env: { ...process.env, ...env },
    })
    const { output, errors } = await ended(piped)
    expect([output.split('\n').length, errors]).toEqual([3, ''])
  })
})

describe('mtaio del', () => {
  it('rejects a bulk delete without a terminal or --yes, and missing or conflicting selectors', async () => {
    const { cache, env } = await onOneNode()
    await cache.set('a', 1, { tags: ['x'] })
    const cases = [
      [['--tag', 'x'], /would delete 1 entry with the tag 'x' in mtaio, but there is no terminal .* --yes/],
      [['--all'], /no terminal/],
      [['--namespace', 'mtaio', '--yes'], /--all for the whole namespace/],
      [['--prefix', '', '--yes'], /--prefix is empty/],
      [['a', '--tag', 'x', '--yes'], /only one of these/],
    ] as const
    for (const [words, message] of cases) {
      const child = mtaio.start(['del', ...words], env)
      child.stdin!.end('y\n')
      expect(await ended(child)).toEqual({ code: 1, output: '', errors: expect.stringMatching(message) })
    }
    expect(await cache.get('a')).toBe(1)
  })

  it.runIf(process.platform === 'linux' && findProgram('script'))(
    'asks for confirmation on a terminal, and deletes only after a yes',
    async () => {
      const { cache, env } = await onOneNode()
      await cache.set('a', 1)
      for (const [answer, code, value] of [
        ['\n', 1, 1],
        ['\x03', 1, 1],
        ['yes\n', 0, undefined],
      ] as const) {
        const line = `'${process.execPath}' '${mtaio.path}' del --prefix a`
        const terminal = spawn('script', ['-qec', line, '/dev/null'], { env: { ...process.env, ...env } })
        closeAfterTest(() => terminal.kill('SIGKILL'))
        terminal.stdout.on('data', (text) => String(text).includes('[y/N]') && terminal.stdin.write(answer))
        const output = expect.stringContaining("This will delete 1 entry with the prefix 'a' in mtaio. Continue?")
        expect([await ended(terminal), await cache.get('a')]).toMatchObject([{ code, output }, value])
      }
    },
  )
})

describe('the CLI commands', () => {
  it('escape control characters in values, keys, tags, and namespaces, even with --json', async () => {
    const text = 'a\x1b[2J\x07\r\n\x7f\x9b\u202e\u2066\u2028b'
    const { cache, env } = await onOneNode()
    await cache.namespace(text).set(text, { [text]: text, error: new Error(text) }, { tags: [text] })
    await cache.set('text', text)
    const own = ['-n', `mtaio/${text}`]
    const runs = [
      ['get', 'text'],
      ['get', text, ...own],
      ['explain', text, ...own],
      ['keys', '-rl'],
      ['get', text],
    ]
    const results = await Promise.all([...runs, ['del', '--tag', text, ...own]].map((words) => mtaio.run(words, env)))
    const json = await mtaio.run(['get', text, '--json', ...own], env)
    for (const { output, errors } of [...results, json]) {
      expect(output + errors).toContain('\\u202e')
      expect((output + errors).replaceAll('\n', '')).toMatch(/^[ -~]*$/)
    }
    expect(JSON.parse(json.output)).toMatchObject({ key: text, tags: [text], value: { [text]: text } })
  })

  it("never print a URL's password, whichever argument contains the URL", async () => {
    const [node] = await startNodes(1, { password: 'right' })
    const url = `redis://:hunter2@${node!.address}`
    const runs = [
      [url],
      ['doctor', url],
      ['get', 'a', '--url', url],
      ['doctor', '--url', url],
      ['get', url, '--url', `${url}/x`],
      ['keys', '--limit', url],
    ]
    for (const { code, output, errors } of await Promise.all(runs.map((words) => mtaio.run(words)))) {
      expect([code > 0, output + errors]).toEqual([true, expect.not.stringContaining('hunter2')])
    }
    expect((await mtaio.run(['keys', '--nodes', node!.address])).errors).toContain('set MTAIO_PASSWORD')
  })
})
