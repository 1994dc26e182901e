/**
 * `npm run bench -- tags` measures server and client memory with many tags, before and after invalidating them. The run
 * fails if an invalidated entry is read, an unrelated entry is lost, or metadata is left without a TTL.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { benchmarkCommand, hasDefaultOptions, positiveInteger, positiveIntegers } from '../measure/command-line.js'
import { saveResult } from '../measure/result-file.js'
import type { Server } from '../measure/server-info.js'
import { startWorker } from '../measure/worker-process.js'
import { startRedisServer } from '../test-support.js'
import { takeCensus, totalsOn } from './census.js'
import { type Stage, tagTable } from './results.js'
import type { Settings, Worker } from './worker.js'

interface Options {
  readonly quick?: true
  readonly tags?: readonly number[]
  readonly withoutTtl?: number
}

const FULL = { tags: [100_000, 1_000_000], withoutTtl: 100_000 }
const QUICK = { tags: [20_000], withoutTtl: 5000 }
const TTL_SECONDS = 3600
/**
 * The time limit for cleanup. A sweep that starts during the writes leaves some markers for the next sweep, which only
 * starts after a pause of four times the first one's duration.
 */
const SWEEP_LIMIT_MS = 900_000
const WORKER = new URL('worker.js', import.meta.url)

const options = benchmarkCommand('tags', 'Measures memory usage when each entry has its own tag.')
  .option('--quick', 'a few thousand tags')
  .option('--tags <a,b>', `number of tags on entries with a TTL (default: ${FULL.tags})`, positiveIntegers)
  .option('--without-ttl <n>', `number of tags on entries without a TTL (default: ${FULL.withoutTtl})`, positiveInteger)
  .parse()
  .opts<Options>()
const { tags, withoutTtl } = { ...(options.quick ? QUICK : FULL), ...options }

const stages: Stage[] = []
for (const count of tags) stages.push(...(await measure(count, TTL_SECONDS)))
stages.push(...(await measure(withoutTtl, 'forever')))
console.log(`\n${tagTable({ stages })}\n`)
saveResult('tags', { stages }, { isComplete: hasDefaultOptions() })

async function measure(tags: number, ttlSeconds: Settings['ttlSeconds']): Promise<Stage[]> {
  const server = await startRedisServer()
  const worker = await startWorker<Worker>(WORKER, 'the client', { port: server.port, tags, ttlSeconds })
  try {
    await worker.call('writeBystanders')
    const [before, clientBefore] = [await takeCensus(server), await worker.call('bytesHeld')]
    const after = async (stage: Stage['stage'], run: () => Promise<void>): Promise<Stage> => {
      const start = performance.now()
      await run()
      const seconds = (performance.now() - start) / 1000
      console.error(`${tags} tags, TTL ${ttlSeconds}: ${stage} in ${seconds.toFixed(0)} s`)
      const census = await takeCensus(server)
      return {
        ...{ tags, ttlSeconds, stage, seconds, ...census },
        serverBytes: census.serverBytes - before.serverBytes,
        bookkeepingBytes: census.bookkeepingBytes - before.bookkeepingBytes,
        clientBytes: (await worker.call('bytesHeld')) - clientBefore,
      }
    }
    const found = [
      await after('written', () => worker.call('write')),
      await after('invalidated', () => worker.call('invalidate')),
    ]
    if (ttlSeconds === 'forever') found.push(await after('swept', () => untilSwept(server)))
    const { keysWithoutTtl } = found.at(-1)!
    if (keysWithoutTtl > 0) {
      console.error(`${keysWithoutTtl} keys are left without a TTL`)
      process.exitCode = 1
    }
    return found
  } finally {
    await worker.stop()
    await server.kill()
  }
}

/** The client removes invalidated entries that never expire in the background, and then gives their markers a TTL. */
async function untilSwept(server: Server): Promise<void> {
  const deadline = performance.now() + SWEEP_LIMIT_MS
  while ((await totalsOn(server)).keysWithoutTtl > 0 && performance.now() < deadline) await sleep(500)
}
