/** A follower in a process of its own, so that the writers share neither its heap nor its event loop. */
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import { TTLCache } from '@mtaio/core'
import mysql from 'mysql2/promise'
import { serve } from '../measure/worker-process.js'
import { countOf, follow, type Table } from './database.js'
import type { FollowerImpact } from './results.js'

export interface FollowerWorker {
  /** Catches up, and reports on the time since the start. */
  finish(): Promise<FollowerImpact>
}

/** The IDs of the rows to cache from each followed table. */
const IDS = Array.from({ length: 100 }, (_, id) => id)
/** How often the lag and the event loop are sampled, ms. */
const SAMPLE_INTERVAL = 10

await serve(async (url: string): Promise<FollowerWorker> => {
  const [cache, pool] = [new TTLCache<number>({ defaultTtl: '1h' }), mysql.createPool(url)]
  const db = await follow(cache, url)
  const read = (table: Table, id: number): Promise<number> =>
    cache.getOrSet(`${table}:${id}`, () => countOf(pool, table, id), { tags: db.rows(table, { id }) })
  for (const id of IDS) await Promise.all([read('counters', id), read('large', id)])

  let longestLag = 0
  setInterval(() => {
    longestLag = Math.max(longestLag, db.getStats().lag * 1000)
  }, SAMPLE_INTERVAL)
  const delays = monitorEventLoopDelay({ resolution: SAMPLE_INTERVAL })
  delays.enable()
  const [cpuBefore, began] = [process.cpuUsage(), performance.now()]

  return {
    async finish() {
      await db.sync()
      // An event loop delay is only recorded by the next sample, so wait for that sample.
      await sleep(2 * SAMPLE_INTERVAL)
      delays.disable()
      const { user, system } = process.cpuUsage(cpuBefore)
      const shareOfCore = (user + system) / 1000 / (performance.now() - began)
      let [lostBystanders, oldReads] = [0, 0]
      for (const id of IDS) {
        if (!(await cache.has(`counters:${id}`))) lostBystanders++
        if ((await read('large', id)) !== (await countOf(pool, 'large', id))) oldReads++
      }
      const mostMemory = process.resourceUsage().maxRSS * 1024
      return { longestBlock: delays.max / 1e6, longestLag, mostMemory, shareOfCore, lostBystanders, oldReads }
    },
  }
})
