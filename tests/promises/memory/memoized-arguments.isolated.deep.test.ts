/** A memoized hit keeps a copy of its arguments in memory, which mustn't keep anything else. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { TTLCache } from '@mtaio/core'
import { memoize } from '@mtaio/decorators'
import { expect, it } from 'vitest'
import { received } from './retention.js'

setFlagsFromString('--expose-gc')
const gc: () => void = runInNewContext('gc')

const CALLS = 400
const BODY = 100_000

function usedMemory(): number {
  gc()
  return process.memoryUsage().heapUsed
}

it.each([
  ['an ID', (id: string) => id],
  ['a query', (id: string) => ({ where: { id } })],
])("%s that was cut from a request's body doesn't keep the body", async (_, argumentOf) => {
  const cache = new TTLCache()
  const find = memoize(cache, async (_argument: unknown) => 1)
  const before = usedMemory()
  for (let call = 0; call < CALLS; call++) {
    const argument = argumentOf(received(BODY).slice(0, 36))
    for (let pass = 0; pass < 3; pass++) await find(argument)
  }
  expect(usedMemory() - before).toBeLessThan((CALLS * BODY) / 10)
  expect(cache.getStats().hits).toBe(2 * CALLS)
})
