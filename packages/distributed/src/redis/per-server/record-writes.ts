/** Builds the writes that store, check, or remove a record. */

import type { StoredEntry } from '../../store/cache-store.js'
import { DELETION, encodeRecord, GAP, keptUntil, MIN_TTL, PROMPT_GAP } from '../format/envelope.js'
import type { KeySpace } from '../format/keys.js'
import { INVALIDATION_TTL } from '../format/marker.js'
import { NO_MARKERS, Opcode } from '../format/script-arguments.js'
import type { Version } from '../format/version.js'
import type { SharedClock } from './clock/shared-clock.js'
import type { KeyLayout } from './key-layout.js'
import type { Write } from './write.js'

/**
 * Encodes an entry or `DELETION` as a record with the given version, and returns the write that stores it.
 *
 * @param watched - for a loaded value, extra tags that aren't stored with the entry. The write is rejected if one of
 *   them was invalidated during the load.
 */
export function buildRecordWrite(
  { slotStrategy, time }: { readonly slotStrategy: KeyLayout; readonly time: SharedClock },
  space: KeySpace,
  key: string,
  entry: StoredEntry,
  version: Version,
  { expected, fence, flags }: Pick<Write, 'expected' | 'fence' | 'flags'>,
  watched?: readonly string[],
): Write {
  const isDeletion = entry === DELETION
  return {
    action: Opcode.store,
    key,
    envelope: encodeRecord(entry, version, space.placeOf(key)),
    ttl: isDeletion ? INVALIDATION_TTL : ttlOf(entry, time.now()),
    markers: isDeletion ? NO_MARKERS : slotStrategy.markersOf(space, key, entry.tags, watched),
    expected,
    fence,
    flags,
  }
}

/** Builds a check of a key's record, which changes nothing, but fails an atomic batch if the key isn't as expected. */
export function buildCheck(space: KeySpace, key: string, version: Version, expected?: Version): Write {
  const envelope = encodeRecord(DELETION, version, space.placeOf(key))
  return { action: Opcode.check, key, envelope, ttl: INVALIDATION_TTL, markers: NO_MARKERS, expected }
}

/** Builds a tombstone write, which replaces any older record and blocks older writes that arrive late. */
export function buildTombstoneWrite(key: string, version: Version, expected?: Version): Write {
  return tombstone(Opcode.store, DELETION, key, version, expected)
}

/** Builds a *gap*: a tombstone that marks a missed write, so reads that find it also query the other replicas. */
export function buildGapWrite(key: string, version: Version, expected?: Version): Write {
  return tombstone(Opcode.store, GAP, key, version, expected)
}

/** Builds a gap for a write that the server has missed only moments ago. See `PROMPT_GAP`. */
export function buildPromptGapWrite(key: string, version: Version): Write {
  return tombstone(Opcode.store, PROMPT_GAP, key, version, undefined)
}

/**
 * Builds a write that deletes the key without leaving a tombstone. A record newer than `expected` (default: `version`)
 * is kept, unless it has exactly `version`.
 */
export function buildHardDelete(key: string, version: Version, expected?: Version): Write {
  return tombstone(Opcode.remove, DELETION, key, version, expected)
}

function tombstone(
  action: Opcode,
  entry: StoredEntry,
  key: string,
  version: Version,
  expected: Version | undefined,
): Write {
  const envelope = encodeRecord(entry, version, { key, rootLength: 0, depth: 0 })
  return { action, key, envelope, ttl: INVALIDATION_TTL, markers: NO_MARKERS, expected }
}

/** Returns the Redis TTL for an entry's record, in ms. 0 means forever. */
export function ttlOf(entry: StoredEntry, now: number): number {
  const until = keptUntil(entry)
  return until === Number.POSITIVE_INFINITY ? 0 : Math.ceil(Math.max(until - now, MIN_TTL))
}
