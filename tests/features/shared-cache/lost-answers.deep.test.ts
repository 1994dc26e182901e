import { CacheConnectionError } from '@mtaio/exceptions'
import { expect, it } from 'vitest'
import { tempPath } from '#kit/clients/cache-files.js'
import { openGatedCache, randomBelow, turnsOfTheLoop } from '#kit/faults/gated-store.js'

const SEEDS = [1, 2, 3, 4]

/**
 * Opens two clients of one file. A retried `write` or `remove` is applied after a pause, during which the other client
 * continues.
 */
function openClients(random: (bound: number) => number) {
  const path = tempPath()
  const deliver = async (method: string, send: () => Promise<unknown>) => {
    const answer = await send()
    if (method === 'read' || random(4) > 0) return answer
    if (method !== 'write' && method !== 'remove') throw new CacheConnectionError('lost', { code: 'UNKNOWN_OUTCOME' })
    await turnsOfTheLoop(random(12))
    await send()
    return answer
  }
  return [0, 1].map(() => openGatedCache(() => turnsOfTheLoop(random(3)), { path, deliver }).cache)
}

it.each(SEEDS)('an added token is taken at most once, despite lost responses and retries (seed %i)', async (seed) => {
  const random = randomBelow(seed)
  const clients = openClients(random)
  const taken: unknown[] = []
  const calls: Promise<unknown>[] = []
  for (let token = 1; token <= 1200; token++) {
    const cache = clients[random(2)]!
    const take = async () => taken.push(await cache.take('k'))
    const [add, set, remove] = [() => cache.add('k', token), () => cache.set('k', 'filler'), () => cache.delete('k')]
    calls.push([take, take, take, add, add, add, set, remove][random(8)]!().catch(() => undefined))
    if (random(3) === 0) await turnsOfTheLoop(random(5))
  }
  await Promise.all(calls)
  const tokens = taken.filter((value) => typeof value === 'number')
  expect(tokens.length).toBeGreaterThan(30)
  expect(tokens).toEqual([...new Set(tokens)])
})

it.each(SEEDS)(
  'with lost responses, a successful increment counts once and a failed one at most once (seed %i)',
  async (seed) => {
    const random = randomBelow(seed)
    const clients = openClients(random)
    const sums: Promise<number | undefined>[] = []
    const others: Promise<unknown>[] = []
    for (let i = 0; i < 600; i++) {
      const cache = clients[random(2)]!
      const other = [() => cache.touch('k', 600), () => cache.add('k', 0), () => cache.get('k')][random(6)]
      if (other) others.push(other().catch(() => undefined))
      else sums.push(cache.increment('k').catch((error) => void expect(error.code).toBe('UNKNOWN_OUTCOME')))
      if (random(3) === 0) await turnsOfTheLoop(random(5))
    }
    await Promise.all(others)
    const counted = (await Promise.all(sums)).filter((sum) => sum !== undefined)
    expect(counted.length).toBeLessThan(sums.length)
    expect(counted).toEqual([...new Set(counted)])
    // This store applies every call whose response it loses.
    expect(await clients[0]!.get('k')).toBeGreaterThanOrEqual(counted.length)
    expect(await clients[0]!.get('k')).toBeLessThanOrEqual(sums.length)
  },
)
