import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

describe.runIf(requireRedis())('completed operations', () => {
  const folder = mkdtempSync(join(tmpdir(), 'mtaio-garbage-'))
  const bundle = join(folder, 'distributed.mjs')
  beforeAll(() => buildDistributed(bundle))
  afterAll(() => rmSync(folder, { recursive: true }))

  /** Runs a program that uses a cache, and returns the number that it prints. */
  async function run(servers: number, program: string): Promise<number> {
    const ports = await Promise.all(Array.from({ length: servers }, async () => (await startRedisServer()).port))
    const source = `
      import { DistributedCache } from ${JSON.stringify(bundle)}
      const nodes = ${JSON.stringify(ports.map((port) => `127.0.0.1:${port}`))}
      // On a busy machine, Redis can take seconds to start sending a large value.
      const cache = new DistributedCache({ nodes, operationTimeout: '30s' })
      ${program}
      await cache.close()`
    const { stdout } = await promisify(execFile)(process.execPath, ['--expose-gc', '--input-type=module', '-e', source])
    return Number(stdout)
  }

  it("don't reach the old generation, where only a full garbage collection would free them", async () => {
    const program = `
      import { GCProfiler } from 'node:v8'
      const write = async (count) => {
        let next = 0
        const lane = async () => {
          for (let i = next++; i < count; i = next++) await cache.set('key ' + (i % 1000), 1)
        }
        await Promise.all(Array.from({ length: 64 }, lane))
      }
      const oldBytes = (heap) => heap.heapSpaceStatistics.find((each) => each.spaceName === 'old_space').spaceUsedSize
      await write(20_000)
      gc()
      const profiler = new GCProfiler()
      profiler.start()
      await write(100_000)
      const scavenges = profiler.stop().statistics.filter(({ gcType }) => gcType === 'Scavenge')
      if (scavenges.length === 0) throw new Error('no scavenge was recorded')
      const promoted = scavenges.reduce((sum, each) => sum + oldBytes(each.afterGC) - oldBytes(each.beforeGC), 0)
      console.log(promoted / 100_000)`
    // A write usually promotes under 10 bytes, but about 600 in an occasional process. Keeping pending commands in a
    // `Set` promotes about 1,500.
    expect(await run(3, program)).toBeLessThan(1000)
  })

  it('release their value buffers, both under load and when the cache is idle', async () => {
    const program = `
      const megabytes = () => {
        gc()
        // Buffers are freed in the background after a collection. The next one waits for that.
        gc()
        return process.memoryUsage().arrayBuffers / 2 ** 20
      }
      let left = 300
      let most = 0
      const write = async (key) => {
        while (left-- > 0) {
          await cache.set(key, new Uint8Array(2 ** 19))
          if (left === 10) most = megabytes()
        }
      }
      await Promise.all(Array.from({ length: 8 }, (_, i) => write('key ' + i)))
      const read = async () => {
        await cache.set('large', new Uint8Array(60 * 2 ** 20))
        await cache.get('large')
      }
      await read()
      // Some buffers are freed only a moment later.
      megabytes()
      await new Promise((resolve) => setTimeout(resolve, 200))
      console.log(Math.max(most, megabytes()))`
    expect(await run(1, program)).toBeLessThan(50)
  })
})
