/**
 * Markers: the evidence that a record is valid.
 *
 * Each server has a marker for every namespace and tag of its records. A marker gets a random *stamp* when it is created, and the
 * script that stores a record copies the stamps of its markers into it. An invalidation writes its version into the marker.
 *
 * **A record is valid if all its markers exist, have the stamps that it has, and were not invalidated after its version.**
 *
 * - A marker that is evicted or expires takes the evidence with it: the next one has another stamp. So a loss causes misses.
 * - Stamps belong to one server. Two writers that create a marker at once on different replicas need not agree.
 * - Versions are the same on all servers. An invalidation that only one replica knows of counts for all, and one that arrives late
 *   or twice removes no newer record.
 * - A marker knows the newest version that it has stamped, and an invalidation goes past that. So clocks need not agree.
 * - A write extends the TTL of its markers to its own, so they go when their records have gone.
 *
 * Big endian: u32 checksum, u32 sweep, u32 stamp, u32 writer, u32 run; seven float64 in the order of `Marker`; two float64 for
 * each expiration. The checksum is the XOR of the words after it and of the length minus 3, which Lua computes in one call.
 */
import type { Instant } from './version.js'

/** An `expireByTag`. */
export interface Expiration {
  readonly instant: Instant
  /** ms since the epoch; 0 if that is no longer known. */
  readonly at: number
}

export interface Marker {
  /** Set by a sweep that is finding out whether a record still needs the marker, and reset by each write. */
  readonly sweep: number
  readonly stamp: number
  /** The client that made the last invalidation. */
  readonly writer: number
  /** A hash of the server's run id when the marker was created, or 0. With another one, the server has restarted from a file. */
  readonly run: number
  /** When the server removes it, ms since the epoch. */
  readonly keptUntil: number
  /** No record that it has stamped is newer. */
  readonly newest: Instant
  /** Older records have expired or are deleted. */
  readonly invalidated: Instant
  /** Older records are deleted. */
  readonly deleted: Instant
  /** The `sequence` of its last invalidation. */
  readonly changed: number
  /** In the marker of the cache itself: goes up with every invalidation on this server. About the time in µs. */
  readonly sequence: number
  /** In the marker of a namespace: the number of its last `deleteByPrefix` (`prefix-log.ts`). */
  readonly prefixed: number
  /** Those since the last deletion, oldest first. See `withExpiration`. */
  readonly expirations: readonly Expiration[]
}

/** What a server had under the keys that were read: `null` for no marker. */
export type Markers = ReadonlyMap<string, Marker | null>

export const MARKER_BYTES = 76
/**
 * A marker lists fewer calls of `expireByTag` than this, so that it stays small: every read of a tagged entry fetches it.
 * Only the script of release 1.0.0 fills a list. That script then drops the oldest item, so a full list may lack some.
 */
export const MAX_EXPIRATIONS = 8
/** How long a marker is kept after an invalidation, and a tombstone after a deletion, ms. Loads that take longer are not stored. */
export const INVALIDATION_TTL = 300_000

const EXPIRATION_BYTES = 16
const NO_EXPIRATIONS: readonly Expiration[] = []

/**
 * Appends to a list of expirations, and keeps it short by merging two neighbours. The merged item has the later instant and the earlier
 * time, so a stale value can only seem older than it is, and the first expiration is never forgotten. The neighbours that are merged
 * are the closest for their age; all within about a second count as equally young.
 */
export function withExpiration(expirations: readonly Expiration[], added: Expiration): Expiration[] {
  const list = [...expirations, added]
  if (expirations.length === MAX_EXPIRATIONS) list[0] = { instant: list[0]!.instant, at: 0 }
  while (list.length >= MAX_EXPIRATIONS) {
    const losses = list.slice(1).map(({ at }, i) => (at - list[i]!.at) / (Math.abs(added.at - at) + 1000))
    const best = losses.indexOf(Math.min(...losses))
    list.splice(best, 2, { instant: list[best + 1]!.instant, at: list[best]!.at })
  }
  return list
}

/** The marker that `bytes` hold; `null` for anything else, which is as good as a lost one. */
export function decodeMarker(bytes: Uint8Array | null): Marker | null {
  if (bytes === null || bytes.length < MARKER_BYTES || (bytes.length - MARKER_BYTES) % EXPIRATION_BYTES !== 0)
    return null
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  if (view.getUint32(0) !== checksumOf(view)) return null
  return {
    sweep: view.getUint32(4),
    stamp: view.getUint32(8),
    writer: view.getUint32(12),
    run: view.getUint32(16),
    keptUntil: view.getFloat64(20),
    newest: view.getFloat64(28),
    invalidated: view.getFloat64(36),
    deleted: view.getFloat64(44),
    changed: view.getFloat64(52),
    sequence: view.getFloat64(60),
    prefixed: view.getFloat64(68),
    expirations: bytes.length === MARKER_BYTES ? NO_EXPIRATIONS : expirationsIn(view),
  }
}

function expirationsIn(view: DataView): Expiration[] {
  const expirations: Expiration[] = []
  for (let at = MARKER_BYTES; at < view.byteLength; at += EXPIRATION_BYTES) {
    expirations.push({ instant: view.getFloat64(at), at: view.getFloat64(at + 8) })
  }
  return expirations
}

export function encodeMarker(marker: Marker): Uint8Array {
  const { sweep, stamp, writer, run, keptUntil, newest, invalidated, deleted, changed, sequence, prefixed } = marker
  const bytes = new Uint8Array(MARKER_BYTES + EXPIRATION_BYTES * marker.expirations.length)
  const view = new DataView(bytes.buffer)
  const words = [sweep, stamp, writer, run]
  const numbers = [keptUntil, newest, invalidated, deleted, changed, sequence, prefixed]
  for (const { instant, at } of marker.expirations) numbers.push(instant, at)
  for (const [i, word] of words.entries()) view.setUint32(4 + 4 * i, word)
  for (const [i, number] of numbers.entries()) view.setFloat64(20 + 8 * i, number)
  view.setUint32(0, checksumOf(view))
  return bytes
}

function checksumOf(view: DataView): number {
  let sum = view.byteLength - 3
  for (let at = 4; at < view.byteLength; at += 4) sum ^= view.getUint32(at)
  return sum >>> 0
}
