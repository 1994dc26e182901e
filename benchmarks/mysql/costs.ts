/**
 * Measures `followMysql`: the hit rate, the server's CPU time, and how a large or busy binary log affects the follower.
 */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { TTLCache } from '@mtaio/core'
import type { Pool } from 'mysql2/promise'
import { seededRandom } from '../measure/random.js'
import { startWorker } from '../measure/worker-process.js'
import { zipfSequence } from '../measure/zipf.js'
import { countOf, type Database, follow, increment, ROWS, type Table } from './database.js'
import {
  COMMITS_PER_SECOND,
  type CpuRound,
  type FollowerImpact,
  HEAP_MEGABYTES,
  type Reads,
  type ServerResults,
} from './results.js'
import type { FollowerWorker } from './worker.js'

export const WRITERS = 16
/** Linux reports CPU time in hundredths of a second. */
const MICROSECONDS_PER_TICK = 10_000

/** One in 100 requests is a write, followed by `sync()`. Reads follow Zipf's law, and writes are spread evenly. */
export async function measureReads({ url, pool }: Database, tagsBy: 'row' | 'table', requests: number): Promise<Reads> {
  await pool.query('update counters set count = 0')
  const [cache, random, counts] = [new TTLCache<number>(), seededRandom(1), new Uint32Array(ROWS)]
  const db = await follow(cache, url)
  let oldReads = 0
  for (const id of zipfSequence(ROWS, 0.99, requests, random)) {
    if (random() % 100 === 0) {
      const written = random() % ROWS
      await increment(pool, 'counters', written)
      counts[written]++
      await db.sync()
    } else {
      const tags = tagsBy === 'row' ? db.rows('counters', { id }) : db.table('counters')
      if ((await cache.getOrSet(String(id), () => countOf(pool, 'counters', id), { tags })) !== counts[id]) oldReads++
    }
  }
  await db.close()
  return { hitRate: cache.getStats().hitRate, oldReads }
}

/** Measures the baseline both before and after the run with a follower, so that drift in machine speed cancels out. */
export async function measureCpuRound(database: Database, seconds: number): Promise<CpuRound> {
  const before = await cpuPerCommit(database, seconds / 2)
  const { followed } = await withFollower(database.url, async () => ({
    followed: await cpuPerCommit(database, seconds),
  }))
  const after = await cpuPerCommit(database, seconds / 2)
  return { plain: (before + after) / 2, followed }
}

export function measureLargeUpdate({ url, pool }: Database): Promise<FollowerImpact> {
  return withFollower(url, async () => {
    await pool.query('update large set count = count + 1')
    return {}
  })
}

export function measureOtherTables({ url, pool }: Database, seconds: number): Promise<ServerResults['otherTables']> {
  return withFollower(url, async () => {
    const commits = await write(pool, 'unfollowed', seconds, COMMITS_PER_SECOND)
    // The follower must find this change behind all the others.
    await increment(pool, 'large', 0)
    return { commitsPerSecond: commits / seconds }
  })
}

async function withFollower<R extends object>(url: string, work: () => Promise<R>): Promise<R & FollowerImpact> {
  const flags = [`--max-old-space-size=${HEAP_MEGABYTES}`]
  const worker = await startWorker<FollowerWorker>(new URL('worker.js', import.meta.url), 'the follower', url, flags)
  try {
    return { ...(await work()), ...(await worker.call('finish')) }
  } finally {
    await worker.stop()
  }
}

/** Returns the CPU time of all the server's threads per commit, µs. It needs Linux's `/proc`. */
async function cpuPerCommit({ pid, pool }: Database, seconds: number): Promise<number> {
  const cpuTime = (): number => {
    const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 15).map(Number)
    return (user + system) * MICROSECONDS_PER_TICK
  }
  const before = cpuTime()
  const commits = await write(pool, 'counters', seconds)
  return (cpuTime() - before) / commits
}

/** Commits one-row updates on all connections, at most `rate` per second, and returns their number. */
async function write(pool: Pool, table: Table, seconds: number, rate = Infinity): Promise<number> {
  const began = performance.now()
  const elapsed = (): number => (performance.now() - began) / 1000
  let commits = 0
  const writer = async (): Promise<void> => {
    while (elapsed() < seconds) {
      const number = commits++
      const ahead = number / rate - elapsed()
      if (ahead > 0) await sleep(ahead * 1000)
      await increment(pool, table, number % ROWS)
    }
  }
  await Promise.all(Array.from({ length: WRITERS }, writer))
  return commits
}
