/** Pure functions that convert a store's `KeyReport` into the result of `explain`. */
import * as format from '../../codec/encoded.js'
import type { StoredEntry } from '../../store/cache-store.js'
import type { EntryState, InvalidatedBy, KeyReport, ReplicaReport } from '../../store/key-report.js'

/**
 * The result of `explain`. The fields from `ttl` to `format` describe the stored entry, even if it's no longer valid.
 */
export interface Explanation {
  readonly key: string
  /** The cache name followed by any namespace names, such as `mtaio/users`. Empty for an in-memory cache. */
  readonly namespace: string
  readonly state: EntryState
  /** A human-readable explanation of `state`. */
  readonly reason: string
  /**
   * The cause of the invalidation, such as a tag, if known. It's also `undefined` if the TTL elapsed or the key was
   * deleted or expired directly.
   */
  readonly by: InvalidatedBy | undefined
  /** When the entry expired, was deleted, or was invalidated, if known. */
  readonly endedAt: Date | undefined
  /** The seconds until the entry expires. Negative if it has already expired, and `Infinity` if it never does. */
  readonly ttl: number | undefined
  /** How long the entry is kept as a stale value after it expires, in seconds. */
  readonly staleFor: number | undefined
  /** With sliding expiration, how long the entry lives after each read, in seconds. */
  readonly sliding: number | undefined
  readonly tags: readonly string[]
  /** The size of the value in bytes, after compression and encryption. */
  readonly size: number | undefined
  /** How the value is encoded: counters are `'number'`, and `'custom'` is a `codec` of your own. */
  readonly encoding: 'text' | 'number' | 'bytes' | 'msgpack' | 'json' | 'custom' | undefined
  readonly isCompressed: boolean
  readonly isEncrypted: boolean
  /** The version of the record format that the entry uses in Redis. */
  readonly format: number | undefined
  /** The key's state on each replica. Empty if the cache doesn't use servers. */
  readonly replicas: readonly ReplicaReport[]
}

const ENCODINGS: Readonly<Record<number, Explanation['encoding']>> = {
  [format.BYTES]: 'bytes',
  [format.BUFFER]: 'bytes',
  [format.TEXT]: 'text',
  [format.ASCII]: 'text',
  [format.NUMBER]: 'number',
  [format.MSGPACK]: 'msgpack',
  [format.MSGPACK_SPECIAL]: 'msgpack',
  [format.MSGPACK_CLASSES]: 'msgpack',
  [format.JSON_TEXT]: 'json',
  [format.CUSTOM_TEXT]: 'custom',
  [format.CUSTOM_BYTES]: 'custom',
}

/** @param now - The current time, in milliseconds since the epoch. */
export function explanationOf(
  key: string,
  namespace: string,
  report: KeyReport<StoredEntry>,
  now: number,
): Explanation {
  const { state, entry, by, endedAt, replicas = [] } = report
  return {
    key,
    namespace,
    state,
    reason: [causeOf(report), report.remark, disagreementOf(report)].filter(Boolean).join(' '),
    by,
    endedAt: endedAt === undefined ? undefined : new Date(endedAt),
    ttl: entry && Math.round(entry.expiresAt - now) / 1000,
    staleFor: entry && entry.staleFor / 1000,
    sliding: entry?.sliding && entry.sliding.window / 1000,
    tags: [...(entry?.tags ?? [])],
    size: entry?.payload.length,
    encoding: entry && ENCODINGS[entry.codec],
    isCompressed: entry?.compressed ?? false,
    isEncrypted: entry?.seal !== undefined,
    format: report.format,
    replicas,
  }
}

function causeOf(report: KeyReport<StoredEntry>): string {
  const { state, by } = report
  const expiry = expiryOf(report)
  switch (state) {
    case 'live':
      return 'Reads return this value.'
    case 'stale':
      return `${expiry} get misses; getOrSet may still return it under staleWhileRevalidate or staleIfError.`
    case 'expired':
      return expiry
    case 'unreadable':
      return 'The stored value cannot be read:'
    case 'absent':
      return 'There is no entry: it was never stored, or it expired, was deleted, or was evicted.'
    default:
      return removalOf(by)
  }
}

function expiryOf({ by, endedAt, entry }: KeyReport<StoredEntry>): string {
  if (by?.kind === 'tag') return `Its tag '${by.tag}' was expired.`
  const isEarly = endedAt !== undefined && entry !== undefined && endedAt < entry.expiresAt
  return isEarly ? 'One of its tags was expired.' : 'Its TTL has elapsed.'
}

function removalOf(by: InvalidatedBy | undefined): string {
  switch (by?.kind) {
    case undefined:
      return 'It was deleted by its key.'
    case 'tag':
      return `Its tag '${by.tag}' was deleted.`
    case 'clear':
      return `The namespace '${by.namespace}' was cleared.`
    case 'prefix':
      return `It was deleted by the prefix '${by.prefix}'.`
    case 'lost-marker': {
      const subject = by.tag === undefined ? `the namespace '${by.namespace}'` : `its tag '${by.tag}'`
      return `The marker of ${subject} was evicted or lost, so the entry is treated as invalid.`
    }
  }
}

/** With the default `readQuorum`, a read may ask only a server with an outdated copy, so the report names those servers. */
function disagreementOf({ state, replicas = [] }: KeyReport<StoredEntry>): string | undefined {
  const outdated = replicas.filter((each) => each.state === 'live' && (each.isBehind || state !== 'live'))
  if (outdated.length === 0) return undefined
  const nodes = outdated.map(({ node }) => node).join(', ')
  return `The replicas differ: a read that asks only ${nodes} returns an outdated value.`
}
