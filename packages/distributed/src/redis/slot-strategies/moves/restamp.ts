/**
 * Stores each entry that's valid in the other layout again, so that the server gives it the stamps of its own markers.
 * The entry keeps its version, so a newer write or invalidation still wins.
 */
import { decodeRecord, type StoredRecord } from '../../format/envelope.js'
import { decodeMarkers } from '../../format/marker.js'
import { classifyRecord } from '../../format/record-status.js'
import { Flag, Opcode } from '../../format/script-arguments.js'
import { tryServersInOrder } from '../../operations/retry.js'
import { splitForCopying } from '../../operations/scans/slices.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import { ttlOf } from '../../per-server/record-writes.js'
import type { EvictionGuard } from './eviction-guard.js'
import type { EntryKey, Move } from './move.js'

interface Entry extends EntryKey {
  readonly record: StoredRecord
}

export async function restampEntries(move: Move, guard: EvictionGuard): Promise<void> {
  for await (const keys of move.scan(move.cache.patternBelow)) {
    for (const slice of await splitForCopying(move.servers, move.entriesAmong(keys), move.server)) {
      const entries = await validAmong(move, await readEntries(move, slice))
      await guard.check()
      const call = await move.nextStep()
      await Promise.all(entries.map((entry) => restamp(move, entry, call)))
    }
  }
}

async function readEntries(move: Move, keys: readonly EntryKey[]): Promise<Entry[]> {
  const values = await move.read(keys.map(({ key }) => key))
  return keys.flatMap(({ key, space }) => {
    const record = recordIn(values.get(key), key)
    return record?.rootLength === space.rootLength && !record.isTombstone ? [{ key, space, record }] : []
  })
}

function recordIn(bytes: Uint8Array | null | undefined, key: string): StoredRecord | undefined {
  try {
    return bytes ? decodeRecord(bytes, key) : undefined
  } catch {
    // The record is corrupt, or the value belongs to another program.
    return undefined
  }
}

/** Leaves out entries that `expireByTag` has made stale, because their new markers wouldn't show that. */
async function validAmong(move: Move, entries: readonly Entry[]): Promise<Entry[]> {
  const { from, cache, servers } = move
  const tagMarkersOf = ({ space, record }: Entry): readonly string[] => from.tagMarkersOf(space, record.tags)
  const keysToRead = entries.map((entry) => [...from.keysToRead(entry.space, entry.key), ...tagMarkersOf(entry)])
  const found = await move.read(keysToRead.flat())
  return entries.filter((entry, i) => {
    const { key, space, record } = entry
    const values = keysToRead[i]!.map((name) => found.get(name)!)
    const markers = decodeMarkers(cache.root, keysToRead[i]!, values)
    const response = { record: record.bytes, marker: (name: string) => markers.get(name) }
    const stamping = [...from.spaceMarkersOf(space, key), ...tagMarkersOf(entry)]
    const { state, by } = classifyRecord(key, record, stamping, [response], servers.time.now())
    return state === 'live' || (state === 'stale' && by === undefined)
  })
}

function restamp(move: Move, { key, space, record }: Entry, call: OperationContext): Promise<void> {
  const { servers, server, to } = move
  const write = {
    action: Opcode.store,
    key,
    envelope: record.bytes,
    ttl: ttlOf(record, servers.time.now()),
    markers: to.markersOf(space, key, record.tags),
    expected: record.version,
    flags: Flag.RESTAMPS | Flag.NEEDS_RECORD | Flag.KEEPS_OLDER,
  }
  return tryServersInOrder(servers, [server], call, async () => {
    const outcome = await server.apply(write, call.deadline)
    if ('error' in outcome) return outcome.error
    if (outcome.kind === 'done') move.counts.converted++
    return undefined
  })
}
