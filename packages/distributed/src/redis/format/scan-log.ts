/**
 * A log of a cache's *scans*: the removals that take effect key by key (`deleteByPrefix`) or slot by slot (`clear` in a
 * Redis Cluster). `../operations/removals/running-scans.ts` explains its purpose.
 *
 * A scan appends an item when it starts, renews its lease, and ends. `Opcode.logPrefix` does the appending, and keeps the
 * last 342 items. Each is 48 bytes, big-endian:
 *
 *   f64 sequence number (unused) | f64 startedAt | f64 until | u32 clientId | u32 length | u32 hash | u8 isOver | padding |
 *   f64 visibleAt
 */
import { murmur3 } from '../../store/hash.js'
import type { KeySpace } from './keys.js'

/** The script trims the log to a multiple of this size. */
const ITEM_BYTES = 48
/** The script adds the sequence number. */
const NUMBER_BYTES = 8
const SEED = 0x7363616e

/** The length and hash of the text that the locations (`locationOf`) of a scan's entries start with. */
export interface ScanRange {
  readonly length: number
  readonly hash: number
}

export interface Scan extends ScanRange {
  /** In ms since the epoch. */
  readonly startedAt: number
  /** From when other clients were sure to notice the scan, in ms since the epoch, or `Infinity` if that's still ahead. */
  readonly visibleAt: number
  /** When the scan ended or else when its lease does, in ms since the epoch. */
  readonly until: number
  readonly isOver: boolean
  /** The ID of the client that runs the scan. */
  readonly clientId: number
}

/** @param prefix - `undefined` for a `clear`, which also covers nested namespaces */
export function rangeOf(space: KeySpace, prefix: string | undefined): ScanRange {
  const start = prefix === undefined ? folderOf(space) : locationOf(space, prefix)
  return { length: start.length, hash: murmur3(start, SEED) >>> 0 }
}

export function covers({ length, hash }: ScanRange, space: KeySpace, name: string): boolean {
  const location = locationOf(space, name)
  return length <= location.length && murmur3(location.slice(0, length), SEED) >>> 0 === hash
}

/** Given a range that covers an entry of this namespace, returns whether it's that of a `clear`. */
export function isClear({ length }: ScanRange, space: KeySpace): boolean {
  return length <= folderOf(space).length
}

/** Returns a text such as `shop/users/:user:7`. Namespaces' names contain neither separator. */
function locationOf(space: KeySpace, name: string): string {
  return `${folderOf(space)}:${name}`
}

function folderOf({ path }: KeySpace): string {
  return path === '' ? '' : `${path}/`
}

export function encodeScan({ startedAt, visibleAt, until, clientId, length, hash, isOver }: Scan): Uint8Array {
  const item = Buffer.alloc(ITEM_BYTES)
  item.writeDoubleBE(startedAt, 8)
  item.writeDoubleBE(until, 16)
  item.writeUInt32BE(clientId, 24)
  item.writeUInt32BE(length, 28)
  item.writeUInt32BE(hash, 32)
  item.writeUInt8(Number(isOver), 36)
  item.writeDoubleBE(visibleAt, 40)
  return item.subarray(NUMBER_BYTES)
}

/** Returns the latest state of each scan in the log. A renewal that arrives after its scan's end is ignored. */
export function decodeScans(log: Uint8Array): Scan[] {
  const view = new DataView(log.buffer, log.byteOffset, log.length)
  const scans = new Map<string, Scan>()
  for (let at = log.length % ITEM_BYTES; at < log.length; at += ITEM_BYTES) {
    const scan = {
      startedAt: view.getFloat64(at + 8),
      // An older client leaves this field at zero.
      visibleAt: view.getFloat64(at + 40) || Number.POSITIVE_INFINITY,
      until: view.getFloat64(at + 16),
      clientId: view.getUint32(at + 24),
      length: view.getUint32(at + 28),
      hash: view.getUint32(at + 32),
      isOver: view.getUint8(at + 36) !== 0,
    }
    const id = `${scan.clientId} ${scan.startedAt} ${scan.hash}`
    if (!scans.get(id)?.isOver) scans.set(id, scan)
  }
  return [...scans.values()]
}
