/**
 * Stubs for the simulator, which isn't published. Importing these names still works, but using one throws an
 * explanatory error.
 */
import { removedError } from '../shared-cache/removed-features.js'

/** @deprecated Always throws. Test with `CacheNode`, or with `cacheContract` from `@mtaio/core/testing`. */
function removed(..._ignored: unknown[]): never {
  throw removedError(
    'the simulator of @mtaio/distributed/testing',
    'test with CacheNodes or with cacheContract from @mtaio/core/testing; to use the simulator, clone the repository and run npm run simulate',
  )
}

/** @deprecated Throws on any property access, because the simulator isn't published. */
const removedList: readonly never[] = new Proxy<never[]>([], { get: removed })

export {
  removed as disagreements,
  removed as HistoryRecorder,
  removed as mutationNamed,
  removed as nonLinearizable,
  removed as overdue,
  removed as replay,
  removed as SimulatedNetwork,
  removed as simulate,
  removed as staleReads,
  removed as unexpectedErrors,
  removedList as MUTATIONS,
  removedList as NEAR_SCENARIOS,
  removedList as SCENARIOS,
}
