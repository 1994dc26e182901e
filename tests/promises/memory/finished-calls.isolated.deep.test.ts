/**
 * V8 allocates some objects directly in its old generation, and keeps the outgrown tables of a `Set` or `Map` there.
 * Whatever those refer to outlives every scavenge, which then has to copy it.
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const VALUE_BYTES = 4000

describe.runIf(requireRedis())('a scavenge frees what a finished call has loaded', () => {
  const folder = mkdtempSync(join(tmpdir(), 'mtaio-finished-calls-'))
  const bundle = join(folder, 'distributed.mjs')
  beforeAll(() => buildDistributed(bundle))
  afterAll(() => rmSync(folder, { recursive: true }))

  async function promotedBytesPerCall(call: string): Promise<number> {
    const { port } = await startRedisServer()
    const source = `
      import { GCProfiler } from 'node:v8'
      import { DistributedCache } from ${JSON.stringify(bundle)}
      const cache = new DistributedCache({ nodes: ['127.0.0.1:${port}'], operationTimeout: '30s' })
      const users = cache.namespace('users')
      const { signal } = new AbortController()
      const load = async () => Buffer.alloc(${VALUE_BYTES}, 65).toString()
      const loadMany = async ([key]) => [[key, await load()]]
      const call = (key) => ${call}
      let next = 0
      async function lane(calls) {
        for (let i = 0; i < calls; i++) await call('key ' + next++)
      }
      const run = (calls) => Promise.all(Array.from({ length: 8 }, () => lane(calls / 8)))
      const oldBytes = (heap) => heap.heapSpaceStatistics.find((each) => each.spaceName === 'old_space').spaceUsedSize
      await run(400)
      gc()
      const profiler = new GCProfiler()
      profiler.start()
      await run(2000)
      const scavenges = profiler.stop().statistics.filter(({ gcType }) => gcType === 'Scavenge')
      if (scavenges.length < 3) throw new Error('too few scavenges were recorded')
      console.log(scavenges.reduce((sum, each) => sum + oldBytes(each.afterGC) - oldBytes(each.beforeGC), 0) / 2000)
      await cache.close()`
    // The optimizing compiler hides some causes, but only after many thousands of calls.
    const flags = ['--expose-gc', '--no-opt', '--min-semi-space-size=8', '--max-semi-space-size=8']
    const { stdout } = await promisify(execFile)(process.execPath, [...flags, '--input-type=module', '-e', source])
    return Number.parseFloat(stdout)
  }

  it.each([
    ['without options', 'cache.getOrSet(key, load)'],
    ['with a timeout', 'cache.getOrSet(key, load, { timeout: 60 })'],
    ['with a shared signal', 'cache.getOrSet(key, load, { signal })'],
    ['in a namespace', 'users.getOrSet(key, load)'],
    ['in a batch', 'cache.getOrSetMany([key], loadMany)'],
  ])('%s', async (_name, call) => {
    expect(await promotedBytesPerCall(call)).toBeLessThan(VALUE_BYTES / 4)
  })
})
