/** Unrelated entries and sessions that must survive a failure, because an empty cache passes every freshness test. */
import type { Cache } from '@mtaio/core'

/** The hash tag keeps them in one of the few slots that simulated Redis Cluster clients know. */
const KEYS = Array.from({ length: 10 }, (_, i) => `{t}bystander ${i}`)

/** What `countBystanders` returns if none was lost. */
export const ALL_BYSTANDERS = { entries: KEYS.length, sessions: KEYS.length }

export async function storeBystanders(cache: Cache<string>): Promise<void> {
  const entries = new Map(KEYS.map((key) => [key, key]))
  await cache.setMany(entries, { ttl: '30d' })
  await sessionsOf(cache).setMany(entries, { ttl: '30d' })
}

export async function countBystanders(cache: Cache<string>): Promise<typeof ALL_BYSTANDERS> {
  return { entries: await countIn(cache), sessions: await countIn(sessionsOf(cache)) }
}

function sessionsOf(cache: Cache<string>): Cache<string> {
  return cache.namespace('sessions', { originals: true })
}

async function countIn(cache: Cache<string>): Promise<number> {
  const values = await cache.getMany(KEYS)
  return KEYS.filter((key) => values.get(key) === key).length
}
