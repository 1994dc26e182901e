/** Controls what else commits on the server. A commit in any database makes the next poll more expensive. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { PostgresServer } from '../../test-support.js'
import { openPool } from './connections.js'

/** In ms. It's shorter than the polling interval, so every poll finds a commit. */
const COMMIT_INTERVAL = 50
/** In ms. An idle connection can take 10 seconds to report the statistics that trigger autovacuum. */
const SETTLED_AFTER = 12_000
const MAX_SETTLING_ROUNDS = 10

/** Runs `work` while another database on the server keeps committing. Its CPU time doesn't count toward any shop. */
export async function withOtherCommits<T>(server: PostgresServer, work: () => Promise<T>): Promise<T> {
  const writer = openPool(server.url())
  await writer.query('create table events (at timestamptz)')
  let isRunning = true
  async function keepCommitting(): Promise<void> {
    while (isRunning) {
      await writer.query('insert into events values (now())')
      await sleep(COMMIT_INTERVAL)
    }
  }
  const stop = (): void => {
    isRunning = false
  }
  const [result] = await Promise.all([work().finally(stop), keepCommitting()])
  await writer.end()
  return result
}

/**
 * Waits until autovacuum has nothing left to do, because it commits whenever it analyzes a table. It normally visits
 * each database once a minute, so this temporarily makes that once a second.
 */
export async function settleAutovacuum(server: PostgresServer): Promise<void> {
  await server.psql('alter system set autovacuum_naptime = 1; select pg_reload_conf()')
  for (let round = 0; round < MAX_SETTLING_ROUNDS; round++) {
    const before = await transactionCount(server)
    await sleep(SETTLED_AFTER)
    if ((await transactionCount(server)) > before) continue
    await server.psql('alter system reset autovacuum_naptime; select pg_reload_conf()')
    return
  }
  throw new Error(`the idle server was still committing after ${(MAX_SETTLING_ROUNDS * SETTLED_AFTER) / 1000} seconds`)
}

/** Returns a counter of the write transactions that have ended in any database. Reading it doesn't advance it. */
export async function transactionCount(server: PostgresServer): Promise<number> {
  return Number(await server.psql('select pg_snapshot_xmax(pg_current_snapshot())'))
}
