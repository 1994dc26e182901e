/** Runs a user's tests, `runners/suite.cjs`, under the real Jest and Vitest, with timers faked before and after the import. */
import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { requirePostgres, startPostgres } from '#kit/servers/postgres-server.js'
import { type RedisServer, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const JEST = ['../node_modules/jest/bin/jest.js', '--runInBand', '--no-watchman', '--json']
const VITEST = [
  '../../../../node_modules/vitest/vitest.mjs',
  'run',
  '--maxWorkers=1',
  '--reporter=default',
  '--reporter=json',
]
/** In milliseconds. A hanging runner is killed before the test times out, so that its output is shown. */
const RUN_TIMEOUT = 240_000

const hasRedis = requireRedis()
let redis: RedisServer | undefined
beforeAll(async () => {
  if (hasRedis) redis = await startRedisServer()
})
afterAll(() => redis?.stop())

function run(args: string[], variables: NodeJS.ProcessEnv = {}): Promise<{ isOk: boolean; output: string }> {
  const cwd = fileURLToPath(new URL('runners', import.meta.url))
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('VITEST'))
  const env = { ...Object.fromEntries(inherited), ...variables }
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd, env, timeout: RUN_TIMEOUT }, (error, stdout, stderr) =>
      resolve({ isOk: error === null, output: stdout + stderr }),
    )
  })
}

it.each([
  ['Jest', [...JEST, '--env=node']],
  ['Jest with jsdom', [...JEST, '--env=jsdom']],
  ['Vitest', [...VITEST, '--environment=node']],
  ['Vitest with jsdom', [...VITEST, '--environment=jsdom']],
])('each cache, decorator and adapter works under the fake timers of %s', async (_name, args) => {
  const folder = await mkdtemp(join(tmpdir(), 'mtaio-runners-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const report = join(folder, 'report.json')
  const variables = { CACHE_FOLDER: folder, REDIS_ADDRESS: redis && `127.0.0.1:${redis.port}` }
  const { isOk, output } = await run([...args, `--outputFile=${report}`], variables)
  expect(isOk, output).toBe(true)
  expect(JSON.parse(await readFile(report, 'utf8')).numPassedTests).toBeGreaterThan(100)
})

// This suite runs separately, because pg needs globals that Jest's jsdom lacks.
it.runIf(requirePostgres())('cachedDriver works under the fake timers of Jest', async () => {
  const variables = { POSTGRES_URL: (await startPostgres()).url() }
  const { isOk, output } = await run([...JEST, '--testMatch=**/cached-driver.cjs'], variables)
  expect(isOk, output).toBe(true)
  expect(output).toContain('"numPassedTests":2')
})

it('a cache and its server work if node:test has faked the timers before the import', async () => {
  const { isOk, output } = await run(['faked-before.node.mjs'])
  expect(isOk, output).toBe(true)
  expect(output).toContain('found: value')
})
