/** Reads a key for `explain`, without read repair: once across all replicas, and once on each server. */
import type { ReportOptions } from '../../../store/key-report.js'
import type { KeySpace } from '../../format/keys.js'
import type { OperationContext } from '../../per-server/operation-context.js'
import type { RedisLookup } from '../../per-server/redis-lookup.js'
import type { Server } from '../../per-server/server.js'
import type { Copies } from '../../servers/requests.js'
import type { ServerSet } from '../server-set.js'
import { askingAll } from './all-replicas.js'
import { readRecord } from './read-record.js'
import type { ReadRequest } from './read-request.js'

export async function inspect(
  servers: ServerSet,
  space: KeySpace,
  name: string,
  { withValue, withReplicas }: ReportOptions,
  call: OperationContext,
): Promise<{ found: RedisLookup; copies?: Copies }> {
  const request = { space, name, key: space.keyOf(name), isHeaderOnly: !withValue, mustKnow: true, skipsRepair: true }
  const { all } = servers
  const alone = withReplicas && all.length > 1 ? all.map((from) => readAlone(servers, request, from, call)) : undefined
  const found = await readRecord(servers, request, askingAll(call))
  if (!withReplicas) return { found }
  const answers = await Promise.all(alone ?? [found])
  return { found, copies: answers.map((own, i) => ({ node: all[i]!.id, own })) }
}

async function readAlone(
  servers: ServerSet,
  request: ReadRequest,
  from: Server,
  call: OperationContext,
): Promise<RedisLookup | Error> {
  if (!from.isUp) return from.failure!
  return readRecord(servers, { ...request, from }, { ...call, maxWaitWhileDown: 0 }).catch((error: Error) => error)
}
