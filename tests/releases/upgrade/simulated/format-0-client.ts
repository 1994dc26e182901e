/** Stands in for a client of release 0.1 by writing to simulated servers directly. The deep tests run the real release. */
import { createCipheriv, hkdfSync } from 'node:crypto'
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import type { Encoded } from '../../../../packages/distributed/src/codec/value-codec.js'
import { makeVersion, type Version } from '../../../../packages/distributed/src/redis/format/version.js'
import {
  CHECKSUM_BYTES,
  type WireRecord,
} from '../../../../packages/distributed/src/redis/migrate/formats/format-1-envelope.js'
import { bucketOf } from '../../../../packages/distributed/src/redis/migrate/formats/format-1-timestamps.js'
import { encodeEnvelope, tombstoneOf } from '../../../../packages/distributed/test-support/format-1.js'
import { HOUR, MINUTE, storeOn, timeOn } from './servers.js'

const WRITER = 1
const FLOAT64_CODEC = 4
const REGISTER_COPIES = 16
/** A stale window of four minutes, and its code in byte 16. In format 1, the same bytes would mean eight days. */
export const STALE_WINDOW = { ms: 4 * MINUTE, code: 47 }

interface SetOptions {
  readonly tags?: readonly string[]
  readonly hasStaleWindow?: boolean
  readonly secret?: Uint8Array | undefined
}

export class Format0Client {
  readonly #prefixList: Buffer[] = []

  /** @param last - The time of the last version, which all of a client's namespaces share. */
  constructor(
    private readonly nodes: readonly SimulatedNode[],
    private readonly path = 'mtaio',
    private readonly last = { time: 0 },
  ) {}

  namespace(name: string): Format0Client {
    return new Format0Client(this.nodes, `${this.path}/${name}`, this.last)
  }

  /** Stores a number, or a payload recorded from the real release, for an hour. */
  set(name: string, value: number | Encoded, { tags = [], hasStaleWindow, secret }: SetOptions = {}): void {
    const key = `${this.path}:${name}`
    const record = {
      ...tombstoneOf(this.#nextVersion(), timeOn(this.nodes[0]) + HOUR),
      ...(typeof value === 'number' ? encodeNumber(value) : value),
      tombstone: false,
      grace: hasStaleWindow ? STALE_WINDOW.code << 8 : 0,
      tags,
    }
    const bytes = encodeEnvelope(secret === undefined ? record : encrypt(record, key, secret), key)
    storeOn(this.nodes, key, bytes, HOUR + (hasStaleWindow ? STALE_WINDOW.ms : 0))
  }

  clear(): void {
    this.#writeRegister(`!cleared:${this.path}`, this.#nextVersion(MINUTE))
  }

  deleteByTag(tag: string): void {
    this.#writeRegister(`!tag:${this.path}:${bucketOf(tag)}`, this.#nextVersion(MINUTE))
  }

  expireByTag(tag: string): void {
    const timeAndChecksum = Buffer.alloc(12)
    timeAndChecksum.writeBigUInt64BE(BigInt(timeOn(this.nodes[0])))
    this.#writeRegister(`!stale:${this.path}:${bucketOf(tag)}`, this.#nextVersion(MINUTE), timeAndChecksum)
  }

  deleteByPrefix(prefix: string): void {
    const version = this.#nextVersion(MINUTE, 1)
    const key = `!prefixes:${this.path}`
    this.#prefixList.push(Buffer.concat([version, Buffer.of(0, prefix.length), Buffer.from(prefix)]))
    this.#storeCopies(key, encodeEnvelope(tombstoneOf(version, 0, Buffer.concat(this.#prefixList)), key))
    this.#writeRegister(`!cleared:${this.path}`, version)
  }

  #writeRegister(key: string, version: Version, trailer = Buffer.of()): void {
    const register = tombstoneOf(version, 0)
    this.#storeCopies(key, Buffer.concat([encodeEnvelope(register, key), trailer]))
    this.#storeCopies('!newest:mtaio', encodeEnvelope(register, '!newest:mtaio'))
  }

  #storeCopies(key: string, bytes: Uint8Array): void {
    const prefixes = this.nodes[0].isSlotted ? Array.from({ length: REGISTER_COPIES }, (_, i) => `{${i}}`) : ['']
    for (const prefix of prefixes) storeOn(this.nodes, prefix + key, bytes)
  }

  #nextVersion(ahead = 0, edition = 0): Version {
    this.last.time = Math.max(timeOn(this.nodes[0]) + ahead, this.last.time + 1)
    return makeVersion(this.last.time, 0, WRITER, edition)
  }
}

function encodeNumber(value: number): Encoded {
  const payload = Buffer.alloc(8)
  payload.writeDoubleBE(value)
  return { codec: FLOAT64_CODEC, compressed: false, payload }
}

/** `migrate/formats/format-0-records.ts` describes the layout. */
function encrypt(record: WireRecord, key: string, secret: Uint8Array): WireRecord {
  const [secretId, salt, nonce] = [Buffer.from('\x02id'), Buffer.alloc(16, 1), Buffer.alloc(12, 2)]
  const header = encodeEnvelope({ ...record, encrypted: true, payload: Buffer.of() }, key).subarray(0, -CHECKSUM_BYTES)
  const cipher = createCipheriv(
    'aes-256-gcm',
    Buffer.from(hkdfSync('sha256', secret, salt, 'mtaio/envelope/1', 32)),
    nonce,
  )
  cipher.setAAD(Buffer.concat([Buffer.of(0, 0, 0, key.length), Buffer.from(key), header, secretId, salt]))
  const sealed = [cipher.update(record.payload), cipher.final(), cipher.getAuthTag()]
  return { ...record, encrypted: true, payload: Buffer.concat([secretId, salt, nonce, ...sealed]) }
}
