/** Forty sessions on standalone replicas, of which a test logs out some and expects to keep the rest. */
import type { Cache } from '@mtaio/core'
import type { CacheError } from '@mtaio/exceptions'

const IDS = Array.from({ length: 40 }, (_, i) => `visitor ${i}`)
export const KEPT = IDS.slice(0, 20)
export const LOGGED_OUT = IDS.slice(20)

export function sessionsOf(cache: Cache): Cache<string> {
  return cache.namespace<string>('logins', { originals: true })
}

export async function logIn(cache: Cache): Promise<void> {
  await sessionsOf(cache).setMany(new Map(IDS.map((id) => [id, id])), { ttl: '30d', tags: ['all'] })
}

export async function logOut(cache: Cache): Promise<void> {
  await sessionsOf(cache).deleteMany(LOGGED_OUT)
}

/** Reads each session, and returns how often each outcome occurred: `found`, `missing`, or an error's code. */
export async function outcomesOf(cache: Cache, ids: readonly string[]): Promise<Record<string, number>> {
  const counts: Record<string, number> = {}
  const read = async (id: string): Promise<void> => {
    const outcome = await sessionsOf(cache)
      .get(id)
      .then(
        (value) => (value === undefined ? 'missing' : 'found'),
        (error: CacheError) => error.code,
      )
    counts[outcome] = (counts[outcome] ?? 0) + 1
  }
  await Promise.all(ids.map(read))
  return counts
}

/** What `census` returns if every session is as its visitor left it. */
export const INTACT = { kept: { found: KEPT.length }, loggedOut: { missing: LOGGED_OUT.length } }

export async function census(cache: Cache): Promise<Record<keyof typeof INTACT, Record<string, number>>> {
  return { kept: await outcomesOf(cache, KEPT), loggedOut: await outcomesOf(cache, LOGGED_OUT) }
}
