/** What a client asks a server with each connection and every minute: its time, and whether other clients use the same servers. */
import type { CacheError } from '@mtaio/exceptions'
import { nodeListKeyOf } from '../format/keys.js'
import { textOf } from '../transport/reply.js'
import type { RemoteServer } from './remote-server.js'

const NODE_LIST_TTL = 150_000
/** An answer to TIME that took longer is not exact, ms; after so many questions it has to do. */
const EXACT = 50
const MAX_MEASUREMENTS = 3

/** Asks the server for its date. Resolves when that is known, or with the error that prevents it. */
export async function askTime(server: RemoteServer, deadline = server.probeDeadline): Promise<CacheError | undefined> {
  // The first answer may include the time that it took to connect.
  const { error } = await server.request(['TIME'], { deadline, background: true })
  return error ?? measureTime(server, deadline, MAX_MEASUREMENTS)
}

async function measureTime(server: RemoteServer, deadline: number, left: number): Promise<CacheError | undefined> {
  const { time } = server.deps
  const sentAt = time.clock.now()
  const { reply, error } = await server.request(['TIME'], { deadline, background: true })
  if (error !== undefined) return error
  const [seconds, microseconds] = Array.isArray(reply) ? reply.map((part) => Number(textOf(part))) : []
  if (seconds! > 0) time.measured(server.id, seconds! * 1000 + microseconds! / 1000, sentAt)
  // The event loop may have been busy.
  if (time.clock.now() - sentAt > EXACT && left > 1) void measureTime(server, deadline, left - 1)
  return undefined
}

/** Leaves this client's list of servers on the server. Returns that of another client if it differs. */
export async function compareNodeLists(server: RemoteServer, own: string): Promise<string | undefined> {
  const key = nodeListKeyOf(server.deps.root)
  const options = { deadline: server.probeDeadline, background: true }
  const { reply, error } = await server.request(['GET', key], options)
  if (error !== undefined) return undefined
  if (reply !== null && textOf(reply) !== own) return textOf(reply)
  // Gone soon after the last client with this list.
  void server.request(['SET', key, own, 'PX', String(NODE_LIST_TTL)], options)
  return undefined
}
