/** Counts promises instead of timing a miss, because the count is deterministic and accounts for much of the time. */
import { promiseHooks } from 'node:v8'
import { expect, it } from 'vitest'
import { TTLCache } from '../../../packages/core/src/index.js'

/** Counts the promises created until `call` resolves. While the hook is active, V8 creates an extra one per `await`. */
async function promisesOf(call: () => Promise<unknown>): Promise<number> {
  // Let the test runner's promises settle first.
  await new Promise((resolve) => setImmediate(resolve))
  let count = 0
  const stop = promiseHooks.onInit(() => count++)
  await call()
  stop()
  // Exclude the promise for the `await` above.
  return count - 1
}

const load = async () => 'value'
const limits = { timeout: 60, softTimeout: 60, signal: new AbortController().signal }

it.each<[string, (cache: TTLCache<string>) => Promise<unknown>]>([
  ['without options', (cache) => cache.getOrSet('k', load)],
  ['with a TTL and tags', (cache) => cache.getOrSet('k', load, { ttl: 60, tags: ['a', 'b'] })],
  ['with timeouts and a signal', (cache) => cache.getOrSet('k', load, limits)],
  ['in a namespace', (cache) => cache.namespace('users').getOrSet('k', load)],
])('a miss %s allocates four promises and awaits twice, while a hit allocates one promise', async (_name, call) => {
  const cache = new TTLCache<string>()
  // The call, its wait, the in-flight load, and the loader each create one promise.
  expect(await promisesOf(() => call(cache))).toBe(4 + 2)
  expect(await promisesOf(() => call(cache))).toBe(1)
})

it('joining an in-flight load allocates two promises and awaits once', async () => {
  const cache = new TTLCache<string>()
  const alone = await promisesOf(() => cache.getOrSet('a', load))
  const together = await promisesOf(() => {
    void cache.getOrSet('b', load)
    return cache.getOrSet('b', load)
  })
  expect(together - alone).toBe(2 + 1)
})
