import { promiseHooks } from 'node:v8'
import { TTLCache } from '@mtaio/core'
import { expect, it } from 'vitest'
import { withCache } from '../../../../packages/decorators/src/index.js'

it('an in-memory withCache miss allocates six promises and awaits three times', async () => {
  const find = withCache(new TTLCache(), { namespace: 'find', ttl: 60 })(async (id: number) => ({ id }))
  // Let the test runner's promises settle first.
  await new Promise((resolve) => setImmediate(resolve))
  let count = 0
  const stop = promiseHooks.onInit(() => count++)
  await find(7)
  stop()
  // While the hook is active, V8 creates an extra promise per `await`. The final 1 is for this test's `await`.
  expect(count).toBe(6 + 3 + 1)
})
