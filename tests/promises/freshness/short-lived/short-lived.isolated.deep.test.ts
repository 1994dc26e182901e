/** Scripts, cron jobs, and serverless functions may live for one call, so no result may depend on a process's memory. */
import { execFile } from 'node:child_process'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { bundleScript } from '#kit/clients/run-script.js'
import { requireRedis, startRedisServer, temporaryFolder } from '#kit/servers/redis-server.js'
import { command, startRedisCluster, startSentinels } from '#kit/servers/redis-topologies.js'
import { startNodes } from '#kit/servers/started-nodes.js'
import { CALLS } from './calls.js'
import type { Job } from './program.js'

const TIMEOUT = 240_000
// JSON leaves out a result that's `undefined`.
const EXPECTED = CALLS.map(([title, , result]) => (result === undefined ? { title } : { title, result }))

const sqlite = async () => `file:${join(temporaryFolder(), 'cache.db')}`
const embedded = async () => (await startNodes(1))[0]!.address
const redis = async () => `127.0.0.1:${(await startRedisServer()).port}`
const replicas = async () => (await Promise.all([redis(), redis(), redis()])).join()
const sentinel = async () => (await startSentinels()).url
const cluster = async () => (await startRedisCluster({ replicas: false })).url

/** Has more keys than a client samples when it starts. */
async function crowdedRedis(): Promise<string> {
  const server = await startRedisServer()
  await command(server, 'EVAL', "for i = 1, 100000 do redis.call('SET', 'other:' .. i, i) end", 0)
  return `127.0.0.1:${server.port}`
}

async function resultsOf(program: string, job: Job): Promise<unknown[]> {
  // Compiling the bundle would otherwise take most of each process's time.
  const env = { ...process.env, NODE_COMPILE_CACHE: dirname(program) }
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [program, JSON.stringify(job)], { env })
  expect(stderr, `the warnings of "${CALLS[job.start]![0]}"`).toBe('')
  return JSON.parse(stdout)
}

async function compareProcesses(startBackend: () => Promise<string>, options: Job['options'] = {}): Promise<void> {
  const program = await bundleScript(`import ${JSON.stringify(join(import.meta.dirname, 'program.ts'))}`)
  const url = await startBackend()

  // The short-lived processes go first, so that none of them finds a server that another client has prepared.
  const shortLived: unknown[] = []
  for (const start of CALLS.keys()) {
    shortLived.push(...(await resultsOf(program, { url, options, start, end: start + 1 })))
  }
  const inOwnNamespace = { ...options, namespace: 'long-lived' }
  const longLived = await resultsOf(program, { url, options: inOwnNamespace, start: 0, end: CALLS.length })

  expect(longLived).toEqual(EXPECTED)
  expect(shortLived).toEqual(longLived)
}

describe('processes that each make one call and exit see the same results as one long-lived process', () => {
  it('on SQLite', () => compareProcesses(sqlite), TIMEOUT)
  it('on the embedded server', () => compareProcesses(embedded), TIMEOUT)

  it.runIf(requireRedis()).each([
    ["one Redis server, beside another application's keys", crowdedRedis, {}],
    ['one Redis server, with a near cache', redis, { nearCache: true }],
    ['standalone replicas', replicas, {}],
    ['standalone replicas, with a near cache', replicas, { nearCache: true }],
    ['Sentinel', sentinel, {}],
    ['Redis Cluster', cluster, {}],
    ['Redis Cluster, with a near cache', cluster, { nearCache: true }],
  ])('on %s', (_, startBackend, options) => compareProcesses(startBackend, options), TIMEOUT)
})
