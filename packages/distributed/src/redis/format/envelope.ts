/**
 * Record format 2: an entry or a deletion as it is stored on a server. Big endian.
 *
 *   0      format, 0x02
 *   1      flags: bit 0 tombstone, bit 1 compressed, bit 2 sealed, bit 3 extended, bits 4–7 codec
 *   2–15   version
 *   16–17  how long it is kept after its expiry, minutes
 *   18–23  expiry, ms since the epoch; 0 = never
 *   24–27  checksum
 *   28     owner: the length of the cache's name, which tells the cache `shop` from `shop:prod` where their keys overlap
 *   29     number of namespaces, from the cache itself down to that of the entry
 *   30     number of tags
 *   31…    a stamp of 4 bytes for each of these namespaces and tags (`marker.ts`)
 *   …      for each tag: u16 length, UTF-8
 *   …      if extended: u48 sliding window, u48 sliding limit, u48 loaded TTL (0 = none), u16 length and UTF-8 of the fingerprint
 *   …      if sealed: 40 bytes (`../codec/encryption.ts`)
 *   …      unless it is a tombstone or a plain number: u32 CRC-32 of the payload
 *   …      payload
 *
 * A *wide* record has more than 255 tags. Its byte 29 is 0, byte 30 counts the stamps in blocks of eight (the last block is padded),
 * and a u16 with the number of tags follows the stamps. Clients that know no wide records find the checksum wrong, and refuse them.
 *
 * All but the payload is the head. It can be read and replaced alone, so `has`, `ttl`, `touch` and `delete` move no value.
 *
 * The checksum is the CRC-32 of the head, begun from a hash of the key, XOR that of the payload. The head repeats the latter,
 * so that it can be checked and replaced alone. The checksum leaves out the stamps, which the server fills in; a damaged stamp matches no marker.
 */

import { FOREVER } from '@mtaio/core/engine'
import { CacheSerializationError } from '@mtaio/exceptions'
import { crc32 } from '../../codec/crc32.js'
import { NUMBER } from '../../codec/encoded.js'
import type { SlidingExpiry, StoredEntry } from '../../store/cache-store.js'
import { murmur3 } from './hash.js'
import { copyVersion, putWord, timeOf, VERSION_BYTES, type Version, wordAt } from './version.js'

/** A record as it was read. Its byte arrays are views of the reply. */
export interface StoredRecord extends StoredEntry {
  readonly format: number
  readonly version: Version
  readonly isTombstone: boolean
  readonly owner: number
  /** The whole record, or only its head. */
  readonly bytes: Uint8Array
  readonly hasPayload: boolean
  /** The payload's part of the checksum. */
  readonly payloadSum: number
}

/** Where a record is stored. */
export interface RecordPlace {
  /** Its key on the servers: under another one it does not decode. */
  readonly key: string
  readonly owner: number
  /** How many namespaces stamp it. */
  readonly depth: number
}

export const FORMAT = 2
export const VERSION_AT = 2
export const EXPIRY_AT = 18
export const CHECKSUM_AT = 24
export const OWNER_AT = 28
export const STAMPS_AT = 31
export const STAMP_BYTES = 4
export const SEAL_BYTES = 40
export const MAX_TAGS = 1000
/** One byte counts the tags of format 1, and those of a record that is not wide. */
export const MAX_NARROW_TAGS = 255
export const NO_TAGS: readonly string[] = []
export const NO_BYTES = new Uint8Array(0)
/** The codec of counters, which servers add to. */
export const NUMBER_CODEC = NUMBER
/**
 * How long a server keeps a value at least, ms, expired or not. A short-lived value must outlast the loads and the repeated writes
 * that began before it, or they would store an older one in its place.
 */
export const MIN_TTL = 30_000

const TOMBSTONE = 1
const COMPRESSED = 2
const SEALED = 4
const EXTENDED = 8
const PAYLOAD_SUM_BYTES = 4
const STALE_FOR_AT = 16
const DEPTH_AT = 29
const TAG_COUNT_AT = 30
const STAMPS_PER_BLOCK = 8
const TIME_BYTES = 6
const TIMES_BYTES = 3 * TIME_BYTES
const MAX_TEXT_BYTES = 0xffff
const MAX_STALE_MINUTES = 0xffff
const MINUTE = 60_000
const CHECKSUM_SEED = 0x6d746131
/** Formats of our own stay below this: text and other applications' bytes are no newer format. */
const FIRST_FOREIGN_FORMAT = 0x10

/** What a tombstone holds. */
export const DELETION: StoredEntry = {
  codec: 0,
  compressed: false,
  payload: NO_BYTES,
  // Not "never": in format 1 that is an invalidation timestamp.
  expiresAt: 1,
  staleFor: 0,
  sliding: undefined,
  seal: undefined,
  tags: NO_TAGS,
  fingerprint: undefined,
  loadedTtl: undefined,
}

/**
 * What a tombstone holds that stands for a write which this server has missed. It replaces older records, as every tombstone does,
 * but a read goes on to ask the other replicas.
 */
export const GAP: StoredEntry = { ...DELETION, codec: 1 }

/** Whether the entry is what a tombstone holds. */
export function isRemoval(entry: StoredEntry): boolean {
  return entry === DELETION || entry === GAP
}

/**
 * The record as bytes of its own, with empty stamps. O(size).
 *
 * @param replaced - a record on the server that has the payload already: the result is then only a head, as long as its own
 * @throws CacheSerializationError for more than 1,000 tags, and for a tag or fingerprint of more than 65,535 bytes
 */
export function encodeRecord(
  entry: StoredEntry,
  version: Version,
  place: RecordPlace,
  replaced?: StoredRecord,
): Uint8Array {
  const { tags, seal } = entry
  const isTombstone = isRemoval(entry)
  const payload = replaced === undefined ? entry.payload : NO_BYTES
  const depth = isTombstone ? 0 : place.depth
  const extension = encodeExtension(entry, replaced !== undefined && (replaced.bytes[1]! & EXTENDED) !== 0)
  const hasManyTags = tags.length > MAX_NARROW_TAGS
  const tagBytes = hasManyTags ? encodeWideTags(tags) : encodeTags(tags)
  const blocks = Math.ceil((depth + tags.length) / STAMPS_PER_BLOCK)
  const tagsAt = STAMPS_AT + STAMP_BYTES * (hasManyTags ? blocks * STAMPS_PER_BLOCK : depth + tags.length)
  const flags =
    (isTombstone ? TOMBSTONE : 0) |
    (entry.compressed ? COMPRESSED : 0) |
    (seal === undefined ? 0 : SEALED) |
    (extension.length > 0 ? EXTENDED : 0) |
    (entry.codec << 4)
  const sumAt = tagsAt + tagBytes.length + extension.length + (seal?.length ?? 0)
  const payloadAt = hasPayloadSum(flags, tags.length) ? sumAt + PAYLOAD_SUM_BYTES : sumAt
  const bytes = allocate(payloadAt + payload.length)
  bytes[0] = FORMAT
  bytes[1] = flags
  for (let i = 0; i < VERSION_BYTES; i++) bytes[VERSION_AT + i] = version[i]!
  putLifetime(bytes, entry)
  bytes[OWNER_AT] = place.owner
  bytes[DEPTH_AT] = hasManyTags ? 0 : depth
  bytes[TAG_COUNT_AT] = hasManyTags ? blocks : tags.length
  for (let at = STAMPS_AT; at < tagsAt; at++) bytes[at] = 0
  if (sumAt > tagsAt) {
    bytes.set(tagBytes, tagsAt)
    bytes.set(extension, tagsAt + tagBytes.length)
    bytes.set(seal ?? NO_BYTES, tagsAt + tagBytes.length + extension.length)
  }
  bytes.set(payload, payloadAt)
  const payloadSum = replaced?.payloadSum ?? crc32(payload, 0, payload.length)
  if (payloadAt > sumAt) putWord(bytes, sumAt, payloadSum)
  putWord(bytes, CHECKSUM_AT, headSum(bytes, place.key, tagsAt, sumAt) ^ payloadSum)
  return bytes
}

/** Tombstones and plain numbers are so short that they are always read whole. Servers write the latter themselves. */
function hasPayloadSum(flags: number, tagCount: number): boolean {
  return (flags & TOMBSTONE) === 0 && (flags !== NUMBER_CODEC << 4 || tagCount > 0)
}

/** Small arrays share a page: memory of their own would cost several times what is written into it. */
export function allocate(length: number): Uint8Array {
  const { buffer, byteOffset } = Buffer.allocUnsafe(length)
  return new Uint8Array(buffer, byteOffset, length)
}

/** Writes bytes 16 to 23, which are the same in format 1. */
export function putLifetime(bytes: Uint8Array, { expiresAt, staleFor }: StoredEntry): void {
  const minutes = staleMinutes(staleFor)
  bytes[STALE_FOR_AT] = minutes >>> 8
  bytes[STALE_FOR_AT + 1] = minutes
  putTime(bytes, EXPIRY_AT, expiresAt)
}

export function expiryIn(bytes: Uint8Array): number {
  return timeOf(bytes, EXPIRY_AT) || FOREVER
}

export function staleForIn(bytes: Uint8Array): number {
  return lengthAt(bytes, STALE_FOR_AT) * MINUTE
}

/** Until when a server has to keep the entry, ms since the epoch. */
export function keptUntil({ expiresAt, staleFor }: StoredEntry): number {
  return expiresAt + staleMinutes(staleFor) * MINUTE
}

function staleMinutes(staleFor: number): number {
  return Math.min(MAX_STALE_MINUTES, Math.ceil(staleFor / MINUTE))
}

function putTime(bytes: Uint8Array, at: number, time: number): void {
  const finite = time === FOREVER ? 0 : time
  const high = Math.floor(finite / 0x1_0000_0000)
  bytes[at] = high >>> 8
  bytes[at + 1] = high
  putWord(bytes, at + 2, finite)
}

/** @throws CacheSerializationError for more than `maxTags` tags, and for a tag of more than 65,535 bytes */
export function encodeTags(tags: readonly string[], maxTags = MAX_NARROW_TAGS): Uint8Array {
  if (tags.length === 0) return NO_BYTES
  if (tags.length > maxTags) {
    throw new CacheSerializationError(`an entry has ${tags.length} tags; at most ${maxTags} are stored`)
  }
  return Buffer.concat(tags.map((tag) => encodeText(tag, 'tag')))
}

function encodeWideTags(tags: readonly string[]): Uint8Array {
  return Buffer.concat([Uint8Array.of(tags.length >>> 8, tags.length), encodeTags(tags, MAX_TAGS)])
}

function encodeExtension({ sliding, fingerprint, loadedTtl }: StoredEntry, isNeeded: boolean): Uint8Array {
  if (sliding === undefined && fingerprint === undefined && loadedTtl === undefined && !isNeeded) return NO_BYTES
  const times = new Uint8Array(TIMES_BYTES)
  if (sliding !== undefined) {
    putTime(times, 0, sliding.window)
    putTime(times, TIME_BYTES, sliding.limit)
  }
  putTime(times, 2 * TIME_BYTES, loadedTtl ?? 0)
  return Buffer.concat([times, encodeText(fingerprint ?? '', 'fingerprint')])
}

function encodeText(text: string, what: string): Uint8Array {
  const length = Buffer.byteLength(text)
  if (length > MAX_TEXT_BYTES) {
    const start = JSON.stringify(text.slice(0, 40))
    throw new CacheSerializationError(`the ${what} ${start}… has ${length} bytes; at most ${MAX_TEXT_BYTES} are stored`)
  }
  const bytes = Buffer.allocUnsafe(2 + length)
  bytes.writeUInt16BE(length)
  bytes.write(text, 2)
  return bytes
}

/** The seed of the checksum for a key. */
export function checksumSeed(key: string): number {
  return murmur3(key, CHECKSUM_SEED)
}

function headSum(bytes: Uint8Array, key: string, tagsAt: number, end: number): number {
  const fixed = crc32(bytes, crc32(bytes, checksumSeed(key), CHECKSUM_AT), STAMPS_AT, OWNER_AT)
  return crc32(bytes, fixed, end, tagsAt)
}

/**
 * The record that `bytes` hold. O(size).
 *
 * @param node - where the bytes come from, for the error
 * @throws CacheSerializationError naming key and node when the bytes are no record of this key
 */
export function decodeRecord(bytes: Uint8Array, key: string, node?: string): StoredRecord {
  const record = bytes[0] === FORMAT ? parse(bytes, key, true, node) : undefined
  if (record === undefined || record.payloadSum !== crc32(record.payload, 0, record.payload.length)) {
    throw notARecord(bytes, key, node)
  }
  return record
}

/**
 * The record that begins with `bytes`, without its payload; `undefined` if more of it has to be read.
 *
 * @throws CacheSerializationError if the head is damaged
 */
export function decodeHead(bytes: Uint8Array, key: string, node?: string): StoredRecord | undefined {
  // The script cannot replace the head of a wide record, so a new lifetime needs the payload.
  const hasHead = hasPayloadSum(bytes[1]!, bytes[TAG_COUNT_AT]!) && !isWide(bytes)
  return hasHead ? parse(bytes, key, false, node) : undefined
}

function parse(
  bytes: Uint8Array,
  key: string,
  hasPayload: boolean,
  node: string | undefined,
): StoredRecord | undefined {
  if (bytes.length < STAMPS_AT) return undefined
  const flags = bytes[1]!
  const tagsAt = stampsEnd(bytes)
  let tagCount = bytes[TAG_COUNT_AT]!
  let at = tagsAt
  if (isWide(bytes)) {
    tagCount = lengthAt(bytes, tagsAt)
    at += 2
  }
  let tags = NO_TAGS
  if (tagCount > 0) {
    const found: string[] = []
    for (; found.length < tagCount; at = endOfText(bytes, at)) {
      if (!(endOfText(bytes, at) <= bytes.length)) return undefined
      found.push(textAt(bytes, at))
    }
    tags = found
  }
  let sliding: SlidingExpiry | undefined
  let fingerprint: string | undefined
  let loadedTtl: number | undefined
  if ((flags & EXTENDED) !== 0) {
    if (!(endOfText(bytes, at + TIMES_BYTES) <= bytes.length)) return undefined
    const window = timeOf(bytes, at)
    if (window > 0) sliding = { window, limit: timeOf(bytes, at + TIME_BYTES) || FOREVER }
    loadedTtl = timeOf(bytes, at + 2 * TIME_BYTES) || undefined
    fingerprint = textAt(bytes, at + TIMES_BYTES) || undefined
    at = endOfText(bytes, at + TIMES_BYTES)
  }
  const isSealed = (flags & SEALED) !== 0
  const sumAt = isSealed ? at + SEAL_BYTES : at
  const payloadAt = hasPayloadSum(flags, tagCount) ? sumAt + PAYLOAD_SUM_BYTES : sumAt
  if (payloadAt > bytes.length) return undefined
  const payloadSum = (wordAt(bytes, CHECKSUM_AT) ^ headSum(bytes, key, tagsAt, sumAt)) >>> 0
  if (payloadAt > sumAt && wordAt(bytes, sumAt) >>> 0 !== payloadSum) throw notARecord(bytes, key, node)
  return {
    format: FORMAT,
    version: copyVersion(bytes, VERSION_AT),
    isTombstone: (flags & TOMBSTONE) !== 0,
    owner: bytes[OWNER_AT]!,
    bytes,
    hasPayload,
    payloadSum,
    codec: flags >>> 4,
    compressed: (flags & COMPRESSED) !== 0,
    payload: hasPayload ? viewOf(bytes, payloadAt, bytes.length) : NO_BYTES,
    expiresAt: expiryIn(bytes),
    staleFor: staleForIn(bytes),
    sliding,
    seal: isSealed ? viewOf(bytes, at, sumAt) : undefined,
    tags,
    fingerprint,
    loadedTtl,
  }
}

/** Not `subarray`: of a Node Buffer that would be a Buffer again, with methods that differ from Uint8Array's. */
export function viewOf(bytes: Uint8Array, start: number, end: number): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset + start, end - start)
}

function lengthAt(bytes: Uint8Array, at: number): number {
  return bytes[at]! * 0x100 + bytes[at + 1]!
}

/** Where a text with its length in front ends; `NaN` if the bytes end before the length does. */
export function endOfText(bytes: Uint8Array, at: number): number {
  return at + 2 + lengthAt(bytes, at)
}

export function textAt(bytes: Uint8Array, at: number): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset + at + 2, lengthAt(bytes, at)).toString()
}

/** The error for bytes that are no record of this key. */
export function notARecord(bytes: Uint8Array, key: string, node: string | undefined): CacheSerializationError {
  const [format = 0] = bytes
  const where = node === undefined ? '' : ` on ${node}`
  let what = 'is no entry of this cache: another application uses this key; choose a `namespace` of your own'
  if (hasVersion(bytes)) what = 'is damaged, or was written under another key: delete it or set it again'
  if (format > FORMAT && format < FIRST_FOREIGN_FORMAT) {
    what = `has the format ${format} of a newer version of this package: upgrade this client`
  }
  return new CacheSerializationError(`the value of ${JSON.stringify(key)}${where} ${what}`, { key, node })
}

/** Whether the bytes begin as a record of any known format does. The scripts on the servers judge alike. */
export function hasVersion(bytes: Uint8Array): boolean {
  return bytes.length >= VERSION_AT + VERSION_BYTES && bytes[0]! >= 1 && bytes[0]! <= FORMAT
}

export function isTombstone(bytes: Uint8Array): boolean {
  return (bytes[1]! & TOMBSTONE) !== 0
}

/** Whether a record says nothing about its key but that older records do not count. See `GAP`. */
export function isGap(bytes: Uint8Array): boolean {
  return isTombstone(bytes) && (bytes[1]! >>> 4 === GAP.codec || timeOf(bytes, VERSION_AT) === 0)
}

/** The stamp of the marker at `index` among those of the record's namespaces and tags. */
export function stampIn(bytes: Uint8Array, index: number): number {
  return wordAt(bytes, STAMPS_AT + STAMP_BYTES * index)
}

export function stampsEnd(bytes: Uint8Array): number {
  const count = bytes[TAG_COUNT_AT]!
  return STAMPS_AT + STAMP_BYTES * (isWide(bytes) ? count * STAMPS_PER_BLOCK : bytes[DEPTH_AT]! + count)
}

/** True if a record of format 2 has more than 255 tags. Every other record with tags has a namespace, too. */
export function isWide(bytes: Uint8Array): boolean {
  return bytes[DEPTH_AT] === 0 && bytes[TAG_COUNT_AT]! > MAX_NARROW_TAGS / STAMPS_PER_BLOCK
}
