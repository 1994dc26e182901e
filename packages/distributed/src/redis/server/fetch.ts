/** The reads of one tick for one node, in as few commands as its layout allows. Reads of one key share a fetch. */
import type { CacheError } from '@mtaio/exceptions'
import type { Marker, Markers } from '../format/marker.js'
import { wrongReply } from '../transport/errors.js'
import { type Reply, stringsOf } from '../transport/reply.js'
import type { RecordFormat } from './format.js'
import type { Answer, RemoteNode } from './remote-node.js'

/** What one node has returned for a read. */
export interface Fetched {
  /** The record or its beginning, as a view of a larger buffer; `null` if the node has none. */
  readonly bytes: Uint8Array | null
  /** Perhaps with those of other reads. */
  readonly markers: Markers
  /** Whether all of it was read in one step. If not, a marker may have been created just after it was read. */
  readonly isAtomic: boolean
  /** Why markers in another slot are missing. */
  readonly failure?: CacheError | undefined
}

export interface Fetch {
  /** `undefined` reads only markers. */
  readonly key: string | undefined
  /** How much of the record is read; 0 for all of it. */
  readonly headBytes: number
  /** Those that all entries of its namespace need. */
  readonly markerKeys: readonly string[]
  readonly moreKeys: readonly string[]
  readonly deadline: number
  onFetched(node: RemoteNode, fetched: Fetched): void
  onReadError(node: RemoteNode, error: CacheError): void
  /** The node takes unusually long; an answer may still come. */
  onSlow(node: RemoteNode): void
}

/** Receives the outcome of each fetch, before its own methods do. */
export type Deliver = (fetch: Fetch, outcome: Fetched | CacheError) => void

export function sendFetches(node: RemoteNode, format: RecordFormat, fetches: readonly Fetch[], deliver: Deliver): void {
  if (node.parts.layout.isSlotted) {
    const shared = new Map<string, Promise<Answer>>()
    // While a slot is being moved, its keys may be on two servers.
    const deliverOrSplit: Deliver = (fetch, outcome) => {
      if (outcome instanceof Error && outcome.code === 'TRYAGAIN') fetchBySlot(node, format, fetch, undefined, deliver)
      else deliver(fetch, outcome)
    }
    for (const fetch of fetches) fetchBySlot(node, format, fetch, shared, deliverOrSplit)
  } else if (fetches[0]!.headBytes > 0) fetchHeads(node, format, fetches, deliver)
  else fetchTogether(node, format, fetches, deliver)
}

/** One MGET. */
function fetchTogether(node: RemoteNode, format: RecordFormat, fetches: readonly Fetch[], deliver: Deliver): void {
  const markerKeys = markerKeysOf(fetches)
  const command = ['MGET', ...markerKeys]
  const positions = new Map<string, number>()
  let deadline = Number.POSITIVE_INFINITY
  for (const { key, deadline: own } of fetches) {
    if (key !== undefined && !positions.has(key)) positions.set(key, command.push(key) - 2)
    if (own < deadline) deadline = own
  }
  let waiting = fetches
  const onValues = (values: readonly (Uint8Array | null)[], answered: readonly Fetch[]): void => {
    const markers = format.decodeMarkers(markerKeys, values)
    for (const fetch of answered) {
      const bytes = fetch.key === undefined ? null : values[positions.get(fetch.key)!]!
      deliver(fetch, { bytes, markers, isAtomic: true })
    }
  }
  const onShortValues = (values: readonly (Uint8Array | null | undefined)[]): void => {
    if (markerKeys.some((_, i) => values[i] === undefined)) return
    const isShort = ({ key }: Fetch): boolean => key === undefined || values[positions.get(key)!] !== undefined
    waiting = fetches.filter((fetch) => !isShort(fetch))
    onValues(values as (Uint8Array | null)[], fetches.filter(isShort))
  }
  const onReply = (reply: Reply): void => onValues(stringsOf(reply, command.length - 1), waiting)
  const onError = (error: CacheError): void => {
    for (const fetch of waiting) deliver(fetch, error)
  }
  const onSlow = (): void => {
    for (const fetch of waiting) fetch.onSlow(node)
  }
  node.send(command, { deadline, isSplittable: true }, { onReply, onError, onSlow, onShortValues })
}

/** A GETRANGE for each record, and one MGET for the markers. */
function fetchHeads(node: RemoteNode, format: RecordFormat, fetches: readonly Fetch[], deliver: Deliver): void {
  const markerKeys = markerKeysOf(fetches)
  const deadline = Math.min(...fetches.map((fetch) => fetch.deadline))
  const onSlow = (): void => {
    for (const fetch of fetches) fetch.onSlow(node)
  }
  const heads = fetches.map((fetch) => requestHead(node, fetch))
  const markers = node
    .request(['MGET', ...markerKeys], { deadline }, onSlow)
    .then((answer) => answer.error ?? decode(node, format, markerKeys, answer.reply))
  for (const [i, fetch] of fetches.entries()) {
    void Promise.all([heads[i]!, markers]).then(([head, found]) => {
      if (head instanceof Error) deliver(fetch, head)
      else deliver(fetch, found instanceof Error ? found : { bytes: head, markers: found, isAtomic: false })
    })
  }
}

/**
 * One command for the record and the markers in its slot, and one for each other marker.
 *
 * @param shared - the answers for those others in this tick; `undefined` reads each key by itself
 */
function fetchBySlot(
  node: RemoteNode,
  format: RecordFormat,
  fetch: Fetch,
  shared: Map<string, Promise<Answer>> | undefined,
  deliver: Deliver,
): void {
  const { layout } = node.parts
  const { key, headBytes, markerKeys, moreKeys, deadline } = fetch
  const slot = key === undefined ? -1 : layout.slotOf(key)
  const near = shared === undefined ? [] : markerKeys.filter((marker) => layout.slotOf(marker) === slot)
  if (key !== undefined && headBytes === 0 && near.length === markerKeys.length && moreKeys.length === 0) {
    return fetchTogether(node, format, [fetch], deliver)
  }
  const far = [...markerKeys.filter((marker) => !near.includes(marker)), ...moreKeys]
  const readFar = (marker: string): Promise<Answer> => {
    const answer = shared?.get(marker) ?? node.request(['MGET', marker], { deadline })
    shared?.set(marker, answer)
    return answer
  }
  const nearKeys = key !== undefined && headBytes === 0 ? [...near, key] : near
  const parts = [
    headBytes > 0 ? requestHead(node, fetch) : null,
    nearKeys.length > 0 ? node.request(['MGET', ...nearKeys], { deadline, isSplittable: true }) : { reply: [] },
    Promise.all(far.map(readFar)),
  ] as const
  void Promise.all(parts).then(([head, nearAnswer, farAnswers]: [Head, Answer, Answer[]]) => {
    if (head instanceof Error) return deliver(fetch, head)
    const values = nearAnswer.error ?? valuesIn(node, nearAnswer.reply, nearKeys.length)
    if (values instanceof Error) return deliver(fetch, values)
    const markers = new Map<string, Marker | null>(format.decodeMarkers(near, values))
    let failure: CacheError | undefined
    for (const [i, { reply, error }] of farAnswers.entries()) {
      const found = error ?? decode(node, format, [far[i]!], reply)
      if (found instanceof Error) failure = found
      else for (const [marker, value] of found) markers.set(marker, value)
    }
    deliver(fetch, { bytes: head ?? values[near.length] ?? null, markers, isAtomic: false, failure })
  })
}

type Head = Uint8Array | null | CacheError

async function requestHead(node: RemoteNode, { key, headBytes, deadline }: Fetch): Promise<Head> {
  const { reply, error } = await node.request(['GETRANGE', key!, '0', String(headBytes - 1)], { deadline })
  // MGET, too, returns nothing for a value of another type.
  if (error !== undefined) return error.code === 'WRONGTYPE' ? null : error
  if (!(reply instanceof Uint8Array)) return wrongReply(node.id)
  return reply.length === 0 ? null : reply
}

function valuesIn(node: RemoteNode, reply: Reply, count: number): (Uint8Array | null)[] | CacheError {
  try {
    return stringsOf(reply, count)
  } catch (cause) {
    return wrongReply(node.id, cause)
  }
}

function decode(node: RemoteNode, format: RecordFormat, keys: readonly string[], reply: Reply): Markers | CacheError {
  const values = valuesIn(node, reply, keys.length)
  return values instanceof Error ? values : format.decodeMarkers(keys, values)
}

/** The markers of all fetches, each once. Most share one array. */
function markerKeysOf(fetches: readonly Fetch[]): readonly string[] {
  const first = fetches[0]!.markerKeys
  if (fetches.every(({ markerKeys, moreKeys }) => markerKeys === first && moreKeys.length === 0)) return first
  const keys = new Set(first)
  for (const { markerKeys, moreKeys } of fetches) {
    if (markerKeys !== first) for (const key of markerKeys) keys.add(key)
    for (const key of moreKeys) keys.add(key)
  }
  return [...keys]
}
