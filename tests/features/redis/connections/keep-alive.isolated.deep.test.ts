import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { freePort, requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-keep-alive-'))
const bundle = join(folder, 'distributed.mjs')

/** Runs a program that uses a cache in a child process until it exits, and returns its output. */
async function run(port: number, program: string, options = '{}'): Promise<string> {
  const source = `
    import { DistributedCache } from ${JSON.stringify(bundle)}
    const cache = new DistributedCache({ nodes: ['127.0.0.1:${port}'], ...${options} })
    ${program}`
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', source], {
    timeout: 20_000,
  })
  return stdout.trim()
}

describe.runIf(requireRedis())('a process that uses a cache', () => {
  beforeAll(() => buildDistributed(bundle))
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  async function slowServer(): Promise<FaultProxy> {
    const proxy = await FaultProxy.open((await startRedisServer()).port)
    proxy.delay = 60
    return proxy
  }

  it('stays alive until its awaited calls complete, then exits despite open connections', async () => {
    const { port } = await slowServer()
    const printed = await run(
      port,
      `
      await cache.set('a', 1, { tags: ['t'] })
      await cache.transaction(async (txn) => txn.set('{x}', 2))
      await cache.increment('n')
      await cache.getOrSet('b', () => 3, { singleFlight: 'cluster' })
      await cache.deleteByTag('t')
      await cache.deleteByPrefix('n')
      const keys = []
      for await (const key of cache.keys()) keys.push(key)
      await cache.repair()
      await cache.clear()
      console.log(keys.sort().join())`,
      '{ nearCache: {} }',
    )
    expect(printed).toBe('b,{x}')
  })

  it("doesn't retain the async context of the request that created and first used the cache", async () => {
    const { port } = await startRedisServer()
    const printed = await run(
      port,
      `
      import { AsyncLocalStorage } from 'node:async_hooks'
      import { setFlagsFromString } from 'node:v8'
      import { runInNewContext } from 'node:vm'
      setFlagsFromString('--expose-gc')
      const collect = runInNewContext('gc')
      let request = { rows: new Array(1000).fill('row') }
      const held = new WeakRef(request)
      const made = await new AsyncLocalStorage().run(request, async () => {
        const made = new DistributedCache({ nodes: ['127.0.0.1:${port}'], nearCache: true })
        await made.getOrSet('a', () => 1)
        return made
      })
      request = undefined
      for (let i = 0; i < 10 && held.deref(); i++) {
        await new Promise((resolve) => setTimeout(resolve, 50))
        collect()
      }
      console.log(held.deref() === undefined, await made.get('a'))`,
    )
    expect(printed).toBe('true 1')
  })

  it("stays alive while a call waits for another client's load or for an unreachable server", async () => {
    const { port } = await slowServer()
    const program = `
      const other = new DistributedCache({ nodes: ['127.0.0.1:${port}'], operationTimeout: 10 })
      let started
      const isLoading = new Promise((resolve) => { started = resolve })
      const load = () => new Promise((resolve) => {
        started()
        setTimeout(resolve, 400, 'loaded')
      })
      const options = { singleFlight: 'cluster' }
      const first = cache.getOrSet('a', load, options)
      await isLoading
      console.log(await other.getOrSet('a', () => 'loaded twice', options), await first)`
    expect(await run(port, program, '{ operationTimeout: 10 }')).toBe('loaded loaded')
    const refused = "await cache.set('a', 1).catch(({ code }) => console.log(code))"
    expect(await run(await freePort(), refused)).toBe('ECONNREFUSED')
  })

  it('stays alive until a hung load times out', async () => {
    const program = `
      const code = ({ code }) => code
      const hang = () => new Promise(() => undefined)
      console.log(await cache.getOrSet('a', hang, { timeout: 0.1 }).catch(code))
      console.log(await cache.getOrSet('b', hang, { signal: AbortSignal.timeout(100) }).catch(code))`
    expect(await run((await startRedisServer()).port, program)).toBe('TIMEOUT\n23')
  })

  it("exits while a new client's checks are still running in the background", async () => {
    const proxy = await slowServer()
    // The server reports its time, and then hangs at the last check, a scan for legacy records.
    proxy.refuse = () => undefined
    proxy.rewrite = (command) => (String(command[0]) === 'SCAN' ? ['BLPOP', 'absent', '0'] : command)
    // The checks wait for two seconds. An unreferenced timer only fires if something else keeps the process alive.
    const program = `
      console.log(await cache.getOrSet('a', () => 'loaded'))
      await new Promise((resolve) => setTimeout(resolve, 1000))
      setTimeout(() => console.log('still running'), 500).unref()`
    expect(await run(proxy.port, program, "{ operationTimeout: '200ms' }")).toBe('loaded')
  })

  it("exits despite the near cache's background work", async () => {
    const proxy = await slowServer()
    const program = `
      await cache.start()
      process.on('exit', () => console.log('end'))`
    expect(await run(proxy.port, program, '{ nearCache: {} }')).toBe('end')
  })
})
