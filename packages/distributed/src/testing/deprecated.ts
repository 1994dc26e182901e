/** The simulator is no longer published. `@mtaio/distributed/testing` still has its names, and using one says so. */
import { removedError } from '../front/removed.js'

/** @deprecated Throws. Test with `CacheNode`s, or with `cacheContract` of `@mtaio/core/testing`. */
function removed(..._ignored: unknown[]): never {
  throw removedError(
    'the simulator of @mtaio/distributed/testing',
    'test with CacheNodes or with cacheContract of @mtaio/core/testing; the simulator runs in a clone: npm run simulate',
  )
}

/** @deprecated Reading it throws. */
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
