/** The Redis store of an application: it also reports the cache's hits and misses. */

import type { ChangeFeed, ChangeListener, StoreCall } from '../../../store/cache-store.js'
import { RedisStore, type RedisStoreDependencies } from '../redis-store.js'
import { type Counts, HitReporter } from './reporter.js'

export class ReportingStore extends RedisStore {
  readonly #reporter: HitReporter

  /** @param countsOf - returns the counters of all namespaces */
  constructor(deps: RedisStoreDependencies, countsOf: () => Iterable<Counts>) {
    super(deps)
    this.#reporter = new HitReporter(this.replicas, countsOf)
  }

  override ready(call: StoreCall): Promise<void> | undefined {
    // The difference is the time when the call began, and saves a read of the clock.
    this.#reporter.onCall(call.deadline - call.timeout)
    return super.ready(call)
  }

  /** Hits of a near cache make no call, but a near cache verifies its feed for as long as it is read. */
  override watch(listener: ChangeListener): ChangeFeed {
    const feed = super.watch(listener)
    return {
      verify: (isRoutine) => {
        this.#reporter.onCall(this.clock.now())
        return feed.verify(isRoutine)
      },
      close: () => feed.close(),
    }
  }
}
