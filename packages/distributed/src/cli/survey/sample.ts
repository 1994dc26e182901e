/** Read-only, time-limited key sampling, for checks that don't need an exact result. */
import type { Clock } from '@mtaio/core'
import { expiryIn, hasVersion, isTombstone, ROOT_LENGTH_AT, STAMPS_AT } from '../../redis/format/envelope.js'
import { type Command, type Reply, stringsOf, textOf } from '../../redis/transport/protocol/reply.js'
import { request, type Transport } from '../../redis/transport/transport.js'

/** The servers to query, and the transport and timeout to use. */
export interface Servers {
  readonly transport: Transport
  readonly clock: Pick<Clock, 'now'>
  readonly nodes: readonly string[]
  /** The timeout per command, in milliseconds. */
  readonly timeout: number
}

export interface KeySample {
  /** Maps each key to a server that stores it. */
  readonly keys: ReadonlyMap<string, string>
  /** Whether the sample contains every matching key. */
  readonly isComplete: boolean
}

export interface KeyCount {
  readonly count: number
  /** Whether the scan finished. If not, more keys may match. */
  readonly isComplete: boolean
}

/** The header fields of a record that holds a value. */
export interface RecordHeader {
  readonly format: number
  /** The length of the cache's root namespace, modulo 256. Only record format 2 stores it. */
  readonly rootLength: number
  readonly hasTtl: boolean
}

/** Per-server sampling limits: the number of SCAN calls, the time in milliseconds, and the keys per call. */
const MAX_PAGES = 100
const MAX_TIME = 1000
const PAGE = 1000

/**
 * The time limit in milliseconds and the SCAN page size for `countKeys`. A server scans about a million keys per
 * second.
 */
const COUNT = { maxTime: 30_000, page: 5000 }

export function ask({ transport, clock, timeout }: Servers, node: string, command: Command): Promise<Reply> {
  return request(transport, node, command, { deadline: clock.now() + timeout })
}

/** Samples the keys that match `pattern`. If a server fails, marks the sample as incomplete instead of rejecting. */
export async function sampleKeys(servers: Servers, pattern: string): Promise<KeySample> {
  const keys = new Map<string, string>()
  const end = servers.clock.now() + MAX_TIME
  const scan = async (node: string): Promise<boolean> => {
    let cursor = '0'
    for (let pages = 0; pages < MAX_PAGES && servers.clock.now() < end; pages++) {
      const [next, page] = (await ask(servers, node, ['SCAN', cursor, 'MATCH', pattern, 'COUNT', `${PAGE}`])) as Reply[]
      for (const key of stringsOf(page)) keys.set(textOf(key), node)
      cursor = textOf(next)
      if (cursor === '0') return true
    }
    return false
  }
  const ended = await Promise.all(servers.nodes.map((node) => scan(node).catch(() => false)))
  return { keys, isComplete: ended.every(Boolean) }
}

/**
 * Counts the matching keys on one server, stopping at `enough`. On failure, marks the count as incomplete instead of
 * rejecting.
 */
export async function countKeys(servers: Servers, node: string, pattern: string, enough: number): Promise<KeyCount> {
  const end = servers.clock.now() + COUNT.maxTime
  let [count, cursor] = [0, '0']
  while (count < enough && servers.clock.now() < end) {
    const reply = await ask(servers, node, ['SCAN', cursor, 'MATCH', pattern, 'COUNT', `${COUNT.page}`]).catch(
      () => null,
    )
    if (!Array.isArray(reply)) break
    count += stringsOf(reply[1]).length
    cursor = textOf(reply[0])
    if (cursor === '0') return { count, isComplete: true }
  }
  return { count, isComplete: false }
}

/** Reads a record's header. Returns `undefined` if the key is a tombstone, isn't an mtaio record, or can't be read. */
export async function readHeader(servers: Servers, node: string, key: string): Promise<RecordHeader | undefined> {
  const header = await ask(servers, node, ['GETRANGE', key, '0', `${STAMPS_AT - 1}`]).catch(() => null)
  if (!(header instanceof Uint8Array) || header.length < ROOT_LENGTH_AT || !hasVersion(header) || isTombstone(header))
    return undefined
  return { format: header[0]!, rootLength: header[ROOT_LENGTH_AT] ?? 0, hasTtl: Number.isFinite(expiryIn(header)) }
}
