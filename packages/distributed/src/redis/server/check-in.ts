/** What a client asks a node with each connection and every minute: its time, and whether other clients use the same nodes. */
import type { CacheError } from '@mtaio/exceptions'
import { nodeListKeyOf } from '../format/keys.js'
import { textOf } from '../transport/reply.js'
import type { RemoteNode } from './remote-node.js'

const NODE_LIST_TTL = 150_000
/** An answer to TIME that took longer is not exact, ms; after so many questions it has to do. */
const EXACT = 50
const MAX_MEASUREMENTS = 3

/** Asks the node for its date. Resolves when that is known, or with the error that prevents it. */
export async function askTime(node: RemoteNode, deadline = node.probeDeadline): Promise<CacheError | undefined> {
  // The first answer may include the time that it took to connect.
  const { error } = await node.request(['TIME'], { deadline, background: true })
  return error ?? measureTime(node, deadline, MAX_MEASUREMENTS)
}

async function measureTime(node: RemoteNode, deadline: number, left: number): Promise<CacheError | undefined> {
  const { time } = node.parts
  const sentAt = time.clock.now()
  const { reply, error } = await node.request(['TIME'], { deadline, background: true })
  if (error !== undefined) return error
  const [seconds, microseconds] = Array.isArray(reply) ? reply.map((part) => Number(textOf(part))) : []
  if (seconds! > 0) time.measured(node.id, seconds! * 1000 + microseconds! / 1000, sentAt)
  // The event loop may have been busy.
  if (time.clock.now() - sentAt > EXACT && left > 1) void measureTime(node, deadline, left - 1)
  return undefined
}

/** Leaves this client's list of nodes on the node. Returns that of another client if it differs. */
export async function compareNodeLists(node: RemoteNode, own: string): Promise<string | undefined> {
  const key = nodeListKeyOf(node.parts.root)
  const options = { deadline: node.probeDeadline, background: true }
  const { reply, error } = await node.request(['GET', key], options)
  if (error !== undefined) return undefined
  if (reply !== null && textOf(reply) !== own) return textOf(reply)
  // Gone soon after the last client with this list.
  void node.request(['SET', key, own, 'PX', String(NODE_LIST_TTL)], options)
  return undefined
}
