/**
 * The `rewrites` table lists the entries overwritten in the last few seconds, for near caches to poll. New entries can
 * be found by their increasing row IDs, but an overwritten row keeps its ID. An index on `version` would also find
 * overwrites, but would cost more to maintain than the write itself.
 */
import type { Database } from '../file/database.js'

/**
 * How long an overwrite stays in the table, in ms. Near caches poll many times per second, and are reset if they miss a
 * pruned row.
 */
const REWRITE_TTL = 5000

export function logRewrite(database: Database, version: number, id: number, now: number): void {
  database.sql('INSERT INTO rewrites VALUES (?, ?, ?)').run(version, id, now)
}

export function hasOldRewrites(database: Database, now: number): boolean {
  return (database.number('SELECT made_at FROM rewrites ORDER BY version LIMIT 1') ?? now) <= now - REWRITE_TTL
}

/** Prunes the `rewrites` table, keeping only rows that are both recent and among the latest `count` changes. */
export function forgetRewrites(database: Database, count: number, now: number): void {
  const { sequence } = database.state
  const query = 'SELECT version FROM rewrites WHERE version > ? AND made_at > ? ORDER BY version LIMIT 1'
  const firstKept = database.number(query, sequence - count, now - REWRITE_TTL) ?? sequence + 1
  const last = database.number('SELECT max(version) FROM rewrites WHERE version < ?', firstKept)
  if (last === undefined) return
  database.sql('DELETE FROM rewrites WHERE version <= ?').run(last)
  database.changeState().rewriteHorizon = last
}
