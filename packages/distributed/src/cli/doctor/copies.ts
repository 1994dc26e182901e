/** Whether each independent server has its copies, so that another one may be stopped. */
import { KeySpace } from '../../redis/format/keys.js'
import { decodeMarker } from '../../redis/format/marker.js'
import { isRestartNote, type Note } from '../../redis/format/note.js'
import { awaitOtherClients } from '../../redis/replicas/settling.js'
import type { Replica } from '../../redis/server/replica.js'
import type { OpenRedis } from '../store/redis.js'
import { sampleKeys } from '../survey/sample.js'
import { formatCount } from '../units.js'
import { ok, problem, type Verdict, warning } from './finding.js'

/** Keys are spread evenly, so a server with less than this share of the fullest one's is nearly empty. */
const NEARLY_EMPTY = 0.25
/** With fewer keys on the fullest server, such a difference may be chance. */
const MIN_KEYS = 40
const REPAIR =
  'stop no other server until cache.repair() has resolved, or the running application has caught this one up'

/** @param used - the nodes as the application names them, if that is known */
export async function checkCopies(store: OpenRedis, used: readonly string[] | undefined): Promise<Verdict[]> {
  const { all } = store.replicas
  if (all.length === 1) return []
  const verdicts = (await Promise.all([checkNotes(store, used), checkSizes(store)])).flat()
  const isComplete = all.every(({ isUp }) => isUp)
  if (verdicts.length > 0 || !isComplete) return verdicts
  await awaitOtherClients(store.replicas)
  return [ok('no server is known to lack changes or entries')]
}

async function checkNotes({ replicas }: OpenRedis, used: readonly string[] | undefined): Promise<Verdict[]> {
  await replicas.notes.pollNow()
  const { unsettled } = replicas.notes
  const up = replicas.all.filter(({ isUp }) => isUp)
  const unnoticed = await Promise.all(up.map(async (server) => ((await hasAnotherRun(server)) ? server.id : [])))
  // The note about a server that was removed is never settled.
  const namedBy = (isOfKind: (note: Note) => boolean): string[] =>
    [...new Set(unsettled.filter(isOfKind).flatMap(({ servers }) => servers))].filter(
      (id) => used?.includes(id) ?? true,
    )
  const unfilled = new Set([...namedBy(isRestartNote), ...unnoticed.flat()])
  const abandoned = namedBy((note) => note.isAbandoned === true && !isRestartNote(note))
  const owed = namedBy(({ isAbandoned }) => !isAbandoned)
  return [
    ...[...unfilled].map((id) =>
      problem(`${id} has lost entries in a restart or an outage, and has not been refilled yet`, REPAIR),
    ),
    ...abandoned.map((id) =>
      problem(`${id} has missed changes of a process that has exited, and has not caught up yet`, REPAIR),
    ),
    ...owed.map((id) => warning(`${id} lacks changes that a running process has yet to deliver`, REPAIR)),
  ]
}

/** A server that has restarted from a file looks full, and has no note until a client connects. */
async function hasAnotherRun(server: Replica): Promise<boolean> {
  await server.restartCheck.run()
  const { reply } = await server.bookkeeping.get(new KeySpace(server.deps.root).markers[0]!)
  const run = (reply instanceof Uint8Array && decodeMarker(reply)?.run) || 0
  return run !== 0 && server.run !== 0 && run !== server.run
}

async function checkSizes({ servers, replicas }: OpenRedis): Promise<Verdict[]> {
  const pattern = new KeySpace(replicas.deps.root).patternBelow
  const samples = await Promise.all(servers.nodes.map((node) => sampleKeys({ ...servers, nodes: [node] }, pattern)))
  const most = Math.max(...samples.map(({ keys }) => keys.size))
  return samples.flatMap(({ keys, isComplete }, i) => {
    if (!isComplete || most < MIN_KEYS || keys.size >= most * NEARLY_EMPTY) return []
    const message = `${servers.nodes[i]} is nearly empty: it has ${formatCount(keys.size, 'key')} of the cache, and another server at least ${formatCount(most, 'key')}`
    return warning(message, REPAIR)
  })
}
