/**
 * Replaces an entry without waiting for another read, as a session's save does. The entry must still be live, and its
 * version must not have advanced further than TTL renewals take it.
 *
 * The entry's version derives from the one that was read, as in `replace`, so a late removal still beats it.
 *
 * Another client's save counts as a conflict. Its version looks like that of an `expire`, and if it didn't conflict, a
 * save that arrives late would undo a later one.
 */

import type { Replacer } from '../../../store/cache-store.js'
import { Flag } from '../../format/script-arguments.js'
import { predecessorOf, successorOf, timeOf } from '../../format/version.js'
import { ServerSideFence } from '../../per-server/fence.js'
import { buildRecordWrite } from '../../per-server/record-writes.js'
import type { ReadKey } from '../../servers/requests.js'
import type { Servers } from '../../servers/servers.js'

export function replacerOf(servers: Servers, { space, name, found }: ReadKey): Replacer | undefined {
  // The script doesn't check the old entry's tags.
  if (found.entry?.tags.length !== 0) return undefined
  // After a `clear`, versions can be a second ahead. If the key were lost, its deletion could get an older version.
  if (timeOf(found.version) > found.at) return undefined
  const key = space.keyOf(name)
  const send = servers.quickWriteOf(space, key)
  if (send === undefined) return undefined
  return async (entry, { deadline }) => {
    const pastRenewals = successorOf(found.version, 0, 'fill')
    const version = successorOf(found.version, servers.random(), 'change')
    servers.time.observe(version)
    const fence = new ServerSideFence(found, space, name, servers.known, deadline)
    const conditions = { expected: predecessorOf(pastRenewals), fence, flags: Flag.NEEDS_VALUE | Flag.KEEPS_OLDER }
    return await send(buildRecordWrite(servers, space, key, entry, version, conditions), deadline)
  }
}
