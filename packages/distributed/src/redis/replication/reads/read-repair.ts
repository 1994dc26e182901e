/** Read repair: updates replicas in the background when a read finds their copy missing or outdated. */

import type { CacheError } from '@mtaio/exceptions'
import { isGap, isTombstone, type StoredRecord, VERSION_AT } from '../../format/envelope.js'
import type { KeySpace } from '../../format/keys.js'
import { findLostMarker, invalidationOf, lacksOnlyRenewal } from '../../format/record-status.js'
import { Flag, Opcode } from '../../format/script-arguments.js'
import { compareVersions, copyVersion, mayBeRenewedFrom, NO_VERSION, predecessorOf } from '../../format/version.js'
import type { ServerSet } from '../../operations/server-set.js'
import { ServerSideFence } from '../../per-server/fence.js'
import { buildGapWrite, buildHardDelete, buildTombstoneWrite, ttlOf } from '../../per-server/record-writes.js'
import type { RedisLookup, ServerResponse } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import type { Write, WriteFence } from '../../per-server/write.js'
import { isUndecided } from './undecided.js'

interface Entry {
  readonly space: KeySpace
  readonly name: string
  readonly key: string
}

/** An in-flight repair write. Resolves with the error if it fails, or `'renewed'` if a TTL renewal has overtaken it. */
type SentCopy = Promise<CacheError | 'renewed' | undefined>

export function repairReplicas(
  servers: ServerSet,
  entry: Entry,
  found: RedisLookup,
  responses: readonly ServerResponse<Server>[],
  owners: readonly Server[],
): SentCopy[] {
  const { record } = found
  if (found.isPossiblyStale) removePossiblyStale(servers, entry.key, found, owners)
  if (record === undefined || found.isPossiblyStale) return []
  const { key } = entry
  const sent: (SentCopy | undefined)[] = []
  for (const response of responses) {
    const { server } = response
    const order = response.record === undefined ? -1 : compareVersions(response.record, record.version, VERSION_AT)
    if (order < 0 && !owners.includes(server)) {
      if (response.record !== undefined) void server.storeOrQueue(() => buildHardDelete(key, record.version))
    } else if (order < 0) sent.push(replaceOlder(servers, entry, found, response))
    else if (!record.isTombstone) sent.push(repairSame(servers, entry, found, response))
  }
  return sent.filter((each) => each !== undefined)
}

/**
 * Removes a possibly stale record from the replicas that missed changes, so that it can't shadow a newly loaded value.
 * Does nothing unless all replicas responded, because a missing one could still confirm the record.
 */
function removePossiblyStale(servers: ServerSet, key: string, found: RedisLookup, owners: readonly Server[]): void {
  if (owners.some((owner) => found.responseFrom(owner) === undefined)) return
  if (isUndecided(servers.notes, found, owners)) return
  for (const owner of owners) {
    const { record } = found.responseFrom(owner)!
    if (record === undefined || isTombstone(record) || !servers.notes.names(owner)) continue
    void owner.store(() => buildHardDelete(key, found.version))
  }
}

function replaceOlder(
  servers: ServerSet,
  entry: Entry,
  found: RedisLookup,
  response: ServerResponse<Server>,
): SentCopy | undefined {
  const { key } = entry
  const { server, record: old } = response
  const record = found.record!
  if (record.isTombstone && !isGap(record.bytes)) {
    servers.repairs++
    void server.storeOrQueue(() => buildTombstoneWrite(key, record.version))
  } else if (canCopy(found)) {
    // If the replica had no value, only write if it's unchanged since the read. The value being copied may have been
    // rolled back there in the meantime, and must not be restored.
    const isEmpty = old === undefined || isTombstone(old)
    return sendCopy(
      servers,
      entry,
      found,
      server,
      isEmpty ? (old ? copyVersion(old, VERSION_AT) : NO_VERSION) : undefined,
    )
  } else if (old !== undefined && !isTombstone(old) && !supportsRecord(response, found, key)) {
    // The newest record cannot be copied, but the older one must not be read.
    void server.storeOrQueue(() =>
      buildGapWrite(key, record.isTombstone ? record.version : predecessorOf(record.version)),
    )
  }
  return undefined
}

/** Whether a server's older copy must stay until it's replaced, because the newest record's validity may rest on it. */
export function supportsRecord(response: ServerResponse, found: RedisLookup, key: string): boolean {
  return found.needsAllCopies || (found.isLive && lacksOnlyRenewal(response, found.record!, key))
}

/**
 * Repairs a server that has the newest record, but may have missed an invalidation or lost a marker that validates the
 * record.
 */
function repairSame(
  servers: ServerSet,
  entry: Entry,
  found: RedisLookup,
  response: ServerResponse<Server>,
): SentCopy | undefined {
  const { space, key } = entry
  const record = found.record!
  if (found.by !== undefined && found.state !== 'unvouched') {
    const own = invalidationOf(record.version, servers.stampingKeys(space, key, record), [response])
    const isBehind = own === undefined || (found.state === 'invalidated' && own.staleSince !== undefined)
    if (isBehind) void response.server.storeOrQueue(() => buildHardDelete(key, record.version))
  } else if (canCopy(found) && findLostMarker(response.record!, servers.stampingKeys(space, key, record), response)) {
    return sendCopy(servers, entry, found, response.server, undefined)
  }
  return undefined
}

/**
 * Whether the record is safe to copy: it was read in full, is valid, and wasn't invalidated on any server. An
 * invalidated record could become readable again on a server that missed the invalidation.
 */
function canCopy({ entry, by }: RedisLookup): boolean {
  return entry?.hasPayload === true && by === undefined
}

async function sendCopy(
  servers: ServerSet,
  entry: Entry,
  found: RedisLookup,
  to: Server,
  expected: Write['expected'],
): SentCopy {
  servers.repairs++
  const fence = new ServerSideFence(found, entry.space, entry.name, servers.known, to.probeDeadline)
  const record = found.record!
  const write = buildCopyWrite(servers, entry, record, fence, expected)
  const outcome = await to.apply(write)
  if ('error' in outcome) return outcome.error
  return outcome.kind === 'newer' && mayBeRenewedFrom(outcome.version, record.version) ? 'renewed' : undefined
}

/**
 * Builds a write that copies a record with its version unchanged. The destination server fills in its own namespace and
 * tag stamps.
 */
export function buildCopyWrite(
  servers: ServerSet,
  { space, key }: Entry,
  record: StoredRecord,
  fence?: WriteFence,
  expected?: Write['expected'],
): Write {
  const markers = servers.slotStrategy.markersOf(space, key, record.tags)
  const envelope = record.bytes.slice()
  // A server without the record has no stamps to refresh.
  const flags = expected === NO_VERSION ? 0 : Flag.RESTAMPS
  return {
    action: Opcode.store,
    flags,
    key,
    envelope,
    ttl: ttlOf(record, servers.time.now()),
    markers,
    fence,
    expected,
  }
}
