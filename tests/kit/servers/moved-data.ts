/** Moves a server's data to and from Redis Cluster, as operators do. */
import { execFile } from 'node:child_process'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { SLOT_COUNT } from '../../../packages/distributed/src/redis/format/slot.js'
import { textOf } from '../../../packages/distributed/src/redis/transport/protocol/reply.js'
import { findRedisServer, freePort } from './redis-server.js'
import { command, until } from './redis-topologies.js'
import { startRestartable } from './restartable-server.js'

interface Server {
  readonly port: number
}

export interface SwitchableServer extends Server {
  /** Restarts the server with its data, as a Redis Cluster of one shard. */
  toCluster(): Promise<void>
  /** Restarts it with its data, and without `cluster-enabled`. */
  toSingle(): Promise<void>
}

export async function startSwitchable(): Promise<SwitchableServer> {
  const server = await startRestartable()
  const restart = async (...args: string[]): Promise<void> => {
    await command(server, 'SAVE')
    await server.restart(...args)
  }
  const toCluster = async (): Promise<void> => {
    const bus = await freePort()
    await restart('--cluster-enabled', 'yes', '--cluster-port', `${bus}`, '--cluster-config-file', `${bus}.conf`)
    // The server has claimed the slots of its keys.
    await command(server, 'CLUSTER', 'SLOTS').then(async (ranges) => {
      const free = new Set(Array.from({ length: SLOT_COUNT }, (_, slot) => slot))
      for (const [first, last] of ranges as number[][]) for (let slot = first!; slot <= last!; slot++) free.delete(slot)
      if (free.size > 0) await command(server, 'CLUSTER', 'ADDSLOTS', ...free)
    })
    await until(async () => textOf(await command(server, 'CLUSTER', 'INFO')).includes('cluster_state:ok'))
  }
  return { port: server.port, toCluster, toSingle: () => restart() }
}

/** Runs `redis-cli --cluster import`, which moves every key. */
export async function importInto(cluster: Server, source: Server): Promise<void> {
  const serverPath = findRedisServer()!
  const cli = join(dirname(serverPath), serverPath.includes('valkey-server') ? 'valkey-cli' : 'redis-cli')
  const words = ['--cluster', 'import', `127.0.0.1:${cluster.port}`, '--cluster-from', `127.0.0.1:${source.port}`]
  await promisify(execFile)(cli, words)
}

/** Moves every key of a cluster's masters to one server. */
export async function exportFrom(masters: readonly Server[], target: Server): Promise<void> {
  for (const master of masters) {
    for (const key of (await command(master, 'KEYS', '*')) as Uint8Array[]) {
      await command(master, 'MIGRATE', '127.0.0.1', target.port, textOf(key), 0, 10_000)
    }
  }
}
