/** In Node.js, a load enters its scope through an `AsyncResource`. */
import { AsyncLocalStorage, createHook } from 'node:async_hooks'
import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { aroundTransaction, TTLCache } from '../../../packages/core/src/index.js'
import { runWithCore } from '../../../packages/core/test-support/core-process.js'

it("a loader inherits its caller's AsyncLocalStorage store, and its enterWith doesn't leak back", async () => {
  const cache = new TTLCache<unknown>()
  const requests = new AsyncLocalStorage<string>()
  const load = async () => {
    const before = requests.getStore()
    requests.enterWith('loader')
    await setImmediate()
    return [before, requests.getStore()]
  }
  const seen = await requests.run('caller', async () => [await cache.getOrSet('k', load), requests.getStore()])
  expect(seen).toEqual([['caller', 'loader'], 'caller'])
})

it('enterWith inside a synchronous aroundTransaction callback is visible to the caller', () => {
  const { sync } = new TTLCache()
  const requests = new AsyncLocalStorage<string>()
  const after = requests.run('caller', () => {
    void aroundTransaction(sync, () => requests.enterWith('transaction'))
    return requests.getStore()
  })
  expect(after).toBe('transaction')
})

it('a load leaves no open handle for Jest to report, even if it throws or hangs', async () => {
  const cache = new TTLCache<unknown>()
  const open = new Map<number, string>()
  const hook = createHook({ init: (id, type) => open.set(id, type), destroy: (id) => open.delete(id) }).enable()
  void cache.getOrSet('hangs', () => new Promise(() => undefined))
  await expect(cache.getOrSet('throws', () => JSON.parse('{'))).rejects.toThrow(SyntaxError)
  await setImmediate()
  hook.disable()
  expect([...open.values()]).not.toContain('mtaio')
})

it('synchronous loads nest 800 levels deep, and their keys can load again after a stack overflow', async () => {
  // A separate process has the default stack size and no test runner frames.
  const { stdout } = await runWithCore(`
    const { sync } = new TTLCache()
    const level = (n) => sync.getOrSet('k' + n, () => (n === 0 ? 0 : 1 + level(n - 1)))
    console.log(level(800))
    try { level(100_000) } catch (error) { console.log(error.name) }
    for (let n = 801; n <= 100_000; n++) level(n)
    console.log(level(100_000))`)
  expect(stdout.split('\n')).toEqual(['800', 'RangeError', '100000', ''])
})

it("a synchronous load's stack trace includes the caller, even for an error two frames below the loader", async () => {
  const { stdout } = await runWithCore(`
    const fail = () => { throw new Error('failed') }
    const query = () => fail()
    const theCaller = () => new TTLCache().sync.getOrSet('k', () => query())
    try { theCaller() } catch (error) { console.log(error.stack) }`)
  expect(stdout).toContain('theCaller')
})
