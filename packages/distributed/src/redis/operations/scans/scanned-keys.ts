/** Tells what a key holds before a scan removes it, because a pattern also matches other caches' keys. */
import { FORMAT, hasVersion, ROOT_LENGTH_AT } from '../../format/envelope.js'
import { type KeySpace, mayBeInternalKey } from '../../format/keys.js'
import { decodeMarker } from '../../format/marker.js'
import { requestHeader } from '../../per-server/commands/fetch.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import { HEADER_BYTES } from '../reads/read-attempt.js'

/**
 * Reads a record's header directly, because ordinary reads from a server are blocked while a deletion is queued for
 * it.
 *
 * @throws CacheError
 */
export async function readHeaderDirectly(
  server: Server,
  key: string,
  call: OperationContext,
): Promise<Uint8Array | null> {
  const header = await requestHeader(server, { key, headerBytes: HEADER_BYTES, deadline: call.deadline })
  if (header instanceof Error) throw header
  return header
}

export function belongsToAnotherCache(space: KeySpace, key: string, header: Uint8Array | null): boolean {
  // Rule out tag and namespace markers first, because their leading checksum can look like a record header.
  if (header !== null && decodeMarker(header) !== null) return true
  if (header?.[0] === FORMAT && header.length > ROOT_LENGTH_AT) return header[ROOT_LENGTH_AT] !== space.rootLength
  return (header === null || !hasVersion(header)) && mayBeInternalKey(space.nameOf(key) ?? '')
}
