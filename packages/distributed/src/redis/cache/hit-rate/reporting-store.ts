/**
 * The `RedisStore` that applications use. It also writes the cache's hit and miss counts to a server for monitoring.
 */

import type { ChangeFeed, ChangeListener, StoreCall } from '../../../store/cache-store.js'
import type { Servers } from '../../servers/servers.js'
import { RedisStore } from '../../store/redis-store.js'
import type { HitReporter } from './reporter.js'

export class ReportingStore extends RedisStore {
  constructor(
    servers: Servers,
    private readonly reporter: HitReporter,
  ) {
    super(servers)
  }

  override ready(call: StoreCall): Promise<void> | undefined {
    // `deadline - timeout` is the call's start time, which avoids reading the clock.
    this.reporter.onCall(call.deadline - call.timeout)
    return super.ready(call)
  }

  /**
   * Subscribes a near cache to changes. Each check of that subscription also sends a hit rate report if one is due.
   * Otherwise, a client that serves every read from its near cache would never call the store, and so never report.
   */
  override watch(listener: ChangeListener): ChangeFeed {
    const feed = super.watch(listener)
    return {
      verify: (isRoutine) => {
        this.reporter.onCall(this.clock.now())
        return feed.verify(isRoutine)
      },
      close: () => feed.close(),
    }
  }
}
