/** Moves repeats of a quick test to the deep run, which includes every test file that imports this one. */

const isDeepRun = Boolean(process.env.MTAIO_THIRD || process.env.MTAIO_CASES)

/**
 * Returns `variants` in the deep run, and nothing in the quick run. Use it only if the remaining variants cover the
 * same code. For example, one server stores keys as two replicas do, and has one copy of each, as a Redis Cluster does.
 */
export function deepRepeats<T>(...variants: T[]): T[] {
  return isDeepRun ? variants : []
}
