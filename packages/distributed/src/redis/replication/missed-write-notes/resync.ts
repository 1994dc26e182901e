/**
 * Requests a *resync* of a server that has lost entries, by storing a restart note on it (`../../format/note.ts`). A
 * client that reads the note copies the entries back from the other servers (`../repair/anti-entropy.ts`), so that they
 * aren't lost if another server restarts next.
 */
import type { CacheError } from '@mtaio/exceptions'
import { KeySpace } from '../../format/keys.js'
import { changedAt, decodeMarker } from '../../format/marker.js'
import { restartNoteFor } from '../../format/note.js'
import type { Timers } from '../../per-server/clock/timers.js'
import { awaitsFirstList, readListCopy } from '../../per-server/documents/server-list.js'
import { storeNote } from '../../per-server/documents/store-note.js'
import type { RestartSign } from '../../per-server/restart-check.js'
import type { Server } from '../../per-server/server.js'
import type { NotePoller } from './note-poller.js'

/** The part of a `ServerSet` that is used here. */
interface ServerSetView {
  readonly all: readonly Server[]
  readonly notes: NotePoller
  readonly timers: Timers
}

/**
 * When a server is found empty, the others are asked whether it should hold entries. This is how long to wait for them,
 * in ms, in case one hangs. After that, the check continues in the background.
 */
const OTHERS_GRACE = 100

/**
 * Requests a resync of a server that appears to have restarted. An empty server may just be new, so it's only resynced
 * if another server shows that it belongs to a cache in use.
 *
 * @returns The error, if the request couldn't be stored.
 */
export function requestResyncIfRestarted(
  servers: ServerSetView,
  server: Server,
  sign: RestartSign,
): Promise<CacheError | undefined> {
  const { clock, isVisitor, patience } = server.deps
  // A changed run ID proves a restart. But the CLI (`isVisitor`) may know the server by an address that no other client
  // uses, so it always checks their server list first.
  if (sign === 'another run' && !isVisitor) return requestResync(servers, server)
  const others = servers.all.filter((other) => other !== server && other.isUp)
  // Request the resync as soon as one other server confirms that this one should hold entries. If we waited for a
  // server that hangs, a short-lived process could write to the empty server and exit first, and no later client would
  // notice the restart.
  let note: Promise<CacheError | undefined> | undefined
  const consult = async (other: Server): Promise<void> => {
    if (await hasSharedEntries(other, server)) note ??= requestResync(servers, server)
  }
  const noting = Promise.all(others.map(consult)).then(() => note)
  const grace = patience === undefined ? OTHERS_GRACE : patience / 2
  return servers.timers.until(clock.now() + grace, noting, undefined)
}

/**
 * Whether the empty server `blank` should hold entries, judging by `other`. It should if the cache already exists on
 * `other`, and the server list stored there, if any, includes `blank`.
 *
 * A server that isn't in the list is still being added, and gets its resync with that step.
 */
async function hasSharedEntries(other: Server, blank: Server): Promise<boolean> {
  const [marker] = new KeySpace(other.deps.root).markers
  const [{ reply }, copy] = await Promise.all([other.internalKeys.get(marker!), readListCopy(other)])
  const isListed = copy === undefined || copy instanceof Error || copy.stored.list.ids.includes(blank.id)
  return reply instanceof Uint8Array && isListed
}

/**
 * Whether a server other than `server` held the cache before `time`, in ms since the epoch. Resolves to an error if none
 * is known to, but one didn't respond.
 */
export async function wasReplicatedBefore(
  { all }: ServerSetView,
  server: Server,
  time: number,
): Promise<boolean | CacheError> {
  const [key] = new KeySpace(server.deps.root).markers
  const others = all.filter((other) => other !== server)
  const [results, areUnused] = await Promise.all([
    Promise.all(others.map((other) => other.internalKeys.get(key!))),
    Promise.all(others.map(awaitsFirstList)),
  ])
  const markers = results.map(({ reply }) => (reply instanceof Uint8Array ? decodeMarker(reply) : null))
  if (markers.some((marker, i) => marker !== null && !areUnused[i] && changedAt(marker) <= time)) return true
  const silent = others.find((_, i) => results[i]!.error !== undefined)
  return silent !== undefined && server.catchingUp(`may have restarted with old data, which only ${silent.id} can tell`)
}

/**
 * Requests a resync of a server that has lost entries for any reason. Any client can perform it, and `mtaio doctor`
 * reports a problem until it's done. Does nothing if the server's entries aren't replicated.
 *
 * @returns The error, if the request couldn't be stored.
 */
export async function requestResync({ notes }: ServerSetView, server: Server): Promise<CacheError | undefined> {
  const { time } = server.deps
  if (!server.isReplicated) return undefined
  if (!time.isKnown) await server.timeCheck.join().measured
  const error = await storeNote(server, restartNoteFor(server.id, time.now()))
  // The resync starts when a client polls and finds the request. Poll now, because an idle client wouldn't do so until
  // its next operation.
  if (error === undefined) void server.restartCheck.run().then(() => notes.pollNow())
  return error
}
