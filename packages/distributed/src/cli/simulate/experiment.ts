/** Runs each policy at each cache size over one trace. The result is what `--json` prints. */
import { POLICIES, type PolicyName } from '@mtaio/policies'
import { Optimum, type Simulation, simulate, totalWeight } from '@mtaio/policies/simulator'
import { formatByteSize } from '../units.js'
import type { CacheSize, Unit } from './cache-sizes.js'
import type { Trace } from './trace/read-trace.js'

/** The name of the row for Belady's optimum. */
export const OPTIMUM = 'optimum'

export interface Experiment extends Pick<Trace, 'layout' | 'skipped' | 'warnings'> {
  readonly trace: string
  readonly requests: number
  readonly uniqueKeys: number
  /** The bytes needed to hold one entry for every key, if the trace includes sizes. */
  readonly totalWeight: number | undefined
  /** The hit rate of a cache that never evicts, from 0 to 1. */
  readonly ceiling: number
  readonly isOptimumExact: boolean
  /** The unit of each `capacity` in `sizes`. */
  readonly unit: Unit
  readonly sizes: readonly { readonly size: string; readonly capacity: number }[]
  /** One row per policy, followed by the optimum. Each row has one result per cache size. */
  readonly rows: readonly { readonly policy: string; readonly results: readonly Simulation[] }[]
}

export function runExperiment(
  { name, requests, hasSizes, layout, skipped, warnings }: Trace,
  policies: readonly PolicyName[],
  cacheSizes: readonly CacheSize[],
  onProgress: (status: string) => void,
): Experiment {
  const unit = hasSizes ? 'bytes' : 'entries'
  const total = totalWeight(requests)
  const sizes = cacheSizes.map((size) => ({ size: size.text, capacity: size.capacity(total, unit) }))
  const optimum = new Optimum(requests)
  const runs = (policies.length + 1) * sizes.length
  let run = 0
  const rows = [...policies, OPTIMUM as typeof OPTIMUM].map((policy) => ({
    policy,
    results: sizes.map(({ size, capacity }) => {
      onProgress(`${name}: run ${++run} of ${runs}, ${policy} at ${size}`)
      return policy === OPTIMUM ? optimum.at(capacity) : simulate(requests, { policy: POLICIES[policy], capacity })
    }),
  }))
  return {
    trace: name,
    layout,
    skipped,
    warnings: [...warnings, ...(hasSizes ? warnOfTinyCaches(sizes, total / requests.keys) : [])],
    requests: requests.ids.length,
    uniqueKeys: requests.keys,
    totalWeight: hasSizes ? total : undefined,
    ceiling: 1 - requests.keys / requests.ids.length,
    isOptimumExact: optimum.isExact,
    unit,
    sizes,
    rows,
  }
}

/**
 * Warns about caches smaller than the average entry, whose hit rates are near zero. The user may have meant
 * `--sizes 100` as entries rather than bytes.
 */
function warnOfTinyCaches(sizes: Experiment['sizes'], averageEntry: number): string[] {
  const tiny = sizes.filter(({ capacity }) => capacity < averageEntry).map(({ size }) => size)
  if (tiny.length === 0) return []
  const average = formatByteSize(Math.round(averageEntry))
  return [
    `--sizes ${tiny.join(',')} is less than the average entry (${average}); with a size column, sizes count bytes`,
  ]
}
