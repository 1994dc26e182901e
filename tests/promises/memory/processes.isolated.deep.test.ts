/** Tests that need a separate process: when Node.js exits, and what fits in a small heap. */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { buildDistributed } from '#kit/clients/build-distributed.js'
import { tempPath } from '#kit/clients/cache-files.js'
import { FaultProxy } from '#kit/faults/fault-proxy.js'
import { requireRedis, startRedisServer } from '#kit/servers/redis-server.js'

const folder = mkdtempSync(join(tmpdir(), 'mtaio-processes-'))
const [library, fileLibrary] = [join(folder, 'distributed.mjs'), join(folder, 'sqlite.mjs')]
beforeAll(() => Promise.all([buildDistributed(library), buildDistributed(fileLibrary, 'sqlite/index.ts')]))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/**
 * Runs a program and returns its output. The program isn't awaited at the top level, so a process that exits too early
 * still has exit code 0.
 */
async function run(program: string): Promise<string> {
  const source = `
    import { DistributedCache, StoreCache } from ${JSON.stringify(library)}
    import { SqliteCache } from ${JSON.stringify(fileLibrary)}
    const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
    async function main() { ${program} }
    main()`
  const args = ['--max-old-space-size=256', '--input-type=module', '--eval', source]
  return (await promisify(execFile)(process.execPath, args, { timeout: 280_000 })).stdout.trim()
}

async function onRedis(delay: number, options = '{}'): Promise<string> {
  const proxy = await FaultProxy.open((await startRedisServer()).port)
  proxy.delay = delay
  return `new DistributedCache({ nodes: ['127.0.0.1:${proxy.port}'], ...${options} })`
}

const inFile = (options = '{}') => `new SqliteCache({ path: ${JSON.stringify(tempPath())}, ...${options} })`

/** A store that keeps nothing, and responds from timers that don't keep the process alive. */
const OWN_STORE = `new StoreCache({ store: (() => {
  const setTimer = (fire, ms) => { const timer = setTimeout(fire, ms).unref(); return () => clearTimeout(timer) }
  const later = (value) => () => new Promise((resolve) => setTimer(() => resolve(value), 5))
  const space = {
    read: later({}), write: later(), fill: later('stored'), hasChanged: () => false, remove: later(false), replace: later(true),
    touch: later(false), commit: later(), invalidate: later(), lease: later(later()),
    async *scan() { yield await later([])() },
  }
  const clock = { now: () => performance.now(), setTimer }
  return { clock, now: Date.now, ready: later(), start: later(), close: later(), namespace: () => space }
})() })`

describe.runIf(requireRedis())('a process', () => {
  const stores: [string, () => string | Promise<string>][] = [
    ['Redis', () => onRedis(5)],
    ['Redis with a near cache', () => onRedis(5, '{ nearCache: true }')],
    ['a file', () => inFile('{ nearCache: true }')],
    ["a user's store", () => OWN_STORE],
  ]

  it.each(stores)(
    "doesn't exit while awaiting a cache call, even after its event loop was blocked: %s",
    async (_, open) => {
      const printed = await run(`
      const cache = ${await open()}
      await cache.set('k', 0)
      const calls = [
        () => cache.set('k', 1),
        () => cache.get('k'),
        () => cache.getOrSet('loaded', () => 1, { singleFlight: 'cluster' }),
      ]
      for (const call of calls) {
        // The process is busy once the call has been sent, and before its answer arrives.
        const waiting = call()
        setImmediate(() => block(1100))
        await waiting
        await new Promise(setImmediate)
      }
      await cache.increment('k')
      await cache.transaction(async (txn) => txn.set('k', await txn.get('k', 0)))
      for await (const _ of cache.keys());
      await Promise.all([cache.deleteByTag('t'), cache.deleteByPrefix('k'), cache.delete('k'), cache.clear()])
      await cache.close()
      console.log('done')`)
      expect(printed).toBe('done')
    },
  )

  it("doesn't exit while a cache with a custom clock waits for another client's load", async () => {
    const open = inFile('{ clock: { now: () => performance.now() } }')
    const printed = await run(`
      const [first, second] = [${open}, ${open}]
      const options = { singleFlight: 'cluster', lease: '300ms' }
      await new Promise((loading) => void first.getOrSet('k', () => new Promise(() => loading()), options))
      console.log(await second.getOrSet('k', () => 'loaded', options))`)
    expect(printed).toBe('loaded')
  })

  it('completes 80,000 concurrent sets with a 256 MB heap', async () => {
    const printed = await run(`
      const cache = ${await onRedis(0, '{ operationTimeout: 30 }')}
      await Promise.all(Array.from({ length: 80_000 }, (_, i) => cache.set('n' + i, { i })))
      console.log((await cache.get('n79999')).i)`)
    expect(printed).toBe('79999')
  })

  it('rejects writes with FULL when too many are pending, deletes only their old values, and recovers', async () => {
    const printed = await run(`
      const cache = ${await onRedis(0, '{ operationTimeout: 60 }')}
      await cache.setMany({ copy: 'old', deleted: 'old', counter: 1, last: 'old' })
      const value = 'x'.repeat(1000)
      let accepted = 0
      for (let refusal; refusal === undefined; accepted += 1000) {
        for (let i = 0; i < 1000; i++) cache.set('n' + (accepted + i), value).catch((error) => (refusal = error))
        // The server's answers are not read meanwhile.
        for (let i = 0; i < 9; i++) await null
      }
      const calls = [cache.set('copy', 'new'), cache.delete('deleted'), cache.increment('counter'), cache.set('n1', 'new')]
      // The retry queue can't hold this many writes, and an overflow would discard the counter. The last ones go
      // through that queue.
      for (let i = 0; i < 32_000; i++) cache.set('refused' + i, 1).catch(() => {})
      calls.push(cache.set('last', 'new'))
      console.log(accepted > 30_000, ...(await Promise.all(calls.map((call) => call.catch((error) => error.code)))))
      const read = (key) => cache.get(key, 'absent').catch((error) => (error.code === 'CATCHING_UP' ? read(key) : error))
      console.log(...(await Promise.all(['copy', 'deleted', 'counter', 'n1', 'last'].map(read))), (await read('n30000')).length)
      console.log(await cache.increment('counter'))
      await cache.close()`)
    expect(printed).toBe('true FULL FULL FULL FULL FULL\nabsent absent 1 absent absent 1000\n2')
  })

  it('completes a setMany of 300,000 entries with a 256 MB heap, without rejecting concurrent calls', async () => {
    const printed = await run(`
      const cache = ${await onRedis(0, '{ operationTimeout: 60 }')}
      const many = cache.setMany(Array.from({ length: 300_000 }, (_, id) => ['n' + id, { id }]))
      await Promise.all([many, cache.set('other', 1), cache.deleteByTag('t')])
      console.log((await cache.get('n299999')).id)`)
    expect(printed).toBe('299999')
  })

  it('makes at most 14 promises for a set on Redis', async () => {
    const printed = await run(`
      const { promiseHooks } = await import('node:v8')
      const cache = ${await onRedis(0, '{ operationTimeout: 30 }')}
      // The fewest of many calls, because work in the background makes promises, too.
      let fewest = Infinity
      for (let i = 0; i < 200; i++) {
        let count = 0
        const stop = promiseHooks.onInit(() => count++)
        await cache.set('k', i)
        stop()
        // One is for the await above.
        fewest = Math.min(fewest, count - 1)
      }
      console.log(fewest)`)
    expect(Number(printed)).toBeGreaterThan(0)
    expect(Number(printed)).toBeLessThanOrEqual(14)
  })

  it('runs batches of 100,000 keys in a heap of 256 MB, in order with other calls', async () => {
    const printed = await run(`
      const cache = ${await onRedis(0, '{ operationTimeout: 30 }')}
      const keys = Array.from({ length: 100_000 }, (_, i) => 'n' + i)
      const calls = [cache.setMany(keys.map((key, i) => [key, i])), cache.get('n99998'), cache.delete('n99999')]
      const [, read, wasThere] = await Promise.all(calls)
      const found = [...(await cache.getMany(keys)).values()].filter((value, i) => value === i)
      console.log(read, wasThere, found.length, await cache.deleteMany(keys))
      console.log((await cache.getOrSetMany(keys, (missing) => missing.map((key) => [key, 1]))).size)`)
    expect(printed).toBe('99998 true 99999 99999\n100000')
  })
})
