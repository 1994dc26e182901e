/**
 * Runs a suite's measurements. Clients take turns in short time slices, and speeds are only compared within a round.
 */
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { warmUpSteps } from '../measure/warm-up.js'
import { Deployment } from './deployment.js'
import type { Cell } from './results.js'
import type { Contender, Suite } from './suites.js'
import { type Sample, sampleOf, summarize } from './summarize.js'
import type { Shape } from './values.js'
import { isMiss, type Operation } from './workload.js'

export interface Method {
  readonly rounds: number
  /** For each client. Two processes of one build can differ by half, so the rounds are spread over several. */
  readonly processes: number
  /** The length of a slice. */
  readonly ms: number
  /** The length of a slice of the mixed workload. It's a number of calls, so that every library gets the same ones. */
  readonly mixedCalls: number
  /** For each process and operation. */
  readonly warmUpCalls: number
  readonly shape: Shape
  /** Where CPU profiles are written, if at all. */
  readonly profileFolder?: string | undefined
}

/** Values of this size have all field types, and warm up the code for every other size. */
const WARM_UP_SIZE = 2000
/** The processes get their arguments as JSON, which has no `Infinity`. */
const UNLIMITED = Number.MAX_SAFE_INTEGER

type Load = Omit<Cell, 'contenders'>
type Comparison = [Operation, readonly Contender[]]
/** A slice ends when it reaches either limit. */
type SliceLimits = { readonly ms: number; readonly calls: number }

export function measureSuite(suite: Suite, method: Method): Promise<Cell[]> {
  return suite.firstCalls === undefined
    ? measureAfterWarmUp(suite, method)
    : measureFirstCalls(suite, suite.firstCalls, method)
}

async function measureAfterWarmUp(suite: Suite, method: Method): Promise<Cell[]> {
  const comparisons = Object.entries(suite.comparisons) as Comparison[]
  const clients = comparisons.flatMap(([, contenders]) => contenders.map(({ client }) => client))
  await using deployment = await Deployment.start(suite.servers, clients, method.shape, method.processes)

  // Tagged misses leave state behind: mtaio's client caches the new tags, and async-cache-dedupe's shared tags list
  // every key. Even their warm-up therefore waits until the other operations have been measured.
  const isLast = ([operation]: Comparison): boolean => operation === 'tagged-cold'
  const warmedUp = new Set<string>()
  const cells: Cell[] = []
  for (const phase of [comparisons.filter((each) => !isLast(each)), comparisons.filter(isLast)]) {
    // A phase's operations are all warmed up first: an application uses several, so V8 can't specialize for one.
    for (const contender of phase.flatMap(([, contenders]) => contenders)) {
      const name = `${contender.client} ${contender.operation}`
      if (warmedUp.has(name)) continue
      warmedUp.add(name)
      await prepare(deployment, contender, WARM_UP_SIZE)
      for (const { inFlight, calls } of warmUpSteps({ calls: method.warmUpCalls, levels: suite.inFlight })) {
        await warmUp(deployment, contender, inFlight, { ms: UNLIMITED, calls })
      }
    }
    for (const comparison of phase) cells.push(...(await measureOperation(deployment, suite, comparison, method)))
  }
  return cells
}

/** Returns a cell for each of the suite's sizes and concurrency levels. */
async function measureOperation(
  deployment: Deployment,
  suite: Suite,
  [operation, contenders]: Comparison,
  method: Method,
): Promise<Cell[]> {
  const cells: Cell[] = []
  console.error(`${suite.title}: ${operation}`)
  for (const size of suite.sizes) {
    for (const each of contenders) await prepare(deployment, each, size)
    for (const inFlight of suite.inFlight) {
      const limits = { ms: method.ms, calls: UNLIMITED }
      // The first slice with another size or concurrency adapts buffers and the heap, and doesn't count.
      for (const each of contenders) await warmUp(deployment, each, inFlight, limits)
      cells.push(await measureCell(deployment, contenders, { operation, size, inFlight }, limits, method))
    }
  }
  return cells
}

/** Each cell gets new processes, and each process runs only one slice. */
async function measureFirstCalls(suite: Suite, calls: number, method: Method): Promise<Cell[]> {
  const cells: Cell[] = []
  const oneRoundEach = { ...method, rounds: method.processes }
  for (const [operation, contenders] of Object.entries(suite.comparisons) as Comparison[]) {
    console.error(`${suite.title}: ${operation}`)
    const clients = contenders.map(({ client }) => client)
    for (const load of suite.sizes.flatMap((size) =>
      suite.inFlight.map((inFlight) => ({ operation, size, inFlight })),
    )) {
      await using deployment = await Deployment.start(suite.servers, clients, method.shape, method.processes)
      for (const each of contenders) await prepare(deployment, each, load.size)
      cells.push(await measureCell(deployment, contenders, load, { ms: UNLIMITED, calls }, oneRoundEach))
    }
  }
  return cells
}

async function measureCell(
  deployment: Deployment,
  contenders: readonly Contender[],
  load: Load,
  limits: SliceLimits,
  { rounds, processes, profileFolder }: Method,
): Promise<Cell> {
  const profiled = profileFolder === undefined ? [] : [...new Set(contenders.map(({ client }) => client))]
  for (const client of profiled) await deployment.worker(client).call('startProfile')

  const samples = contenders.map((): Sample[] => [])
  for (let round = 0; round < rounds; round++) {
    for (let turn = 0; turn < contenders.length; turn++) {
      const index = (round + turn) % contenders.length
      samples[index].push(await runSlice(deployment, contenders[index], load.inFlight, limits, round))
    }
  }

  for (const client of profiled) {
    await mkdir(profileFolder!, { recursive: true })
    const file = join(profileFolder!, `${client}-${load.operation}-${load.size}-${load.inFlight}.cpuprofile`)
    await deployment.worker(client).call('saveProfile', file)
    console.error(`wrote ${file}`)
  }
  const measurements = contenders.map(({ label }, index) => [label, summarize(samples[index], samples[0], processes)])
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
  { ms, calls }: SliceLimits,
): Promise<void> {
  await Promise.all(deployment.workers(client).map((worker) => worker.call('run', operation, inFlight, ms, calls)))
  if (isMiss(operation)) await deployment.deleteColdKeys()
}

async function runSlice(
  deployment: Deployment,
  { client, operation }: Contender,
  inFlight: number,
  limits: SliceLimits,
  round: number,
): Promise<Sample> {
  const worker = deployment.worker(client, round)
  const before = await deployment.usage()
  const slice = await worker.call('run', operation, inFlight, limits.ms, limits.calls)
  const after = await deployment.usage()
  await worker.call('verify', operation)
  if (isMiss(operation)) await deployment.deleteColdKeys()
  return sampleOf(slice, before, after)
}
