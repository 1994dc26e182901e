/** Sends a conditional write straight to a cache's only server, without retries. */

import type { KeySpace } from '../../format/keys.js'
import type { Applied } from '../../per-server/write.js'
import type { QuickWrite } from '../../servers/requests.js'
import type { ServerSet } from '../server-set.js'

export function quickWriteOf({ all, slotStrategy }: ServerSet, space: KeySpace, key: string): QuickWrite | undefined {
  const server = all[0]!
  // A replica that missed a write would accept the condition.
  if (all.length > 1 || !server.isUp) return undefined
  if (server.refusalOf(key, slotStrategy.keysToRead(space, key)) !== undefined) return undefined
  return async (write, deadline) => {
    server.flushWrites()
    // Send it with this tick's batches, so that a render before the flush doesn't count as the server's silence.
    const applied = await new Promise<Applied>((resolve) =>
      server.deps.transport.beforeFlush(() => resolve(server.applyNow([write], { deadline, isSplittable: true }))),
    )
    // After any failure, the caller's ordinary read and write handle it: an outage, a full server, or a moving slot.
    if (applied.error === undefined) return applied.outcomes[0]!.kind === 'done'
    return applied.mayHaveRun ? undefined : false
  }
}
