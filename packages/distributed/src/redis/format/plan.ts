/**
 * Builds the arguments for the Lua scripts in `scripts.ts` and defines their reply codes. A *plan* is a batch of
 * operations (*steps*) for one script call.
 *
 * `KEYS` holds, in order: the watched key (if any), namespace markers, tag markers, backup copies of the namespace
 * markers (if any), one key per step, and the temporary keys of records that are moved into place. `ARGV[1]` is the
 * plan, followed by one record or record header per step. Each argument costs server time, so everything else is packed
 * into the plan (big-endian):
 *
 *   head    u8 atomic, u8 reads whole records, u8 watched keys, u32 namespace markers, u32 spares, u32 markers,
 *           u32 groups, f64 now, f64 the instant up to which namespace markers reserve versions,
 *           u32 stamp for new markers, u32 run
 *   groups  u16 markers that stamp the record, u16 all markers, u32 index of each
 *   steps   u8 action, u8 flags, f64 TTL, u32 group; the expected version if `EXPECTS`; if `FENCED`, f64 sequence and
 *           a stamp for each marker in the group
 */
import { allocate, DELETION, encodeRecord, NO_TAGS } from './envelope.js'
import { spareOf } from './keys.js'
import { instantOf, makeVersion, VERSION_BYTES, type Version } from './version.js'

/** The operations that a script step can perform on its key, with their opcodes. */
export const Action = {
  /** Stores a record unless there is a newer one. */
  store: 1,
  /**
   * Checks for conflicts without writing: compares the markers with the step's version, and the stored record with the
   * expected version, if any.
   */
  check: 2,
  /** Deletes the key unless it holds a newer record. */
  remove: 3,
  /** Replaces the record's header if the record has the expected version. */
  patch: 4,
  /**
   * Updates the markers as if a record were being stored, and returns them. Used when the record is in a different
   * slot.
   */
  claim: 5,
  /**
   * Records an invalidation in the group's last marker, and writes the step's key to notify near caches. The group's
   * first marker, normally the cache's root marker, supplies the sequence number.
   */
  delete: 6,
  expire: 7,
  /**
   * Appends to the prefix log at the step's key and returns the new item's number. The `ttl` field proposes the number,
   * which is raised if it's already taken.
   */
  logPrefix: 8,
  /** Writes the number returned by `logPrefix`, passed in the `ttl` field, into the group's last marker. */
  markPrefix: 9,
  /** Deletes the cache's root marker if the server has restarted since the marker was written. */
  checkRun: 10,
  /** Flags a non-expiring marker as being swept. The sweep ID is passed in the writer field of the step's version. */
  beginSweep: 11,
  /** Sets the marker's TTL, unless a write has cleared the flag set by `beginSweep`. */
  endSweep: 12,
} as const
export type Action = (typeof Action)[keyof typeof Action]

export const Flag = {
  EXPECTS: 1,
  FENCED: 2,
  /** Rewrites the record with the current stamps, even if the same version is already stored. */
  RESTAMPS: 4,
  /** Stores the record even if a marker has already invalidated it, because it must still replace the older record. */
  REPLACES_ANYWAY: 8,
  MOVED: 16,
  /**
   * If the server is out of memory and rejects the record, keeps the older record instead of deleting it. A tombstone
   * may then be rejected too. Older versions of the script ignore this flag and the ones below.
   */
  KEEPS_OLDER: 32,
  /** Makes `beginSweep` flag a marker even if it has a TTL. */
  ANY_TTL: 64,
  /**
   * With `EXPECTS`, rejects the step if an identical record is already stored, because another client may have written
   * it.
   */
  ONCE: 128,
} as const

/**
 * The status codes that a script returns per step. A step can instead return a newer version (14 bytes) or a prefix log
 * number (8 bytes).
 */
export const Answer = {
  done: 1,
  /** A marker was invalidated after the record's version. */
  older: 2,
  /** A marker has changed since the read that the step depends on. */
  fenced: 3,
  /** There's no record to patch or increment. */
  missing: 4,
  /** The invalidation succeeded and affected records that never expire. */
  immortal: 5,
  /** The server is out of memory, and the step must be resent on its own. */
  full: 6,
  /** `INCREMENT` only: the value is not a plain number. */
  notANumber: 7,
} as const

/** The script's entire reply when it did nothing because `PlanRules.watchedKey` exists. */
export const WATCHED_KEY_EXISTS = 0
/**
 * A namespace marker sets its `newest` version this many ms ahead, so that most writes don't have to update it. `clear`
 * uses a version beyond the reserved range.
 */
export const RESERVED_MS = 1000

/** The keys of the markers that a step checks or updates. */
export interface MarkerGroup {
  /** The marker keys of the record's namespaces, root first. */
  readonly spaces: readonly string[]
  /** The marker keys of the record's tags. */
  readonly tags: readonly string[]
  /** The marker keys of additional tags. Invalidating one rejects the write, but they aren't stored in the record. */
  readonly watched: readonly string[]
}

export const NO_MARKERS: MarkerGroup = { spaces: NO_TAGS, tags: NO_TAGS, watched: NO_TAGS }

/**
 * The marker state that a read saw on one server. The dependent write is rejected if a marker has since been
 * invalidated or recreated.
 */
export interface StepFence {
  readonly sequence: number
  /** The stamp that the marker must still have; 0 for any. */
  stampOf(key: string): number
}

export interface Step {
  readonly action: Action
  readonly key: string
  /** The encoded record, or at least its first 16 bytes, which include the version. */
  readonly envelope: Uint8Array
  /** How long the server keeps the record, in ms. 0 means forever. */
  readonly ttl: number
  readonly markers: MarkerGroup
  /**
   * The step is rejected if the key holds a version newer than this.
   *
   * @defaultValue the envelope's own version
   */
  readonly expected?: Version | undefined
  /** A bitmask of `Flag` values. Omit `EXPECTS`, `FENCED`, and `MOVED`, which `planOf` sets automatically. */
  readonly flags?: number | undefined
}

/** Creates a step that only operates on markers. Its envelope just carries the version and isn't stored. */
export function markerStep(action: Action, key: string, version: Version, markers: MarkerGroup, ttl = 0): Step {
  return { action, key, envelope: encodeRecord(DELETION, version, { key, owner: 0, depth: 0 }), ttl, markers }
}

/** The plan settings that depend on whether the servers use hash slots. */
export interface PlanRules {
  /** If this key exists, the script returns without doing anything. */
  readonly watchedKey: string | undefined
  /** Whether each namespace marker has a backup copy. */
  readonly hasSpares: boolean
  /**
   * How far ahead a namespace marker reserves versions, in ms (see `RESERVED_MS`). `Infinity` reserves all versions.
   */
  readonly reservedMs: number
}

export interface PlanSettings extends PlanRules {
  /** Whether the steps are applied all-or-nothing. */
  readonly isAtomic: boolean
  /** The current time, in ms since the epoch. */
  readonly now: number
  /** A random, nonzero stamp for any markers that the script creates. */
  readonly stamp: number
  readonly run: number
}

/** Server-specific data for a plan's steps, indexed by step. */
export interface StepExtras {
  readonly fences?: readonly (StepFence | undefined)[] | undefined
  /**
   * The temporary keys of large records that were uploaded separately. The script receives only their headers and moves
   * the records into place.
   */
  readonly waitingKeys?: readonly string[] | undefined
}

export interface Plan {
  readonly keys: readonly string[]
  readonly args: readonly Uint8Array[]
  /** The marker keys, in the order in which the script returns the markers. */
  readonly markers: readonly string[]
}

const HEAD_BYTES = 43
const STEP_BYTES = 14
/**
 * If the new records are at most this many bytes, the old ones are probably small too, so one `MGET` is cheaper than a
 * `GETRANGE` per record.
 */
const SMALL_RECORD = 1024

export function planOf(steps: readonly Step[], settings: PlanSettings, { fences, waitingKeys }: StepExtras = {}): Plan {
  const { isAtomic, watchedKey, hasSpares, reservedMs, now } = settings
  const groups = new Map<MarkerGroup, number>()
  let length = HEAD_BYTES
  let readsWhole = waitingKeys === undefined
  for (let i = 0; i < steps.length; i++) {
    const { action, envelope, expected, markers } = steps[i]!
    if (!groups.has(markers)) {
      groups.set(markers, groups.size + 1)
      length += 4 + 4 * sizeOf(markers)
    }
    length += STEP_BYTES + (expected === undefined ? 0 : VERSION_BYTES) + (fences?.[i] ? 8 + 4 * sizeOf(markers) : 0)
    readsWhole &&= action === Action.store && markers.spaces.length > 0 && envelope.length <= SMALL_RECORD
  }
  const { indexes, spaces } = indexMarkers(groups)
  const markers = [...indexes.keys()]
  const keys = watchedKey === undefined ? [...markers] : [watchedKey, ...markers]
  if (hasSpares) for (let i = 0; i < spaces; i++) keys.push(spareOf(markers[i]!))

  const out = new PlanWriter(length)
  out.u8(Number(isAtomic))
  out.u8(Number(readsWhole))
  out.u8(watchedKey === undefined ? 0 : 1)
  out.u32(spaces)
  out.u32(hasSpares ? spaces : 0)
  out.u32(markers.length)
  out.u32(groups.size)
  out.f64(now)
  out.f64(Number.isFinite(reservedMs) ? instantOf(makeVersion(Math.floor(now) + reservedMs, 0, 0)) : reservedMs)
  out.u32(settings.stamp)
  out.u32(settings.run)
  for (const group of groups.keys()) {
    out.u16(group.spaces.length + group.tags.length)
    out.u16(sizeOf(group))
    for (const key of keysOf(group)) out.u32(indexes.get(key)!)
  }
  const args = [out.bytes]
  for (let i = 0; i < steps.length; i++) {
    const { action, key, envelope, ttl, markers: group, expected, flags = 0 } = steps[i]!
    const fence = fences?.[i]
    keys.push(key)
    args.push(envelope)
    out.u8(action)
    out.u8(flags | (expected ? Flag.EXPECTS : 0) | (fence ? Flag.FENCED : 0) | (waitingKeys ? Flag.MOVED : 0))
    out.f64(ttl)
    out.u32(groups.get(group)!)
    if (expected !== undefined) out.copy(expected)
    if (fence === undefined) continue
    out.f64(fence.sequence)
    for (const marker of keysOf(group)) out.u32(fence.stampOf(marker))
  }
  return { keys: waitingKeys === undefined ? keys : [...keys, ...waitingKeys], args, markers }
}

/** All markers of a group, in the order of the record's stamps. */
export function keysOf({ spaces, tags, watched }: MarkerGroup): readonly string[] {
  return tags.length === 0 && watched.length === 0 ? spaces : [...spaces, ...tags, ...watched]
}

function sizeOf({ spaces, tags, watched }: MarkerGroup): number {
  return spaces.length + tags.length + watched.length
}

/** Assigns each marker a 1-based index for Lua, with namespace markers first. */
function indexMarkers(groups: ReadonlyMap<MarkerGroup, number>): { indexes: Map<string, number>; spaces: number } {
  const indexes = new Map<string, number>()
  const add = (keys: readonly string[]): void => {
    for (const key of keys) if (!indexes.has(key)) indexes.set(key, indexes.size + 1)
  }
  for (const group of groups.keys()) add(group.spaces)
  const spaces = indexes.size
  for (const group of groups.keys()) {
    add(group.tags)
    add(group.watched)
  }
  return { indexes, spaces }
}

const float = new DataView(new ArrayBuffer(8))

class PlanWriter {
  readonly bytes: Uint8Array
  #at = 0

  constructor(length: number) {
    this.bytes = allocate(length)
  }

  u8(value: number): void {
    this.bytes[this.#at++] = value
  }

  u16(value: number): void {
    this.u8(value >>> 8)
    this.u8(value)
  }

  u32(value: number): void {
    this.u16(value >>> 16)
    this.u16(value)
  }

  f64(value: number): void {
    float.setFloat64(0, value)
    this.u32(float.getUint32(0))
    this.u32(float.getUint32(4))
  }

  copy(bytes: Uint8Array): void {
    for (const byte of bytes) this.u8(byte)
  }
}
