/** The guides' main examples after a query that never returns, and the advice for testing that with fake timers. */
import { TTLCache } from '@mtaio/core'
import { afterEach, expect, it, vi } from 'vitest'
import { blockWith } from '../printed.js'
import { runRecipe } from '../run-recipe.js'

const hang = () => new Promise<string>(() => {})

afterEach(() => void vi.useRealTimers())

async function outcomeAfter(delay: number, call: Promise<unknown>): Promise<unknown> {
  const outcome = call.catch((error: { code: string }) => error.code)
  await vi.advanceTimersByTimeAsync(delay)
  return Promise.race([outcome, 'pending'])
}

it.each([
  ['nextjs.md', 'findProduct'],
  ['frameworks.md', 'getPost'],
  ['invalidation.md', 'user'],
  ['loading.md', 'getPrice'],
  ['tutorial.md', 'product'],
  ['../packages/decorators/README.md', 'findUser'],
])('in %s, %s recovers from a hung query', async (page, name) => {
  vi.useFakeTimers()
  const find = vi.fn(async () => 'row')
  const db = { find, findPost: find, findPrice: find, findUser: find, users: { find } }
  // The Next.js example prints a constant in place of a query.
  const code = blockWith(page, `const ${name} =`).replace("{ id, name: 'Tea' }", 'db.find(id)')
  const { [name]: read } = await runRecipe(code.replace(/^export /gm, ''), { db, globalThis: {} })
  find.mockImplementationOnce(hang)
  expect(await outcomeAfter(10_000, read('1'))).toBe('TIMEOUT')
  expect(await outcomeAfter(0, read('1'))).toBe('row')
})

it("with testing.md's advice, a backoff follows fake timers and doesn't reach the next test", async () => {
  const cache = new TTLCache()
  async function startTest() {
    vi.useRealTimers()
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
    await cache.clear()
  }
  async function hangTwice(key: string) {
    // The backoff grows with the time between the two loads.
    for (const delay of [60_000, 10_000]) await outcomeAfter(delay, cache.getOrSet(key, hang, { timeout: '10s' }))
  }

  await startTest()
  await hangTwice('a')
  const waiting = cache.getOrSet('a', () => 'row')
  expect(await outcomeAfter(1000, waiting)).toBe('pending')
  expect(await outcomeAfter(30_000, waiting)).toBe('row')
  await hangTwice('b')

  await startTest()
  expect(
    await outcomeAfter(
      0,
      cache.getOrSet('b', () => 'row'),
    ),
  ).toBe('row')
})
