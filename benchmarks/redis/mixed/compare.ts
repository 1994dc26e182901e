/** Measures the mixed workload. Each library's application gets its own Redis server, and they take turns. */
import { startWorker, type WorkerProcess } from '../../measure/worker-process.js'
import { type RedisServer, startRedisServer } from '../../test-support.js'
import type { ClientName } from '../clients.js'
import type { Method } from '../compare.js'
import { usageOf, WORKER_FLAGS } from '../deployment.js'
import { type Sample, sampleOf, summarize } from '../summarize.js'
import type { Settings } from '../worker.js'
import type { Application } from './application.js'
import type { Counts } from './instance.js'
import { INSTANCES, type MixedResults, sumOf } from './results.js'

/** The label of each client, the baseline first. */
export const MIXED_LINEUP = {
  'node-redis': 'Handwritten cache-aside',
  mtaio: 'mtaio',
  bentocache: 'BentoCache',
  'async-cache-dedupe': 'async-cache-dedupe',
  'cacheable-tags': 'cacheable',
  // With `serialize: false`, BentoCache throws on an entry that it copied from Redis to memory, so both of these copy.
  'mtaio-near-copying': 'mtaio with a near cache',
  'bentocache-near-copying': 'BentoCache with a local tier',
  'cacheable-near': 'cacheable with a local tier',
} satisfies Partial<Record<ClientName, string>>

export type MixedClient = keyof typeof MIXED_LINEUP

interface Running {
  readonly server: RedisServer
  readonly worker: WorkerProcess<Application>
}

const APPLICATION = new URL('application.js', import.meta.url)
const IN_FLIGHT = 64
const WARM_UP_SEED = 1

/** @param clients - the baseline first */
export async function measureMixed(clients: readonly MixedClient[], method: Method): Promise<MixedResults> {
  const processes = Math.min(method.processes, method.rounds)
  const samples = clients.map((): (Sample & Counts)[] => [])
  let rowsLeftStale: number[] = []

  // Only one process per library runs at a time, to save memory. It takes the rounds that `summarize` assigns to it.
  for (let generation = 0; generation < processes; generation++) {
    console.error(`A mixed workload: process ${generation + 1} of ${processes}`)
    await using resources = new AsyncDisposableStack()
    const applications: Running[] = []
    for (const client of clients) applications.push(await startWarmedUp(client, method, resources))

    for (let round = generation; round < method.rounds; round += processes) {
      for (let turn = 0; turn < clients.length; turn++) {
        const index = (round + turn) % clients.length
        samples[index][round] = await runRound(applications[index], method.mixedCalls, WARM_UP_SEED + 1 + round)
      }
    }
    // The edits mostly wait, so all libraries can run them together.
    if (generation === 0) {
      rowsLeftStale = await Promise.all(applications.map(({ worker }) => worker.call('countRowsLeftStale')))
    }
  }

  const measurements = clients.map((client, index) => [
    MIXED_LINEUP[client],
    {
      ...summarize(samples[index], samples[0], processes),
      ...sumOf(samples[index]),
      rowsLeftStale: rowsLeftStale[index],
    },
  ])
  return Object.fromEntries(measurements)
}

async function startWarmedUp(client: ClientName, method: Method, resources: AsyncDisposableStack): Promise<Running> {
  const server = resources.adopt(await startRedisServer(), (each) => each.kill())
  const settings: Settings = { client, shape: method.shape, ports: [server.port], isCluster: false, prefix: 'app' }
  const worker = await startWorker<Application>(APPLICATION, client, settings, WORKER_FLAGS)
  resources.defer(() => worker.stop())
  // Each instance compiles its own copy of the library.
  await worker.call('run', method.warmUpCalls * INSTANCES, IN_FLIGHT, WARM_UP_SEED)
  return { server, worker }
}

async function runRound({ server, worker }: Running, calls: number, seed: number): Promise<Sample & Counts> {
  const before = await usageOf([server])
  const slice = await worker.call('run', calls, IN_FLIGHT, seed)
  return { ...slice, ...sampleOf(slice, before, await usageOf([server])) }
}
