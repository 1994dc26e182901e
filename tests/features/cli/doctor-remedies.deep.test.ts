/** Follows the fixes that `doctor` and connection errors print, on a server that another application uses too. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, rmdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { openCache } from '#kit/clients/open-cache.js'
import { type Environment, useCommand } from '#kit/clients/run-command.js'
import { requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { command, until } from '#kit/servers/redis-topologies.js'
import { connectionOf } from '../../../packages/distributed/src/cli/connection.js'
import { formatFindings } from '../../../packages/distributed/src/cli/doctor/finding.js'
import { checkRedis } from '../../../packages/distributed/src/cli/doctor/redis.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'

const mtaio = useCommand()
const JOBS = Array.from({ length: 50 }, (_, id) => `queue:mail:${id}`)
const PATIENT = { operationTimeout: '30s' } as const
/** Matches the end of a fix that doesn't apply to a server with jobs. */
const ONLY_WITHOUT_JOBS = /only if all data on the server can be reloaded.*/
const ACL_COMMAND = /ACL SETUSER .*?(?= or,| and,| so that|$)/g

async function startSharedServer(...settings: string[]) {
  const folder = temporaryFolder()
  const args = ['--dir', folder, '--save', '3600 1', ...settings]
  let server = await startRedisServer({ args })
  const { port } = server
  for (const job of JOBS) await command(server, 'HSET', job, 'state', 'waiting')
  return {
    port,
    folder,
    url: `redis://127.0.0.1:${port}`,
    countJobs: () => command(server, 'EXISTS', ...JOBS),
    persistence: async () => textOf(await command(server, 'INFO', 'persistence')),
    async restart(how: 'stop' | 'kill', ...added: string[]) {
      await server[how]()
      server = await startRedisServer({ port, args: [...args, ...added] })
    },
  }
}

function examine(url: string, namespace = 'mtaio') {
  return checkRedis(connectionOf({ values: { namespace }, lists: { url: [url] } }, {}))
}

async function fixFor(check: string, url: string, namespace?: string): Promise<string> {
  const findings = await examine(url, namespace)
  return findings.find((finding) => finding.check === check && finding.level !== 'ok')!.fix!
}

/** Lets a real shell split and expand a command line. */
function wordsOf(line: string): string[] {
  return execFileSync('sh', ['-c', `printf '%s\\n' ${line}`], { encoding: 'utf8' })
    .trimEnd()
    .split('\n')
}

/** Runs the `mtaio` command at the end of a fix. */
async function paste(fix: string, env?: Environment): Promise<void> {
  expect(await mtaio.run(wordsOf(fix.split('run mtaio ')[1]), env)).toMatchObject({ code: 0 })
}

describe.runIf(requireRedis())('a suggested command, when pasted into a shell,', () => {
  it.each(['mtaio', "-Ada's $shop"])('clears %s, and not the cache that the environment names', async (namespace) => {
    const [examined, other] = [await startSharedServer(), await startSharedServer()]
    const caches = [examined, other].flatMap((server) =>
      [namespace, 'other'].map((name) => openCache([server], { ...PATIENT, namespace: name })),
    )
    for (const cache of caches) await cache.set('key', 1)
    const fix = await fixFor('snapshots', examined.url, namespace)
    await paste(`${fix} --yes`, { MTAIO_URL: other.url, MTAIO_NAMESPACE: 'other' })
    expect(await Promise.all(caches.map((cache) => cache.get('key')))).toEqual([undefined, 1, 1, 1])
  })

  it.each(['--url', 'MTAIO_URL'])('reaches the server from %s without printing its password', async (source) => {
    const server = await startSharedServer()
    const cache = openCache([server], PATIENT)
    await cache.set('key', 1)
    await command(server, 'ACL', 'SETUSER', 'app', 'on', '>hunter2', '~*', '&*', '+@all')
    const url = server.url.replace('//', '//app:hunter2@')
    const isFromEnvironment = source === 'MTAIO_URL'
    const { output } = await (isFromEnvironment
      ? mtaio.run(['doctor'], { MTAIO_URL: url })
      : mtaio.run(['doctor', '--url', url]))
    expect(output).not.toContain('hunter2')
    const [fix] = /after each crash.*/.exec(output)!
    expect(fix).toContain('MTAIO_PASSWORD')
    await paste(`${fix} --yes`, { MTAIO_PASSWORD: 'hunter2', MTAIO_URL: 'unusable://cache' })
    expect([await cache.get('key'), await server.countJobs()]).toEqual([undefined, 50])
  })

  it('grants client tracking', async () => {
    const server = await startSharedServer()
    await command(server, 'ACL', 'SETUSER', 'default', '-client')
    const [printed] = (await fixFor('tracking', server.url)).match(ACL_COMMAND)!
    await command(server, ...wordsOf(printed))
    expect(await examine(server.url)).toContainEqual(expect.objectContaining({ check: 'tracking', level: 'ok' }))
  })

  it('finds a long key with a quote, in a namespace with a space', async () => {
    const server = await startSharedServer()
    const key = `O'Brien ${'x'.repeat(80)}`
    await openCache([server], { ...PATIENT, namespace: 'my shop' }).set(key, 'found')
    const env = { MTAIO_URL: server.url }
    const [, hint] = /out of the key: (.*)/.exec((await mtaio.run(['get', `my shop:${key}`], env)).errors)!
    expect((await mtaio.run(['get', ...wordsOf(hint)], env)).output).toContain('found')
  })
})

describe.runIf(requireRedis())('on a server that also holds jobs', () => {
  it.each(['stop', 'kill'] as const)('the fix for snapshots keeps the jobs and deletions after a %s', async (how) => {
    const server = await startSharedServer()
    const cache = openCache([server], PATIENT)
    await cache.set('deleted', 1)
    await cache.set('kept', 2)
    await command(server, 'SAVE')
    const report = formatFindings(await examine(server.url))

    const [, name, value] = /^CONFIG SET (\w+) (\w*)/.exec(await fixFor('snapshots', server.url))!
    await command(server, 'CONFIG', 'SET', name, value)
    await until(async () => !/aof_rewrite_(in_progress|scheduled):1/.test(await server.persistence()))
    await cache.delete('deleted')
    await cache.close()
    await until(async () => !/aof_buffer_length:[1-9]/.test(await server.persistence()))
    await server.restart(how, `--${name}`, value)

    const reader = openCache([server], PATIENT)
    expect([await reader.get('deleted'), await reader.get('kept')]).toEqual([undefined, 2])
    expect(await server.countJobs()).toBe(50)
    expect(report).toContain('A restart undoes CONFIG SET')
  })

  it.each([
    ['snapshots', []],
    ['an append-only file', ['--appendonly', 'yes']],
    ['hidden settings', ['--rename-command', 'CONFIG', '']],
  ])('with %s, the command to run after a crash clears only the examined cache', async (_name, settings) => {
    const server = await startSharedServer(...settings)
    const [shop, other] = ['shop', 'mtaio'].map((namespace) => openCache([server], { ...PATIENT, namespace }))
    await Promise.all([shop.set('key', 1), other.set('key', 2)])
    const fix = await fixFor('snapshots', server.url, 'shop')
    await paste(`${fix} --yes`)
    expect([await shop.get('key'), await other.get('key'), await server.countJobs()]).toEqual([undefined, 2, 50])
    expect(fix).not.toMatch(/save ''|appendonly no|disable/)
  })

  it.each([
    ['0', 'noeviction'],
    ['0', 'allkeys-lru'],
    ['50mb', 'noeviction'],
    ['50mb', 'volatile-lru'],
  ])('with maxmemory %s and %s, no fix sets a limit or enables eviction', async (limit, policy) => {
    const server = await startSharedServer('--maxmemory', limit, '--maxmemory-policy', policy)
    await openCache([server], PATIENT).set('forever', 1, Number.POSITIVE_INFINITY)
    expect((await fixFor('memory', server.url)).replace(ONLY_WITHOUT_JOBS, '')).not.toMatch(/CONFIG SET|evict/)
  })

  it('the fix for a full server is more memory, which restores writes', async () => {
    const server = await startSharedServer()
    const cache = openCache([server], PATIENT)
    await cache.set('kept', 1)
    await command(server, 'CONFIG', 'SET', 'maxmemory', '1')
    await expect(cache.set('key', 1)).rejects.toThrow(/: give it more memory, or, only if all data/)
    expect(await fixFor('memory', server.url)).toMatch(/^raise maxmemory, or, only if all data/)
    await command(server, 'CONFIG', 'SET', 'maxmemory', '50mb')
    await cache.set('key', 2)
    expect([await cache.get('kept'), await cache.get('key'), await server.countJobs()]).toEqual([1, 2, 50])
  })

  it('the fix for a failed snapshot restores writes, and saves the jobs', async () => {
    const server = await startSharedServer()
    const obstruction = join(server.folder, 'dump.rdb')
    mkdirSync(obstruction)
    await command(server, 'BGSAVE')
    await until(async () => (await server.persistence()).includes('rdb_last_bgsave_status:err'))
    expect(await fixFor('topology', server.url)).toMatch(/^fix the disk error .* run BGSAVE/)

    rmdirSync(obstruction)
    await command(server, 'BGSAVE')
    await until(async () => (await server.persistence()).includes('rdb_last_bgsave_status:ok'))
    await openCache([server], PATIENT).set('key', 1)
    await server.restart('kill')
    expect(await server.countJobs()).toBe(50)
  })

  it.each([
    ['allchannels', 1],
    ['resetchannels', 2],
  ])('the Pub/Sub permissions can be granted to a user with %s', async (channels, needed) => {
    const server = await startSharedServer()
    await command(server, 'ACL', 'SETUSER', 'default', '-client', '-publish', '-subscribe', channels)
    const [, ...printed] = (await fixFor('tracking', server.url)).match(ACL_COMMAND)!
    for (const each of printed.slice(0, needed)) await command(server, ...wordsOf(each))
    expect(await fixFor('tracking', server.url)).toMatch(/^optional/)
  })

  it("doctor doesn't suggest starting a server that rejects a command, or weakening its replication", async () => {
    const server = await startSharedServer()
    expect(await fixFor('topology', `${server.url}/99`)).toMatch(/^the server is running/)
    await command(server, 'CONFIG', 'SET', 'min-replicas-to-write', '1')
    expect(await fixFor('topology', server.url)).toBe('bring its replicas back')
  })
})

describe.runIf(requireRedis())('when no connection opens', () => {
  it.each([
    ['TLS on a port without it', { tls: true }, /marked as down.*speak TLS\?.*write redis:/],
    ['a password function that hangs', { password: () => new Promise<string>(() => {}) }, /marked as down.*`password`/],
  ])('errors point to %s, even after the server is marked as down', async (_name, options, message) => {
    const server = await startRedisServer()
    const cache = openCache([server], { ...options, operationTimeout: '500ms' })
    await vi.waitFor(() => expect(cache.get('key')).rejects.toThrow(message), 20_000)
    expect(await openCache([server], PATIENT).increment('key')).toBe(1)
  })

  it("doctor points to the scheme of a rediss:// URL, and to the command's own timeout option", async () => {
    const { port } = await startRedisServer()
    const { output } = await mtaio.run(['doctor', '--url', `rediss://127.0.0.1:${port}`])
    expect(output).toMatch(/write redis:.*raise --timeout\n +fix: use the application's scheme/)
  })
})
