/**
 * A lease lets one process load a key on behalf of all the others. Leases expire automatically in case the holder is
 * killed.
 */
import type { Database } from '../file/database.js'

/** Tries to acquire the lease on a key for `owner`, and returns whether it succeeded. */
export function takeLease(database: Database, key: string, owner: string, ttl: number, now: number): boolean {
  const upsert = database.sql(`
    INSERT INTO leases VALUES (?, ?, ?)
    ON CONFLICT DO UPDATE SET owner = excluded.owner, held_until = excluded.held_until WHERE held_until <= ?`)
  return upsert.run(key, owner, Math.min(Math.ceil(now + ttl), Number.MAX_SAFE_INTEGER), now).changes > 0
}

/** Releases the lease only if `owner` still holds it. */
export function releaseLease(database: Database, key: string, owner: string): void {
  database.sql('DELETE FROM leases WHERE key = ? AND owner = ?').run(key, owner)
}

export function hasEndedLeases(database: Database, now: number): boolean {
  return database.number('SELECT 1 FROM leases WHERE held_until <= ?', now) === 1
}

export function removeEndedLeases(database: Database, now: number): void {
  database.sql('DELETE FROM leases WHERE held_until <= ?').run(now)
}
