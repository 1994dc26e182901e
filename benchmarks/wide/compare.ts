/** Measures one row. mtaio and the plain client take turns in short slices, and are checked after each one. */
import { speedRatios, spreadOf } from '../measure/ratios.js'
import { totalsOf } from '../measure/server-info.js'
import { warmUpSteps } from '../measure/warm-up.js'
import type { Backend } from './backends.js'
import { CACHE_OPERATIONS } from './cache-operations.js'
import { FEATURE_OPERATIONS } from './feature-operations.js'
import { type Cell, type Cost, titleOf } from './results.js'
import { bytesPerCall, isHeavy, type Row } from './rows.js'
import { createValue } from './values.js'
import type { Input, Workload } from './workload.js'

export interface Method {
  readonly rounds: number
  /** The duration of a slice. */
  readonly ms: number
  /** For each side. */
  readonly warmUpCalls: number
}

type Side = 'mtaio' | 'plain'
/** A slice ends when it reaches either limit, but each caller makes at least one call. */
type SliceLimits = { readonly inFlight: number; readonly ms?: number; readonly calls?: number }

const SIDES: readonly Side[] = ['mtaio', 'plain']
const OPERATIONS = { ...CACHE_OPERATIONS, ...FEATURE_OPERATIONS }
const LIGHT_SLOTS = 256

/** @throws Error if a call fails, or if a check finds a wrong result */
export async function compare(backend: Backend, row: Row, inFlight: number, method: Method): Promise<Cell> {
  const slots = inFlight * (isHeavy(row) ? 1 : Math.ceil(LIGHT_SLOTS / inFlight))
  const input = inputOf(row, slots)
  const prepare = OPERATIONS[row.operation]
  const workloads = { mtaio: await prepare(backend.mtaio, input), plain: await prepare(backend.plain, input) }

  const takeTurn = async (side: Side, limits: SliceLimits, checkedSlot: number): Promise<Cost> => {
    try {
      const cost = await measure(backend, () => runSlice(workloads[side], slots, limits))
      await workloads[side].check(checkedSlot)
      return cost
    } catch (cause) {
      throw new Error(`${side} failed in "${titleOf(row)}": ${(cause as Error).message}`, { cause })
    }
  }
  const slice = { inFlight, ms: method.ms }
  const warmUp = warmUpSteps({
    calls: method.warmUpCalls,
    levels: [inFlight],
    maxInFlight: slots,
    keysPerCall: row.batch,
    bytesPerCall: bytesPerCall(row),
  })
  for (const side of SIDES) {
    // The first slice doesn't count either, because V8 compiles in the background, however quick the calls were.
    for (const limits of [...warmUp, slice]) await takeTurn(side, limits, slots - 1)
  }
  const costs: Record<Side, Cost[]> = { mtaio: [], plain: [] }
  for (let round = 0; round < method.rounds; round++) {
    for (const side of SIDES) costs[side].push(await takeTurn(side, slice, round % slots))
  }

  const timesOf = (side: Side) => new Map(costs[side].map(({ wallUs }, round) => [round, wallUs]))
  const ratio = speedRatios(timesOf('plain'), timesOf('mtaio'))!
  return { row, inFlight, ratio, mtaio: medianOf(costs.mtaio), plain: medianOf(costs.plain) }
}

function inputOf({ value, batch = 0 }: Row, slots: number): Input {
  const keys = Array.from({ length: slots }, (_, slot) => `user:${slot}`)
  return {
    value: value === undefined ? true : createValue(value),
    keys,
    batches: keys.map((key) => Array.from({ length: batch }, (_, index) => `${key}:${index}`)),
  }
}

/** Keeps `inFlight` calls running, and returns how many were made. */
async function runSlice({ call }: Workload, slots: number, limits: SliceLimits): Promise<number> {
  const { inFlight, ms = Infinity, calls: maxCalls = Infinity } = limits
  const end = performance.now() + ms
  let calls = 0
  // Each caller cycles through slots of its own.
  const keepCalling = async (firstSlot: number): Promise<void> => {
    let slot = firstSlot
    do {
      calls++
      await call(slot)
      slot = slot + inFlight < slots ? slot + inFlight : firstSlot
    } while (calls < maxCalls && performance.now() < end)
  }
  await Promise.all(Array.from({ length: inFlight }, (_, caller) => keepCalling(caller)))
  return calls
}

async function measure({ servers }: Backend, run: () => Promise<number>): Promise<Cost> {
  const serverTotals = () => totalsOf(servers, ['used_cpu_user', 'used_cpu_sys', 'total_reads_processed'])
  const before = await serverTotals()
  const cpuBefore = process.cpuUsage()
  const start = performance.now()
  const calls = await run()
  const wallMs = performance.now() - start
  const { user, system } = process.cpuUsage(cpuBefore)
  const after = await serverTotals()
  const serverSeconds = after.used_cpu_user + after.used_cpu_sys - before.used_cpu_user - before.used_cpu_sys
  return {
    wallUs: (wallMs * 1000) / calls,
    clientUs: (user + system) / calls,
    serverUs: (serverSeconds * 1e6) / calls,
    serverReads: (after.total_reads_processed - before.total_reads_processed) / calls,
  }
}

function medianOf(costs: readonly Cost[]): Cost {
  const median = (field: keyof Cost): number => spreadOf(costs.map((cost) => cost[field]))!.median
  return {
    wallUs: median('wallUs'),
    clientUs: median('clientUs'),
    serverUs: median('serverUs'),
    serverReads: median('serverReads'),
  }
}
