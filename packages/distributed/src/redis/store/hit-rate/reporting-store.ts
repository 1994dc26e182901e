/** The Redis store of an application: it also reports the cache's hits and misses. */

import type { ChangeFeed, ChangeListener, StoreCall } from '../../../store/cache-store.js'
import { RedisStore, type RedisStoreParts } from '../redis-store.js'
import { type Counts, HitReporter } from './reporter.js'

export class ReportingStore extends RedisStore {
  readonly #reporter: HitReporter

  /** @param countsOf - returns the counters of all namespaces */
  constructor(parts: RedisStoreParts, countsOf: () => Iterable<Counts>) {
    super(parts)
    this.#reporter = new HitReporter(this.set, countsOf)
  }

  override ready(call: StoreCall): Promise<void> | undefined {
    // When the call began, without another look at a clock.
    this.#reporter.onCall(call.deadline - call.timeout)
    return super.ready(call)
  }

  /** Hits of a near cache make no call, but it verifies its feed for as long as it is read. */
  override watch(listener: ChangeListener): ChangeFeed {
    const feed = super.watch(listener)
    return {
      verify: () => {
        this.#reporter.onCall(this.clock.now())
        return feed.verify()
      },
      close: () => feed.close(),
    }
  }
}
