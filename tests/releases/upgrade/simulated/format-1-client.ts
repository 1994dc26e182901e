/**
 * Stands in for a client of release 0.2 by accessing simulated servers directly. It's synchronous, so a test can place
 * its calls between any two commands. The deep tests run the real release.
 */
import type { SimulatedNode } from '#kit/simulated/virtual-time.js'
import { ValueCodec } from '../../../../packages/distributed/src/codec/value-codec.js'
import { KeySpace } from '../../../../packages/distributed/src/redis/format/keys.js'
import {
  compareVersions,
  counterOf,
  makeVersion,
  NO_VERSION,
  timeOf,
  type Version,
} from '../../../../packages/distributed/src/redis/format/version.js'
import {
  decodeEnvelope,
  type WireRecord,
} from '../../../../packages/distributed/src/redis/migrate/formats/format-1-envelope.js'
import {
  AHEAD,
  bucketKeyOf,
  clearedKeysOf,
  decodeTimestamp,
} from '../../../../packages/distributed/src/redis/migrate/formats/format-1-timestamps.js'
import { encodeEnvelope, encodeTimestamp, tombstoneOf } from '../../../../packages/distributed/test-support/format-1.js'
import { GUARD, HOUR, MINUTE, PRESENCE, storeOn, timeOn } from './servers.js'

const WRITER = 2
const PRESENCE_TTL = 150_000
const codec = new ValueCodec()

export class Format1Client {
  /** @param last - The last version, which all of a client's namespaces share. */
  constructor(
    private readonly nodes: readonly SimulatedNode[],
    private readonly space = new KeySpace('mtaio'),
    private readonly last = { time: 0, counter: 0 },
  ) {}

  namespace(name: string): Format1Client {
    return new Format1Client(this.nodes, new KeySpace('mtaio', [...this.space.names, name]), this.last)
  }

  /** Returns a view of this client that reaches only one server. */
  on(node: SimulatedNode): Format1Client {
    return new Format1Client([node], this.space, this.last)
  }

  /** Renews the presence key, as the real client does when it connects, and then once per minute. */
  announce(): void {
    storeOn(this.nodes, PRESENCE, this.nodes.map(({ id }) => id).join(' '), PRESENCE_TTL)
  }

  /** Stores an entry that expires in an hour, unless `fields` says otherwise. */
  set(name: string, value: unknown, fields: Partial<WireRecord> = {}): void {
    const key = this.space.keyOf(name)
    const record = {
      ...tombstoneOf(this.#nextVersion(), this.#now + HOUR),
      tombstone: false,
      ...codec.encode(key, value),
      ...fields,
    }
    const ttl = record.expiresAt === 0 ? undefined : record.expiresAt - this.#now + record.grace * MINUTE
    storeOn(this.nodes, key, encodeEnvelope(record, key), ttl)
  }

  /** Reads from the first server. Like the real client, it throws if the record is in format 2. */
  get(name: string): unknown {
    const { space } = this
    const key = space.keyOf(name)
    const bytes = this.nodes[0].engine.peek(key)
    if (bytes === undefined) return undefined
    const record = decodeEnvelope(bytes, key)
    const timestamps = [...clearedKeysOf(space), ...record.tags.map((tag) => bucketKeyOf(space, tag))]
    const isInvalidated = timestamps.some((each) => compareVersions(this.#timestampAt(each), record.version) > 0)
    const isExpired = record.expiresAt !== 0 && record.expiresAt <= this.#now
    return record.tombstone || isInvalidated || isExpired ? undefined : codec.decode(key, record)
  }

  delete(name: string): void {
    const key = this.space.keyOf(name)
    storeOn(this.nodes, key, encodeEnvelope(tombstoneOf(this.#nextVersion(), this.#now + HOUR), key), HOUR)
  }

  deleteByTag(tag: string): void {
    this.#invalidate(bucketKeyOf(this.space, tag))
  }

  expireByTag(tag: string): void {
    this.#invalidate(bucketKeyOf(this.space, tag), { deleted: NO_VERSION, at: this.#now })
  }

  clear(): void {
    this.#invalidate(clearedKeysOf(this.space).at(-1)!)
  }

  get #now(): number {
    return timeOn(this.nodes[0])
  }

  #invalidate(key: string, expiry?: { deleted: Version; at: number }): void {
    const version = this.#nextVersion(AHEAD)
    storeOn(this.nodes, key, encodeTimestamp(key, version, expiry))
    storeOn(this.nodes, GUARD, encodeTimestamp(GUARD, version), 2 * AHEAD)
  }

  #nextVersion(ahead = 0): Version {
    const { last } = this
    const latest = this.#timestampAt(GUARD)
    // An invalidation must be a whole millisecond newer than the one before it.
    last.time = Math.max(this.#now + ahead, last.time, timeOf(latest)) + Math.sign(ahead)
    last.counter = Math.max(last.counter, counterOf(latest)) + 1
    return makeVersion(last.time, last.counter, WRITER)
  }

  #timestampAt(key: string): Version {
    return decodeTimestamp(key, this.nodes[0].engine.peek(key) ?? null)?.version ?? NO_VERSION
  }
}
