/** Data for the tests of moves to and from Redis Cluster. Each *era* stores entries, and removes some in every way. */
import type { Cache } from '@mtaio/core'
import { expect } from 'vitest'

export const PATIENT = { operationTimeout: 30 }
const USERS = Array.from({ length: 20 }, (_, i) => i)

export const sessionsOf = (cache: Cache): Cache => cache.namespace('sessions', { originals: true })
const tenantOf = (cache: Cache, name: string): Cache => cache.namespace('tenants').namespace(name)

export async function storeEra(cache: Cache, era: string): Promise<void> {
  const sessions = sessionsOf(cache)
  await Promise.all(USERS.map((i) => sessions.set(`${era}:${i}`, i, { ttl: '1h', tags: [`${era} user ${i}`] })))
  await sessions.increment(`${era} counter`, 5)
  await sessions.add(`${era} job`, 'claimed', { ttl: '1h' })
  await cache.set(`${era} large`, 'x'.repeat(100_000), { ttl: Number.POSITIVE_INFINITY, tags: ['pages'] })
  for (const name of ['kept', 'cleared']) await tenantOf(cache, `${era} ${name}`).set('row', name, { ttl: '1h' })
}

/** Removes the sessions of four users, starting at `first`, and clears a tenant. */
export async function removeFromEra(cache: Cache, era: string, first = 0): Promise<void> {
  const sessions = sessionsOf(cache)
  await sessions.delete(`${era}:${first}`)
  await sessions.deleteByTag(`${era} user ${first + 1}`)
  await sessions.expireByTag(`${era} user ${first + 2}`)
  await sessions.deleteByPrefix(`${era}:${first + 3}`)
  await tenantOf(cache, `${era} cleared`).clear()
}

/** Returns the users whose sessions can be read. */
export async function usersOf(cache: Cache, era: string): Promise<number[]> {
  const values = await Promise.all(USERS.map((i) => sessionsOf(cache).get(`${era}:${i}`)))
  return USERS.filter((i) => values[i] === i)
}

/** @param removed - How many of the first users have lost their sessions. */
export async function expectEra(cache: Cache, era: string, removed: number): Promise<void> {
  const sessions = sessionsOf(cache)
  expect(await usersOf(cache, era)).toEqual(USERS.slice(removed))
  expect(await sessions.increment(`${era} counter`, 0)).toBe(5)
  expect(await sessions.add(`${era} job`, 'again')).toBe(false)
  expect(await sessions.ttl(`${era}:19`)).toBeGreaterThan(3000)
  expect(await cache.get(`${era} large`)).toHaveLength(100_000)
  expect(await tenantOf(cache, `${era} kept`).get('row')).toBe('kept')
  expect(await tenantOf(cache, `${era} cleared`).get('row')).toBe(removed > 0 ? undefined : 'cleared')
}
