/**
 * The `RedisStore` that applications use. It also writes the cache's hit and miss counts to a server for monitoring.
 */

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
    // `deadline - timeout` is the call's start time, which avoids reading the clock.
    this.#reporter.onCall(call.deadline - call.timeout)
    return super.ready(call)
  }

  /**
   * Also triggers reports from the change feed's periodic checks. Near cache hits never reach the store, but those
   * checks run for as long as the near cache is in use.
   */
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
