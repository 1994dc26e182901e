/** Builds the writes that remove a record. */

import type { StoredEntry } from '../../store/cache-store.js'
import { DELETION, encodeRecord, GAP, PROMPT_GAP } from '../format/envelope.js'
import { INVALIDATION_TTL } from '../format/marker.js'
import { NO_MARKERS, Opcode } from '../format/script-arguments.js'
import type { Version } from '../format/version.js'
import type { Write } from './write.js'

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
