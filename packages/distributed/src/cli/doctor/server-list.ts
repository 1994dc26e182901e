/** Checks that the list of standalone servers that's in effect is the one in `--url`, and the application's. */
import { describeList, isRemoval, type StoredList } from '../../redis/format/server-list.js'
import { type Connection, isAddress, serverListHint } from '../connection.js'
import { shellOption } from '../shell.js'
import type { OpenRedis } from '../store/redis.js'
import { adviceToRun } from './advice.js'
import { type CheckResult, note, problem } from './finding.js'

/** @param used - The IDs of the servers that the cache uses, if known. */
export function judgeServerList(
  { serverSet }: OpenRedis,
  used: readonly string[] | undefined,
  connection: Connection,
): CheckResult[] {
  if (used === undefined) return []
  const { lists, wanted } = serverSet
  const { stored } = lists
  const inEffect = `the application uses the nodes ${used.join(', ')}`
  const added = wanted.filter((server) => !used.includes(lists.idOf(server))).map(({ id }) => id)
  if (wanted.length > used.length) {
    const repair = adviceToRun(repairCommandFor(stored), connection)
    const fix = `if you have removed a server, leave it out of every list; to add one, deploy the new list, and ${repair}`
    return [problem(`${inEffect}, so the list with ${added.join(' and ')} is not in effect`, fix)]
  }
  // `--url` can't assign IDs, so a server that's down or empty can only be matched by its address.
  const missing = used.filter((id) => !lists.wanted.ids.includes(id))
  if (wanted.length < used.length || (used.length > 1 && missing.some(isAddress))) {
    const fix = `${serverListHint(used)}; to remove a server, run mtaio repair --url WHOLE_LIST --remove SERVER`
    return [problem(`${inEffect}: processes that lack ${missing.join(' or ')} are refused`, fix)]
  }
  if (stored?.wish !== undefined) return [judgeWish(stored, connection)]
  // The ID of a cache's only server doesn't place any keys.
  if (used.length === 1) return []
  // The listed address may be dead, because a replacement can take over its ID.
  const aliases = wanted.filter((server) => lists.idOf(server) !== server.id && isAddress(lists.idOf(server)))
  return aliases.map((server) =>
    note(
      `the application knows ${server.id} by the ID ${lists.idOf(server)}`,
      `every process that connects to ${server.id} must give it that \`id\`, or it can read stale values after an outage`,
    ),
  )
}

/** A client stores its list as a wish if that list isn't in effect, which shows a deploy that `--url` doesn't. */
function judgeWish(stored: StoredList, connection: Connection): CheckResult {
  const { list } = stored
  const wish = stored.wish!
  if (isRemoval(list, wish)) {
    const removed = list.ids.filter((id) => !wish.ids.includes(id))
    const command = ['repair', ...removed.map((id) => shellOption('remove', id))].join(' ')
    return problem(`the removal of ${removed.join(' and ')} has not finished`, adviceToRun(command, connection))
  }
  const command = repairCommandFor(stored)
  const repair =
    wish.ids.join() === list.ids.join()
      ? adviceToRun(command, connection)
      : `run mtaio ${command} with all of those servers in --url`
  return problem(
    `a process was given the nodes ${describeList(wish)}, but the cache uses ${describeList(list)}`,
    `if that process is outdated, update it; otherwise, ${repair}`,
  )
}

function repairCommandFor(stored: StoredList | undefined): string {
  const factor = stored?.wish?.replicationFactor
  const isKept = factor === stored?.list.replicationFactor && stored?.list.ids.length !== 1
  return factor === undefined || isKept ? 'repair' : `repair --replication-factor ${factor}`
}
