/** The incidents that the drill puts the shop through, such as a Redis restart or a traffic burst. */
import { setTimeout as sleep } from 'node:timers/promises'
import { infoOf } from '../measure/server-info.js'
import { command, type RedisServer, startRedisServer } from '../test-support.js'

/** What an event can act on. */
export interface Stage {
  /** An event that restarts Redis replaces this with the new server. */
  redis: RedisServer
  fillPool(seconds: number): Promise<void>
  /** Raises a product's price directly in the database, as an external writer would. */
  raisePriceElsewhere(): Promise<void>
}

export interface DrillEvent {
  readonly title: string
  /** How long the incident lasts. */
  readonly seconds: number
  /** Multiplies the requests per second of the whole run. */
  readonly traffic?: number
  /** Multiplies the requests per second during the incident only. */
  readonly burst?: number
  /** Whether the event exhausts the connection pool, which delays polls that share the pool. */
  readonly fillsPool?: boolean
  /** Causes the incident, and resolves when it's over. */
  cause?(stage: Stage, seconds: number): Promise<void>
}

const FOREIGN_WRITES_PER_SECOND = 10

const slowQueries = {
  seconds: 6,
  fillsPool: true,
  cause: (stage: Stage, seconds: number) => stage.fillPool(seconds),
}

export const EVENTS = {
  none: { title: 'nothing happens', seconds: 6 },
  stall: { title: 'Redis stalls for 3 s', seconds: 3, cause: stallRedis },
  restart: { title: 'Redis restarts empty', seconds: 1, cause: restartRedis },
  full: { title: 'Redis is full for 6 s', seconds: 6, cause: fillRedis },
  pool: { title: 'the pool is full for 6 s', ...slowQueries },
  'pool-double': { title: 'the same at double traffic', ...slowQueries, traffic: 2 },
  burst: { title: 'fourfold traffic for 6 s', seconds: 6, burst: 4 },
  foreign: { title: 'another program changes prices', seconds: 6, cause: changePrices },
} satisfies Record<string, DrillEvent>

export type EventName = keyof typeof EVENTS

async function stallRedis({ redis }: Stage, seconds: number): Promise<void> {
  redis.process.kill('SIGSTOP')
  await sleep(1000 * seconds)
  redis.process.kill('SIGCONT')
}

async function restartRedis(stage: Stage, seconds: number): Promise<void> {
  await stage.redis.kill()
  await sleep(1000 * seconds)
  stage.redis = await startRedisServer({ port: stage.redis.port })
}

/** Sets `maxmemory` to half of the current usage, so that a few deletions don't end the incident early. */
async function fillRedis({ redis }: Stage, seconds: number): Promise<void> {
  const used = Number((await infoOf(redis)).used_memory)
  await command(redis, 'CONFIG', 'SET', 'maxmemory-policy', 'noeviction')
  await command(redis, 'CONFIG', 'SET', 'maxmemory', Math.round(used / 2))
  await sleep(1000 * seconds)
  await command(redis, 'CONFIG', 'SET', 'maxmemory', 0)
}

async function changePrices(stage: Stage, seconds: number): Promise<void> {
  for (let write = 0; write < seconds * FOREIGN_WRITES_PER_SECOND; write++) {
    await Promise.all([stage.raisePriceElsewhere(), sleep(1000 / FOREIGN_WRITES_PER_SECOND)])
  }
}
