/** Looks through the keys of a node for what an old format has left, where nothing says that there is none. */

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
import { sendInBackground } from './stored-state.js'

/** The keys that the server looks at for one command: about a millisecond of its time. */
const PAGE = 2500
/** The first call of a client waits for so many pages, or so many ms. */
const QUICK = { pages: 40, ms: 250 }
/** Between later pages, ms. */
const PAUSE = 5
/** After so many entries without an old one only timestamps are looked for. A read that meets an old record has the last word. */
const MAX_ENTRIES = 500
/** One client at a time goes through a large server. Another one takes over after so many ms of silence. */
const TURN = 5000

export interface SurveyListener {
  /** The rest is done slowly, in the background. */
  onLong(): void
  /** Resolves with `false` if another client has found the answer meanwhile. */
  isNeeded(): Promise<boolean>
}

/**
 * Returns whether the node has a value or a timestamp of an old format; `undefined` if the survey was no longer needed.
 *
 * @throws CacheError if the node fails, or forbids SCAN
 */
export async function survey(
  replicas: ReplicaSet,
  replica: Replica,
  listener: SurveyListener,
): Promise<boolean | undefined> {
  const { root, clock } = replicas.deps
  const quickUntil = clock.now() + QUICK.ms
  const callOf = (): Call & { background: true } => ({
    ...replicas.call(),
    deadline: replica.probeDeadline,
    maxWaitWhileDown: 0,
    background: true,
  })
  let pages = 0
  let entriesLeft = MAX_ENTRIES
  let turnUntil = Number.NEGATIVE_INFINITY
  for await (const keys of scanServer(replicas, replica, new KeySpace(root).patternBelow, callOf, PAGE)) {
    const entries = keys.filter((key) => parseKey(root, key)?.kind === 'entry').slice(0, entriesLeft)
    entriesLeft -= entries.length
    const timestamps = keys.filter((key) => parseTimestampKey(root, key) !== undefined)
    for (const [key, bytes] of await readAll(replicas, replica, timestamps, callOf())) {
      const timestamp = decodeTimestamp(key, bytes)
      if (timestamp !== undefined && originOf(timestamp.version) !== Origin.provisional) return true
    }
    if (await hasOldValue(replica, entries)) return true
    if (++pages < QUICK.pages && (pages === 1 || clock.now() < quickUntil)) continue
    listener.onLong()
    await sleep(replicas, PAUSE)
    while (clock.now() > turnUntil) {
      if (replicas.isClosed || !(await listener.isNeeded())) return undefined
      if (await takeTurn(replica)) turnUntil = clock.now() + TURN / 4
      else await sleep(replicas, TURN / 10)
    }
  }
  return false
}

/** Whether one of the keys holds a value of format 0 or 1. @throws CacheConnectionError */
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

/** Takes or renews the right to survey the node. Where that cannot be stored, every client has it. */
async function takeTurn(node: RemoteServer): Promise<boolean> {
  const key = `${node.deps.root}#//survey`
  const own = String(node.deps.time.writer)
  const holder = await read(node, ['GET', key])
  const isHeld = holder instanceof Uint8Array
  if (isHeld && textOf(holder) !== own) return false
  const command = ['SET', key, own, 'PX', String(TURN)]
  return (await sendInBackground(node, isHeld ? command : [...command, 'NX'])).reply !== null
}

/** Keeps no process alive. */
function sleep(replicas: ReplicaSet, ms: number): Promise<void> {
  return new Promise((resolve) => void replicas.deps.clock.setTimer(resolve, ms))
}
