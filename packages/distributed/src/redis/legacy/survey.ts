/** Scans a server that has no guard for what an old format has left. */

import { isTombstone } from '../format/envelope.js'
import { KeySpace, parseKey } from '../format/keys.js'
import type { ReplicaSet } from '../replicas/replica-set.js'
import { readAll, scanServer } from '../replicas/walk.js'
import type { Call } from '../server/call.js'
import type { RemoteServer } from '../server/remote-server.js'
import type { Replica } from '../server/replica.js'
import { isTransient } from '../transport/errors.js'
import { type Command, type Reply, textOf } from '../transport/reply.js'
import { FORMAT_1, isEnvelope } from './format-1-envelope.js'
import { decodeTimestamp, Origin, originOf, parseTimestampKey } from './format-1-timestamps.js'
import { LONG_AGO } from './limits.js'
import { sendInBackground } from './stored-state.js'

/** The keys that the server looks at for one command: about a millisecond of its time. */
const SCAN_COUNT = 2500
/** The first call of a client waits for at most this many pages, or ms. */
const QUICK_PART = { pages: 40, ms: 250 }
/** The pause between later pages, ms. */
const PAUSE = 5
/**
 * After this many entries without an old one, the survey looks only for timestamps. A read still notices any old
 * record.
 */
const MAX_ENTRIES = 500
/** One client at a time scans a large server. Another client takes over after this much silence, ms. */
const TURN_TTL = 5000

export interface SurveyListener {
  /** Called when the quick part is over. The rest is done slowly, in the background. */
  onLong(): void
  /** Resolves with `false` if another client has found the answer meanwhile. */
  isNeeded(): Promise<boolean>
}

/**
 * Returns whether the server has a value or a timestamp of an old format; `undefined` if the survey was no longer needed.
 *
 * @throws CacheError if the server fails, or forbids SCAN
 */
export async function survey(
  replicas: ReplicaSet,
  replica: Replica,
  listener: SurveyListener,
): Promise<boolean | undefined> {
  const { root, clock } = replicas.deps
  const quickUntil = clock.now() + QUICK_PART.ms
  const callOf = (): Call & { background: true } => ({
    ...replicas.call(),
    deadline: replica.probeDeadline,
    maxWaitWhileDown: 0,
    background: true,
  })
  let pages = 0
  let entriesLeft = MAX_ENTRIES
  let turnUntil = LONG_AGO
  for await (const keys of scanServer(replicas, replica, new KeySpace(root).patternBelow, callOf, SCAN_COUNT)) {
    const entries = keys.filter((key) => parseKey(root, key)?.kind === 'entry').slice(0, entriesLeft)
    entriesLeft -= entries.length
    const timestamps = keys.filter((key) => parseTimestampKey(root, key) !== undefined)
    for (const [key, bytes] of await readAll(replicas, replica, timestamps, callOf())) {
      const timestamp = decodeTimestamp(key, bytes)
      if (timestamp !== undefined && originOf(timestamp.version) !== Origin.provisional) return true
    }
    if (await hasOldValue(replica, entries)) return true
    if (++pages < QUICK_PART.pages && (pages === 1 || clock.now() < quickUntil)) continue
    listener.onLong()
    await sleep(replicas, PAUSE)
    while (clock.now() > turnUntil) {
      if (replicas.isClosed || !(await listener.isNeeded())) return undefined
      if (await takeTurn(replica)) turnUntil = clock.now() + TURN_TTL / 4
      else await sleep(replicas, TURN_TTL / 10)
    }
  }
  return false
}

/** True if one of the keys holds a value of format 0 or 1. @throws CacheConnectionError */
export async function hasOldValue(node: RemoteServer, keys: readonly string[]): Promise<boolean> {
  const heads = await Promise.all(keys.map((key) => read(node, ['GETRANGE', key, '0', '1'])))
  for (const [i, head] of heads.entries()) {
    if (!(head instanceof Uint8Array) || !beginsAsOldValue(head)) continue
    // The bytes of another application may begin alike.
    const bytes = await read(node, ['GET', keys[i]!])
    if (bytes instanceof Uint8Array && isEnvelope(bytes, keys[i]!)) return true
  }
  return false
}

export function beginsAsOldValue(bytes: Uint8Array): boolean {
  return bytes[0] === FORMAT_1 && !isTombstone(bytes)
}

async function read(node: RemoteServer, command: Command): Promise<Reply | undefined> {
  const { reply, error } = await sendInBackground(node, command)
  if (error !== undefined && isTransient(error)) throw error
  return reply
}

/** Takes or renews the right to survey the server. If the server cannot store that right, every client has it. */
async function takeTurn(node: RemoteServer): Promise<boolean> {
  const key = `${node.deps.root}#//survey`
  const own = String(node.deps.time.writer)
  const holder = await read(node, ['GET', key])
  const isHeld = holder instanceof Uint8Array
  if (isHeld && textOf(holder) !== own) return false
  const command = ['SET', key, own, 'PX', String(TURN_TTL)]
  return (await sendInBackground(node, isHeld ? command : [...command, 'NX'])).reply !== null
}

/** Keeps no process alive. */
function sleep(replicas: ReplicaSet, ms: number): Promise<void> {
  return new Promise((resolve) => void replicas.deps.clock.setTimer(resolve, ms))
}
