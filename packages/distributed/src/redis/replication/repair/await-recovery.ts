/**
 * Before and after its scan, `repair()` waits until every server responds and the notes about missed changes are
 * resolved, so that no client distrusts a server.
 */
import type { CacheError } from '@mtaio/exceptions'
import { type MissedWriteNote, mayBeDelivered, NOTE_LEASE, repairProgressKey } from '../../format/note.js'
import { sendWithRetry } from '../../operations/scans/scan.js'
import type { ServerSet } from '../../operations/server-set.js'
import { contentOf } from '../../per-server/documents/documents.js'
import type { Server } from '../../per-server/server.js'
import { MAX_AGE } from '../missed-write-notes/note-poller.js'

/** How often to check whether all servers have caught up, in ms. */
const CHECK_EVERY = 200
/**
 * How long to keep waiting while no repair scan makes progress, in ms. That's long enough to detect that a client has
 * crashed, and for another client to take over its work.
 */
const MAX_STANDSTILL = 10_000

/**
 * Waits until all servers have recovered from missed writes and restarts. Polling their state starts any repair scan
 * that's needed, unless another client is running one.
 *
 * @returns An error if a server is unreachable, or is still behind after `MAX_STANDSTILL` without progress.
 * @throws The signal's abort reason.
 */
export async function settleNotes(
  servers: ServerSet,
  signal: AbortSignal | undefined,
): Promise<CacheError | undefined> {
  const { notes, time, timers, deps } = servers
  if (servers.all.length === 1) return undefined
  const began = time.now()
  let progress: string | undefined
  let advancedAt = deps.clock.now()
  for (;;) {
    if (signal?.aborted) throw signal.reason
    const failure = (await Promise.all(servers.all.map((server) => reach(servers, server)))).find(Boolean)
    if (failure !== undefined) return failure
    await notes.pollNow()
    const obstacle = whyUnsettled(servers, began)
    if (obstacle === undefined) return undefined
    const latest = await progressOf(servers)
    if (latest !== progress || mayAwaitPausedWriter(servers, began)) advancedAt = deps.clock.now()
    progress = latest
    if (deps.clock.now() - advancedAt > MAX_STANDSTILL) return obstacle
    await timers.pause(CHECK_EVERY)
  }
}

/**
 * Gives other clients time to learn that a server has been repaired. Until then, they distrust its entries, so stopping
 * another server would cause misses.
 *
 * Their operations wait for a new poll once the last one is `MAX_AGE` old. But they cut that wait short for a server
 * that was reported as failing within `NOTE_LEASE`, so both periods must pass.
 */
export async function awaitOtherClients({ notes, time, timers }: ServerSet): Promise<void> {
  const wait = Math.max(MAX_AGE, NOTE_LEASE)
  const left = notes.settledAt + wait - time.now()
  if (left > 0) await timers.pause(Math.min(left, wait))
}

/**
 * Pings a server and checks whether it has restarted. Returns the error if either step fails. A server that has just
 * started may still be marked as down, and must be checked before entries are copied to it.
 */
async function reach(servers: ServerSet, server: Server): Promise<CacheError | undefined> {
  const call = { ...servers.call(), maxWaitWhileDown: Number.POSITIVE_INFINITY }
  return sendWithRetry(servers, server, ['PING'], call, () => undefined).then(
    () => server.restartCheck.run(),
    (error: CacheError) => error,
  )
}

/** Returns an error that explains why a server may still be behind, or `undefined` if all have caught up. */
function whyUnsettled({ notes, notePublisher, all }: ServerSet, began: number): CacheError | undefined {
  // A high-latency server always lags behind an active writer, so only wait for changes that were missed before this
  // wait began.
  const isAwaited = (note: MissedWriteNote | undefined): note is MissedWriteNote =>
    note !== undefined && (note.isAbandoned || note.since <= began)
  const awaited = [...notes.standing, ...notes.restarts, notePublisher.standing].filter(isAwaited)
  for (const server of all) {
    if (!notes.hasRead(server))
      return server.catchingUp('has not yet reported whether other servers have missed changes')
    const note = awaited.find(({ servers }) => servers.includes(server.id))
    if (note?.isAbandoned) return server.catchingUp('has not caught up with the other nodes')
    if (note !== undefined)
      return server.catchingUp('lacks changes that a running process has not been able to deliver')
  }
  return undefined
}

/** Whether the scan may be waiting to see if a writer that has fallen silent resumes. That wait has its own limit. */
function mayAwaitPausedWriter({ notes, time }: ServerSet, began: number): boolean {
  return notes.standing.some((note) => note.isAbandoned && note.at <= began && mayBeDelivered(note, time.now()))
}

/**
 * Returns a string that changes as the repair scan progresses. It omits the stored timestamp, which changes even when
 * the same page of keys keeps failing.
 */
async function progressOf({ all, deps }: ServerSet): Promise<string | undefined> {
  const { reply } = await all[0]!.internalKeys.get(repairProgressKey(deps.root))
  return JSON.stringify(contentOf(reply), ['servers', 'cursor', 'renewals'])
}
