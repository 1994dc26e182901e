/** Stores an entry or a tombstone without reading the key first, as `set` does. */

import type { StoredEntry } from '../../../store/cache-store.js'
import { NUMBER_CODEC } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { Flag } from '../../format/script-arguments.js'
import type { Version } from '../../format/version.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { buildRecordWrite } from '../../per-server/record-writes.js'
import type { Write } from '../../per-server/write.js'
import type { Written } from '../../servers/requests.js'
import type { Servers } from '../../servers/servers.js'

/**
 * The write flags for `set`: `AS_RELOADABLE` for ordinary cached values, and `AS_ORIGINAL` for data that can't be
 * reloaded, such as sessions. `REPLACES_ANYWAY` overwrites the previous record even if the new one has already been
 * invalidated. `KEEPS_OLDER` keeps the previous record if the server has no memory for the new one.
 */
const AS_RELOADABLE = { flags: Flag.REPLACES_ANYWAY }
const AS_ORIGINAL = { flags: Flag.REPLACES_ANYWAY | Flag.KEEPS_OLDER }

/** @param isOriginal - if true, a full server that refuses the record keeps the key's old value */
export function overwrite(
  servers: Servers,
  space: KeySpace,
  name: string,
  entry: StoredEntry,
  call: OperationContext,
  isOriginal = false,
): Promise<Written> {
  const key = space.keyOf(name)
  const conditions = isOriginal ? AS_ORIGINAL : AS_RELOADABLE
  const make = (version: Version): Write => buildRecordWrite(servers, space, key, entry, version, conditions)
  const version = servers.time.nextVersion()
  const mayResetCounter = entry.codec === NUMBER_CODEC
  return servers.write({ kind: 'set', space, name, version, make, mayResetCounter }, call)
}
