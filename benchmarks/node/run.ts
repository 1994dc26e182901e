/** `npm run bench -- node`: the throughput of `CacheNode` relative to redis-server, measured by redis-benchmark. */
import { benchmarkCommand, hasDefaultOptions } from '../measure/command-line.js'
import { spreadOf } from '../measure/ratios.js'
import { saveResult } from '../measure/result-file.js'
import { infoOf } from '../measure/server-info.js'
import { type Contender, startNode, startRedis } from './contender.js'
import { type Load, redisBenchmark } from './redis-cli.js'
import { type Comparison, nodeTable } from './results.js'

const options = benchmarkCommand('node', 'Compares CacheNode with redis-server.')
  .option('--quick', 'one short round')
  .parse()
  .opts<{ quick?: true }>()
const ROUNDS = options.quick ? 1 : 5
const SHAPE = { clients: 50, keys: options.quick ? 1000 : 100_000, valueBytes: 100 }
const LOADS: readonly Load[] = [1, 16].flatMap((pipeline) => {
  const requests = (pipeline === 1 ? 60_000 : 400_000) / (options.quick ? 20 : 1)
  return (['SET', 'GET'] as const).map((command) => ({ ...SHAPE, command, pipeline, requests }))
})

/**
 * Returns the commands per second.
 *
 * @throws Error if more than 1% of reads miss, which would make the server look faster
 */
async function measure({ name, port }: Contender, load: Load): Promise<number> {
  const hitsNow = async (): Promise<number> => Number((await infoOf({ port })).keyspace_hits)
  const hitsBefore = await hitsNow()
  const perSecond = await redisBenchmark(port, load)
  const hits = (await hitsNow()) - hitsBefore
  if (load.command === 'GET' && hits < 0.99 * load.requests)
    throw new Error(`${name} found ${hits} of ${load.requests} keys`)
  return perSecond
}

/** One row of the table. The servers take turns, and each goes first in every other round. */
async function compare(node: Contender, redis: Contender, load: Load): Promise<Comparison> {
  const rounds: Map<Contender, number>[] = []
  for (let round = 0; round < ROUNDS; round++) {
    const speeds = new Map<Contender, number>()
    for (const server of round % 2 === 0 ? [node, redis] : [redis, node])
      speeds.set(server, await measure(server, load))
    rounds.push(speeds)
  }
  return {
    command: load.command,
    pipeline: load.pipeline,
    redisPerSecond: spreadOf(rounds.map((speeds) => speeds.get(redis)!))!.median,
    ratio: spreadOf(rounds.map((speeds) => speeds.get(node)! / speeds.get(redis)!))!,
  }
}

async function compareAll(): Promise<Comparison[]> {
  await using node = await startNode()
  await using redis = await startRedis()
  // Keys are drawn at random: six writes per key leave 0.25 % of them unwritten.
  const fill: Load = { ...SHAPE, command: 'SET', pipeline: 64, requests: 6 * SHAPE.keys }
  for (const { port } of [node, redis]) await redisBenchmark(port, fill)
  const comparisons: Comparison[] = []
  for (const load of LOADS) comparisons.push(await compare(node, redis, load))
  return comparisons
}

const results = { comparisons: await compareAll() }
console.log(`Commands per second of CacheNode relative to redis-server:\n\n${nodeTable(results)}\n`)
saveResult('node', results, { isComplete: hasDefaultOptions() })
