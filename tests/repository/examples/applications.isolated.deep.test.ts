/** Checks that each framework example starts with one command and responds to requests. */
import { existsSync } from 'node:fs'
import { request } from 'node:http'
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { dropPackets, SHORT_BACKLOG } from '#kit/faults/dropped-packets.js'
import { requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'
import { startRedisServer } from '#kit/servers/redis-server.js'
import { KINDS, startDistantRedis } from '../../integrations/adapters/shared-cache.js'
import { keepBusy, startServer } from '../../integrations/frameworks/server.js'
import { eventually, openDatabase } from '../../integrations/postgres/database.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** Starts an example as its README says, and returns its address. */
function start(name: string, more: Record<string, string> = {}): Promise<string> {
  const env = { ...process.env, PORT: '0', NODE_ENV: undefined, ...more }
  const { url, stop } = startServer('npm', ['run', 'example', '--', name], { cwd: root, env })
  onTestFinished(stop)
  return url
}

it('the Express example counts visits per session and applies a rate limit', async () => {
  const url = await start('express')
  const first = await fetch(url)
  const cookie = first.headers.get('set-cookie')!.split(';')[0]!
  const second = await fetch(url, { headers: { cookie } })
  expect([await first.text(), await second.text()]).toEqual(['Visits: 1\n', 'Visits: 2\n'])
  expect(second.headers.get('x-ratelimit-remaining')).toBe('98')
})

it('the Next.js example serves the same cached page until its action revalidates it', async () => {
  const url = await start('next')
  const time = async () => /<p>(.*?)<\/p>/.exec(await (await fetch(url)).text())![1]
  await expect.poll(time).toMatch(/^\d{4}-/)
  // The page has a tag and the cache is new, so the build's version is regenerated first.
  const state = async () => (await fetch(url, { method: 'HEAD' })).headers.get('x-nextjs-cache')
  await expect.poll(state, { timeout: 20_000 }).toBe('HIT')
  const first = await time()
  expect(await time()).toBe(first)

  // Submit the form as a browser without JavaScript would. A hidden field's name identifies the action.
  const body = new FormData()
  body.set(/name="(\$ACTION_ID_\w+)"/.exec(await (await fetch(url)).text())![1]!, '')
  const response = await fetch(url, { method: 'POST', body, headers: { origin: new URL(url).origin } })
  await response.text()
  expect(response.status).toBe(200)
  expect(Date.parse(await time())).toBeGreaterThan(Date.parse(first))
})

it("the NestJS example caches a service's result until its row is deleted", async () => {
  const user = `${await start('nest')}/users/7`
  const read = async () => ((await (await fetch(user)).json()) as { readAt: string }).readAt
  const first = await read()
  expect(await read()).toBe(first)
  await fetch(user, { method: 'DELETE' })
  expect((await fetch(user)).status).toBe(404)
})

it.runIf(requirePostgres())('the NestJS example returns the new row after an update in psql', async () => {
  const postgres = await startPostgres()
  const user = `${await start('nest', { DATABASE_URL: postgres.url() })}/users/7`
  const read = async () => (await (await fetch(user)).json()) as { name: string }
  const first = await read()
  expect([first.name, await read()]).toEqual(['Ada', first])
  await postgres.psql("update mtaio_nest.users set name = 'Augusta' where id = 7")
  // The example allows 100 requests per minute.
  await expect.poll(read, { timeout: 30_000, interval: 400 }).toMatchObject({ name: 'Augusta' })
})

// Node.js runs these files directly, because npm would intercept the signal.
it.runIf(KINDS.includes('Redis') && requirePostgres()).each([
  ['express/server.js', '/missing', 404],
  ['nest/dist/main.js', '/users/7', 200],
])(
  '%s exits cleanly on SIGTERM under keep-alive traffic, and while Redis is down or unreachable',
  async (file, path, status) => {
    // The tests above compile the NestJS example, unless they were filtered out.
    if (!existsSync(`${root}examples/${file}`)) await start('nest')
    const redis = await startDistantRedis()
    onTestFinished(() => redis.stop())
    const DATABASE_URL = file.startsWith('nest') ? (await startPostgres()).url() : undefined
    const env = { ...process.env, PORT: '0', NODES: redis.address, DATABASE_URL }
    const run = () => {
      const server = startServer(process.execPath, [`examples/${file}`], { cwd: root, env })
      onTestFinished(server.stop)
      return server
    }
    const first = run()
    await keepBusy((await first.url) + path)
    expect(await first.terminate()).toBe(0)

    const second = run()
    const url = await second.url
    await redis.stop()
    expect((await fetch(url + path)).status).toBe(status)
    expect(await second.terminate()).toBe(0)

    const unreachable = await startRedisServer({ args: SHORT_BACKLOG })
    env.NODES = `127.0.0.1:${unreachable.port}`
    const third = run()
    await third.url
    await dropPackets(unreachable)
    expect((await fetch((await third.url) + path)).status).toBe(status)
    expect(await third.terminate()).toBe(0)
  },
)

it.runIf(requirePostgres())(
  'the NestJS example times out a hung read, but finishes slow and queued writes at shutdown',
  async () => {
    if (!existsSync(`${root}examples/nest/dist/main.js`)) await start('nest')
    const database = await openDatabase(await startPostgres(), '', {})
    const env = { ...process.env, PORT: '0', DATABASE_URL: database.url }
    const server = startServer(process.execPath, ['examples/nest/dist/main.js'], { cwd: root, env })
    onTestFinished(server.stop)
    const url = await server.url
    await database.query("insert into mtaio_nest.users select id, 'Spare' from generate_series(100, 139) id")

    const lock = await database.begin('lock table mtaio_nest.users')
    const clients = new AbortController()
    for (let id = 100; id < 140; id++) {
      request(`${url}/users/${id}`, { method: 'DELETE', signal: clients.signal })
        .on('error', () => {})
        .end()
    }
    expect((await fetch(`${url}/users/7`, { signal: AbortSignal.timeout(40_000) })).status).toBe(500)

    clients.abort()
    const exit = server.terminate()
    await eventually(() => fetch(url).catch(() => 'closed')).toBe('closed')
    await lock('rollback')
    expect(await exit).toBe(0)
    expect(await database.value("select count(*)::int from mtaio_nest.users where name = 'Spare'")).toBe(0)
    expect(server.output()).not.toContain('CLOSED')
  },
)
