/** Scans the keys of the servers with SCAN, page by page. */

import type { CacheError } from '@mtaio/exceptions'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Server } from '../../per-server/server.js'
import { unexpectedReplyError } from '../../transport/errors.js'
import { type Command, type Reply, stringsOf, textOf } from '../../transport/protocol/reply.js'
import { allServersFailedError } from '../failures.js'
import { tryServersInOrder } from '../retry.js'
import type { ServerSet } from '../server-set.js'

/** The target number of matching keys per page. */
const PAGE = 256
/**
 * Larger pages are split, because each page's work shares one timeout. In a Redis Cluster, `COUNT` can grow on a shard
 * without matches, and then meet thousands of keys with one hash tag.
 */
const MAX_PAGE = 2 * PAGE
/** The maximum `COUNT` for one `SCAN`. At this size, the command blocks the server for a few ms. */
export const MAX_SCAN_COUNT = 10_000
/** The maximum factor by which `COUNT` grows after a page with few matches. */
const MAX_GROWTH = 4
/** The rate limit for background work, in keys per second, which keeps the servers responsive to other clients. */
const BACKGROUND_RATE = 5000

/** One page of scanned keys from one server. */
export interface Page {
  readonly server: Server
  readonly keys: readonly string[]
}

/**
 * Scans each server in turn and yields pages of matching keys. A replicated key is yielded for every server that holds
 * it.
 *
 * @param onMissed - Called for each server that wasn't fully scanned.
 * @throws CacheConnectionError if so many servers fail that keys could be missed.
 */
export async function* scan(
  servers: ServerSet,
  pattern: string,
  callOf: () => OperationContext,
  onMissed?: (server: Server) => void,
): AsyncGenerator<Page> {
  const errors = new Map<string, CacheError>()
  const { replicationFactor, write, isStrict } = servers.deps.quorums
  // This many servers may be skipped, because the other servers have copies of their keys.
  const maxErrors = (isStrict ? write : replicationFactor) - 1
  for (const server of servers.all) {
    const isNeeded = errors.size >= maxErrors
    if (!server.isUp && !isNeeded) {
      errors.set(server.id, server.failure!)
      onMissed?.(server)
      continue
    }
    try {
      const calls = isNeeded ? callOf : () => ({ ...callOf(), maxWaitWhileDown: 0 })
      for await (const keys of scanServer(servers, server, pattern, calls)) yield { server, keys }
    } catch (error) {
      // If the caller's signal has aborted, `callOf` throws its reason, which is not a failure of the server.
      callOf()
      errors.set(server.id, error as CacheError)
      onMissed?.(server)
      if (errors.size > maxErrors) throw allServersFailedError(servers, errors)
    }
  }
}

/**
 * Yields one server's matching keys, page by page. A page is small enough to read all its record headers at once. To
 * read the values, split it with `splitByRecordSize`.
 *
 * @param count - The `COUNT` for each `SCAN`. By default, it grows while few keys match, so that skipping other
 *   applications' keys takes few commands.
 */
export async function* scanServer(
  servers: ServerSet,
  server: Server,
  pattern: string,
  callOf: () => OperationContext,
  count?: number,
): AsyncGenerator<readonly string[]> {
  let cursor = '0'
  let adaptiveCount = PAGE
  do {
    const { next, keys } = await scanPage(servers, server, { cursor, pattern, count: count ?? adaptiveCount }, callOf())
    cursor = next
    adaptiveCount = Math.min(
      MAX_SCAN_COUNT,
      Math.max(PAGE, Math.floor(adaptiveCount * Math.min(MAX_GROWTH, PAGE / keys.length))),
    )
    const size = count === undefined ? MAX_PAGE : Number.POSITIVE_INFINITY
    for (let from = 0; from === 0 || from < keys.length; from += size) yield keys.slice(from, from + size)
  } while (cursor !== '0')
}

/** Sends one SCAN. The cursor is `'0'` at the start, and `next` is `'0'` at the end. */
export function scanPage(
  servers: ServerSet,
  server: Server,
  { cursor, pattern, count }: { readonly cursor: string; readonly pattern: string; readonly count: number },
  call: OperationContext,
): Promise<{ readonly next: string; readonly keys: readonly string[] }> {
  return sendWithRetry(servers, server, ['SCAN', cursor, 'MATCH', pattern, 'COUNT', String(count)], call, pageIn)
}

/** Parses a `SCAN` reply. */
function pageIn(reply: Reply) {
  const [next, keys] = reply as Reply[]
  return { next: textOf(next), keys: stringsOf(keys).map(textOf) }
}

/** Reads the raw values of keys from one server, without decoding or validating them. */
export async function readAll(
  servers: ServerSet,
  server: Server,
  keys: readonly string[],
  call: OperationContext,
): Promise<Map<string, Uint8Array | null>> {
  const values = new Map<string, Uint8Array | null>()
  const readGroup = async (group: readonly string[]): Promise<void> => {
    const found = await sendWithRetry(servers, server, ['MGET', ...group], call, (reply) =>
      stringsOf(reply, group.length),
    )
    for (const [i, key] of group.entries()) values.set(key, found[i]!)
  }
  await Promise.all(servers.slotStrategy.groupsOf(keys).map(readGroup))
  return values
}

/**
 * Sends one command to one server, and retries it after transient failures.
 *
 * @param read - parses the reply, and throws if the reply does not fit the command
 */
export function sendWithRetry<R>(
  servers: ServerSet,
  server: Server,
  command: Command,
  call: OperationContext,
  read: (reply: Reply) => R,
): Promise<R> {
  return tryServersInOrder(servers, [server], call, async () => {
    const { reply, error } = await server.untilDown((onSlow) => server.request(command, call, onSlow))
    if (error !== undefined) return error
    try {
      return read(reply)
    } catch (cause) {
      return unexpectedReplyError(server.id, cause)
    }
  })
}

/**
 * Throttles background work by pausing in proportion to the number of keys processed. Doesn't keep the process alive.
 *
 * @param limit - The longest pause, in ms.
 */
export function pauseAfter(servers: ServerSet, keys: number, limit = Number.POSITIVE_INFINITY): Promise<void> {
  const pause = Math.min(limit, (keys / BACKGROUND_RATE) * 1000)
  return new Promise((resolve) => servers.deps.clock.setTimer(resolve, pause))
}
