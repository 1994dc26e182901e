/** Runs `examples/tracker` as its guide says: embedded, with its own tests, and on SQLite, PostgreSQL, and Redis. */
import { execFile } from 'node:child_process'
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'
import { keepBusy, startServer } from '../../integrations/frameworks/server.js'
import { openPool } from '../../integrations/postgres/database.js'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const folder = join(root, 'examples/tracker')
const ISSUE = { title: 'Ship it', dueOn: '2030-03-01' }

/** Returns a function that sends a tenant's request, and resolves to its JSON, or to its status if it has none or fails. */
function clientOf(url: string, tenant: string) {
  return async (path: string, body?: object, signal?: AbortSignal): Promise<unknown> => {
    const method = /^\/issues\/\d/.test(path) ? 'PATCH' : 'POST'
    const headers = { authorization: `Bearer ${tenant}-key`, 'content-type': 'application/json' }
    const response = await fetch(url + path, {
      headers,
      signal: signal ?? null,
      ...(body && { method, body: JSON.stringify(body) }),
    })
    const text = await response.text()
    return response.ok && text !== '' ? JSON.parse(text) : response.status
  }
}

async function hitsOf(url: string, name: string): Promise<number> {
  const lines = (await (await fetch(`${url}/metrics`)).text()).split('\n')
  const line = lines.find((each) => ['cache_requests_total', `"${name}"`, '"hit"'].every((part) => each.includes(part)))
  return Number(line?.split(' ').at(-1))
}

/** Returns a folder that's removed after the test. It's inside the example, so that copies find their packages. */
function temporaryFolder(): string {
  const path = mkdtempSync(join(folder, 'dist/test-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  return path
}

/** Node.js runs the file directly, because npm would intercept the signal. */
async function startTracker(servers: Record<string, string>) {
  const env = { ...process.env, PORT: '0', ...servers }
  const server = startServer(process.execPath, ['dist/src/main.js'], { cwd: folder, env })
  onTestFinished(server.stop)
  const url = await server.url
  return { ...server, url, acme: clientOf(url, 'acme'), globex: clientOf(url, 'globex') }
}

let embedded: ReturnType<typeof startServer>
// This also installs and compiles the example for the other tests.
beforeAll(async () => {
  embedded = startServer('npm', ['run', 'example', '--', 'tracker'], { cwd: root, env: { ...process.env, PORT: '0' } })
  await embedded.url
})
afterAll(() => embedded.stop())

it("caches each tenant's issues without any servers, and counts hits for each method", async () => {
  const url = await embedded.url
  const [acme, globex, stranger] = ['acme', 'globex', 'unknown'].map((tenant) => clientOf(url, tenant))
  const issue = { id: 1, ...ISSUE, closedAt: null }
  expect(await acme('/issues', ISSUE)).toEqual(issue)
  expect([await acme('/issues/1'), await acme('/issues/01')]).toEqual([issue, issue])
  expect([await globex('/issues/1'), await stranger('/issues/1')]).toEqual([404, 401])
  expect([await hitsOf(url, 'Issues.find'), await hitsOf(url, 'Reports.summary')]).toEqual([1, 0])
})

it.each([
  ['/issues/99999999999', undefined],
  ['/issues?dueBy=2030-02-30', undefined],
  ['/issues', { ...ISSUE, title: 'a\0' }],
  ['/issues', { ...ISSUE, dueOn: '0000-01-01' }],
  ['/issues/1', { title: '' }],
  ['/issues/close', { ids: [null] }],
])('responds with 400 to %s with the body %j', async (path, body) => {
  expect(await clientOf(await embedded.url, 'acme')(path, body)).toBe(400)
})

it('passes its own tests', async () => {
  const { stdout } = await promisify(execFile)('npm', ['test'], { cwd: folder })
  expect(stdout).toMatch(/pass [1-9]/)
})

it('fails its test for missing invalidations without inheritTags', async () => {
  const cwd = temporaryFolder()
  for (const name of ['src', 'test']) cpSync(join(folder, 'dist', name), join(cwd, name), { recursive: true })
  const cache = join(cwd, 'src/cache.js')
  writeFileSync(cache, readFileSync(cache, 'utf8').replace('inheritTags: true,', ''))
  const args = ['--test', '--test-reporter=tap', '--test-name-pattern=no stale result', 'test/issues.spec.js']
  await expect(promisify(execFile)(process.execPath, args, { cwd })).rejects.toMatchObject({
    stdout: expect.stringMatching(/^not ok \d+ - rename /m),
  })
})

it.runIf(requirePostgres() && requireRedis()).each(['memory', 'SQLite', 'Redis'])(
  'keeps its lists fresh during concurrent reads, and prints no warning, on %s',
  async (backend) => {
    const servers = { DATABASE_URL: (await startPostgres()).url(), CACHE_URL: '' }
    if (backend === 'SQLite') servers.CACHE_URL = `sqlite:${join(temporaryFolder(), 'cache.db')}`
    if (backend === 'Redis') servers.CACHE_URL = `redis://127.0.0.1:${(await startRedisServer()).port}`
    const writer = await startTracker(servers)
    const reader = backend === 'memory' ? writer : await startTracker(servers)
    const list = () => reader.acme('/issues?dueBy=2030-12-31')
    async function expectAfter(write: Promise<unknown>, titles: string[]) {
      await Promise.all([write, list().then(list), list()])
      expect(await list()).toMatchObject(titles.map((title) => ({ title })))
    }

    await expectAfter(writer.acme('/issues', ISSUE), ['Ship it'])
    await expectAfter(writer.acme('/issues', ISSUE), ['Ship it', 'Ship it'])
    for (let round = 0; round < 20; round++) {
      await expectAfter(writer.acme('/issues/2', { title: `Title ${round}` }), ['Ship it', `Title ${round}`])
    }
    await expectAfter(writer.acme('/issues/close', { ids: [1] }), ['Title 19'])
    expect(await reader.globex('/issues?dueBy=2030-12-31')).toEqual([])
    expect(await hitsOf(reader.url, 'Issues.dueBy')).toBeGreaterThan(0)
    for (const { output, url } of [writer, reader]) expect(output()).toBe(`${url}\n`)
  },
)

it('contains every block of code that its guide prints', () => {
  const linesOf = (code: string) => code.replace(/^ +/gm, '')
  const sources = globSync('{src,test}/*.ts', { cwd: folder }).map((path) => readFileSync(join(folder, path), 'utf8'))
  const guide = readFileSync(join(root, 'docs/application.md'), 'utf8')
  const blocks = [...guide.matchAll(/^```typescript\n(.*?)^```$/gms)].map(([, code]) => code)
  expect(blocks).not.toEqual([])
  // A block may close a class after its first method.
  const isExcerpt = (block: string) => linesOf(sources.join('')).includes(linesOf(block.replace(/}\n$/, '')))
  expect(blocks.filter((block) => !isExcerpt(block))).toEqual([])
})

it.runIf(requirePostgres() && requireRedis())(
  'stays fresh across two processes, through a slow transaction, a shutdown, and a Redis outage',
  async () => {
    const [postgres, redis] = await Promise.all([startPostgres(), startRedisServer()])
    const servers = { DATABASE_URL: postgres.url(), CACHE_URL: `redis://127.0.0.1:${redis.port}` }
    const writer = await startTracker(servers)
    const reader = await startTracker(servers)
    for (let count = 0; count < 3; count++) await writer.acme('/issues', ISSUE)
    const open = await writer.acme('/issues/1')
    expect([await reader.acme('/issues/1'), await reader.globex('/issues/1')]).toEqual([open, 404])
    expect(await hitsOf(reader.url, 'Issues.find')).toBe(1)

    expect(await writer.acme('/issues/close', { ids: [1, 99] })).toBe(404)
    expect(await reader.acme('/issues/1')).toEqual(open)

    // The transaction closes issue 1, and then waits for issue 2's lock, while the other process caches issue 1.
    const blocker = await openPool(postgres.url()).connect()
    const client = new AbortController()
    try {
      await blocker.query('begin; select from mtaio_tracker.issues where id = 2 for update')
      const closing = writer.acme('/issues/close', { ids: [1, 2] }, client.signal)
      const waiting = async () => (await blocker.query('select from pg_locks where not granted')).rowCount
      await expect.poll(waiting).toBe(1)
      expect(await reader.acme('/issues/1')).toEqual(open)
      expect(await reader.acme('/summary')).toEqual({ open: 3, nextDueOn: ISSUE.dueOn })

      // Its client leaves, and its server closes, before it can commit.
      client.abort()
      await expect(closing).rejects.toThrow()
      await keepBusy(`${writer.url}/metrics`)
      const exited = writer.terminate()
      await expect.poll(() => writer.acme('/missing').catch(() => 'closed')).toBe('closed')
      await blocker.query('commit')
      expect(await exited).toBe(0)
    } finally {
      blocker.release()
    }
    expect(await reader.acme('/issues/1')).toMatchObject({ closedAt: expect.stringMatching(/^\d{4}-.*Z$/) })
    expect(await reader.acme('/summary')).toEqual({ open: 1, nextDueOn: ISSUE.dueOn })

    await redis.stop()
    expect(await reader.acme('/issues/close', { ids: [3] })).toBe(204)
    expect(await reader.acme('/issues?dueBy=2030-12-31')).toEqual([])
    expect(await reader.terminate()).toBe(0)
  },
)
