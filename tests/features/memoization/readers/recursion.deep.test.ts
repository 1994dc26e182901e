/** Cached functions that call themselves. */
import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { withCache } from '../../../../packages/decorators/src/index.js'

function fibonacciByLoop(n: number): bigint {
  let [current, next] = [0n, 1n]
  for (let step = 0; step < n; step++) [current, next] = [next, current + next]
  return current
}

it('a memoized Fibonacci function recurses 10,000 levels and computes each number once', async () => {
  let calls = 0
  const fibonacci: (n: number) => Promise<bigint> = withCache(new TTLCache(), { namespace: 'fibonacci' })(
    async (n: number): Promise<bigint> => {
      calls++
      return n < 2 ? BigInt(n) : (await fibonacci(n - 1)) + (await fibonacci(n - 2))
    },
  )
  expect(await fibonacci(10_000)).toBe(fibonacciByLoop(10_000))
  expect(calls).toBe(10_001)
})

it('a memoized Fibonacci function with object arguments and concurrent calls computes each number once', async () => {
  let calls = 0
  const cached = withCache(new TTLCache(), { namespace: 'fibonacci', ttl: 60, timeout: 60, tags: () => ['numbers'] })
  const fibonacci: (query: { n: number }) => Promise<bigint> = cached(async ({ n }: { n: number }): Promise<bigint> => {
    calls++
    if (n < 2) return BigInt(n)
    const [first, second] = await Promise.all([fibonacci({ n: n - 1 }), fibonacci({ n: n - 2 })])
    return first + second
  })
  expect(await fibonacci({ n: 1000 })).toBe(fibonacciByLoop(1000))
  expect(calls).toBe(1001)
})
