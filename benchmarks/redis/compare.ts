/**
 * Runs a suite's measurements. Clients take turns in short time slices, and speeds are only compared within a round.
 */
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { spreadOf } from '../measure/ratios.js'
import { Deployment } from './deployment.js'
import type { Cell, Measurement } from './results.js'
import type { Contender, Suite } from './suites.js'
import type { Shape } from './values.js'
import type { Operation } from './workload.js'

export interface Method {
  readonly rounds: number
  /** For each client. Two processes of one build can differ by half, so the rounds are spread over several. */
  readonly processes: number
  /** The length of a slice. */
  readonly ms: number
  /** How long the warm-up of one contender at one concurrency may take. */
  readonly warmUpMs: number
  readonly shape: Shape
  /** Where CPU profiles are written, if at all. */
  readonly profileFolder?: string | undefined
}

/**
 * CPU time per call falls for the first 4,000 to 5,000 calls, while V8 compiles. Each further concurrency runs mostly the same code,
 * and needs fewer calls. Values of this size have all field types.
 */
const WARM_UP = { calls: 6000, furtherCalls: 2000, size: 2000 }
/** JSON, in which the processes get their calls, has no `Infinity`. */
const ANY_NUMBER_OF_CALLS = Number.MAX_SAFE_INTEGER

type Load = Omit<Cell, 'contenders'>
/** Of one slice. */
type Sample = Omit<Measurement, 'ratio' | 'q1' | 'q3'>

export async function measureSuite(suite: Suite, method: Method): Promise<Cell[]> {
  const comparisons = Object.entries(suite.comparisons) as [Operation, readonly Contender[]][]
  const everyone = comparisons.flatMap(([, contenders]) => contenders)
  const clients = everyone.map(({ client }) => client)
  await using deployment = await Deployment.start(suite.servers, clients, method.shape, method.processes)

  // All operations are warmed up first: an application uses several, so V8 cannot specialize its code for one.
  for (const contender of everyone) {
    await prepare(deployment, contender, WARM_UP.size)
    for (const [index, inFlight] of suite.inFlight.toReversed().entries()) {
      await warmUp(deployment, contender, inFlight, method.warmUpMs, index === 0 ? WARM_UP.calls : WARM_UP.furtherCalls)
    }
  }
  const cells: Cell[] = []
  for (const [operation, contenders] of comparisons) {
    console.error(`${suite.title}: ${operation}`)
    for (const size of suite.sizes) {
      for (const each of contenders) await prepare(deployment, each, size)
      for (const inFlight of suite.inFlight) {
        cells.push(await measureCell(deployment, contenders, { operation, size, inFlight }, method))
      }
    }
  }
  return cells
}

async function measureCell(
  deployment: Deployment,
  contenders: readonly Contender[],
  load: Load,
  { rounds, ms, profileFolder }: Method,
): Promise<Cell> {
  // The first slice with another size or concurrency adapts buffers and the heap, and does not count.
  for (const contender of contenders) await warmUp(deployment, contender, load.inFlight, ms)
  const profiled = profileFolder === undefined ? [] : [...new Set(contenders.map(({ client }) => client))]
  for (const client of profiled) await deployment.worker(client).call('startProfile')

  const samples = contenders.map((): Sample[] => [])
  for (let round = 0; round < rounds; round++) {
    for (let turn = 0; turn < contenders.length; turn++) {
      const index = (round + turn) % contenders.length
      samples[index].push(await runSlice(deployment, contenders[index], load.inFlight, ms, round))
    }
  }

  for (const client of profiled) {
    await mkdir(profileFolder!, { recursive: true })
    const file = join(profileFolder!, `${client}-${load.operation}-${load.size}-${load.inFlight}.cpuprofile`)
    await deployment.worker(client).call('saveProfile', file)
    console.error(`wrote ${file}`)
  }
  const measurements = contenders.map(({ label }, index) => [label, summarize(samples[index], samples[0])])
  return { ...load, contenders: Object.fromEntries(measurements) }
}

async function prepare(deployment: Deployment, { client, operation }: Contender, size: number): Promise<void> {
  await Promise.all(deployment.workers(client).map((worker) => worker.call('prepare', operation, size)))
}

/** Runs a slice that does not count, in all processes of a contender at once. */
async function warmUp(
  deployment: Deployment,
  { client, operation }: Contender,
  inFlight: number,
  ms: number,
  maxCalls = ANY_NUMBER_OF_CALLS,
): Promise<void> {
  await Promise.all(deployment.workers(client).map((worker) => worker.call('run', operation, inFlight, ms, maxCalls)))
  if (operation === 'cold') await deployment.deleteColdKeys()
}

async function runSlice(
  deployment: Deployment,
  { client, operation }: Contender,
  inFlight: number,
  ms: number,
  round: number,
): Promise<Sample> {
  const worker = deployment.worker(client, round)
  const before = await deployment.usage()
  const { calls, seconds, cpuSeconds } = await worker.call('run', operation, inFlight, ms, ANY_NUMBER_OF_CALLS)
  const after = await deployment.usage()
  await worker.call('verify', operation)
  if (operation === 'cold') await deployment.deleteColdKeys()
  return {
    callsPerSecond: calls / seconds,
    clientMicroseconds: (1e6 * cpuSeconds) / calls,
    serverMicroseconds: (1e6 * (after.cpuSeconds - before.cpuSeconds)) / calls,
    commands: (after.commands - before.commands) / calls,
  }
}

function summarize(samples: readonly Sample[], baseline: readonly Sample[]): Measurement {
  const ratios = spreadOf(samples.map(({ callsPerSecond }, round) => callsPerSecond / baseline[round].callsPerSecond))!
  const median = (field: keyof Sample): number => spreadOf(samples.map((sample) => sample[field]))!.median
  return {
    ratio: ratios.median,
    q1: ratios.q1,
    q3: ratios.q3,
    callsPerSecond: median('callsPerSecond'),
    clientMicroseconds: median('clientMicroseconds'),
    serverMicroseconds: median('serverMicroseconds'),
    commands: median('commands'),
  }
}
