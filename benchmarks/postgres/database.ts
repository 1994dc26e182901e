/** The table and connection helpers for the PostgreSQL benchmark. */
import { execFile } from 'node:child_process'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Cache } from '@mtaio/core'
import { followPostgres, type PostgresFollower, postgresSetup } from '@mtaio/core/postgres'
import { findPostgres, type PostgresServer } from '../test-support.js'

/** The other libraries are installed separately from the workspace. The path is relative to `dist/postgres`. */
export const PEERS = new URL('../../postgres/peers/', import.meta.url)
export const requirePeer = createRequire(new URL('package.json', PEERS))

/** The default polling interval of `followPostgres`, in ms. */
export const INTERVAL = 100
export const ROWS = 1000
export const TABLES = { counters: ['id'] }

/** The subset of `pg.Pool` that the benchmark uses. */
export interface Pool {
  query(text: string, values?: unknown[]): Promise<{ rows: Record<string, number>[] }>
  end(): Promise<void>
}

export function openPool(server: PostgresServer, max = 10): Pool {
  return new (requirePeer('pg').Pool)({ connectionString: server.url(), max, idleTimeoutMillis: 0 })
}

/** Creates `counters` with triggers, and `plain_counters` without. */
export async function createTables(server: PostgresServer): Promise<void> {
  for (const table of ['counters', 'plain_counters']) {
    await server.psql(`create table ${table} (id integer primary key, count integer not null);
      insert into ${table} select id, 0 from generate_series(0, ${ROWS - 1}) id`)
  }
  await server.psql(postgresSetup(TABLES))
}

export function follow(cache: Cache, pool: Pool, interval = `${INTERVAL}ms`): Promise<PostgresFollower> {
  return followPostgres(cache, { tables: TABLES, interval, query: (text, values) => pool.query(text, values) })
}

export async function countOf(pool: Pool, id: number): Promise<number> {
  return (await pool.query('select count from counters where id = $1', [id])).rows[0].count
}

/** Returns a script for `pgbench` that updates one row. */
export function updateScript(table: string): string {
  return `\\set id random(0, ${ROWS - 1})\nupdate ${table} set count = count + 1 where id = :id;`
}

/** Runs a script with `pgbench`, and returns its commits per second. */
export async function pgbench(
  server: PostgresServer,
  flags: string[],
  script: string,
  env = process.env,
): Promise<number> {
  const args = ['-n', ...flags, '-f', '-', server.url()]
  const running = promisify(execFile)(join(findPostgres()!, 'pgbench'), args, { env })
  running.child.stdin!.end(`${script}\n`)
  return Number(/tps = ([\d.]+)/.exec((await running).stdout)![1])
}
