/**
 * Splits a page of scanned keys into slices whose values may be read and copied together. A reply counts towards its
 * server's `maxmemory`, so a whole page of large values would make a healthy server evict entries, perhaps their only
 * copies.
 *
 * The sizes are measured on every server that a read may ask, because the copies of a key can differ.
 */
import { parseKey } from '../../format/keys.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { Quorums } from '../../per-server/quorums.js'
import type { Server } from '../../per-server/server.js'
import type { Routing } from '../routing.js'

/** The part of a `ServerSet` that is used here. */
export interface MeasuredServers {
  readonly all: readonly Server[]
  readonly routing: Routing
  readonly deps: { readonly root: string; readonly quorums: Quorums }
  backgroundCall(): OperationContext
}

/** The maximum size of a slice, in bytes. A record that's larger, or of unknown size, gets its own slice. */
const SLICE_BYTES = 2 * 1024 * 1024
/**
 * The maximum size of a slice that's copied between servers, which takes a second each way at 10 Mbit/s. Much more would
 * outlast a resync's lock, and clients would keep taking the scan from each other. Much less would split a page of small
 * records.
 */
const COPY_SLICE_BYTES = 1_250_000

/**
 * Splits items into one or more slices of bounded total record size, preserving their order. Never rejects.
 *
 * @param keyOf - Returns an item's Redis key.
 * @param source - A server to measure even if it doesn't own the keys.
 * @param maxBytes - The maximum size of a slice.
 */
export async function splitByRecordSize<Item>(
  servers: MeasuredServers,
  items: readonly Item[],
  keyOf: (item: Item) => string,
  call: OperationContext,
  source?: Server,
  maxBytes = SLICE_BYTES,
): Promise<(readonly Item[])[]> {
  if (items.length <= 1) return [items]
  const sizes = await sizesOf(servers, items.map(keyOf), call, source)
  const slices: Item[][] = []
  let room = 0
  for (let i = 0; i < items.length; i++) {
    const size = sizes[i] ?? Number.POSITIVE_INFINITY
    if (size > room) {
      slices.push([])
      room = maxBytes
    }
    slices.at(-1)!.push(items[i]!)
    room -= size
  }
  return slices
}

/** Like `splitByRecordSize`, for background work that reads each record and writes it to another server. */
export function splitForCopying<Item extends { readonly key: string }>(
  servers: MeasuredServers,
  items: readonly Item[],
  source: Server | undefined,
): Promise<(readonly Item[])[]> {
  return splitByRecordSize(servers, items, ({ key }) => key, servers.backgroundCall(), source, COPY_SLICE_BYTES)
}

/** Returns the size of the largest copy of each key; `undefined` if none of its servers is available. */
async function sizesOf(
  servers: MeasuredServers,
  keys: readonly string[],
  call: OperationContext,
  source: Server | undefined,
): Promise<(number | undefined)[]> {
  const { all, deps } = servers
  const readers = keys.map((key) =>
    all.length > deps.quorums.replicationFactor ? serversToRead(servers, key, call) : all,
  )
  const largest = keys.map((): number | undefined => undefined)
  const measureOn = async (server: Server): Promise<void> => {
    const indexes = keys
      .map((_, index) => index)
      .filter((index) => server === source || readers[index]!.includes(server))
    const own = indexes.map((index) => keys[index]!)
    const sizes = await server.recordSizes.of(own, call.deadline)
    // Ignore a server that has just failed. Reads will not ask it, and its unknown sizes would put each key in a slice
    // of its own.
    if (!server.isAvailable) return
    for (let i = 0; i < indexes.length; i++) largest[indexes[i]!] = Math.max(largest[indexes[i]!] ?? 0, sizes[i]!)
  }
  await Promise.all(all.filter(({ isAvailable }) => isAvailable).map(measureOn))
  return largest
}

function serversToRead(
  { routing, deps }: MeasuredServers,
  key: string,
  { quorums }: OperationContext,
): readonly Server[] {
  const name = parseKey(deps.root, key)?.name
  if (name === undefined) return []
  const route = routing.routeOf(name)
  return [...routing.readersOf(route, key, quorums), ...routing.fallbacksOf(route, quorums)]
}
