/**
 * Before a step of the stored list, removes what a server has kept from earlier lists. Those copies have missed every
 * change since, and the step could make the server one of their replicas again.
 */
import { hasVersion, isTombstone, VERSION_AT } from '../../format/envelope.js'
import { backupMarkerKey, KeySpace, parseKey, spaceAt } from '../../format/keys.js'
import { noteKeysOf, repairProgressKey } from '../../format/note.js'
import type { ServerList } from '../../format/server-list.js'
import { copyVersion, timeOf } from '../../format/version.js'
import { Placement } from '../../operations/placement.js'
import { scanServer } from '../../operations/scans/scan.js'
import { belongsToAnotherCache, readHeaderDirectly } from '../../operations/scans/scanned-keys.js'
import type { ServerSet } from '../../operations/server-set.js'
import { sendInBackground } from '../../per-server/commands/send-in-background.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildHardDelete } from '../../per-server/record-writes.js'
import type { Server } from '../../per-server/server.js'

/**
 * Invalidates all records on a server that's about to be added, and drops its notes, which may have been resolved since.
 *
 * @throws CacheError
 */
export async function forgetEarlierUse({ deps }: ServerSet, server: Server): Promise<void> {
  const marker = new KeySpace(deps.root).markers[0]!
  const keys = [marker, backupMarkerKey(marker), repairProgressKey(deps.root), ...noteKeysOf(deps.root)]
  const { error } = await sendInBackground(server, ['DEL', ...keys])
  if (error !== undefined) throw error
}

/**
 * Removes the values that `list` doesn't place on a server. A resync normally has, but it may not have finished.
 *
 * @param staleUntil - Also removes the values that were written until then, in ms since the epoch, unless it's 0.
 * @param isCurrent - Ends the scan by returning `false`, because another client may have completed the step meanwhile.
 * @throws CacheError
 */
export async function removeLeftovers(
  servers: ServerSet,
  server: Server,
  { ids, replicationFactor }: ServerList,
  staleUntil: number,
  isCurrent: () => boolean,
): Promise<void> {
  const { lists, deps } = servers
  const id = lists.idOf(server)
  if (staleUntil === 0 && ids.includes(id) && ids.length === replicationFactor) return
  const placement = new Placement(ids)
  const call = (): OperationContext => ({ ...servers.backgroundCall(), maxWaitWhileDown: 0 })
  const remove = async (key: string): Promise<void> => {
    const entry = parseKey(deps.root, key)
    if (entry?.kind !== 'entry') return
    const isPlaced = placement.order(entry.name, replicationFactor).includes(id)
    if (isPlaced && staleUntil === 0) return
    const header = await readHeaderDirectly(server, key, call())
    if (header === null || !hasVersion(header) || isTombstone(header)) return
    if (belongsToAnotherCache(spaceAt(deps.root, entry.path), key, header)) return
    const version = copyVersion(header, VERSION_AT)
    if (isPlaced && timeOf(version) > staleUntil) return
    const error = await server.store(() => buildHardDelete(key, version))
    if (error !== undefined) throw error
  }
  for await (const keys of scanServer(servers, server, new KeySpace(deps.root).patternBelow, call)) {
    lists.refresh()
    if (!isCurrent()) return
    await Promise.all(keys.map(remove))
  }
}
