/** `mtaio repair`: changes a cache's list of standalone servers, and resyncs them. */
import { randomInt } from 'node:crypto'
import { systemClock } from '@mtaio/core/engine'
import { CacheConfigError, CacheError } from '@mtaio/exceptions'
import { assemble } from '../../redis/cache/assemble.js'
import { checkDistributedOptions } from '../../redis/cache/options.js'
import { describeList, isSameList, type ServerList } from '../../redis/format/server-list.js'
import { SharedClock } from '../../redis/per-server/clock/shared-clock.js'
import { type RepairReport, repair as repairReplicas } from '../../redis/replication/repair/repair.js'
import { connect } from '../../redis/transport/connect.js'
import { CONNECTION_NOTE, CONNECTION_OPTIONS, type Connection, connectionOf } from '../connection.js'
import { shellOption } from '../shell.js'
import { type Command, describeError, numberOf, parseOptions, print, printJson, warn } from '../terminal.js'
import { formatCount } from '../units.js'
import { planRepair, type RepairPlan } from './plan.js'

export const repair: Command = {
  help: `mtaio repair                  Switch a cache to the standalone servers in --url, and resync them. Run it after
                              a deploy that adds a server, and before one that removes a server. It's safe to
                              interrupt and rerun
  --remove SERVER             Stop using this server, which --url must still list. It may be down
  --replication-factor N      The application's new replicationFactor (default: the one in effect)
  --id ID=HOST:PORT           The application's id for a server that's down or empty, if it isn't the address
  --json                      Print the result as JSON`,
  note: CONNECTION_NOTE,
  run: runRepair,
}

async function runRepair(args: string[]): Promise<void> {
  const parsed = parseOptions(args, [...CONNECTION_OPTIONS, 'remove', 'replication-factor', 'id'], ['json'])
  const connection = connectionOf(parsed)
  const { namespace } = connection.options
  if (connection.isFile) throw new CacheConfigError('repair is for standalone servers, and a SQLite cache has none')
  if (connection.names.length > 0) {
    throw new CacheConfigError(
      `a nested namespace cannot be repaired separately: pass ${shellOption('namespace', namespace)}`,
    )
  }
  const plan = await planRepair(connection, {
    ids: parsed.lists.id ?? [],
    removals: parsed.lists.remove ?? [],
    replicationFactor: numberOf(parsed.values['replication-factor'], '--replication-factor'),
  })
  if (plan.removedIds.length === plan.nodes.length)
    throw new CacheConfigError('--remove would leave no server: add another one first')
  const { list, report } = await carryOut(plan, connection)
  if (parsed.values.json)
    return printJson({ namespace, nodes: list.ids, replicationFactor: list.replicationFactor, ...report })
  print(`${namespace} uses the nodes ${describeList(list)}`)
  print(`compared ${formatCount(report.compared, 'key')}, copied ${report.copied}, removed ${report.removed}`)
  if (plan.removedIds.length > 0) print(`now deploy that list, and shut down ${plan.removedIds.join(' and ')}`)
}

/** Connects as one of the application's own clients would. Other commands don't take part in replication. */
async function carryOut(
  { nodes, removedIds, replicationFactor }: RepairPlan,
  { options }: Connection,
): Promise<{ list: ServerList; report: RepairReport }> {
  const checked = { ...checkDistributedOptions({ ...options, replicationFactor }), nodes }
  const time = new SharedClock(systemClock, Date.now, randomInt(2 ** 32))
  const { root, servers: serverSet } = assemble(checked, {
    ...connect(nodes, undefined, checked.namespace),
    time,
    random: Math.random,
  })
  const { lists } = serverSet
  root.state.reporter.events.on('error', (error) => {
    // That event only advises running this command.
    if (!(error instanceof CacheError && error.code === 'OTHER_NODES')) warn(describeError(error))
  })
  try {
    for (const id of removedIds) serverSet.removeNode(id)
    const report = await serverSet.timers.keptAlive(async () => {
      const { client } = root.state.entries
      await client.store.start?.(client.optionalCall({}, 1))
      if (lists.stored !== undefined && !isSameList(lists.stored.list, lists.wanted))
        warn(`switching to the nodes ${describeList(lists.wanted)}, which can take a few minutes`)
      return repairReplicas(serverSet)
    })
    return { list: lists.wanted, report }
  } finally {
    await root.state.entries.client.close()
  }
}
