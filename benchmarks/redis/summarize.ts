/** Reduces the slices of one contender to a median, and keeps each process's own result. */
import { spreadOf } from '../measure/ratios.js'
import type { ServerUsage } from './deployment.js'
import type { Measurement } from './results.js'
import type { Slice } from './workload.js'

/** The figures of one slice. */
export type Sample = Omit<Measurement, 'ratio' | 'processRatios'>

export function sampleOf({ calls, seconds, cpuSeconds }: Slice, before: ServerUsage, after: ServerUsage): Sample {
  return {
    callsPerSecond: calls / seconds,
    clientMicroseconds: (1e6 * cpuSeconds) / calls,
    serverMicroseconds: (1e6 * (after.cpuSeconds - before.cpuSeconds)) / calls,
    commands: (after.commands - before.commands) / calls,
  }
}

/**
 * Rounds in the same process share its compiled code and heap, so they aren't independent. Each process therefore counts once.
 *
 * @param samples - by round; the processes take the rounds in turn
 * @param baseline - the baseline's samples in the same rounds
 */
export function summarize(samples: readonly Sample[], baseline: readonly Sample[], processes: number): Measurement {
  const roundRatios = samples.map(({ callsPerSecond }, round) => callsPerSecond / baseline[round].callsPerSecond)
  const processRatios = Array.from({ length: Math.min(processes, samples.length) }, (_, process) =>
    median(roundRatios.filter((_, round) => round % processes === process)),
  )
  const medianOf = (field: keyof Sample): number => median(samples.map((sample) => sample[field]))
  return {
    ratio: median(processRatios),
    processRatios,
    callsPerSecond: medianOf('callsPerSecond'),
    clientMicroseconds: medianOf('clientMicroseconds'),
    serverMicroseconds: medianOf('serverMicroseconds'),
    commands: medianOf('commands'),
  }
}

function median(numbers: readonly number[]): number {
  return spreadOf(numbers)!.median
}
