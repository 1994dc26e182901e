/**
 * What a server keeps about the formats of a key space.
 *
 *   mtaio#//format       the state and its generation: `mixed 1767225600000`. The highest generation on any server counts
 *   mtaio//latest        the *guard*: a text that shows that no client of format 1 has invalidated anything since the server was
 *                        surveyed. Each invalidation of such a client overwrites this key, and lets it expire
 *   mtaio#//invalidated  about when the last invalidation was that wrote no timestamp, ms since the epoch; 0 if there was none
 */
import type { CacheError } from '@mtaio/exceptions'
import { formatKeyOf } from '../format/keys.js'
import type { Answer, RemoteServer } from '../server/remote-server.js'
import { type Command, type Reply, textOf } from '../transport/reply.js'
import { decodeTimestamp, latestKeyOf, Origin, originOf, presenceKeyOf } from './format-1-timestamps.js'

export type FormatState = 'current' | 'mixed' | 'migrating'

export interface VersionedState {
  readonly state: FormatState
  readonly generation: number
}

/**
 * `'tripped'`: a client of format 1 has overwritten the guard. `'covered'`: a later client has, while the key space was
 * mixed.
 */
export type Guard = 'intact' | 'missing' | 'tripped' | 'covered'

export interface ServerState {
  readonly stored: VersionedState | undefined
  readonly guard: Guard
  /** True if a client of format 1 is running, or was a moment ago. */
  readonly hasOldClient: boolean
  /** The error that has left some of these fields unknown. */
  readonly error: CacheError | undefined
}

const GUARD_TEXT = 'format 2'
const DAY = 86_400_000
/** Clients renew these keys. The time of the last invalidation also has to outlast a long rollback. */
const TTL = { state: DAY, guard: DAY, invalidated: 30 * DAY }

export async function readServerState(node: RemoteServer): Promise<ServerState> {
  const { root } = node.deps
  const [state, presence, latest] = await Promise.all([
    sendInBackground(node, ['GET', formatKeyOf(root)]),
    sendInBackground(node, ['GET', presenceKeyOf(root)]),
    sendInBackground(node, ['GET', latestKeyOf(root)]),
  ])
  const match = /^(current|mixed|migrating) (\d+)$/.exec(textOf(state.reply))
  const guard = guardIn(root, latest.reply)
  return {
    stored: match === null ? undefined : { state: match[1] as FormatState, generation: Number(match[2]) },
    guard,
    hasOldClient: presence.reply instanceof Uint8Array || guard === 'tripped',
    error: state.error ?? presence.error ?? latest.error,
  }
}

/** What the value of the guard's key says. */
export function guardIn(root: string, value: Reply | undefined): Guard {
  if (!(value instanceof Uint8Array)) return 'missing'
  if (value.length === GUARD_TEXT.length) return 'intact'
  const timestamp = decodeTimestamp(latestKeyOf(root), value)
  return timestamp !== undefined && originOf(timestamp.version) === Origin.oldClient ? 'tripped' : 'covered'
}

/** @param replaces - whether to overwrite a state that the server has */
export function writeState(
  node: RemoteServer,
  { state, generation }: VersionedState,
  replaces: boolean,
): Promise<CacheError | undefined> {
  return replicas(node, formatKeyOf(node.deps.root), `${state} ${generation}`, TTL.state, replaces)
}

export function writeGuard(node: RemoteServer, replaces: boolean): Promise<CacheError | undefined> {
  return replicas(node, latestKeyOf(node.deps.root), GUARD_TEXT, TTL.guard, replaces)
}

export async function removeGuard(node: RemoteServer): Promise<CacheError | undefined> {
  return (await sendInBackground(node, ['DEL', latestKeyOf(node.deps.root)])).error
}

/** Returns `undefined` if the server does not know. */
export async function readLastInvalidation(node: RemoteServer): Promise<number | undefined> {
  const text = textOf((await sendInBackground(node, ['GET', invalidatedKeyOf(node.deps.root)])).reply)
  return /^\d+$/.test(text) ? Number(text) : undefined
}

export function writeLastInvalidation(
  node: RemoteServer,
  at: number,
  replaces: boolean,
): Promise<CacheError | undefined> {
  return replicas(node, invalidatedKeyOf(node.deps.root), String(Math.floor(at)), TTL.invalidated, replaces)
}

/** Restarts the TTLs of the three keys, in the background. */
export function renewServerState(node: RemoteServer, guard: Guard): void {
  const { root } = node.deps
  void sendInBackground(node, ['PEXPIRE', formatKeyOf(root), String(TTL.state)])
  void sendInBackground(node, ['PEXPIRE', invalidatedKeyOf(root), String(TTL.invalidated)])
  if (guard === 'intact') void sendInBackground(node, ['PEXPIRE', latestKeyOf(root), String(TTL.guard)])
}

/** Sends a command that keeps no process alive. */
export function sendInBackground(node: RemoteServer, command: Command): Promise<Answer> {
  return node.request(command, { deadline: node.probeDeadline, background: true })
}

function invalidatedKeyOf(root: string): string {
  return `${root}#//invalidated`
}

async function replicas(
  node: RemoteServer,
  key: string,
  text: string,
  ttl: number,
  replaces: boolean,
): Promise<CacheError | undefined> {
  const command = ['SET', key, text, 'PX', String(ttl)]
  return (await sendInBackground(node, replaces ? command : [...command, 'NX'])).error
}
