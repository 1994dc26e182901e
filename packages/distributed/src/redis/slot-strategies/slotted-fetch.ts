/** Fetches records in Redis Cluster, where all of a command's keys must be in the same slot. */
import type { CacheError } from '@mtaio/exceptions'
import { decodeMarkers } from '../format/marker.js'
import {
  type Deliver,
  type Fetch,
  fetchTogether,
  type Header,
  markersInReply,
  requestHeader,
  valuesIn,
} from '../per-server/commands/fetch.js'
import type { CommandResult, RemoteServer } from '../per-server/remote-server.js'
import type { Slots } from './slots.js'

interface FetchSource {
  readonly server: RemoteServer
  readonly slots: Slots
}

export function fetchBySlot(source: FetchSource, fetches: readonly Fetch[], deliver: Deliver): void {
  const shared = new Map<string, Promise<CommandResult>>()
  // While a slot is migrating, its keys may be split across two servers, so retry `TRYAGAIN` errors with one command
  // per key.
  const deliverOrSplit: Deliver = (fetch, outcome) => {
    if (outcome instanceof Error && outcome.code === 'TRYAGAIN') fetchOne(source, fetch, undefined, deliver)
    else deliver(fetch, outcome)
  }
  for (const fetch of fetches) fetchOne(source, fetch, shared, deliverOrSplit)
}

/**
 * Fetches a record together with the markers in its slot. Each marker in another slot takes a separate command.
 *
 * @param shared - The separate requests already made in this tick, for reuse. Pass `undefined` to read every key
 *   individually.
 */
function fetchOne(
  { server, slots }: FetchSource,
  fetch: Fetch,
  shared: Map<string, Promise<CommandResult>> | undefined,
  deliver: Deliver,
): void {
  const { key, headerBytes, markerKeys, moreKeys, deadline } = fetch
  const slot = key === undefined ? -1 : slots.of(key)
  const near = shared === undefined ? [] : markerKeys.filter((marker) => slots.of(marker) === slot)
  if (key !== undefined && headerBytes === 0 && near.length === markerKeys.length && moreKeys.length === 0) {
    return fetchTogether(server, [fetch], deliver)
  }
  const far = [...markerKeys.filter((marker) => !near.includes(marker)), ...moreKeys]
  const readFar = (marker: string): Promise<CommandResult> => {
    const result = shared?.get(marker) ?? server.request(['MGET', marker], { deadline })
    shared?.set(marker, result)
    return result
  }
  const nearKeys = key !== undefined && headerBytes === 0 ? [...near, key] : near
  const results = [
    headerBytes > 0 ? requestHeader(server, fetch) : null,
    nearKeys.length > 0 ? server.request(['MGET', ...nearKeys], { deadline, isSplittable: true }) : { reply: [] },
    Promise.all(far.map(readFar)),
  ] as const
  void Promise.all(results).then(([header, nearResult, farResults]: [Header, CommandResult, CommandResult[]]) => {
    if (header instanceof Error) return deliver(fetch, header)
    const values = nearResult.error ?? valuesIn(server, nearResult.reply, nearKeys.length)
    if (values instanceof Error) return deliver(fetch, values)
    const markers = decodeMarkers(server.deps.root, near, values)
    let failure: CacheError | undefined
    for (const [i, { reply, error }] of farResults.entries()) {
      const found = error ?? markersInReply(server, [far[i]!], reply)
      if (found instanceof Error) failure = found
      else for (const [marker, value] of found) markers.set(marker, value)
    }
    deliver(fetch, { bytes: header ?? values[near.length] ?? null, markers, isAtomic: false, failure })
  })
}
